import type { CaptionTimes } from '../../model/experiment.ts';
import type { MarkRow } from '../../model/series.ts';
import type { SimTime } from '../../model/time.ts';
import type { TraceRecord } from '../../model/trace.ts';
import { aftermathUs, isContinuation } from './continuation.ts';
import type { Beat, ScenarioDoc } from './document.ts';

const ADDED = 'caption-';
/** That is 64 s on fast timers, for which an author would watch five minutes at the usual speed. */
const AWAITED_AFTERMATHS = 8;

/** True of a caption that somebody wrote on the page. */
export function isAddedCaption({ id }: Beat): boolean {
  return id.startsWith(ADDED);
}

export function newCaptionId(beats: readonly Beat[]): string {
  const ids = new Set(beats.map(({ id }) => id));
  let number = beats.length + 1;
  while (ids.has(`${ADDED}${number}`)) number++;
  return `${ADDED}${number}`;
}

/** The events that a caption counts. */
export type EventPattern = Omit<Extract<Beat['on'], { kind: unknown }>, 'nth'>;

/** Narrower than the log's filters, which also show what merely touches a Region or a process. */
export function matchesPattern(
  { kind, region, process, role }: EventPattern,
  { by, event }: TraceRecord,
): boolean {
  return (
    event.kind === kind &&
    (region === undefined || ('region' in event && event.region === region)) &&
    (process === undefined || by === process || ('process' in event && event.process === process)) &&
    (role === undefined || ('role' in event && event.role === role))
  );
}

/** When a caption was shown; null while that is not known. */
export function momentOf({ id, on }: Beat, marks: readonly MarkRow[]): SimTime | null {
  return 'at' in on ? on.at : (marks.find(({ beat }) => beat === id)?.at ?? null);
}

/**
 * The last moment at which a caption's event still makes a stop, given the `moments` of the captions. A run that was clicked in lasts
 * an hour, so an event is awaited only for a while after the last command or stop.
 */
export function captionHorizon(
  { commands, beats, config }: ScenarioDoc,
  moments: readonly (SimTime | null)[],
): SimTime {
  if (!commands.some(isContinuation)) return Infinity;
  const waitUs = AWAITED_AFTERMATHS * aftermathUs(config);
  let last = Math.max(commands.at(-1)?.at ?? 0, ...beats.map((beat) => momentOf(beat, []) ?? 0));
  for (const at of moments.map((each) => each ?? 0).sort((a, b) => a - b))
    if (at <= last + waitUs) last = Math.max(last, at);
  return last + waitUs;
}

/** Ends a search at the horizon. What it has seen beyond does not count, so that the document alone decides the stops. */
export function withinHorizon(run: ScenarioDoc, times: CaptionTimes): CaptionTimes {
  const horizon = captionHorizon(run, times.at);
  if (times.reached < horizon) return times;
  return { at: times.at.map((at) => (at !== null && at <= horizon ? at : null)), reached: Infinity };
}
