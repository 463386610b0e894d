import { formatDuration } from '../../../../model/time.ts';
import type { ViolationTable } from '../../../../model/words/violations/cases.ts';
import type { ForkFormatters } from '../../fork-strings.ts';

/** Plainer English sentences for the violations whose standard message is written for the log. */
export const violationStringsEn: ViolationTable<string, ForkFormatters> = {
  'linearizability.read': ([, key, , value], n) =>
    `The read of ${n.key(key)} returns ${n.value(value)}, which is not its latest write`,
  'read-your-writes.older': ([, key, , found, acked], n) =>
    `The read of ${n.key(key)} returns ${n.value(found)}, although ${n.value(acked)} was acknowledged before the read started`,
  'linearizability.swapped': ([, key], n) =>
    `A swap of ${n.key(key)} succeeds on a value that was already replaced`,
  'linearizability.not-swapped': ([, key, wanted, found], n) =>
    `The swap of ${n.key(key)} to ${n.value(wanted)} is reported as failed, because the key contains ${n.value(found)}`,
  'provider-order.went-back': ([, store, ts, [, floor]], n) =>
    `Store ${store} uses the timestamp ${n.ts(ts)}, although it should have discarded all cached timestamps up to ${n.ts(floor)}`,
  'resolved-ts-safety.late-write': ([_id, _region, key, ts, _store, _publisher, resolved], n) =>
    `A write of ${n.key(key)} at ${n.ts(ts)} takes effect after resolved ts ${n.ts(resolved)} was published`,
  'resolved-ts-safety.sent': ([_id, _region, _store, key, ts, _request, state], n) =>
    `${n.key(key)} at ${n.ts(ts)} is sent ${state[0] === 'subscription.resolved' ? `after resolved ts ${n.ts(state[1])} was published` : 'for a subscription that is not open'}`,
  'resolved-ts-quorum.no-majority': ([, region, store, ts], n) =>
    `Store ${store} publishes the resolved ts ${n.ts(ts)}, but no majority has confirmed it as leader of Region ${region} with that range`,
  'resolved-ts-progress.never-told': ([, region, store, us]) =>
    `Region ${region} left store ${store} ${formatDuration(us)} ago, but the capture is still waiting for it there`,
  'resolved-ts-progress.dead-lock': ([, region, startTs, key, , us], n) =>
    `The lock of ${n.txn(startTs)} on ${n.key(key)} expired ${formatDuration(us)} ago, but is still blocking the resolved ts of Region ${region}`,
  'snapshot-cut.not-sent': ([_id, _region, _request, _store, resolved, key, ts], n) =>
    `The resolved ts is at ${n.ts(resolved)}, but ${n.key(key)} at ${n.ts(ts)} was never sent`,
  'snapshot-cut.out-of-order': ([_id, _region, _request, _store, key, ts, skipped, skippedTs], n) =>
    `${n.key(key)} at ${n.ts(ts)} is sent, but the earlier ${n.key(skipped)} at ${n.ts(skippedTs)} was skipped`,
  'checkpoint-soundness.lacks': ([, , checkpoint, key, ts], n) =>
    `The checkpoint is at ${n.ts(checkpoint)}, but the downstream cluster is missing the change to ${n.key(key)} at ${n.ts(ts)}`,
  'downstream-equality.differs': ([_id, _different, _keys, _missing, _stale, _extra, [, key]], n) =>
    `Replication has finished, but ${n.key(key)} differs between the two clusters`,
  'downstream-equality.spoiled': ([, , [, key]], n) =>
    `The checkpoint has passed ${n.key(key)}, but it differs between the two clusters`,
  'single-writer.former-holder': ([, former, key, , , holder], n) =>
    `${n.process(former)} writes ${n.key(key)} while ${n.process(holder)} replicates the same range`,
  'snapshot-isolation.lost-update': ([, key, startTs, , otherTs], n) =>
    `${n.txn(startTs)} overwrites ${n.key(key)} without having seen the update of ${n.txn(otherTs)}`,
  'snapshot-isolation.wrong-version': ([, , key, readTs, found, right, ts], n) =>
    `The read of ${n.key(key)} as of ${n.ts(readTs)} returns ${n.value(found)}, and misses ${n.value(right)} at ${n.ts(ts)}`,
  'snapshot-isolation.past-changed': ([, key, ts, , readTs], n) =>
    `${n.key(key)} is committed at ${n.ts(ts)}, so the read as of ${n.ts(readTs)} should have seen it, but did not`,
  'txn-atomicity.half': ([, , startTs, committed, , rolledBack], n) =>
    `${n.txn(startTs)} is committed on ${n.key(committed)}, but rolled back on ${n.key(rolledBack)}`,
  'txn-atomicity.carried-in-part': ([, , key, , missing], n) =>
    `The downstream cluster has a transaction’s ${n.key(key)}, but not its ${n.key(missing)}`,
  'bank-sum.other-sum': ([_id, _client, _startTs, _accounts, sum, _before, _beforeTs, right]) =>
    `The accounts add up to ${sum}, not ${right}`,
  'old-value.wrong': ([, , key, , sent, right], n) =>
    `The change of ${n.key(key)} is sent with the old value ${n.value(sent)}, but it replaced ${n.value(right)}`,
  'deadlock-ends.lasts': ([, startTs, , holderTs, , us], n) =>
    `${n.txn(startTs)} waits for ${n.txn(holderTs)} in a cycle, which has not been broken after ${formatDuration(us)}`,
  'lock-exclusive.taken': ([, , key, startTs, holderTs], n) =>
    `${n.txn(startTs)} gets the lock on ${n.key(key)}, which ${n.txn(holderTs)} has not released`,
  'election-safety.other-leader': ([_id, _region, store, _follows, term, _electedPeer, elected]) =>
    `Store ${store} follows a different leader in term ${term}, although store ${elected} was elected`,
  'stream-content.differs': ([, , view, epoch]) =>
    `At epoch ${epoch}, the rows of the view “${view}” differ from what TiKV had at its position in the changefeed`,
  'stream-epoch-order.not-next': ([, , view, epoch, base]) =>
    `The view “${view}” publishes epoch ${epoch}, but continues computing from epoch ${base}`,
  'stream-alignment.took': ([, , view, epoch]) =>
    `The view “${view}” mixes later rows into epoch ${epoch}, while its other input has not delivered that barrier`,
  'stream-one-epoch.differs': ([, , view, epoch, table, other]) =>
    `The view “${view}” restarts with the rows of epoch ${epoch}, but with the ${table} of epoch ${other}`,
  'stream-upstream-first.ahead': ([, , view, epoch, upstream, other]) =>
    `The view “${view}” is at epoch ${epoch}, while “${upstream}”, which it reads, is at ${other}`,
  'stream-log-kept.truncated': ([, , view, epoch, reader, other]) =>
    `The log of “${view}” is truncated up to epoch ${epoch}, but the view “${reader}” has committed only ${other}`,
  'target-contents.differs': ([, , target], n) =>
    `The checkpoint has passed changes whose rows are wrong or missing in ${n.process(target)}`,
  'ddl-once.piled-up': ([_id, _changefeed, verb, _table, _jobTs, target, times], n) =>
    `After a timeout, ${verb} is queued ${times} times in ${n.process(target)}, which will run each`,
  'merge-completeness.late-write': ([, region, key, , index, frozen], n) =>
    `A write of ${n.key(key)} takes effect at log entry ${index}, although Region ${region} applied PrepareMerge at entry ${frozen}`,
};
