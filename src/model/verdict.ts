import type { ActionStatement } from './actions/index.ts';
import type { RunState } from './frame.ts';
import type { Report } from './report.ts';
import type { SimTime } from './time.ts';
import type { CaveatStatement } from './words/caveats.ts';

/**
 * A verdict tells three things apart. A violation is a promise that the protocol broke, and only that fails a run. The other two
 * are caveats: damage that the user chose, and what was not judged.
 */
export interface Caveat {
  /** Unique in a run. It stays the same while the size changes. */
  readonly id: string;
  readonly kind: 'damage' | 'not-judged';
  /** The check that it concerns, if there is one. */
  readonly check: string | null;
  /** The action that did the damage. Null where the scenario's settings did it, and for what was not judged. */
  readonly cause: Cause | null;
  readonly size: number;
  /** `findings`: how often the check would have been violated. */
  readonly unit: 'keys' | 'rows' | 'changes' | 'writes' | 'transactions' | 'answers' | 'findings';
  /** The first {@link KEYS_NAMED_MAX} keys that it concerns, in key order. */
  readonly keys: readonly string[];
  readonly says: CaveatStatement;
  /** It is about work under way, and so counts only once the run has ended. */
  readonly atEnd?: true;
}

/** Those that count in a run that goes on, or has ended. */
export function caveatsWhile(state: RunState, caveats: readonly Caveat[]): readonly Caveat[] {
  return state === 'running' ? caveats.filter(({ atEnd }) => atEnd !== true) : caveats;
}

/** A command that was carried out. */
export interface Cause {
  readonly at: SimTime;
  /** Its place among the commands of the document. */
  readonly command: number;
  readonly says: ActionStatement;
}

export const KEYS_NAMED_MAX = 100;

/** For {@link Caveat.keys}. */
export function keysNamed(keys: Iterable<string>): readonly string[] {
  return [...keys].sort().slice(0, KEYS_NAMED_MAX);
}

/** The first few of `count` keys, for a sentence. */
export function someKeys(named: readonly string[], count: number): string {
  const shown = named.slice(0, 5);
  return (count > shown.length ? [...shown, '…'] : shown).join(', ');
}

/** The caveats of a report, one line each. */
export function caveatLines({ damage, notJudged }: Pick<Report, 'damage' | 'notJudged'>): string[] {
  return [
    ...damage.map(({ cause, words }) => `damage${cause === null ? '' : ` from "${cause}"`}: ${words}`),
    ...notJudged.map(({ words }) => `not judged: ${words}`),
  ];
}
