import type { EntityRef } from '../../model/inspection.ts';
import type { CaptionPicture } from '../../model/picture.ts';
import { refOfTrack } from '../base/refs.ts';
import { useUi } from '../state/context.ts';
import { useNames } from '../state/use-names.ts';
import { say } from '../strings/index.ts';
import { Select } from '../widgets/controls.tsx';
import { captionTargetOf } from './authoring.ts';
import { targetName, targetsOffered } from './caption-targets.ts';
import { useTrackIds } from './use-track-ids.ts';

interface Props {
  readonly points: EntityRef | undefined;
  readonly picture: CaptionPicture;
  readonly onChange: (points: EntityRef | undefined) => void;
}

/** A menu that chooses what a caption points at: its current target, the selection, a part of its picture, or nothing. */
export function CaptionTargetField({ points, picture, onChange }: Props) {
  const names = useNames();
  const selectedTarget = useUi(({ selection }) => captionTargetOf(selection));
  const offeredTargets = useUi(({ shown, commands }) => targetsOffered(picture, shown, commands));
  const trackTargets = useTrackIds(picture).map(refOfTrack);
  const choices = [...new Set([...offeredTargets, ...trackTargets, selectedTarget, points])].filter(
    (ref) => ref !== undefined,
  );
  return (
    <label className="flex items-center gap-2 text-2xs whitespace-nowrap text-ink-2">
      {say.author.points}
      <Select
        className="field max-w-[190px] text-2xs"
        value={points ?? ''}
        options={['', ...choices]}
        labelOf={(ref) => (ref === '' ? say.author.nothing : targetName(ref, names))}
        onChange={(ref) => onChange(ref || undefined)}
      />
    </label>
  );
}
