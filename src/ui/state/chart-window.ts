import type { SimTime } from '../../model/time.ts';
import { US_PER_S } from '../../model/time.ts';
import { clamp } from '../base/geometry.ts';
import type { UiState } from './store.ts';

/** The chart shows what this much of the viewer's time has played, at the story's own speed. */
const VIEWER_US = 12 * US_PER_S;
/** Right of the playhead stand the figures. */
export const PLAYHEAD_SHARE = 0.74;

export interface TimeWindow {
  readonly from: SimTime;
  readonly to: SimTime;
}

type Known = Pick<UiState, 'scenario' | 'episode' | 'experiment' | 'showsWholeRun'>;

function usualUs({ scenario }: Known): number {
  return clamp(VIEWER_US * (scenario?.rate ?? 1), US_PER_S, 30 * US_PER_S);
}

/** Until when the stage and the chart mark an episode: for a while after its closing sentence. */
export function markedUntil(known: Known): SimTime {
  return (known.experiment?.closedAt ?? Infinity) + usualUs(known);
}

/** How much of the past the chart shows. It stretches to keep an episode in sight, and shrinks back afterwards. */
export function pastShownUs(known: Known, now: SimTime): number {
  const usual = usualUs(known);
  if (known.showsWholeRun) return Math.max(usual, now);
  if (known.episode === null) return usual;
  const end = Math.min(now, markedUntil(known));
  return clamp(end - known.episode.from + usual / 4 - (now - end), usual, 6 * usual);
}

export function windowOf(pastUs: number, now: SimTime): TimeWindow {
  const from = Math.max(0, now - pastUs);
  return { from, to: from + pastUs / PLAYHEAD_SHARE };
}
