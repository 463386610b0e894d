import type { HistoryStrings } from '../../fork-strings.ts';

/** The short English labels on the bars, marks and arrows of a history diagram. Each step's full sentence is shown above the diagram. */
export const raceHistoryStringsEn: HistoryStrings = {
  bars: {
    leads: ({ region, term }) => `leader of Region ${region}, term ${term}`,
    asks: ({ term }) => `candidate, term ${term}`,
    uncommitted: ({ term }) => `has committed nothing in term ${term}`,
    lease: () => 'lease: local reads',
    'leads-pd': () => 'PD leader',
    owner: () => 'acts as the owner',
    replicates: (_, n) => `replicates ${n.key(n.harmedKey)}`,
    session: () => 'lease in etcd',
    down: () => 'down',
    frozen: () => 'paused',
    fault({ says }, n) {
      switch (says[0]) {
        case 'fault.link-cut':
          if (says[3] !== 'one') return `partitioned from ${n.otherEnd(says)}`;
          return `traffic blocked ${n.process(says[1]) === n.who ? 'to' : 'from'} ${n.otherEnd(says)}`;
        case 'fault.link-slow':
          if (says[3] !== 'one') return `slow link with ${n.otherEnd(says)}`;
          return `slow link ${n.process(says[1]) === n.who ? 'to' : 'from'} ${n.otherEnd(says)}`;
        case 'fault.worker-stalled':
          return `${says[2]} worker stalled`;
        case 'fault.disk-stalled':
          return 'disk stalled';
        case 'fault.disk-slow':
          return 'slow disk';
        default:
          return n.tell(says);
      }
    },
    splitting: ({ region }) => `splits Region ${region}`,
    merging: ({ region, index }) => `Region ${region} merging, from entry ${index}`,
    merged: ({ source, region }) => `has merged Region ${source} into ${region}`,
    'no-replica': ({ region }) => `has no replica of Region ${region}`,
    snapshot: () => 'snapshot not applied yet',
    scans: (_, n) => `incremental scan for ${n.subscriber}`,
    subscription: ({ region }, n) => `streams Region ${region} to ${n.subscriber}`,
    closed: () => 'that subscription is closed',
    'not-copied': ({ key, ts }, n) => `${n.key(key)} at ${n.ts(ts)} is not downstream`,
    'not-sent': ({ key, ts }, n) => `${n.key(key)} at ${n.ts(ts)} is not sent`,
    stamped: ({ ts }, n) => `a write holds ${n.ts(ts)}`,
    request: ({ op, key }, n) => `${op} of ${n.key(key)} pending`,
    lock: ({ startTs, key }, n) => `${n.txn(startTs)} locks ${n.key(key)}`,
    'lost-lock': ({ startTs }, n) => `${n.txn(startTs)} continues without its lock`,
  },
  marks: {
    'process.started': () => 'starts',
    'tso.granted': ({ last, count }, n) => `allocates ${n.granted(last, count)}`,
    'tso.window-saved': ({ savedMs }) => `saves ${savedMs} ms`,
    'ts.flushed': ({ ts }, n) => `TSO cache flushed: ${n.ts(ts)}`,
    'ts.led': ({ clock }, n) => `clock at ${n.ts(clock)}`,
    'raft.role-changed': ({ role, term }) => `${role}, term ${term}`,
    'quorum.answered': ({ asker, reason }) => `${reason === null ? 'votes' : 'no vote'} for store ${asker}`,
    'region.updated': () => 'applies the split',
    'region.merge-committed': ({ source, region }) => `merges Region ${source} into ${region}`,
    'region.merge-rolled-back': () => 'rolls back the merge',
    'client.acked': ({ op, key, value }, n) =>
      op === 'get' || op === 'cas'
        ? `${op === 'get' ? 'read' : 'swap'} returns ${n.value(value)}`
        : `write of ${n.key(key)}: OK`,
    'client.failed': () => 'the request fails',
    'client.unknown': () => 'outcome unknown',
    'raw.refused': () => 'rejects the write',
    'raw.proposed': ({ key, value, ts, sourceTs }, n) =>
      `${value === null ? `deletes ${n.key(key)}` : `${n.key(key)} = ${n.value(value)}`} ${sourceTs > 0 ? `from ${n.ts(sourceTs)}` : `at ${n.ts(ts)}`}`,
    'txn.commit-proposed': ({ startTs, key, ts, sourceTs }, n) =>
      sourceTs > 0
        ? `replicated from ${n.ts(sourceTs)}`
        : `${n.txn(startTs)} commits ${n.key(key)} at ${n.ts(ts)}`,
    'txn.prewriting': ({ startTs }, n) => `${n.txn(startTs)} prewrites`,
    'txn.read': ({ startTs, keys, values }, n) => `${n.txn(startTs)} reads ${n.rows(keys, values)}`,
    'txn.read-for-update': ({ startTs, keys, values }, n) =>
      `${n.txn(startTs)} reads ${n.rows(keys, values)}`,
    'txn.rollback-proposed': ({ startTs }, n) => `rolls back ${n.txn(startTs)}`,
    'txn.waits': ({ startTs, holderTs }, n) => `${n.txn(startTs)} waits for ${n.txn(holderTs)}`,
    'txn.deadlock': () => 'detects the deadlock',
    'txn.locks-moved': () => 'hands over its locks',
    'txn.refused': ({ error }) => `returns ${error}`,
    'read.served': ({ readTs }, n) => `reads as of ${n.ts(readTs)}`,
    'safe-ts.advanced': ({ ts }, n) => `safe ts ${n.ts(ts)}`,
    'safe-ts.reset': ({ ts }, n) => `safe ts ${n.ts(ts)}`,
    'cdc.unsubscribed': () => 'a subscriber leaves',
    'cdc.snapshot-taken': ({ index }) => `snapshot at entry ${index}`,
    'cdc.sent': ({ key, ts }, n) => `sends ${n.key(key)} at ${n.ts(ts)}`,
    'cdc.resolved': ({ ts }, n) => `resolved ts ${n.ts(ts)}`,
    'cdc.error': ({ error }) => `notifies the capture: ${error}`,
    'capture.gone': ({ capture }, n) => `${n.process(capture)} lost its lease`,
    'capture.session-lost': () => 'stops all work',
    'puller.resolved': ({ ts }, n) => `resolved ts ${n.ts(ts)}`,
    'sink.wrote': ({ key, ts }, n) => `writes ${n.key(key)} at ${n.ts(ts)}`,
    'changefeed.checkpoint': ({ checkpoint }, n) => `checkpoint ${n.ts(checkpoint)}`,
    'changefeed.persisted': ({ checkpoint }, n) => `checkpoint ${n.ts(checkpoint)}`,
  },
  messages: {
    'raw.write': 'write',
    'cdc.register': 'subscription',
    'cdc.resolved': 'resolved ts',
    'etcd.txn': 'write to etcd',
    'kv.prewrite': 'prewrite',
    'kv.commit': 'commit',
    MsgHeartbeatResp: 'heartbeat reply',
    MsgVote: 'vote request',
    MsgVoteResp: 'vote',
    MsgApp: 'append',
    MsgAppResp: 'append reply',
  },
  onItsWay: (message, duration) => `${message}: ${duration} in flight`,
  overlaps: {
    leads: (region) => `two leaders for the keys of Region ${region}`,
    'leads-pd': 'two PD leaders',
    replicates: (key) => `two captures replicate ${key}`,
  },
  ends: {
    leads: 'steps down',
    lease: 'the lease expires',
    replicates: 'stops',
    'not-copied': 'replicated',
    asks: 'gives up',
  },
  noAnswer: 'gets no response',
  withRule: 'With the rule',
};
