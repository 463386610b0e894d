import { US_PER_MS as MS, US_PER_S as SEC, type SimTime } from '../../src/model/time.ts';
import type { PublishedDesignId } from '../../src/scenario/library/designs.ts';
import type { TraceKind } from '../../src/model/trace.ts';

export type Script = readonly (readonly [at: SimTime, action: string])[];

/** One thing that a tiny cluster does. Its parts are those of a document, as in a file. */
export interface Operation {
  readonly design: PublishedDesignId;
  readonly cluster: object;
  readonly config?: Readonly<Record<string, object>>;
  /** If it is empty, raw keys are written and read from the fault on. */
  readonly workload: readonly object[];
  /** What starts it at `at`; null for what the servers do by themselves. */
  readonly action: string | null;
  readonly at: SimTime;
  /** Further commands, which prepare it or belong to it. */
  readonly script?: Script;
  /** Its steps are the trace records of these kinds, for so long after `at`. */
  readonly kinds: RegExp;
  readonly windowUs: number;
  /** Records before the first one of this kind are no steps. */
  readonly beginsWith?: TraceKind;
  /** How long a fault lasts: beyond an election timeout, or a capture's lease. */
  readonly faultUs: number;
  /** Actions that undo its script's own damage, when the fault ends. */
  readonly mends?: readonly string[];
}

const inZones = (...zones: number[]) => zones.map((zone) => ({ az: `az-${zone}` }));
const TWO_REGIONS = { splitKeys: ['m'], regions: [1, 2].map((leader) => ({ voters: [1, 2, 3], leader })) };
const ONE_STORE = { stores: inZones(1), replicas: 1 };

const KAFKA =
  'kafka://kafka-1:9092/bank?protocol=canal-json&enable-tidb-extension=true&partition-num=2&partition=index-value';
const MYSQL = 'mysql://root@mysql-1:3306/';
const FILES = 's3://lake/bank?protocol=csv&flush-interval=2s';

function replicated(changefeed: object, captures = inZones(2, 3)) {
  return {
    captures,
    changefeeds: [{ id: 'cf-1', ...changefeed }],
    recovery: 'sink' in changefeed ? null : { az: 'dr' },
  };
}

const bank = (thinkMs = 300) => ({
  kind: 'bank',
  id: 'bank',
  threads: 1,
  thinkUs: thinkMs * MS,
  sumPercent: 10,
  lockTtlMs: 500,
});

const RAFT = /^(raft\.(?!lease|log-c)|region\.|pd\.op|ts\.(led|sync|flush))/;
const SUBSCRIPTIONS = /^(raft\.(role|transfer)|region\.|cdc\.(sub|snap|init|unsub|error))/;
const SCHEDULING = /^(cdc\.(sub|snap|init|unsub|error)|etcd|capture|owner|span|changefeed\.state)/;
const SINK =
  /^(cdc\.sent|sink\.(sent|wrote|flushed)|sql|queue|storage|changefeed\.(check|pers)|syncpoint|redo)/;
const RECOVERY = /^(recovery|backup|redo\.meta|txn\.(prewrite|commit)-p|changefeed\.state)/;

const SPLIT = 'splitRegion region=1 key=g';
const MERGE = 'mergeRegion region=1 target=2';
const TRANSFER = 'transferLeader region=1 store=3';
const HLC = { causalTs: { generation: 'hlc' } };

function onRegions(action: string | null): Operation {
  return {
    design: 'rawkv-cdc',
    cluster: TWO_REGIONS,
    workload: [],
    action,
    at: 0.5 * SEC,
    kinds: RAFT,
    windowUs: 0.7 * SEC,
    faultUs: 2.5 * SEC,
  };
}

function underCapture(action: string): Operation {
  return {
    ...onRegions(action),
    cluster: { ...TWO_REGIONS, ...replicated({}, inZones(2)) },
    at: SEC,
    kinds: SUBSCRIPTIONS,
  };
}

/** The rules of hybrid clocks matter only where the next leader's clock has fallen behind the last write. */
function withLateClocks(action: string, stores: readonly number[], more: Script = []): Operation {
  const cuts: Script = stores.map((store) => [
    0.4 * SEC,
    `fault id=late-${store} fault=cut-link from=store-${store} to=pd-1`,
  ]);
  return {
    ...underCapture(action),
    config: HLC,
    at: 2_050 * MS,
    script: [...cuts, [2 * SEC, 'put key=a value=v'], [2 * SEC, 'put key=k value=v'], ...more],
    mends: stores.map((store) => `heal id=late-${store}`),
  };
}

function onCaptures(action: string | null, changefeed: object, kinds: RegExp): Operation {
  return {
    design: 'ticdc',
    cluster: { ...ONE_STORE, ...replicated(changefeed) },
    workload: [bank()],
    action,
    at: SEC,
    kinds,
    windowUs: 1.5 * SEC,
    faultUs: 4 * SEC,
  };
}

function schemaChange(action: string, sink: string): Operation {
  const base = onCaptures(action, { sink, startKey: 't1_r0' }, /^(ddl|span)/);
  const journal = { kind: 'journal', id: 'j', threads: 1, thinkUs: 300 * MS, rows: 4, reloadUs: 300 * MS };
  return { ...base, cluster: { ...base.cluster, tables: [{ name: 'journal' }] }, workload: [journal] };
}

const SYNCPOINTS = { splitKeys: ['t1_r5'], syncpointIntervalUs: SEC };
const REDO_LOG = { splitKeys: ['t1_r5'], redo: { flushUs: 500 * MS } };

function recovery(way: string, changefeed: object): Operation {
  return {
    ...onCaptures(`recover way=${way}`, changefeed, RECOVERY),
    design: 'undo',
    workload: [bank(150)],
    script: [[2.8 * SEC, 'disaster']],
    at: 3 * SEC,
    windowUs: 3 * SEC,
  };
}

const VIEWS = [
  { name: 'accounts', sql: 'SELECT * FROM feed' },
  { name: 'levels', sql: 'SELECT balance, count(*) AS n FROM accounts GROUP BY balance', node: 2 },
];

/** What the new Region has inherited matters only when another store leads it before any write. */
const SPLIT_THEN_TRANSFER: Operation = {
  ...withLateClocks(SPLIT, [2, 3], [[2_700 * MS, 'transferLeader region=3 store=2']]),
  windowUs: 0.8 * SEC,
};

const RELAYED_WRITE: Operation = {
  ...onRegions('put key=a value=op'),
  design: 'follower-replication',
  cluster: { stores: inZones(1, 2, 2, 3, 3), replicas: 5 },
  config: { replication: { mode: 'broadcast' } },
  at: 1.3 * SEC,
};

export const OPERATIONS = {
  split: onRegions(SPLIT),
  merge: onRegions(MERGE),
  transfer: onRegions(TRANSFER),
  'replica-move': {
    ...onRegions('movePeer region=1 from=1 to=4'),
    cluster: { ...TWO_REGIONS, stores: inZones(1, 2, 3, 1) },
    kinds: /^(raft\.(role|snap|transfer)|region\.|pd\.op)/,
    windowUs: 1.5 * SEC,
  },
  'pd-change': {
    ...onRegions('resignPd'),
    cluster: { ...ONE_STORE, pd: { az: 'az-1', otherAzs: ['az-2', 'az-3'] }, etcd: null },
    kinds: /^(pd\.(el|st)|tso)/,
    at: SEC,
    windowUs: 1.5 * SEC,
  },
  'captured-split': underCapture(SPLIT),
  'captured-merge': underCapture(MERGE),
  'captured-transfer': { ...underCapture(TRANSFER), config: HLC },
  'hlc-split': SPLIT_THEN_TRANSFER,
  // A published resolved ts moves the clocks on too, and would hide a max ts that was not inherited.
  'hlc-split-uncaptured': {
    ...SPLIT_THEN_TRANSFER,
    cluster: TWO_REGIONS,
    beginsWith: 'raft.transfer-started',
  },
  'hlc-merge': withLateClocks(MERGE, [2]),
  'hlc-transfer': withLateClocks(TRANSFER, [3]),

  'capture-death': {
    ...onCaptures('kill process=capture-a', { spans: 2 }, SCHEDULING),
    workload: [],
    windowUs: 4.5 * SEC,
    mends: ['restart process=capture-a'],
  },
  'table-move': onCaptures('moveSpan changefeed=cf-1 key=t1_r0 to=capture-b', { sink: MYSQL }, SCHEDULING),
  commit: {
    ...underCapture('txnCommit txn=a'),
    design: 'ticdc',
    cluster: { ...TWO_REGIONS, splitKeys: ['t1_r5'], ...replicated({ sink: KAFKA }, inZones(2)) },
    workload: [bank(600), { kind: 'reads', id: 'r', replicaRead: 'follower', keys: 0, thinkUs: 400 * MS }],
    script: [
      [800 * MS, 'txnBegin txn=a'],
      [850 * MS, 'txnUpdate txn=a account=4 rows=2'],
    ],
    kinds: /^(txn\.(prewrit|commit)|cdc\.sent|sink\.(sent|wrote)|queue\.app)/,
    windowUs: 0.3 * SEC,
  },
  'add-column': schemaChange('ddl op=addColumn table=journal column=fee default=0', MYSQL),
  truncate: schemaChange('ddl op=truncateTable table=journal', KAFKA),
  'file-flush': { ...onCaptures(null, { sink: FILES }, SINK), at: 1.9 * SEC, windowUs: SEC },

  syncpoint: {
    ...onCaptures(null, { ...SYNCPOINTS, ...REDO_LOG }, SINK),
    design: 'undo',
    windowUs: 1.2 * SEC,
  },
  'after-syncpoint': {
    ...onCaptures(null, SYNCPOINTS, SINK),
    design: 'undo',
    workload: [bank(150)],
    beginsWith: 'syncpoint.written',
    windowUs: 2 * SEC,
  },
  undo: recovery('undo', SYNCPOINTS),
  flashback: recovery('flashback', SYNCPOINTS),
  redo: recovery('redo', REDO_LOG),
  switchover: {
    ...onCaptures('switchover', {}, /^(recovery|changefeed\.state)/),
    design: 'undo',
    windowUs: 3 * SEC,
  },

  checkpoint: {
    ...onRegions(null),
    design: 'partial-checkpoints',
    cluster: {
      ...ONE_STORE,
      ...replicated({ sink: KAFKA }, inZones(2)),
      streaming: [{ id: 'mv', changefeed: 'cf-1', scope: 'view', views: VIEWS }],
    },
    workload: [bank()],
    at: 1.9 * SEC,
    kinds: /^stream\.(inj|pass|coll|comm|publ|trunc)/,
    windowUs: SEC,
  },

  'relayed-write': RELAYED_WRITE,
  // A copy that was counted but does not exist matters only if the commit needed it, and the real ones are then lost.
  'relayed-write-then-outage': {
    ...RELAYED_WRITE,
    script: [
      ...[4, 5].map(
        (store) =>
          [1_250 * MS, `fault id=cut-${store} fault=cut-link from=store-1 to=store-${store}`] as const,
      ),
      ...[1, 2].map((store) => [1_340 * MS, `kill process=store-${store}`] as const),
    ],
    windowUs: 30 * MS,
    mends: ['heal id=cut-4', 'heal id=cut-5', 'restart process=store-1', 'restart process=store-2'],
  },
} satisfies Record<string, Operation>;
