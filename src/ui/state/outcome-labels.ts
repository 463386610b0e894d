import { blocksUntilUserActs, currentWaitsOf } from '../../model/cause.ts';
import type { WaiterWithCause } from '../../model/cause.ts';
import type { Names } from '../../model/names.ts';
import type { Outcome } from '../../model/outcome.ts';
import { formatTimeToMs } from '../../model/time.ts';
import { isDisasterDataLoss } from '../../model/verdict.ts';
import type { Caveat } from '../../model/verdict.ts';
import { say, tell } from '../strings/index.ts';

/** Returns the run's result in a few words. At time 0 it says that the run has not begun, rather than that its guarantees hold. */
export function resultLabel(outcome: Outcome): string {
  const { result, atMs, safety } = outcome;
  const wait = waitForStatusBadge(outcome);
  const words = say.outcome;
  if (atMs === 0) return words.notBegun;
  if (result !== 'broken' && areWritesUnavailable(outcome)) return words.unavailable;
  if (wait !== undefined) return words.waiting[wait.what[0]];
  return result === 'ok' ? words.ok(safety.judged) : words.results[result];
}

/** True during a write outage that has outlasted an election timeout, or needs a repair. A held lock or a stopped client is no outage. */
function areWritesUnavailable({ service: { gaps, stalled, waits } }: Outcome): boolean {
  const hasOutage = gaps.some(
    ({ untilMs, lockedKey, cause }) => untilMs === null && lockedKey === undefined && cause !== 'client',
  );
  return hasOutage && (stalled || waits.some(({ cause }) => blocksUntilUserActs(cause)));
}

/** Returns the wait to show on the run's status badge while the result is still ok, since a short wait does not change the result. */
export function waitForStatusBadge(outcome: Outcome): WaiterWithCause | undefined {
  return outcome.result === 'ok' ? currentWaitsOf(outcome)[0] : undefined;
}

/** Returns a caveat's title: its kind, and the action that caused it. */
export function caveatTitle({ kind, cause, says }: Caveat, names: Names): string {
  if (kind === 'not-judged') return say.header.notJudged;
  const damage = isDisasterDataLoss(says) ? say.header.lostInDisaster : say.header.damage;
  return cause === null
    ? damage
    : `${damage} · ${say.header.causedAt(formatTimeToMs(cause.at))} · ${tell(cause.says, names)}`;
}
