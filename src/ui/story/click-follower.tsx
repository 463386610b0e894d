import { isCaptureFaultOrRepair } from '../../scenario/document/baselines.ts';
import { reveal } from '../base/reveal.ts';
import type { CommandEpisode } from '../narration/episode.ts';
import type { StageLayout } from '../stage/layout.ts';
import { rectStyle } from '../stage/stage-button.tsx';

/**
 * Scrolls a phone's stage, once for each click, to where that click shows: the lag plot for a capture's fault, and the top for a change of
 * a Region.
 */
export function ClickFollower({ layout, episode }: { layout: StageLayout; episode: CommandEpisode | null }) {
  const last = episode?.isMine === true ? episode.commands.at(-1) : undefined;
  if (last === undefined || !layout.isStacked || layout.lag === null) return null;
  if (!isCaptureFaultOrRepair(last) && !('region' in last)) return null;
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
