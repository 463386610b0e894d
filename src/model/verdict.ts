import type { ActionStatement } from './actions/index.ts';
import type { ChangefeedId } from './ids.ts';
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
  /** The first {@link KEYS_NAMED_MAX} keys that it concerns, in key order. */
  readonly keys: readonly string[];
  readonly says: CaveatStatement;
  /** Of what was not judged; absent means `check`. */
  readonly why?: WhyNotJudged;
  /** It is about the work that this changefeed has under way, and so counts only if the run ends with the changefeed stuck. */
  readonly unfinishedBy?: ChangefeedId;
}

/**
 * - `memory`: the memory budget stopped the run.
 * - `script`: the run stopped before a command that was due within its length.
 * - `recovery`: a recovery, switchover, restore or rehearsal did not end.
 * - `idle`: no check has judged anything.
 * - `rest`: the run should have come to rest, and did not.
 * - `check`: a check gave up, or could not compare the target of a changefeed that is stuck.
 */
export const WHY_NOT_JUDGED = ['memory', 'script', 'recovery', 'idle', 'rest', 'check'] as const;
export type WhyNotJudged = (typeof WHY_NOT_JUDGED)[number];

/** Damage to acknowledged writes themselves, not to their copies in a target. */
export function isLostUpstream([id]: CaveatStatement): boolean {
  return id === 'damage.disaster' || id === 'damage.unrecovered' || id === 'damage.writes-lost';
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

/** Whether this damage is what a disaster has cost. */
export function isOfDisaster([id]: CaveatStatement): boolean {
  return id === 'damage.disaster' || id === 'damage.unrecovered';
}
