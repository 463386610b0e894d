import type { SimTime } from '../../model/time.ts';
import { US_PER_S } from '../../model/time.ts';
import { clamp } from '../base/geometry.ts';
import { publishedDesignOf } from '../../scenario/library/design-of.ts';
import { narrationOptionsOf } from '../../scenario/library/staging.ts';
import type { UiState } from './store.ts';

/**
 * The chart's default window covers this much real time of playback at the story's own speed, within the limits that `defaultWindowUs`
 * sets.
 */
const WINDOW_VIEWING_US = 12 * US_PER_S;
/**
 * The least simulated time that the chart of a design's metric must span to show a pattern, since such metrics move with barriers,
 * syncpoints and leases.
 */
const DESIGN_WINDOW_MIN_US = 12 * US_PER_S;
/** The least simulated time that fetched series cover, unless the run is shorter or the chart shows the whole run. */
const SERIES_SPAN_MIN_US = 60 * US_PER_S;
/** The playhead's position, as a fraction of the chart's width. The current values are printed to its right. */
export const PLAYHEAD_X_FRACTION = 0.74;

export interface TimeWindow {
  readonly from: SimTime;
  readonly to: SimTime;
}

type Known = Pick<
  UiState,
  'scenario' | 'episode' | 'experiment' | 'showsWholeRun' | 'zoom' | 'hasStoryEnded' | 'frame'
>;

export function defaultWindowUs({ scenario }: Known): number {
  const usualWindowUs = clamp(WINDOW_VIEWING_US * (scenario?.rate ?? 1), US_PER_S, 30 * US_PER_S);
  const design = publishedDesignOf(scenario);
  return design === null || design === 'rawkv-cdc'
    ? usualWindowUs
    : Math.max(usualWindowUs, Math.min(4 * usualWindowUs, DESIGN_WINDOW_MIN_US));
}

/** True if the chart shows the whole run: on request, or once a story has played to its end, unless the run has gone on long after that. */
function isWhole({ showsWholeRun, hasStoryEnded, frame }: Known, now: SimTime): boolean {
  return showsWholeRun || (hasStoryEnded && (frame?.run !== 'running' || now <= SERIES_SPAN_MIN_US));
}

/**
 * Returns the time until which the effects of the latest commands are highlighted: the end of their measurement, plus the chart's default
 * time window.
 */
export function effectsHighlightedUntil(known: Known): SimTime {
  return (known.experiment?.closedAt ?? Infinity) + defaultWindowUs(known);
}

/** Returns how much past time the chart shows. The window grows to keep the latest commands in sight, and shrinks back afterwards. */
export function visiblePastDurationUs(known: Known, now: SimTime): number {
  if (known.zoom !== null) return known.zoom.to - known.zoom.from;
  const usualWindowUs = defaultWindowUs(known);
  if (isWhole(known, now)) return Math.max(usualWindowUs, now);
  if (known.episode === null) return usualWindowUs;
  const end = Math.min(now, effectsHighlightedUntil(known));
  return clamp(end - known.episode.from + usualWindowUs / 4 - (now - end), usualWindowUs, 6 * usualWindowUs);
}

/** Returns the start of the chart's window, which may be before time 0. A zoomed chart does not scroll while the playhead is in its range. */
export function chartWindowStart(
  known: Known,
  now: SimTime,
  pastUs = visiblePastDurationUs(known, now),
): SimTime {
  const { zoom } = known;
  return (zoom !== null && zoom.from <= now && now <= zoom.to ? zoom.to : now) - pastUs;
}

export function chartWindowAt(
  known: Known,
  now: SimTime,
  pastUs = visiblePastDurationUs(known, now),
): TimeWindow {
  const { opensAt = 0, steadyFrom = 0 } = narrationOptionsOf(known.scenario);
  const hidesStartUp = now >= opensAt && known.zoom === null && !isWhole(known, now);
  const from = Math.max(hidesStartUp ? steadyFrom : 0, chartWindowStart(known, now, pastUs));
  return { from, to: from + pastUs / PLAYHEAD_X_FRACTION };
}

/**
 * Returns the time range and number of points of the series to fetch for the chart. A design draws its main curve from the series, so it
 * gets more points.
 */
export function seriesWindowOf(state: UiState): TimeWindow & { readonly points: number } {
  const { cursor, newest, scenario } = state;
  const spanUs = isWhole(state, cursor)
    ? newest
    : Math.max(SERIES_SPAN_MIN_US, 2 * visiblePastDurationUs(state, cursor));
  const from = Math.max(0, Math.min(cursor - spanUs / 2, newest - spanUs));
  const to = Math.max(from + 1, Math.min(newest, from + spanUs));
  return { from, to, points: publishedDesignOf(scenario) === null ? 200 : 601 };
}
