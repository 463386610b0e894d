import { matchViolation, forViolations } from '../../../model/words/violations/cases.ts';
import type { ViolationTable } from '../../../model/words/violations/cases.ts';
import type { ViolationStatement } from '../../../model/words/violations/index.ts';
import { valueWithoutPadding } from '../format.ts';
import { marked } from '../marked.ts';

const value = (text: string | null, other: string | null = null): string =>
  text === null ? 'nothing' : `“${valueWithoutPadding(text, [other])}”`;

const VIOLATION_CLAUSES: ViolationTable<string, (key: string) => string> = {
  'linearizability.read': (statement, key) =>
    marked`[[|a newer write is lost]]: a read of ${key(statement[1])} still finds ${value(statement[3])}.`,
  'causality.earlier': (statement, key) =>
    marked`[[|a newer write of ${key(statement[1])} counts as older]]: nobody will read it.`,
  'snapshot-isolation.lost-update': (statement, key) =>
    marked`[[|an update is lost]]: two transactions write ${key(statement[1])} unaware of each other.`,
  'lock-exclusive.taken': (statement, key) =>
    marked`[[|a second transaction gets ${key(statement[2])}]] while the first still holds it.`,
  'old-value.wrong': (statement, key) =>
    marked`a change of ${key(statement[2])} is captured with [[|the wrong old value]].`,
  'read-your-writes.older': (statement) =>
    marked`[[|a read is stale]]: it finds ${value(statement[3], statement[4])} and not ${value(statement[4], statement[3])}.`,
  'linearizability.swapped': () => marked`[[|two clients win]] where only one can.`,
  'linearizability.not-swapped': (statement) =>
    statement[2] === statement[3]
      ? marked`[[|a swap that won is told that it lost]].`
      : marked`[[|a swap finds the wrong value]]: ${value(statement[3])}.`,
  'bank-sum.other-sum': (statement) =>
    marked`[[|money ${statement[4] > statement[7] ? 'appears' : 'vanishes'}]]: ${statement[4]} where there were ${statement[7]}.`,
  'state-machine-safety.other-command': (statement) =>
    marked`[[|stores ${statement[5]} and ${statement[2]} disagree]] about entry ${statement[3]} of their log.`,
  'leader-completeness.leader-lacks': (statement) =>
    marked`store ${statement[2]} becomes leader [[|without a committed entry]].`,
  'checkpoint-soundness.lacks': () =>
    marked`[[|a change is missing]] in the downstream cluster, although the checkpoint covers it.`,
  'point-in-time.differs': () =>
    marked`a point that should be consistent has [[|a state that upstream never had]].`,
  'store-id.outdated': () =>
    marked`the capture [[|keeps asking for a store that is gone]], and copies nothing.`,
  'no-loop.came-back': () => marked`[[|a change comes back]] to the cluster that it was copied from.`,
  'redo-coverage.outrun': () =>
    marked`the downstream cluster is [[|ahead of the redo log]], which could not make it consistent now.`,
  ...forViolations(
    ['downstream-equality.differs', 'downstream-equality.spoiled'],
    () => marked`the downstream cluster ends up [[|with different data]].`,
  ),
  'tso-monotonic.granted-again': (statement) =>
    marked`${statement[1]} hands out [[|timestamps from the past]].`,
  ...forViolations(
    ['tso-window.bound-fell', 'tso-window.not-saved'],
    () => marked`PD forgets [[|how far its timestamps have gone]].`,
  ),
  'provider-order.went-back': (statement) =>
    marked`store ${statement[1]} stamps a write with [[|an old timestamp]].`,
  'write-availability.refused': () => marked`[[|writes fail]] as soon as PD is gone.`,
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
    marked`a store publishes a resolved ts for keys that [[|it may no longer lead]].`,
  ...forViolations(
    [
      'resolved-ts-progress.stands-still',
      'resolved-ts-progress.never-told',
      'resolved-ts-progress.dead-lock',
    ],
    (statement) => marked`[[|the replication of Region ${statement[1]} stands still]].`,
  ),
  'snapshot-cut.out-of-order': () => marked`a store [[|skips a change]] and sends a later one.`,
  'snapshot-cut.not-sent': () => marked`a store [[|leaves a change out]].`,
  'sink-memory.over-quota': (statement) =>
    marked`store ${statement[1]} keeps [[|more than its memory allows]] for a slow capture.`,
  'single-writer.former-holder': () => marked`[[|two captures write]] the same keys.`,
  ...forViolations(
    ['ddl-order.row-early', 'ddl-order.row-late'],
    (statement) => marked`rows and ${statement[4]} reach the target [[|in the wrong order]].`,
  ),
  'ddl-once.again': (statement) =>
    marked`${statement[2]} [[|runs a second time]], after newer rows have arrived.`,
  'ddl-once.piled-up': (statement) =>
    marked`${statement[2]} times out behind the index and [[|is queued again and again]].`,
  'ddl-complete.lost': (statement) =>
    marked`${statement[3]} [[|is missing in the target]], although the checkpoint has passed it.`,
  'tables-covered.checkpoint': (statement) =>
    marked`[[|nobody replicates ${statement[3]}]], and the checkpoint goes on.`,
  'tables-covered.redo': (statement) =>
    marked`the redo log [[|lacks rows of ${statement[3]}]] that it claims to have.`,
  'target-contents.differs': (statement) =>
    marked`[[|rows are wrong or missing]] in ${statement[2]}, below the checkpoint.`,
  'target-contents.untrue': (statement) => marked`${statement[4]} gets [[|a row that upstream never had]].`,
  'sink-order.beyond-resolved': () =>
    marked`a change is written downstream [[|before the resolved ts covers it]].`,
  'sink-order.older': () => marked`the downstream cluster gets changes [[|in the wrong order]].`,
  'owner-writes.went-back': () => marked`[[|the stored checkpoint goes back]].`,
  'owner-writes.former-owner': () => marked`[[|a former owner overwrites]] what its successor has stored.`,
  ...forViolations(
    ['snapshot-isolation.wrong-version', 'snapshot-isolation.past-changed'],
    () => marked`a read [[|misses a commit]] from before its timestamp.`,
  ),
  'deadlock-ends.lasts': () => marked`transactions [[|wait for each other]], and nothing breaks the cycle.`,
  'safe-ts-sound.lacks': (statement) =>
    marked`store ${statement[2]} would serve reads that [[|miss a commit]].`,
  'gc-safe-point.read': () => marked`a read is answered from [[|versions that are gone]].`,
  ...forViolations(
    ['gc-safe-point.collected', 'gc-safe-point.value-gone'],
    () => marked`[[|garbage collection removes versions]] that are still needed.`,
  ),
  'txn-atomicity.carried-in-part': () => marked`the downstream cluster shows [[|half a transaction]].`,
  ...forViolations(
    ['txn-atomicity.half', 'txn-atomicity.never-committed', 'txn-atomicity.told-too-much'],
    () => marked`[[|half a transaction]] stays.`,
  ),
  'election-safety.two-leaders': (statement) =>
    marked`Region ${statement[1]} has [[|two leaders in one term]].`,
  'election-safety.other-leader': (statement) =>
    marked`store ${statement[2]} [[|follows a leader that was not elected]] in its term.`,
  'merge-completeness.late-write': (statement) =>
    marked`Region ${statement[1]} takes a write [[|while it is frozen for a merge]].`,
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
    marked`store ${statement[2]} is alone and [[|starts one election after another]].`,
  'leader-calm.still-leads': (statement) =>
    marked`store ${statement[2]} [[|believes that it still leads]] after it was replaced.`,
};

/** Describes a violation for a newcomer, as the end of a sentence. `[[|…]]` marks the phrase that says what went wrong. */
export function violationClause(
  statement: ViolationStatement,
  guarantee: string,
  key: (key: string) => string,
): string {
  return (
    matchViolation(VIOLATION_CLAUSES, statement, key) ?? marked`this no longer holds: [[|${guarantee}]].`
  );
}
