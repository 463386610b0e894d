import type { SimTime } from '../../model/time.ts';
import { US_PER_S } from '../../model/time.ts';
import { clamp } from '../base/geometry.ts';
import { designOf } from '../../scenario/library/design-of.ts';
import type { UiState } from './store.ts';

/** The chart shows what this much of the viewer's time has played, at the story's own speed. */
const VIEWER_US = 12 * US_PER_S;
/** The quantity of a design moves with barriers, syncpoints and leases, so its chart needs this much to show a pattern. */
const DESIGN_US = 12 * US_PER_S;
/** Series cover this much, unless the chart shows the whole run. */
const SERIES_US = 60 * US_PER_S;
/** Right of the playhead stand the figures. */
export const PLAYHEAD_SHARE = 0.74;

export interface TimeWindow {
  readonly from: SimTime;
  readonly to: SimTime;
}

type Known = Pick<
  UiState,
  'scenario' | 'episode' | 'experiment' | 'showsWholeRun' | 'zoom' | 'hasStoryEnded' | 'frame'
>;

export function usualUs({ scenario }: Known): number {
  const usual = clamp(VIEWER_US * (scenario?.rate ?? 1), US_PER_S, 30 * US_PER_S);
  const design = designOf(scenario);
  return design === null || design === 'rawkv-cdc' ? usual : Math.max(usual, Math.min(4 * usual, DESIGN_US));
}

/** An ending speaks of the whole run, unless that has gone on for long after its story. */
function isWhole({ showsWholeRun, hasStoryEnded, frame }: Known, now: SimTime): boolean {
  return showsWholeRun || (hasStoryEnded && (frame?.run !== 'running' || now <= SERIES_US));
}

/** Until when the stage and the chart mark an episode: for a while after its closing sentence. */
export function markedUntil(known: Known): SimTime {
  return (known.experiment?.closedAt ?? Infinity) + usualUs(known);
}

/** How much of the past the chart shows. It stretches to keep an episode in sight, and shrinks back afterwards. */
export function pastShownUs(known: Known, now: SimTime): number {
  if (known.zoom !== null) return known.zoom.to - known.zoom.from;
  const usual = usualUs(known);
  if (isWhole(known, now)) return Math.max(usual, now);
  if (known.episode === null) return usual;
  const end = Math.min(now, markedUntil(known));
  return clamp(end - known.episode.from + usual / 4 - (now - end), usual, 6 * usual);
}

/** Where the past that the chart shows begins, which may be before time 0. A zoomed chart stands still while the playhead is in its range. */
export function shownFrom(known: Known, now: SimTime, pastUs = pastShownUs(known, now)): SimTime {
  const { zoom } = known;
  return (zoom !== null && zoom.from <= now && now <= zoom.to ? zoom.to : now) - pastUs;
}

export function windowOf(known: Known, now: SimTime, pastUs = pastShownUs(known, now)): TimeWindow {
  const from = Math.max(0, shownFrom(known, now, pastUs));
  return { from, to: from + pastUs / PLAYHEAD_SHARE };
}

/** The series that the chart may need. A design draws its main curve from them, so it takes a point for each sample. */
export function seriesWindowOf(state: UiState): TimeWindow & { readonly points: number } {
  const { cursor, newest, scenario } = state;
  const spanUs = isWhole(state, cursor) ? newest : Math.max(SERIES_US, 2 * pastShownUs(state, cursor));
  const from = Math.max(0, Math.min(cursor - spanUs / 2, newest - spanUs));
  const to = Math.max(from + 1, Math.min(newest, from + spanUs));
  return { from, to, points: designOf(scenario) === null ? 200 : 601 };
}
