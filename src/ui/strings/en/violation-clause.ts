import { matchViolation, forViolations } from '../../../model/words/violations/cases.ts';
import type { ViolationTable } from '../../../model/words/violations/cases.ts';
import type { ViolationStatement } from '../../../model/words/violations/index.ts';
import { valueWithoutPadding } from '../format.ts';
import { marked } from '../marked.ts';

const value = (text: string | null, other: string | null = null): string =>
  text === null ? 'nothing' : `“${valueWithoutPadding(text, [other])}”`;

const VIOLATION_CLAUSES: ViolationTable<string, (key: string) => string> = {
  'linearizability.read': (statement, key) =>
    marked`[[|a newer write is lost]]: a read of ${key(statement[1])} still returns ${value(statement[3])}.`,
  'causality.earlier': (statement, key) =>
    marked`[[|a newer write of ${key(statement[1])} gets an older timestamp]], so reads will never see it.`,
  'snapshot-isolation.lost-update': (statement, key) =>
    marked`[[|an update is lost]]: two transactions write ${key(statement[1])} without seeing each other’s changes.`,
  'lock-exclusive.taken': (statement, key) =>
    marked`[[|a second transaction locks ${key(statement[2])}]] while the first still holds it.`,
  'old-value.wrong': (statement, key) =>
    marked`a change of ${key(statement[2])} is captured with [[|the wrong old value]].`,
  'read-your-writes.older': (statement) =>
    marked`[[|a read is stale]]: it returns ${value(statement[3], statement[4])} instead of ${value(statement[4], statement[3])}.`,
  'linearizability.swapped': () => marked`[[|two clients succeed]] where only one should.`,
  'linearizability.not-swapped': (statement) =>
    statement[2] === statement[3]
      ? marked`[[|a successful swap is reported as failed]].`
      : marked`[[|a swap finds the wrong value]]: ${value(statement[3])}.`,
  'bank-sum.other-sum': (statement) =>
    marked`[[|money ${statement[4] > statement[7] ? 'appears' : 'vanishes'}]]: the total is ${statement[4]} instead of ${statement[7]}.`,
  'state-machine-safety.other-command': (statement) =>
    marked`[[|stores ${statement[5]} and ${statement[2]} disagree]] about entry ${statement[3]} of their log.`,
  'leader-completeness.leader-lacks': (statement) =>
    marked`store ${statement[2]} becomes leader [[|without a committed entry]].`,
  'checkpoint-soundness.lacks': () =>
    marked`[[|a change is missing]] in the downstream cluster, although the checkpoint covers it.`,
  'point-in-time.differs': () =>
    marked`a point that should be consistent has [[|a state that upstream never had]].`,
  'store-id.outdated': () =>
    marked`the capture [[|keeps requesting a store that was removed]], and replication stalls.`,
  'no-loop.came-back': () => marked`[[|a change loops back]] to the cluster where it originated.`,
  'redo-coverage.outrun': () =>
    marked`the downstream cluster is [[|ahead of the redo log]], so applying the log cannot make it consistent.`,
  ...forViolations(
    ['downstream-equality.differs', 'downstream-equality.spoiled'],
    () => marked`the downstream cluster ends up [[|with different data]].`,
  ),
  'tso-monotonic.granted-again': (statement) =>
    marked`${statement[1]} allocates [[|timestamps that move backward]].`,
  ...forViolations(
    ['tso-window.bound-fell', 'tso-window.not-saved'],
    () => marked`PD loses [[|the upper bound of its allocated timestamps]].`,
  ),
  'provider-order.went-back': (statement) =>
    marked`store ${statement[1]} assigns a write [[|a stale timestamp]].`,
  'write-availability.refused': () => marked`[[|writes fail]] as soon as PD is unavailable.`,
  'resolved-ts-safety.late-write': () =>
    marked`a write takes effect [[|after the resolved ts has passed it]].`,
  'resolved-ts-safety.sent': (statement) =>
    statement[6][0] === 'subscription.resolved'
      ? marked`a store sends a change [[|that its resolved ts has already passed]].`
      : marked`a store sends changes [[|for a subscription that is not open]].`,
  'resolved-ts-safety.published': (statement) =>
    statement[5][0] === 'subscription.scanning'
      ? marked`a store publishes a resolved ts [[|before its scan is complete]].`
      : marked`a store publishes a resolved ts [[|for a subscription that is not open]].`,
  'resolved-ts-quorum.no-majority': () =>
    marked`a store publishes a resolved ts although [[|it may no longer be the leader]].`,
  ...forViolations(
    [
      'resolved-ts-progress.stands-still',
      'resolved-ts-progress.never-told',
      'resolved-ts-progress.dead-lock',
    ],
    (statement) => marked`[[|replication of Region ${statement[1]} is stalled]].`,
  ),
  'snapshot-cut.out-of-order': () => marked`a store [[|skips a change]] and sends a later one.`,
  'snapshot-cut.not-sent': () => marked`a store [[|never sends a change]].`,
  'sink-memory.over-quota': (statement) =>
    marked`store ${statement[1]} [[|exceeds its memory quota]] while buffering for a slow capture.`,
  'single-writer.former-holder': () => marked`[[|two captures write]] the same keys.`,
  ...forViolations(
    ['ddl-order.row-early', 'ddl-order.row-late'],
    (statement) => marked`rows and ${statement[4]} reach the downstream [[|in the wrong order]].`,
  ),
  'ddl-once.again': (statement) =>
    marked`${statement[2]} [[|runs a second time]], after newer rows have arrived.`,
  'ddl-once.piled-up': (statement) =>
    marked`${statement[2]} times out behind the index and [[|is queued again and again]].`,
  'ddl-complete.lost': (statement) =>
    marked`${statement[3]} [[|is missing downstream]], although the checkpoint has passed it.`,
  'tables-covered.checkpoint': (statement) =>
    marked`[[|no capture is replicating ${statement[3]}]], but the checkpoint keeps advancing.`,
  'tables-covered.redo': (statement) =>
    marked`the redo log [[|is missing rows of ${statement[3]}]] that it claims to have.`,
  'target-contents.differs': (statement) =>
    marked`[[|rows are wrong or missing]] in ${statement[2]}, below the checkpoint.`,
  'target-contents.untrue': (statement) =>
    marked`${statement[4]} receives [[|a row that upstream never had]].`,
  'sink-order.beyond-resolved': () =>
    marked`a change is written downstream [[|before the resolved ts covers it]].`,
  'sink-order.older': () => marked`the downstream cluster receives changes [[|in the wrong order]].`,
  'owner-writes.went-back': () => marked`[[|the stored checkpoint moves backward]].`,
  'owner-writes.former-owner': () => marked`[[|a former owner overwrites]] what its successor has stored.`,
  ...forViolations(
    ['snapshot-isolation.wrong-version', 'snapshot-isolation.past-changed'],
    () => marked`a read [[|misses a commit]] from before its timestamp.`,
  ),
  'deadlock-ends.lasts': () => marked`transactions [[|wait for each other]], and nothing breaks the cycle.`,
  'safe-ts-sound.lacks': (statement) =>
    marked`store ${statement[2]} would serve reads that [[|miss a commit]].`,
  'gc-safe-point.read': () => marked`a read depends on [[|versions that GC has removed]].`,
  ...forViolations(
    ['gc-safe-point.collected', 'gc-safe-point.value-gone'],
    () => marked`[[|garbage collection removes versions]] that are still needed.`,
  ),
  'txn-atomicity.carried-in-part': () => marked`the downstream cluster shows [[|half a transaction]].`,
  ...forViolations(
    ['txn-atomicity.half', 'txn-atomicity.never-committed', 'txn-atomicity.told-too-much'],
    () => marked`a transaction is left [[|partly committed]].`,
  ),
  'election-safety.two-leaders': (statement) =>
    marked`Region ${statement[1]} has [[|two leaders in one term]].`,
  'election-safety.other-leader': (statement) =>
    marked`store ${statement[2]} [[|follows a leader that was not elected]] in its term.`,
  'merge-completeness.late-write': (statement) =>
    marked`Region ${statement[1]} accepts a write [[|while it is merging]].`,
  ...forViolations(
    ['merge-completeness.source-gone', 'merge-completeness.source-behind'],
    (statement) => marked`store ${statement[1]} completes a merge [[|without an up-to-date source Region]].`,
  ),
  'merge-rollback.both': (statement) =>
    marked`store ${statement[4]} [[|rolls back a merge]] that store ${statement[3]} has applied.`,
  'stream-content.differs': (statement) =>
    marked`the view “${statement[2]}” publishes [[|rows that TiKV never had]] at that position.`,
  'stream-alignment.took': (statement) => marked`the join ${statement[2]} [[|mixes rows of two epochs]].`,
  'stream-one-epoch.differs': (statement) =>
    marked`${statement[2]} restarts with old rows and a newer position: [[|it skips changes]].`,
  'stream-epoch-order.not-next': (statement) =>
    marked`${statement[2]} restarts from [[|an older epoch than it publishes]].`,
  ...forViolations(
    ['stream-upstream-first.ahead', 'stream-created-below.ahead'],
    (statement) => marked`the view “${statement[2]}” is [[|ahead of the view that it reads]].`,
  ),
  'stream-log-kept.truncated': (statement) =>
    marked`[[|changes are truncated]] that the view “${statement[4]}” has not read.`,
  'leader-calm.lonely': (statement) =>
    marked`store ${statement[2]} is isolated and [[|starts one election after another]].`,
  'leader-calm.still-leads': (statement) =>
    marked`store ${statement[2]} [[|still acts as leader]] after it was replaced.`,
};

/** Describes a violation for a newcomer, as the end of a sentence. `[[|…]]` marks the phrase that says what went wrong. */
export function violationClause(
  statement: ViolationStatement,
  guarantee: string,
  key: (key: string) => string,
): string {
  return (
    matchViolation(VIOLATION_CLAUSES, statement, key) ??
    marked`this invariant is violated: [[|${guarantee}]].`
  );
}
