import { parseRegionId } from './ids.ts';
import type { ProcessId, RegionId } from './ids.ts';
import { parseDuration, US_PER_MS } from './time.ts';

/** The lags and latencies for which a stop condition can set a limit. */
export type StopConditionMetric = 'write' | 'resolved-ts' | 'checkpoint';

/** A condition at which playback stops, as data: the page asks for it and the engine recognises it. */
export type RunCondition =
  /** Stops when a peer becomes leader of `region`, or of any Region if that is null. */
  | { readonly on: 'leader'; readonly region: RegionId | null }
  /** Stops when a check is violated. */
  | { readonly on: 'violation' }
  /** Stops when a write's latency, or a sampled lag of the changefeed furthest behind, exceeds `aboveMs`. */
  | { readonly on: 'lag'; readonly of: StopConditionMetric; readonly aboveMs: number }
  /** Stops when the scenario's next caption is shown. */
  | { readonly on: 'caption' }
  /** Stops at a log line that contains `words`, ignoring case. */
  | { readonly on: 'log'; readonly words: string }
  /** Stops at any event that concerns this Region or this process. */
  | { readonly on: 'thing'; readonly region: RegionId | null; readonly process: ProcessId | null };

/** A stop condition as programs pass it: text, or an object in which a lag's limit may be text such as `'1.5s'`. */
export type Condition =
  | string
  | RunCondition
  | { readonly on: 'lag'; readonly of: StopConditionMetric; readonly aboveMs: string };

/** Converts a condition from a program into a `RunCondition`; null if its text cannot be parsed. */
export function toRunCondition(given: Condition): RunCondition | null {
  if (typeof given === 'string') return parseStopCondition(given);
  if (given.on !== 'lag' || typeof given.aboveMs !== 'string') return given as RunCondition;
  // A duration given as text must have a unit: a bare number would be parsed as seconds, but the field is in milliseconds.
  const thresholdUs = /\d\s*$/.test(given.aboveMs) ? null : parseDuration(given.aboveMs);
  return thresholdUs === null ? null : { ...given, aboveMs: thresholdUs / US_PER_MS };
}

export const STOP_CONDITION_METRICS: readonly StopConditionMetric[] = ['write', 'resolved-ts', 'checkpoint'];

/** Parses a stop condition such as `leader`, `leader region=3`, `violation`, `lag checkpoint 500ms` or `log split`; null if it is invalid. */
export function parseStopCondition(text: string): RunCondition | null {
  const [word = '', ...rest] = text.trim().split(/\s+/);
  const tail = rest.join(' ');
  switch (word) {
    case 'leader': {
      const match = /^(?:region=(\d{1,15}))?$/.exec(tail);
      if (match !== null)
        return { on: 'leader', region: match[1] === undefined ? null : parseRegionId(match[1]) };
      break;
    }
    case 'violation':
      if (tail === '') return { on: 'violation' };
      break;
    case 'caption':
      if (tail === '') return { on: 'caption' };
      break;
    case 'lag': {
      const metric = STOP_CONDITION_METRICS.find((lag) => lag === rest[0]);
      const thresholdUs = parseDuration(rest[1] ?? '');
      if (metric !== undefined && thresholdUs !== null && rest.length === 2)
        return { on: 'lag', of: metric, aboveMs: thresholdUs / US_PER_MS };
      break;
    }
    case 'log':
      if (tail !== '') return { on: 'log', words: tail };
      break;
  }
  return null;
}
