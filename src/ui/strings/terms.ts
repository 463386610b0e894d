/** The sections of the glossary, in their order. */
export const GLOSSARY_AREAS = ['raft', 'region', 'time', 'write', 'cdc', 'ticdc', 'run'] as const;
export type GlossaryArea = (typeof GLOSSARY_AREAS)[number];

/**
 * The technical terms that the page explains in place. A term is listed under its first name; its other names are also recognized in
 * sentences, and its `zh` names in Chinese ones. Definitions are in each language's `glossary.ts`, and sources in `glossary/references.ts`.
 */
export const TERMS = [
  { id: 'raft', area: 'raft', names: ['Raft'], also: ['consensus', '共识'], plain: true },
  { id: 'leader', area: 'raft', names: ['leader', 'leaders', 'leadership'], also: ['领导者', '主节点'] },
  { id: 'follower', area: 'raft', names: ['follower', 'followers'], also: ['跟随者', '追随者'] },
  { id: 'candidate', area: 'raft', names: ['candidate', 'candidates'], also: ['候选者', '候选人'] },
  { id: 'learner', area: 'raft', names: ['learner', 'learners'], also: ['学习者'] },
  { id: 'voter', area: 'raft', names: ['voter', 'voters'] },
  { id: 'role', area: 'raft', names: ['role'], plain: true },
  { id: 'term', area: 'raft', names: ['term', 'terms'], zh: ['任期'] },
  { id: 'election', area: 'raft', names: ['election', 'elections'], zh: ['选举'] },
  { id: 'election-timeout', area: 'raft', names: ['election timeout'], zh: ['选举超时'] },
  { id: 'vote', area: 'raft', names: ['vote', 'votes'], zh: ['投票'] },
  { id: 'pre-vote', area: 'raft', names: ['pre-vote', 'pre-candidate'], zh: ['预投票'] },
  { id: 'quorum', area: 'raft', names: ['quorum', 'majority', 'majorities'], zh: ['多数派'] },
  { id: 'committed', area: 'raft', names: ['committed'], zh: ['已提交'] },
  { id: 'applied', area: 'raft', names: ['applied', 'applies'], zh: ['已 apply'] },
  { id: 'persisted', area: 'raft', names: ['persisted'], zh: ['已落盘', '落盘'] },
  { id: 'progress', area: 'raft', names: ['progress'], plain: true },
  { id: 'match', area: 'raft', names: ['match'], plain: true },
  { id: 'snapshot', area: 'raft', names: ['snapshot', 'snapshots'], zh: ['快照'] },
  { id: 'heartbeat', area: 'raft', names: ['heartbeat', 'heartbeats'], zh: ['心跳'] },
  { id: 'joint-consensus', area: 'raft', names: ['joint consensus', 'joint state'] },
  { id: 'transfer-leader', area: 'raft', names: ['leader transfer'], zh: ['迁移 leader'] },
  { id: 'lease', area: 'raft', names: ['lease', 'leases', 'leader lease'], zh: ['租约'] },
  { id: 'read-index', area: 'raft', names: ['read index'] },
  { id: 'hibernate', area: 'raft', names: ['hibernate', 'hibernated', 'hibernates'], zh: ['静默'] },
  { id: 'agent', area: 'raft', names: ['agent', 'agents'] },
  { id: 'tikv', area: 'region', names: ['TiKV'], plain: true },
  { id: 'tidb', area: 'region', names: ['TiDB'], plain: true },
  { id: 'store', area: 'region', names: ['store', 'stores'] },
  { id: 'region', area: 'region', names: ['Region', 'Regions'] },
  { id: 'peer', area: 'region', names: ['peer', 'peers', 'replica', 'replicas'], zh: ['副本'] },
  { id: 'epoch', area: 'region', names: ['epoch', 'RegionEpoch', 'confVer'] },
  { id: 'split', area: 'region', names: ['split', 'splits'], zh: ['分裂'] },
  { id: 'merge', area: 'region', names: ['merge', 'merges', 'merged'], zh: ['合并'] },
  { id: 'prepare-merge', area: 'region', names: ['PrepareMerge', 'CommitMerge', 'RollbackMerge'] },
  { id: 'az', area: 'region', names: ['zone', 'zones', 'availability zone'], zh: ['可用区'], also: ['AZ'] },
  { id: 'pd', area: 'region', names: ['PD', 'Placement Driver'] },
  { id: 'operator', area: 'region', names: ['operator', 'operators'] },
  { id: 'fsync', area: 'region', names: ['fsync'] },
  { id: 'max-ts', area: 'time', names: ['max ts'] },
  {
    id: 'clock-skew',
    area: 'region',
    names: ['clock skew', 'clock', 'clocks', 'clock drift'],
    zh: ['时钟', '时钟偏移'],
  },
  { id: 'ts', area: 'time', names: ['timestamp', 'timestamps', 'ts'], zh: ['时间戳'] },
  { id: 'tso', area: 'time', names: ['TSO', 'timestamp oracle'], zh: ['授时'] },
  { id: 'tso-window', area: 'time', names: ['TSO window', 'saved window'], zh: ['时间戳上限'] },
  { id: 'causal-ts', area: 'time', names: ['causal timestamp', 'causal timestamps'], zh: ['因果时间戳'] },
  { id: 'causal-provider', area: 'time', names: ['CausalTsProvider', 'causal provider', 'BatchTsoProvider'] },
  { id: 'flush', area: 'time', names: ['flush', 'flushes', 'flushed'] },
  { id: 'hlc', area: 'time', names: ['HLC', 'hybrid logical clock'], zh: ['混合逻辑时钟'] },
  { id: 'region-max-ts', area: 'time', names: ['Region-Max-TS', 'Region Max TS'] },
  {
    id: 'safe-point',
    area: 'time',
    names: ['safe point', 'GC safe point'],
    also: ['GC', 'garbage collection', '安全点', '垃圾回收'],
  },
  {
    id: 'mvcc',
    area: 'write',
    names: ['MVCC', 'multi-version concurrency control'],
    also: ['多版本并发控制'],
    plain: true,
  },
  { id: 'rawkv', area: 'write', names: ['RawKV', 'API V2'] },
  { id: 'memory-lock', area: 'write', names: ['memory lock', 'memory locks'], zh: ['内存锁'] },
  { id: 'latch', area: 'write', names: ['latch', 'latches'] },
  {
    id: 'percolator',
    area: 'write',
    names: ['Percolator', 'two-phase commit'],
    zh: ['两阶段提交'],
    also: ['2PC', 'prewrite', 'transaction', '事务'],
  },
  { id: 'primary', area: 'write', names: ['primary', 'primary key'] },
  { id: 'start-ts', area: 'write', names: ['start ts', 'commit ts'] },
  { id: 'async-commit', area: 'write', names: ['async commit'], zh: ['异步提交'] },
  { id: 'one-pc', area: 'write', names: ['one-phase commit', '1PC'], zh: ['一阶段提交'] },
  { id: 'pessimistic-lock', area: 'write', names: ['pessimistic lock'], zh: ['悲观锁'] },
  { id: 'for-update-ts', area: 'write', names: ['for-update ts'] },
  { id: 'deadlock', area: 'write', names: ['deadlock', 'deadlocks'], zh: ['死锁'] },
  { id: 'ttl', area: 'write', names: ['TTL'] },
  { id: 'cdc', area: 'cdc', names: ['CDC', 'change data capture'], zh: ['变更数据捕获'] },
  { id: 'endpoint', area: 'cdc', names: ['endpoint'] },
  { id: 'observe-id', area: 'cdc', names: ['observe ID'] },
  { id: 'incremental-scan', area: 'cdc', names: ['incremental scan', 'incremental scans'], zh: ['增量扫描'] },
  { id: 'initialized', area: 'cdc', names: ['INITIALIZED'] },
  { id: 'resolved-ts', area: 'cdc', names: ['resolved ts', 'resolved-ts'], zh: ['水位', '水位线'] },
  { id: 'tide', area: 'cdc', names: ['resolved-ts watermarks'], zh: ['水位图'], also: ['tide'] },
  { id: 'check-leader', area: 'cdc', names: ['CheckLeader', 'check leader'] },
  { id: 'safe-ts', area: 'cdc', names: ['safe ts'] },
  { id: 'stale-read', area: 'cdc', names: ['stale read', 'stale reads', 'DataIsNotReady'] },
  { id: 'follower-read', area: 'cdc', names: ['follower read', 'follower reads'] },
  { id: 'ticdc', area: 'ticdc', names: ['TiCDC'], plain: true },
  { id: 'capture', area: 'ticdc', names: ['capture', 'captures'] },
  { id: 'owner', area: 'ticdc', names: ['owner'] },
  { id: 'changefeed', area: 'ticdc', names: ['changefeed', 'changefeeds'], zh: ['同步任务'] },
  { id: 'span', area: 'ticdc', names: ['span', 'spans'] },
  { id: 'replication-set', area: 'ticdc', names: ['replication set', 'Replicating', 'Preparing'] },
  { id: 'puller', area: 'ticdc', names: ['puller'] },
  { id: 'frontier', area: 'ticdc', names: ['frontier'] },
  { id: 'watermark', area: 'ticdc', names: ['watermark', 'watermarks'] },
  { id: 'sorter', area: 'ticdc', names: ['sorter'] },
  { id: 'mounter', area: 'ticdc', names: ['mounter'] },
  {
    id: 'schema-change',
    area: 'ticdc',
    names: ['schema change', 'schema changes', 'DDL'],
    zh: ['schema 变更', '表结构变更'],
  },
  { id: 'sink', area: 'ticdc', names: ['sink'] },
  {
    id: 'checkpoint',
    area: 'ticdc',
    names: ['checkpoint', 'checkpoints', 'checkpointTs', 'checkpoint ts'],
    zh: ['检查点'],
  },
  { id: 'checkpoint-lag', area: 'ticdc', names: ['checkpoint lag', 'resolved ts lag'], zh: ['同步延迟'] },
  { id: 'rpo', area: 'ticdc', names: ['RPO'] },
  { id: 'rto', area: 'ticdc', names: ['RTO'] },
  { id: 'syncpoint', area: 'ticdc', names: ['syncpoint', 'syncpoints'] },
  { id: 'redo-log', area: 'ticdc', names: ['redo log'] },
  { id: 'undo', area: 'ticdc', names: ['undo'], plain: true },
  { id: 'flashback', area: 'ticdc', names: ['flashback'], zh: ['闪回'] },
  { id: 'switchover', area: 'ticdc', names: ['switchover'], zh: ['计划内切换'] },
  { id: 'etcd', area: 'ticdc', names: ['etcd'] },
  { id: 'revision', area: 'ticdc', names: ['revision'] },
  {
    id: 'materialized-view',
    area: 'ticdc',
    names: ['materialized view', 'materialized views'],
    zh: ['物化视图'],
  },
  { id: 'barrier', area: 'ticdc', names: ['barrier', 'barriers'] },
  { id: 'partial-checkpoint', area: 'ticdc', names: ['partial checkpoint', 'partial checkpoints'] },
  {
    id: 'invariant',
    area: 'run',
    names: ['invariant', 'invariants', 'violation', 'violated'],
    zh: ['不变量'],
  },
  { id: 'liveness', area: 'run', names: ['liveness'] },
  {
    id: 'history',
    area: 'run',
    names: ['linearizable', 'linearizability', 'linearizes'],
    zh: ['线性一致', '线性一致性'],
  },
  { id: 'p99', area: 'run', names: ['p99'] },
  { id: 'fingerprint', area: 'run', names: ['fingerprint', 'fingerprints'], zh: ['指纹'] },
  { id: 'keyframe', area: 'run', names: ['keyframe', 'keyframes'], zh: ['关键帧'] },
] as const satisfies readonly TermNames[];

interface TermNames {
  readonly id: string;
  readonly area: GlossaryArea;
  readonly names: readonly [string, ...string[]];
  readonly zh?: readonly string[];
  /** Further words under which the glossary's search finds the term. */
  readonly also?: readonly string[];
  /** Set if the term is an everyday word or occurs everywhere, and so is not marked in sentences. */
  readonly plain?: true;
}

export type TermId = (typeof TERMS)[number]['id'];
export type Term = TermNames & { readonly id: TermId };

const BY_ID: ReadonlyMap<TermId, Term> = new Map(TERMS.map((term) => [term.id, term]));

/** Returns the name under which a term is listed in the glossary. Chinese keeps the English name of a term that has no other. */
export function termName(id: TermId, language: string): string {
  const term = BY_ID.get(id);
  return (language === 'zh' ? term?.zh?.[0] : undefined) ?? term?.names[0] ?? id;
}
