import type { Frame } from '../../model/frame.ts';
import { activeFaultLabels } from '../causes/status-notes.ts';

/** Lists the active faults as tags. Used while the cluster's picture, which normally shows the faults, is hidden. */
export function FaultTags({ frame }: { frame: Frame | null }) {
  return (
    <p className="lesson-faults flex flex-none flex-wrap">
      {(frame === null ? [] : activeFaultLabels(frame)).map((words) => (
        <span key={words} data-mark="fault">
          {words}
        </span>
      ))}
    </p>
  );
}
