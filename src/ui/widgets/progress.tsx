import type { ReactNode } from 'react';
import { say } from '../strings/index.ts';

interface Props {
  /** Null while the share of the work that is done is unknown. */
  readonly done: number | null;
  readonly total: number;
  /** Says what is being done. It also names the bar for screen readers. */
  readonly label: string;
  /** Shown beside the bar in place of the label. */
  readonly children?: ReactNode;
  readonly cancelLabel?: string;
  readonly onCancel: () => void;
}

/** The progress bar of any long computation, with the button that ends it. */
export function Progress({ done, total, label, children = label, cancelLabel, onCancel }: Props) {
  return (
    <div className="progress">
      <progress value={done ?? undefined} max={Math.max(1, total)} aria-label={label} />
      <span>{children}</span>
      <button type="button" className="btn" onClick={onCancel}>
        {cancelLabel ?? say.timeline.edit.cancel}
      </button>
    </div>
  );
}
