import { RANGE_MIN_US } from '../../model/range.ts';
import type { TimeRange } from '../../model/range.ts';
import { roundUpToNiceNumber } from '../../axis/values.ts';
import { US_PER_MIN, US_PER_S } from '../../model/time.ts';
import type { SimTime } from '../../model/time.ts';
import { clamp } from '../base/geometry.ts';
import { defaultWindowUs } from './chart-window.ts';
import type { Controller } from './controller.ts';
import type { UiState } from './store.ts';
import { showTool } from './tools.ts';

/** The Timeline's axis is at least this long, so that a run that has just begun is not stretched over the whole width. */
const WHOLE_RUN_MIN_US = 2 * US_PER_S;
/** The share of an action's period that the Timeline also shows before it, and after it. */
const ACTION_MARGIN = 0.2;

/** Returns the range in which the Timeline shows a whole run. It grows in steps, so that the picture mostly stands still during playback. */
export function wholeRunRange(newest: SimTime, untilUs: SimTime): TimeRange {
  const unitUs = newest > 2 * US_PER_MIN ? US_PER_MIN : US_PER_S;
  const units = roundUpToNiceNumber(
    Math.max(WHOLE_RUN_MIN_US, newest) / unitUs,
    [1, 1.2, 1.5, 2, 2.5, 3, 4, 5, 6, 8],
  );
  return { from: 0, to: Math.max(RANGE_MIN_US, Math.min(untilUs, Math.round(units * unitUs))) };
}

/** Returns a range of about `spanUs` that starts at `from`, moved and shortened to lie between 0 and `end`. */
function within(from: number, spanUs: number, end: SimTime): TimeRange {
  const length = Math.round(clamp(spanUs, RANGE_MIN_US, Math.max(RANGE_MIN_US, end)));
  const start = Math.round(clamp(from, 0, Math.max(0, end - length)));
  return { from: start, to: start + length };
}

/** Makes a range `factor` times as long. The time `at` keeps its place on the screen. */
export function zoomedRange({ from, to }: TimeRange, factor: number, at: SimTime, end: SimTime): TimeRange {
  const spanUs = Math.max(RANGE_MIN_US, (to - from) * factor);
  return within(at - ((at - from) / (to - from)) * spanUs, spanUs, end);
}

export function pannedRange({ from, to }: TimeRange, byUs: number, end: SimTime): TimeRange {
  return within(from + byUs, to - from, end);
}

/** Zooms the Timeline to a range; null shows the whole run. Without a zoom of its own, the Timeline follows that of the chart. */
export function zoomTracksTo({ store }: Controller, tracksZoom: TimeRange | null): void {
  store.setState({ tracksZoom, ...(tracksZoom === null && { zoom: null }) });
}

/** Returns the range from just before the narrated action until its effects have ended, or are likely to; null if no action is narrated. */
function rangeOfAction(state: UiState): TimeRange | null {
  const { episode, experiment, cursor, untilUs } = state;
  if (episode === null) return null;
  const end = experiment?.closedAt ?? Math.max(cursor, episode.from + defaultWindowUs(state) / 2);
  const spanUs = Math.max(US_PER_S, end - episode.from);
  return within(episode.from - ACTION_MARGIN * spanUs, (1 + 2 * ACTION_MARGIN) * spanUs, untilUs);
}

export function showActionInTracks(controller: Controller): void {
  zoomTracksTo(controller, rangeOfAction(controller.store.getState()));
  showTool(controller, 'tracks');
}
