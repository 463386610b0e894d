import type { TermId } from '../strings/terms.ts';

/** A glossary term's source for further reading, and its related terms. */
export interface TermReference {
  readonly source: string;
  readonly see: readonly TermId[];
}

export const TERM_REFERENCES: Readonly<Record<TermId, TermReference>> = {
  raft: {
    source: 'Raft paper (Ongaro and Ousterhout, extended version)',
    see: ['leader', 'election', 'quorum'],
  },
  tikv: { source: 'TiKV’s README', see: ['store', 'region', 'pd'] },
  tidb: { source: 'TiKV’s README', see: ['tikv', 'percolator'] },
  ticdc: { source: 'tiflow’s README of TiCDC', see: ['capture', 'changefeed', 'cdc'] },
  mvcc: { source: 'Percolator paper (Peng and Dabek, OSDI 2010)', see: ['start-ts', 'safe-point'] },
  leader: {
    source: 'Raft paper (Ongaro and Ousterhout, extended version), §5.2',
    see: ['follower', 'term', 'election'],
  },
  follower: {
    source: 'Raft paper (Ongaro and Ousterhout, extended version), §5.1',
    see: ['leader', 'learner'],
  },
  candidate: {
    source: 'Raft paper (Ongaro and Ousterhout, extended version), §5.2',
    see: ['vote', 'pre-vote'],
  },
  learner: {
    source: 'Raft thesis (Ongaro), §4.2.1; etcd-io/raft: confchange/confchange.go',
    see: ['voter', 'joint-consensus'],
  },
  voter: {
    source: 'Raft paper (Ongaro and Ousterhout, extended version), §6',
    see: ['quorum', 'learner'],
  },
  role: {
    source: 'Raft paper (Ongaro and Ousterhout, extended version), §5.1',
    see: ['leader', 'follower', 'candidate', 'learner'],
  },
  term: {
    source: 'Raft paper (Ongaro and Ousterhout, extended version), §5.1',
    see: ['leader', 'election'],
  },
  election: {
    source: 'Raft paper (Ongaro and Ousterhout, extended version), §5.2',
    see: ['vote', 'election-timeout', 'pre-vote'],
  },
  'election-timeout': {
    source: 'Raft paper (Ongaro and Ousterhout, extended version), §5.2; TiKV raft-election-timeout-ticks',
    see: ['election', 'lease'],
  },
  vote: {
    source: 'Raft paper (Ongaro and Ousterhout, extended version), §5.2 and §5.4.1',
    see: ['election', 'candidate'],
  },
  'pre-vote': {
    source: 'Raft thesis (Ongaro), §9.6',
    see: ['election', 'term'],
  },
  quorum: {
    source: 'Raft paper (Ongaro and Ousterhout, extended version), §5.3',
    see: ['voter', 'committed'],
  },
  committed: {
    source: 'Raft paper (Ongaro and Ousterhout, extended version), §5.3 and §5.4.2',
    see: ['quorum', 'applied'],
  },
  applied: {
    source: 'Raft paper (Ongaro and Ousterhout, extended version), §5.3',
    see: ['committed', 'persisted'],
  },
  persisted: {
    source: 'etcd-io/raft: doc.go, “Usage with Asynchronous Storage Writes”',
    see: ['fsync', 'committed'],
  },
  progress: {
    source: 'Raft paper (Ongaro and Ousterhout, extended version), §5.3; etcd-io/raft: tracker/progress.go',
    see: ['match', 'snapshot'],
  },
  match: {
    source: 'Raft paper (Ongaro and Ousterhout, extended version), §5.3',
    see: ['progress', 'committed'],
  },
  snapshot: {
    source: 'Raft paper (Ongaro and Ousterhout, extended version), §7',
    see: ['progress', 'applied'],
  },
  heartbeat: {
    source: 'Raft paper (Ongaro and Ousterhout, extended version), §5.2',
    see: ['election-timeout', 'lease'],
  },
  'joint-consensus': {
    source:
      'Raft paper (Ongaro and Ousterhout, extended version), §6; etcd-io/raft: confchange/confchange.go',
    see: ['learner', 'voter'],
  },
  'transfer-leader': {
    source: 'Raft thesis (Ongaro), §3.10',
    see: ['leader', 'flush'],
  },
  lease: {
    source: 'Raft thesis (Ongaro), §6.4.1; TiKV raft-store-max-leader-lease',
    see: ['read-index', 'election-timeout'],
  },
  'read-index': {
    source: 'Raft thesis (Ongaro), §6.4',
    see: ['lease', 'quorum'],
  },
  hibernate: { source: 'TiKV raftstore.hibernate-regions', see: ['heartbeat', 'region'] },
  store: { source: 'TiKV, “TiKV Architecture”', see: ['region', 'peer', 'az'] },
  region: { source: 'TiKV Deep Dive, “Multi-raft”', see: ['peer', 'epoch', 'split', 'merge'] },
  peer: { source: 'TiKV Deep Dive, “Multi-raft”', see: ['region', 'store'] },
  epoch: { source: 'kvproto: proto/metapb.proto', see: ['region', 'split', 'merge'] },
  split: { source: 'TiKV Deep Dive, “Multi-raft”; kvproto: proto/raft_cmdpb.proto', see: ['epoch', 'merge'] },
  merge: {
    source: 'TiKV Deep Dive, “Region Merge”; kvproto: proto/raft_cmdpb.proto',
    see: ['prepare-merge', 'split'],
  },
  'prepare-merge': { source: 'kvproto: proto/raft_cmdpb.proto', see: ['merge'] },
  az: { source: 'PD, “Schedule Replicas by Topology Labels”', see: ['store'] },
  pd: { source: 'PD, “How Does Scheduling Work”', see: ['operator', 'tso'] },
  operator: { source: 'pd: pkg/schedule/operator', see: ['pd', 'joint-consensus'] },
  fsync: { source: 'POSIX, fsync()', see: ['persisted'] },
  'max-ts': { source: 'pingyu/tikv#1', see: ['hlc', 'leader'] },
  'clock-skew': { source: 'TiKV, “Timestamp Oracle”', see: ['lease', 'tso'] },
  ts: { source: 'pd: pkg/tso/tso.go', see: ['tso', 'causal-ts'] },
  tso: {
    source: 'pd: pkg/tso/tso.go; Percolator paper (Peng and Dabek), §2.3',
    see: ['tso-window', 'pd'],
  },
  'tso-window': { source: 'pd: pkg/tso/tso.go; pd#9171', see: ['tso', 'lease'] },
  'causal-ts': { source: 'TiKV RFC 0083, “RawKV Change Data Capture”', see: ['causal-provider', 'flush'] },
  'causal-provider': {
    source: 'tikv: components/causal_ts/src/tso.rs; tikv#12970',
    see: ['causal-ts', 'flush', 'tso'],
  },
  flush: { source: 'tikv: components/causal_ts/src/tso.rs; tikv#13520', see: ['causal-provider', 'leader'] },
  hlc: {
    source: 'Kulkarni et al., “Logical Physical Clocks” (2014); rfcs#86',
    see: ['region-max-ts', 'causal-ts'],
  },
  'region-max-ts': { source: 'rfcs#86, first draft', see: ['hlc', 'snapshot'] },
  'safe-point': { source: 'pd: pkg/gc/gc_state_manager.go', see: ['checkpoint'] },
  rawkv: { source: 'TiKV RFC 0069, “API V2”', see: ['causal-ts', 'memory-lock'] },
  'memory-lock': {
    source: 'tikv: components/concurrency_manager/src/lib.rs; tikv#13326',
    see: ['resolved-ts', 'causal-ts'],
  },
  latch: { source: 'tikv: src/storage/txn/latch.rs', see: ['memory-lock'] },
  percolator: {
    source: 'Percolator paper (Peng and Dabek, OSDI 2010)',
    see: ['primary', 'start-ts'],
  },
  primary: { source: 'Percolator paper (Peng and Dabek, OSDI 2010), §2.2', see: ['percolator'] },
  'start-ts': { source: 'Percolator paper (Peng and Dabek, OSDI 2010), §2.2', see: ['percolator', 'ts'] },
  'async-commit': { source: 'TiKV sig-transaction, “Async Commit”', see: ['percolator', 'primary'] },
  'one-pc': { source: 'tikv: src/storage/txn/commands/prewrite.rs', see: ['async-commit', 'percolator'] },
  'pessimistic-lock': {
    source: 'tikv: src/storage/txn/actions/acquire_pessimistic_lock.rs',
    see: ['for-update-ts', 'primary'],
  },
  'for-update-ts': {
    source: 'tikv: src/storage/txn/actions/acquire_pessimistic_lock.rs',
    see: ['pessimistic-lock', 'start-ts'],
  },
  ttl: { source: 'TiKV RFC 0069, “API V2”', see: ['rawkv', 'clock-skew'] },
  cdc: {
    source: 'TiKV RFC 0083, “RawKV Change Data Capture”',
    see: ['resolved-ts', 'endpoint', 'changefeed'],
  },
  endpoint: { source: 'tikv: components/cdc/src/endpoint.rs', see: ['cdc', 'observe-id'] },
  'observe-id': {
    source: 'tikv: components/raftstore/src/coprocessor/mod.rs (ObserveId)',
    see: ['endpoint', 'incremental-scan'],
  },
  'incremental-scan': {
    source: 'tikv: components/cdc/src/initializer.rs',
    see: ['initialized', 'resolved-ts'],
  },
  initialized: { source: 'kvproto: proto/cdcpb.proto', see: ['incremental-scan'] },
  'resolved-ts': {
    source: 'TiKV RFC 0083; tikv: components/resolved_ts/src/resolver.rs',
    see: ['memory-lock', 'checkpoint'],
  },
  'check-leader': {
    source: 'tikv: components/resolved_ts/src/advance.rs',
    see: ['resolved-ts', 'quorum'],
  },
  'safe-ts': { source: 'tikv: components/raftstore/src/store/util.rs', see: ['resolved-ts', 'stale-read'] },
  'stale-read': {
    source: 'tikv: components/raftstore/src/store/worker/read.rs',
    see: ['safe-ts', 'follower-read'],
  },
  'follower-read': {
    source: 'tikv: components/raftstore/src/store/peer.rs',
    see: ['follower', 'stale-read'],
  },
  capture: { source: 'tiflow: cdc/capture', see: ['owner', 'span', 'lease'] },
  owner: { source: 'tiflow: cdc/owner', see: ['capture', 'changefeed'] },
  changefeed: { source: 'TiCDC, “Changefeed Overview”', see: ['checkpoint', 'span'] },
  span: { source: 'tiflow: cdc/processor/tablepb', see: ['capture', 'replication-set'] },
  'replication-set': {
    source: 'tiflow: cdc/scheduler/internal/v3/replication',
    see: ['span', 'owner'],
  },
  puller: { source: 'tiflow: cdc/puller', see: ['frontier', 'sorter'] },
  frontier: { source: 'tiflow: cdc/puller/frontier', see: ['resolved-ts', 'puller'] },
  mounter: { source: 'tiflow: cdc/entry/mounter.go', see: ['schema-change', 'sorter'] },
  'schema-change': { source: 'tiflow: cdc/owner/ddl_manager.go', see: ['barrier', 'mounter'] },
  watermark: { source: 'tiflow: cdc/processor/sourcemanager/sorter', see: ['resolved-ts', 'sorter'] },
  sorter: { source: 'tiflow: cdc/processor/sourcemanager/sorter', see: ['resolved-ts', 'sink'] },
  sink: { source: 'tiflow: cdc/sink', see: ['checkpoint', 'sorter'] },
  checkpoint: { source: 'TiKV RFC 0083, “RawKV Change Data Capture”', see: ['resolved-ts', 'rpo'] },
  'checkpoint-lag': { source: 'TiKV RFC 0083, “RPO”', see: ['rpo', 'checkpoint'] },
  rpo: { source: 'TiKV RFC 0083', see: ['checkpoint-lag'] },
  rto: { source: 'tiflow#2352', see: ['rpo', 'undo', 'redo-log'] },
  syncpoint: { source: 'tiflow: cdc/syncpointstore/mysql_syncpoint_store.go', see: ['undo', 'barrier'] },
  'redo-log': { source: 'tiflow: cdc/redo/manager.go', see: ['rpo', 'undo'] },
  undo: { source: 'tiflow#2352', see: ['syncpoint', 'redo-log'] },
  flashback: { source: 'docs/protocols/recovery.md, “Flashback”', see: ['syncpoint', 'undo', 'safe-point'] },
  switchover: { source: 'docs/protocols/recovery.md, “Switchover”', see: ['rpo', 'rto'] },
  deadlock: { source: 'docs/protocols/transactions.md', see: ['pessimistic-lock'] },
  tide: { source: 'docs/guides/reading-the-page.md', see: ['resolved-ts', 'checkpoint'] },
  p99: { source: 'docs/reference/outcome.md', see: ['checkpoint-lag'] },
  agent: { source: 'rfcs#98', see: ['follower', 'az'] },
  etcd: { source: 'etcd documentation, “Data model”', see: ['lease', 'owner'] },
  revision: { source: 'etcd documentation, “Data model”', see: ['etcd', 'owner'] },
  invariant: {
    source: 'Lamport, “Proving the Correctness of Multiprocess Programs” (1977)',
    see: ['liveness', 'history'],
  },
  liveness: { source: 'Alpern and Schneider, “Defining Liveness” (1985)', see: ['invariant'] },
  history: { source: 'Herlihy and Wing, “Linearizability” (1990)', see: ['invariant'] },
  fingerprint: { source: 'docs/internals/architecture.md, “Time and determinism”', see: ['keyframe'] },
  keyframe: { source: 'docs/internals/history.md', see: ['fingerprint'] },
  'materialized-view': { source: 'risingwave: docs/dev/src/design/checkpoint.md', see: ['barrier'] },
  barrier: { source: 'risingwave: docs/dev/src/design/checkpoint.md', see: ['partial-checkpoint'] },
  'partial-checkpoint': { source: 'risingwave#14041', see: ['barrier', 'materialized-view'] },
};
