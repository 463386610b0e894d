import type { CaptionTimes } from '../../model/experiment.ts';
import type { TimeAxisMark } from '../../model/series.ts';
import type { SimTime } from '../../model/time.ts';
import type { TraceRecord } from '../../model/trace.ts';
import { settleTimeUs, isContinueRunCommand } from './continuation.ts';
import type { CaptionSpec, ScenarioDoc } from './document.ts';

const ADDED_CAPTION_PREFIX = 'caption-';
/**
 * How long the page waits for the event that triggers a caption, as a multiple of `settleTimeUs`. That is 64 s on fast timers, or five
 * minutes of watching at the default speed.
 */
const AWAITED_AFTERMATHS = 8;

/** True if a user added this caption on the page. */
export function isAddedCaption({ id }: CaptionSpec): boolean {
  return id.startsWith(ADDED_CAPTION_PREFIX);
}

export function newCaptionId(beats: readonly CaptionSpec[]): string {
  const ids = new Set(beats.map(({ id }) => id));
  let number = beats.length + 1;
  while (ids.has(`${ADDED_CAPTION_PREFIX}${number}`)) number++;
  return `${ADDED_CAPTION_PREFIX}${number}`;
}

/** The pattern of the trace events that a caption waits for. */
export type EventPattern = Omit<Extract<CaptionSpec['on'], { kind: unknown }>, 'nth'>;

/**
 * True if a record matches a caption's pattern. This is stricter than the log's filters, which also show events that merely touch a Region
 * or a process.
 */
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

/** Returns the time at which a caption is shown; null while that is not known. */
export function captionTimeOf({ id, on }: CaptionSpec, marks: readonly TimeAxisMark[]): SimTime | null {
  return 'at' in on ? on.at : (marks.find(({ beat }) => beat === id)?.at ?? null);
}

/** Sorts captions by the time at which they appear. One whose triggering event has not happened yet follows those listed before it. */
export function inOrderOfTime(beats: readonly CaptionSpec[], marks: readonly TimeAxisMark[]): CaptionSpec[] {
  let latest = 0;
  const timed = beats.map((beat) => {
    const at = captionTimeOf(beat, marks) ?? latest;
    latest = Math.max(latest, at);
    return { beat, at };
  });
  return timed.sort((a, b) => a.at - b.at).map(({ beat }) => beat);
}

/**
 * Returns the time until which a lesson still waits for an event that triggers a caption, given the captions' times so far. Normally
 * Infinity. A run with `continueRun` lasts an hour, so there the wait ends a while after the last command or caption.
 */
export function latestCaptionTime(
  { commands, beats, config }: ScenarioDoc,
  moments: readonly (SimTime | null)[],
): SimTime {
  if (!commands.some(isContinueRunCommand)) return Infinity;
  const waitUs = AWAITED_AFTERMATHS * settleTimeUs(config);
  let last = Math.max(commands.at(-1)?.at ?? 0, ...beats.map((beat) => captionTimeOf(beat, []) ?? 0));
  for (const at of moments.map((each) => each ?? 0).sort((a, b) => a - b))
    if (at <= last + waitUs) last = Math.max(last, at);
  return last + waitUs;
}

/**
 * Discards the caption times later than `latestCaptionTime`, once the search for the captions' events has got that far. Where a lesson
 * pauses then depends only on the scenario.
 */
export function clipCaptionTimes(run: ScenarioDoc, times: CaptionTimes): CaptionTimes {
  const horizon = latestCaptionTime(run, times.at);
  if (times.reached < horizon) return times;
  return { at: times.at.map((at) => (at !== null && at <= horizon ? at : null)), reached: Infinity };
}
