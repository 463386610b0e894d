import { isCaptureFaultOrRepair } from '../../scenario/document/baselines.ts';
import { reveal } from '../base/reveal.ts';
import { isTargetOf } from '../base/sink-trouble.ts';
import type { CommandEpisode } from '../narration/episode.ts';
import type { StageLayout } from '../stage/layout.ts';
import { rectStyle } from '../stage/stage-button.tsx';
import { usePage } from '../state/context.ts';

/**
 * Scrolls a phone's stage, once for each click, to where that click shows: the lag plot for a fault of a capture or a target, and the top for a change of
 * a Region.
 */
export function ClickFollower({ layout, episode }: { layout: StageLayout; episode: CommandEpisode | null }) {
  const { store } = usePage();
  const last = episode?.isMine === true ? episode.commands.at(-1) : undefined;
  if (last === undefined || !layout.isStacked || layout.lag === null) return null;
  const { frame } = store.getState();
  const values: unknown[] = Object.values(last.do === 'fault' ? last.with : last);
  const isOfTarget = values.some(
    (each) => typeof each === 'string' && frame?.changefeeds.some(({ id }) => isTargetOf(frame, id, each)),
  );
  if (!isOfTarget && !isCaptureFaultOrRepair(last) && !('region' in last)) return null;
  const box = 'region' in last ? { ...layout.header, y: 0 } : layout.lag;
  return (
    <span
      key={`${last.at} ${last.do}`}
      ref={reveal}
      className="pointer-events-none absolute"
      style={rectStyle(box)}
    />
  );
}
