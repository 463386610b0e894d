import type { EntityRef } from '../../model/inspection.ts';
import { capitaliseWithServerNames } from '../base/server-name.ts';
import { captionTargetOf } from './authoring.ts';
import { useUi } from '../state/context.ts';
import { say } from '../strings/index.ts';
import { Select } from '../widgets/controls.tsx';

interface Props {
  readonly points: EntityRef | undefined;
  readonly onChange: (points: EntityRef | undefined) => void;
}

/**
 * A menu that chooses what a caption points at: its current target, the selection, a part of the drawing that cannot be selected, or
 * nothing.
 */
export function CaptionTargetField({ points, onChange }: Props) {
  const selectedTarget = useUi(({ selection }) => captionTargetOf(selection));
  const hasTide = useUi(({ shown }) => (shown?.changefeeds.length ?? 0) > 0);
  const parts = new Map<string, string>(Object.entries(say.author.parts));
  const offeredTargets = [...parts.keys()].filter((ref) => hasTide || ref === 'stage:chart');
  const choices = [...new Set([points, selectedTarget, ...offeredTargets])].filter(
    (ref) => ref !== undefined,
  );
  return (
    <label className="flex items-center gap-2 text-2xs whitespace-nowrap text-ink-2">
      {say.author.points}
      <Select
        className="field max-w-[190px] text-2xs"
        value={points ?? ''}
        options={['', ...choices]}
        labelOf={(ref) => parts.get(ref) ?? (capitaliseWithServerNames(nameOf(ref)) || say.author.nothing)}
        onChange={(ref) => onChange(ref || undefined)}
      />
    </label>
  );
}

/** Derives a display name from an entity's reference alone, since the entity may not exist at the playhead. */
function nameOf(ref: EntityRef): string {
  return ref
    .replace(/^peer:(\d+)@/, 'Region $1 · store ')
    .replace(/^region:/, 'Region ')
    .replace(/^(process|az):/, '')
    .replace(':', ' ');
}
