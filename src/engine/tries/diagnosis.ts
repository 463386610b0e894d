import { isDeepEqual } from '../../base/deep-equal.ts';
import { currentWaitsOf, describeWait, waitNeedsUserAction } from '../../model/cause.ts';
import type { WaiterWithCause } from '../../model/cause.ts';
import { isDeliveryStuck } from '../../model/outcome.ts';
import type { WaitStatement } from '../../model/words/causes.ts';
import type { BranchPoint } from './branch-point.ts';
import type { PlayedTry } from './played-try.ts';

/** Chooses what a comparison of mitigations reports about the incident: its causes, and what is still blocked at the end. */

const LASTING_MAX = 3;
const CAUSES_MAX = 2;

/** The errors with which a changefeed fails once GC has removed changes that it still needs. */
const GC_ERRORS = ['feed.start-collected', 'feed.checkpoint-collected', 'feed.checkpoint-too-old'];

/**
 * Returns the waits that are stuck or need an operator at the end of the remedies' runs. Mending one failure can reveal a second, which is
 * then reported. If a remedy has only moved a wait to another server, the wait is reported as in the run without a remedy.
 */
export function lastingWaitsOf(nothing: PlayedTry, tries: readonly PlayedTry[]): WaitStatement[] {
  const waitsIn = ({ outcome }: PlayedTry) =>
    currentWaitsOf(outcome).filter(
      ({ what, cause }) =>
        waitNeedsUserAction(cause) ||
        outcome.delivery.some((each) => each.id === what[1] && isDeliveryStuck(each)),
    );
  const asUntouched = (wait: WaiterWithCause) => {
    const own = currentWaitsOf(nothing.outcome).find(({ what }) => isDeepEqual(what, wait.what));
    const wasHidden =
      own === undefined || (waitNeedsUserAction(own.cause) && own.cause.says[0] !== wait.cause.says[0]);
    return wasHidden ? wait : own;
  };
  return distinct(tries.flatMap(waitsIn).map(asUntouched)).slice(0, LASTING_MAX).map(describeWait);
}

/**
 * Returns the incident's causes: the waits that need an operator, or else the first with a known cause. If nothing waits, it is a failure
 * that is yet to come, or what slows the writes down.
 */
export function causesOf(branchPoint: BranchPoint, untouched: PlayedTry): WaitStatement[] {
  // A wait for an operator that had ended before the mitigations start is over: somebody has already acted.
  const recent = branchPoint.waits.filter(({ cause }) => !waitNeedsUserAction(cause));
  const known = distinct(
    [...branchPoint.currentWaits, ...recent, ...untouched.waits].filter(
      ({ what, cause }) => what[0] !== 'waiter.command' && cause.says[0] !== 'cause.unknown',
    ),
  );
  const lasting = known.filter(({ cause }) => waitNeedsUserAction(cause));
  if (lasting.length > 0) return lasting.slice(0, CAUSES_MAX).map(describeWait);
  const [failure] = untouched.impending;
  if (failure !== undefined) return [['wait.will-fail', failure.changefeed, failure.cause.says]];
  const cause = branchPoint.slowdown ?? known[0];
  return cause === undefined ? [] : [describeWait(cause)];
}

/** Returns when the work that blocks a run at its end will be done; null if that is unknown, or if anything else blocks it too. */
export function expectedEndMsOf({ outcome }: PlayedTry): number | null {
  const ends = currentWaitsOf(outcome).map(({ cause }) => (cause.end === 'step' ? cause.endsAtMs : null));
  const known = ends.filter((ms) => ms !== null);
  return known.length > 0 && known.length === ends.length ? Math.max(...known) : null;
}

export function changefeedsLostToGc({ outcome }: PlayedTry): string[] {
  return outcome.delivery.flatMap(({ id, cause }) =>
    cause?.says[0] === 'cause.changefeed-failed' && GC_ERRORS.includes(cause.says[2][0]) ? id : [],
  );
}

/** Keeps one wait for each fault or culprit, so that a transaction is named once, however many keys it has locked. */
function distinct(waits: readonly WaiterWithCause[]): WaiterWithCause[] {
  const keyOf = ({ cause: { fault, says } }: WaiterWithCause) => fault ?? says.slice(0, 2).join();
  return [...Map.groupBy(waits, keyOf).values()].flatMap((same) => same.slice(0, 1));
}
