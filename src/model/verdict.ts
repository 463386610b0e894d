import type { ActionStatement } from './actions/index.ts';
import type { ChangefeedId } from './ids.ts';
import type { SimTime } from './time.ts';
import type { CaveatStatement } from './words/caveats.ts';

/**
 * A warning about a run: the writes or changes that an action of the user destroyed, or something that the checks could not judge. Unlike a violation,
 * which is a guarantee that the protocol broke, it does not fail the run.
 */
export interface Caveat {
  /** The warning's id, unique in a run. It stays the same while `size` changes. */
  readonly id: string;
  readonly kind: 'damage' | 'not-judged';
  /** The invariant check that the warning concerns, if there is one. */
  readonly check: string | null;
  /** The command that damaged the data. Null if the scenario's settings did, and for a warning that something was not judged. */
  readonly cause: CausingCommand | null;
  readonly size: number;
  /** The unit of `size`. `entries` are those of one replica's Raft log. */
  readonly unit:
    | 'keys'
    | 'rows'
    | 'changes'
    | 'writes'
    | 'transactions'
    | 'answers'
    | 'entries'
    | 'commands'
    | 'runs';
  /** The first {@link REPORTED_KEYS_MAX} affected keys, in key order. */
  readonly keys: readonly string[];
  readonly says: CaveatStatement;
  /** Why the checks could not judge part of the run; absent means `check`. */
  readonly why?: WhyNotJudged;
  /** The changefeed whose pending work this warning is about. The warning counts only if the run ends with that changefeed stuck. */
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
const WHY_NOT_JUDGED = ['memory', 'script', 'recovery', 'idle', 'rest', 'check'] as const;
export type WhyNotJudged = (typeof WHY_NOT_JUDGED)[number];

/** True if this warning reports the loss of acknowledged writes themselves, not of their copies in a changefeed's target. */
export function isUpstreamWriteLoss([id]: CaveatStatement): boolean {
  return id === 'damage.disaster' || id === 'damage.unrecovered' || id === 'damage.writes-lost';
}

/** A command, such as a lying disk or a disaster, that destroyed data or may have caused a violation. */
export interface CausingCommand {
  readonly at: SimTime;
  /** The command's index in the document. */
  readonly command: number;
  readonly says: ActionStatement;
}

const REPORTED_KEYS_MAX = 100;

/** Returns the first {@link REPORTED_KEYS_MAX} of the given keys in sorted order. */
export function firstKeysSorted(keys: Iterable<string>): readonly string[] {
  return [...keys].sort().slice(0, REPORTED_KEYS_MAX);
}

/** Formats the first few of `count` keys for a sentence. */
export function formatFirstKeys(named: readonly string[], count: number): string {
  const shownNames = named.slice(0, 5);
  return (count > shownNames.length ? [...shownNames, '…'] : shownNames).join(', ');
}

/** True if this damage is the data loss of a disaster. */
export function isDisasterDataLoss([id]: CaveatStatement): boolean {
  return id === 'damage.disaster' || id === 'damage.unrecovered';
}
