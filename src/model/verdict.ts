import type { ActionStatement } from './actions/index.ts';
import type { ChangefeedId } from './ids.ts';
import type { SimTime } from './time.ts';
import type { CaveatStatement } from './words/caveats.ts';

/**
 * A warning in a run's verdict: damage that the user chose, or something that was not judged. Unlike a violation, which is a guarantee that
 * the protocol broke, a caveat does not fail the run.
 */
export interface Caveat {
  /** The caveat's id, unique in a run. It stays the same while `size` changes. */
  readonly id: string;
  readonly kind: 'damage' | 'not-judged';
  /** The check that the caveat concerns, if there is one. */
  readonly check: string | null;
  /** The command that did the damage. Null if the scenario's settings did it, and for what was not judged. */
  readonly cause: CausingCommand | null;
  readonly size: number;
  /** The unit of `size`. `findings` counts how often the check would have been violated. */
  readonly unit:
    | 'keys'
    | 'rows'
    | 'changes'
    | 'writes'
    | 'transactions'
    | 'answers'
    | 'findings'
    | 'commands'
    | 'runs';
  /** The first {@link KEYS_NAMED_MAX} affected keys, in key order. */
  readonly keys: readonly string[];
  readonly says: CaveatStatement;
  /** Why something was not judged; absent means `check`. */
  readonly why?: WhyNotJudged;
  /** The changefeed whose pending work this caveat is about. The caveat counts only if the run ends with that changefeed stuck. */
  readonly unfinishedBy?: ChangefeedId;
}

/**
 * The reasons for which part of a run was not judged.
 *
 * - `memory`: the memory budget stopped the run.
 * - `script`: the run stopped before a command that was due within its length.
 * - `recovery`: a recovery, switchover, restore or rehearsal did not end.
 * - `idle`: no check has judged anything.
 * - `rest`: the run should have come to rest, and did not.
 * - `check`: a check gave up, or could not compare the target of a changefeed that is stuck.
 */
export const WHY_NOT_JUDGED = ['memory', 'script', 'recovery', 'idle', 'rest', 'check'] as const;
export type WhyNotJudged = (typeof WHY_NOT_JUDGED)[number];

/** True if the damage is to acknowledged writes themselves, not to their copies in a target. */
export function isLostUpstream([id]: CaveatStatement): boolean {
  return id === 'damage.disaster' || id === 'damage.unrecovered' || id === 'damage.writes-lost';
}

/** The command that caused some damage. */
export interface CausingCommand {
  readonly at: SimTime;
  /** The command's index in the document. */
  readonly command: number;
  readonly says: ActionStatement;
}

export const KEYS_NAMED_MAX = 100;

/** Returns the first keys in key order, as many as {@link Caveat.keys} holds. */
export function firstKeysSorted(keys: Iterable<string>): readonly string[] {
  return [...keys].sort().slice(0, KEYS_NAMED_MAX);
}

/** Formats the first few of `count` keys for a sentence. */
export function formatFirstKeys(named: readonly string[], count: number): string {
  const shown = named.slice(0, 5);
  return (count > shown.length ? [...shown, '…'] : shown).join(', ');
}

/** True if this damage is the data loss of a disaster. */
export function isDisasterDamage([id]: CaveatStatement): boolean {
  return id === 'damage.disaster' || id === 'damage.unrecovered';
}
