import { formatDuration } from '../../../../model/time.ts';
import type { FaultStatement } from '../../../../model/words/faults.ts';
import type { TargetWriteEvent, EventCardStrings, ForkFormatters } from '../../fork-strings.ts';

const ROLES = {
  leader: 'becomes leader of',
  follower: 'becomes a follower in',
  candidate: 'starts an election in',
  'pre-candidate': 'starts a pre-vote in',
};
const STATES: Readonly<Record<string, string>> = {
  normal: 'starts running',
  stopped: 'is paused',
  failed: 'stops with an error',
};

function linkFault(says: FaultStatement, n: ForkFormatters): string | null {
  if (says[0] !== 'fault.link-cut' && says[0] !== 'fault.link-slow') return null;
  const [from, to] = [says[1], says[2]].map(n.process);
  const isOneWay = says[3] === 'one';
  if (says[0] === 'fault.link-cut')
    return `${from} ${isOneWay ? 'cannot reach' : 'is partitioned from'} ${to}`;
  return `messages ${isOneWay ? `from ${from} to` : `between ${from} and`} ${to} take ${formatDuration(says[4])} longer`;
}

const describeArrival = (event: TargetWriteEvent, n: ForkFormatters) => {
  const [key, ts] = n.change(event);
  return `${n.who} receives ${key} at ${ts}`;
};

export const eventCardStringsEn: EventCardStrings = {
  'fault.began': ({ says }, n) => linkFault(says, n) ?? n.tell(says),
  'process.crashed': ({ process }, n) => `${n.process(process)} crashes`,
  'process.paused': ({ process }, n) => `${n.process(process)} pauses`,
  'process.resumed': ({ process }, n) => `${n.process(process)} resumes`,
  'process.started': ({ process, incarnation }, n) =>
    `${n.process(process)} ${incarnation > 1 ? 'restarts' : 'starts'}`,
  'pd.elected': (_, n) => `${n.who} becomes the PD leader`,
  'pd.stepped-down': (_, n) => `${n.who} steps down as the PD leader`,
  'tso.granted': ({ last, count }, n) => `${n.who} allocates timestamp ${n.granted(last, count)}`,
  'tso.window-saved': ({ savedMs }, n) => `${n.who} has saved ${savedMs} ms as the timestamp upper bound`,
  'ts.flushed': ({ ts }, n) => `${n.who} flushes its TSO cache and gets ${n.ts(ts)}`,
  'ts.flush-failed': (_, n) => `${n.who} fails to flush its TSO cache`,
  'ts.led': ({ region, clock }, n) =>
    `${n.who} becomes leader of Region ${region}, with its clock at ${n.ts(clock)}`,
  'gc.collected': ({ safePoint }, n) => `${n.who} garbage-collects old versions up to ${n.ts(safePoint)}`,
  'raft.role-changed': ({ region, role, term }, n) =>
    `${n.who} ${ROLES[role]} Region ${region} in term ${term}`,
  'raft.applied': ({ from, terms }, n) =>
    `${n.who} applies log entry ${n.entry}, of term ${terms[n.entry - from]}`,
  'raft.snapshot-sent': ({ region, to }, n) => `${n.who} sends store ${to} a snapshot of Region ${region}`,
  'queue.watermark': ({ partition, ts }, n) =>
    `the watermark marks partition ${partition} as complete up to ${n.ts(ts)}`,
  'raft.snapshot-applied': ({ region }, n) => `${n.who} applies a snapshot of Region ${region}`,
  'quorum.answered': ({ asker, term, reason }, n) =>
    `${n.who} ${reason === null ? 'votes' : 'refuses to vote'} for store ${asker} in term ${term}`,
  'region.split-proposed': ({ region, newRegion }, n) =>
    `${n.who} starts to split Region ${newRegion} off Region ${region}`,
  'region.updated': ({ region }, n) => `${n.who} applies the split of Region ${region}`,
  'region.merge-prepared': ({ region, index }, n) =>
    `${n.who} applies PrepareMerge to Region ${region} at log entry ${index}`,
  'region.merge-committed': ({ region, source }, n) =>
    `${n.who} merges Region ${source} into Region ${region}`,
  'region.merge-rolled-back': ({ region }, n) => `${n.who} rolls back the merge of Region ${region}`,
  'region.destroyed': ({ region }, n) => `${n.who} destroys its replica of Region ${region}`,
  'region.store-not-match': ({ meantFor }, n) =>
    `${n.who} rejects a request meant for ${n.process(meantFor)}`,
  'client.invoked': ({ op, key, value }, n) =>
    op === 'get'
      ? `${n.who} sends a read of ${n.key(key)}`
      : `${n.who} sends a request to ${op === 'cas' ? 'swap' : 'set'} ${n.key(key)} to ${n.value(value)}`,
  'client.acked': ({ op, key, value }, n) =>
    ({
      get: `${n.who} reads ${n.key(key)} and gets ${n.value(value)}`,
      cas: `${n.who} learns that its swap of ${n.key(key)} found ${n.value(value)}`,
      put: `${n.who} gets an acknowledgment for its write of ${n.key(key)}`,
      delete: `${n.who} gets an acknowledgment for its delete of ${n.key(key)}`,
    })[op],
  'client.unknown': ({ key }, n) => `${n.who} reports that the outcome for ${n.key(key)} is unknown`,
  'raw.locked': ({ ts }, n) => `${n.who} takes the timestamp ${n.ts(ts)} for a write`,
  'raw.stamped': ({ ts }, n) => `${n.who} assigns timestamp ${n.ts(ts)} to a write`,
  'raw.proposed': ({ key, value, ts, sourceTs, region }, n) =>
    sourceTs > 0
      ? `${n.who} receives ${value === null ? `the delete of ${n.key(key)}` : `${n.key(key)} = ${n.value(value)}`}, from ${n.ts(sourceTs)}`
      : `${n.who} ${value === null ? `deletes ${n.key(key)}` : `writes ${n.key(key)} = ${n.value(value)}`} at ${n.ts(ts)}${n.hasRegions ? `, in Region ${region}` : ''}`,
  'raw.refused': (_, n) => `${n.who} rejects a write`,
  'txn.begun': ({ startTs }, n) => `${n.txn(startTs)} begins at ${n.ts(startTs)}`,
  'txn.read': ({ startTs, keys, values }, n) =>
    `${n.txn(startTs)} reads ${n.rows(keys, values)} as of ${n.ts(startTs)}`,
  'txn.read-for-update': ({ startTs, keys, values }, n) =>
    `${n.txn(startTs)} reads ${n.rows(keys, values)} to update it`,
  'txn.prewrite-proposed': ({ startTs, key, primary }, n) =>
    `${n.txn(startTs)} prewrites ${key === primary ? `its primary key ${n.keyName(key)}` : n.key(key)}, to lock it`,
  'txn.commit-proposed': ({ startTs, key, value, ts, sourceTs }, n) =>
    sourceTs > 0
      ? `${n.who} commits ${n.key(key)} at ${n.ts(ts)}, replicated from ${n.ts(sourceTs)}`
      : `${n.txn(startTs)} commits ${value === null ? `a delete of ${n.key(key)}` : `${n.key(key)} = ${n.value(value)}`} at ${n.ts(ts)}`,
  'txn.rollback-proposed': ({ startTs, key }, n) => `${n.txn(startTs)} is rolled back on ${n.key(key)}`,
  'txn.rollback-record-proposed': ({ startTs, key }, n) =>
    `${n.who} records on ${n.key(key)} that ${n.txn(startTs)} is rolled back`,
  'txn.locked': ({ startTs, key, kept }, n) =>
    `${n.txn(startTs)} locks ${n.key(key)}${kept === 'memory' ? ', in memory only' : ''}`,
  'txn.waits': ({ startTs, key, holderTs }, n) =>
    `${n.txn(startTs)} waits for ${n.key(key)}, which ${n.txn(holderTs)} holds`,
  'txn.deadlock': (_, n) => `${n.who} detects the deadlock and fails one request`,
  'txn.locks-lost': ({ region }, n) => `${n.who} loses in-memory locks of Region ${region}`,
  'txn.locks-moved': (_, n) => `${n.who} hands over its in-memory locks`,
  'txn.refused': ({ error }, n) => `${n.who} returns the error ${error}`,
  'read.served': ({ key, readTs }, n) => `${n.who} reads ${n.key(key)} as of ${n.ts(readTs)}`,
  'safe-ts.advanced': ({ region, ts }, n) =>
    `${n.who} advances the safe ts of Region ${region} to ${n.ts(ts)}`,
  'safe-ts.reset': ({ region, ts, after }, n) =>
    `after the ${after}, the safe ts of Region ${region} is ${n.ts(ts)}`,
  'cdc.subscribed': ({ region, capture, checkpointTs }, n) =>
    `${n.process(capture)} subscribes to Region ${region}, from ${n.ts(checkpointTs)}`,
  'cdc.sent-txn': ({ key, oldValue }, n) =>
    `${n.who} sends the capture a change of ${n.key(key)}, with the old value ${n.value(oldValue)}`,
  'txn.prewriting': ({ startTs }, n) => `${n.txn(startTs)} asks the leader to lock its keys`,
  'cdc.unsubscribed': ({ region }) => `one subscriber leaves Region ${region}`,
  'cdc.snapshot-taken': ({ region, index }) =>
    `the snapshot covers Region ${region} up to log entry ${index}`,
  'cdc.sent': ({ key, ts, oldValue, from }, n) =>
    `${n.who} sends the capture ${n.key(key)} at ${n.ts(ts)}${from === 'scan' ? ', from the incremental scan' : ''}${oldValue === undefined ? '' : `, with the old value ${n.value(oldValue)}`}`,
  'cdc.resolved': ({ ts }, n) => `${n.who} publishes resolved ts ${n.ts(ts)}: no earlier changes will follow`,
  'cdc.error': ({ region, error }, n) => `${n.who} ends a subscription to Region ${region} with ${error}`,
  'cdc.sink-memory': ({ used }, n) => `${n.who} buffers ${used} bytes of unsent changes`,
  'owner.elected': (_, n) => `${n.who} becomes the owner`,
  'capture.gone': ({ capture }, n) => `${n.who} learns that ${n.process(capture)} has lost its lease`,
  'capture.session-lost': (_, n) => `${n.who} stops all of its work`,
  'span.table-state': ({ span, checkpoint }, n) =>
    `${n.who} starts to replicate the keys ${span}, from ${n.ts(checkpoint)}`,
  'puller.resolved': ({ ts }, n) => `${n.who} expects no more changes up to ${n.ts(ts)}`,
  'puller.lock-resolved': ({ key }, n) => `${n.who} resolves the lock on ${n.key(key)}`,
  'sink.wrote': ({ key, ts }, n) => `${n.who} writes ${n.key(key)} at ${n.ts(ts)} downstream`,
  'sink.flushed': ({ ts }, n) => `${n.who} reports its changes as written up to ${n.ts(ts)}`,
  'changefeed.checkpoint': ({ changefeed, checkpoint }, n) =>
    `the checkpoint of ${changefeed} advances to ${n.ts(checkpoint)}`,
  'changefeed.persisted': ({ process, checkpoint }, n) =>
    `${n.process(process)} has stored the checkpoint ${n.ts(checkpoint)}`,
  'changefeed.state-changed': ({ changefeed, state }) =>
    `changefeed ${changefeed} ${STATES[state] ?? `is ${state}`}`,
  'ddl.done': ({ verb, table, ts, version }, n) =>
    `${verb} on ${table} commits at ${n.ts(ts)}, ${verb.startsWith('TRUNCATE') ? 'and replaces it with a new table' : `as version ${version}`}`,
  'ddl.sent': ({ verb }, n) => `${n.who} sends ${verb} downstream`,
  'ddl.postponed': ({ verb }, n) => `${n.who} postpones ${verb}`,
  'ddl.queued': ({ verb }, n) => `${n.who} queues ${verb} behind the index`,
  'ddl.applied': ({ verb, table }, n) => `${n.who} runs ${verb} on ${table}`,
  'sql.committed': describeArrival,
  'queue.appended': describeArrival,
  'storage.put': describeArrival,
  'syncpoint.written': ({ primaryTs, secondaryTs }, n) =>
    `a syncpoint records that the downstream at ${n.ts(secondaryTs)} matches the upstream at ${n.ts(primaryTs)}`,
  'syncpoint.repeated': ({ primaryTs }, n) => `${n.who} keeps the existing syncpoint of ${n.ts(primaryTs)}`,
  'redo.durable': ({ resolved }, n) => `the redo log is marked complete up to ${n.ts(resolved)}`,
  'stream.defined': ({ view }) => `the view “${view}” is created`,
  'stream.injected': ({ epoch, views }, n) => `${n.who} sends barrier ${epoch} to ${views.join(', ')}`,
  'stream.arrived': ({ view, epoch, input }) => `the view “${view}” gets barrier ${epoch} on input ${input}`,
  'stream.took': ({ view, input }) => `the view “${view}” reads more rows from input ${input}`,
  'stream.committing': (_, n) => `${n.who} starts to commit a checkpoint`,
  'stream.committed': ({ view, epoch }) => `the view “${view}” commits epoch ${epoch}`,
  'stream.truncated': ({ view, epoch }, n) => `${n.who} truncates the log of “${view}” up to epoch ${epoch}`,
  'stream.restarting': ({ culprit }, n) => `${n.who} restarts views after a failure of ${n.process(culprit)}`,
  'stream.opening': ({ view, epoch }) => `the view “${view}” restarts from epoch ${epoch}`,
};
