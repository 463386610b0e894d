import type { ProcessId, RegionId } from './ids.ts';
import { parseDuration, US_PER_MS } from './time.ts';

/** Lags and latencies that a run can be stopped by. */
export type WatchedLag = 'write' | 'resolved-ts' | 'checkpoint';

/** What a run can be played up to, as data: the page asks for it and the engine recognises it. */
export type RunCondition =
  /** A peer becomes leader: of this Region, or of any. */
  | { readonly on: 'leader'; readonly region: RegionId | null }
  /** A check is violated. */
  | { readonly on: 'violation' }
  /** A write took longer than this, or a sampled lag of the changefeed furthest behind is above it. */
  | { readonly on: 'lag'; readonly of: WatchedLag; readonly aboveMs: number }
  /** The next caption of the story. */
  | { readonly on: 'caption' }
  /** A line of the log contains these words, in upper or lower case. */
  | { readonly on: 'log'; readonly words: string }
  /** Anything that concerns this Region or this process. */
  | { readonly on: 'thing'; readonly region: RegionId | null; readonly process: ProcessId | null };

/** A condition as programs give it: its text, or an object in which the limit of a lag may be a text such as `'1.5s'`. */
export type Condition =
  | string
  | RunCondition
  | { readonly on: 'lag'; readonly of: WatchedLag; readonly aboveMs: string };

/** Null where a text cannot be read. */
export function readCondition(given: Condition): RunCondition | null {
  if (typeof given === 'string') return conditionOf(given);
  if (given.on !== 'lag' || typeof given.aboveMs !== 'string') return given as RunCondition;
  // Without a unit it would be seconds, in a field of milliseconds.
  const aboveUs = /\d\s*$/.test(given.aboveMs) ? null : parseDuration(given.aboveMs);
  return aboveUs === null ? null : { ...given, aboveMs: aboveUs / US_PER_MS };
}

export const LAGS: readonly WatchedLag[] = ['write', 'resolved-ts', 'checkpoint'];

/** A condition from text: `leader`, `leader region=3`, `violation`, `lag checkpoint 500ms`, `log split`. Null for anything else. */
export function conditionOf(text: string): RunCondition | null {
  const [word = '', ...rest] = text.trim().split(/\s+/);
  const tail = rest.join(' ');
  switch (word) {
    case 'leader': {
      const match = /^(?:region=(\d{1,9}))?$/.exec(tail);
      if (match !== null) return { on: 'leader', region: match[1] === undefined ? null : Number(match[1]) };
      break;
    }
    case 'violation':
      if (tail === '') return { on: 'violation' };
      break;
    case 'caption':
      if (tail === '') return { on: 'caption' };
      break;
    case 'lag': {
      const of = LAGS.find((lag) => lag === rest[0]);
      const aboveUs = parseDuration(rest[1] ?? '');
      if (of !== undefined && aboveUs !== null && rest.length === 2)
        return { on: 'lag', of, aboveMs: aboveUs / US_PER_MS };
      break;
    }
    case 'log':
      if (tail !== '') return { on: 'log', words: tail };
      break;
  }
  return null;
}
