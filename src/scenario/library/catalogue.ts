import type { ScenarioDoc } from '../document/document.ts';

/** How the stories are found: by topic, by level, and by the words that people know. The page has the names of topics and levels. */

export const GROUPS = [
  'first',
  'regions',
  'timestamps',
  'txn',
  'capture',
  'sinks',
  'schemas',
  'disaster',
  'zones',
  'streaming',
  'rawkv',
  'trouble',
  'scale',
] as const;
export type GroupId = (typeof GROUPS)[number];

export const LEVELS = ['beginner', 'intermediate', 'advanced'] as const;
export type Level = (typeof LEVELS)[number];

/** Each topic's stories by level, in the order in which to watch them. A test fails for a story that is missing. */
const TOPICS: Readonly<Record<GroupId, Partial<Record<Level, string>>>> = {
  first: { beginner: 'a-store-dies first-light resolved-ts ycsb-a busy-feed' },
  regions: {
    beginner:
      'ack-before-disk store-lost store-replaced hot-region balance az-move lonely-candidate deaf-leader',
    intermediate: `slow-disk-evicted majority-lost incomplete-log vote-before-disk deposed-reader read-across-split merge-meets-transfer
      merge-restart`,
    advanced: `old-term-entry joint-halves read-before-own-term late-heartbeat forgotten-lease lease-in-merge merge-generations
      merge-rollback-minority merge-crash-in-snapshot`,
  },
  timestamps: {
    beginner: 'hlc-transfer write-without-pd',
    intermediate:
      'hlc-split hlc-merge h1-transfer-without-flush h5-merge-without-flush pd-failover-and-back pd-leader-paused h8-lock-after-ts',
    advanced: `h2-flush-too-late h3-flush-too-early h4a-stamped-before-elected h4b-stamped-then-deposed h6-merge-on-one-store
      h7-snapshot-without-max-ts hlc-unapplied h9-cas-order h10-failed-flush h11-pd-falls-back h12-clear-after-insert pd-late-save`,
  },
  txn: {
    beginner: 'txn-bank',
    intermediate: 'half-committed async-commit txn-lock-holds-resolved-ts stuck-lock',
    advanced: 'late-lock locks-before-feed old-observation',
  },
  capture: {
    beginner: 'late-feed capture-joins full-hands',
    intermediate: `owner-switch lost-lease zombie-writer span-hot-key two-feeds one-lock-holds-all stuck-quorum slow-capture silent-store
      collected-too-early both-directions`,
    advanced: `former-owner late-status address-reused merged-away scan-meets-split rts-before-init merge-subscribed-twice one-batch-twice
      merge-resolved-ts split-behind-leader stale-leader rts-lock-free`,
  },
  sinks: {
    beginner: 'mq-consumer storage-sink sql-sink many-changefeeds',
    intermediate: 'mq-order-lost slow-sink-backpressure alerts-fire',
  },
  schemas: {
    beginner: 'ddl-index-stops-checkpoint ddl-every-kind',
    intermediate: 'ddl-job-lock ddl-column-first ddl-no-way-back',
    advanced: 'ddl-lost-alter ddl-truncated-twice ddl-paused-midway',
  },
  disaster: {
    beginner: 'dr-nothing dr-syncpoint dr-undo dr-redo',
    intermediate: 'dr-flashback dr-switchover br-restore-then-follow dr-gc-too-short',
    advanced: 'dr-store-outage dr-syncpoint-race',
  },
  zones: {
    beginner: 'fr-vs-leader fr-three-az-learners fr-2-2-1',
    intermediate: 'fr-agent-crash fr-agent-partition fr-zone-change fr-trouble',
    advanced: 'fr-async-fetch fr-own-ack fr-late-read',
  },
  streaming: {
    beginner: 'ckpt-whole-way ckpt-slow-view ckpt-global-vs-partial',
    intermediate: 'ckpt-view-fails ckpt-two-databases ckpt-backfill',
    advanced: 'ckpt-upload-fails ckpt-query-epoch ckpt-retention ckpt-barrier-rpc',
  },
  rawkv: {
    intermediate:
      'rawkv-case-1 rawkv-case-2-between rawkv-case-2-after rawkv-case-3-1-split rawkv-case-3-2-merge rawkv-case-3-3-transfer',
  },
  trouble: { advanced: 'nemesis-tikv nemesis-streaming' },
  scale: { intermediate: 'large huge' },
};

export interface Listing {
  readonly id: string;
  readonly group: GroupId;
  readonly level: Level;
}

export const CATALOGUE: readonly Listing[] = GROUPS.flatMap((group) =>
  LEVELS.flatMap((level) => TOPICS[group][level]?.split(/\s+/).map((id) => ({ id, group, level })) ?? []),
);

export function groupOf(id: string): GroupId | undefined {
  return CATALOGUE.find((listing) => listing.id === id)?.group;
}

/** The last story leads back to the first. Null for a document that is not in the library. */
export function storyAfter(id: string): string | null {
  const place = CATALOGUE.findIndex((listing) => listing.id === id);
  return place < 0 ? null : (CATALOGUE[(place + 1) % CATALOGUE.length]?.id ?? null);
}

const OF_TOPIC: Partial<Readonly<Record<GroupId, readonly string[]>>> = {
  regions: ['Raft', 'consensus'],
  timestamps: ['TSO', 'MVCC', 'causality'],
  txn: ['Percolator', '2PC', 'two-phase commit', 'MVCC', 'snapshot isolation'],
  capture: ['TiCDC', 'CDC'],
  sinks: ['TiCDC', 'CDC', 'at least once', 'exactly once'],
  schemas: ['TiCDC', 'DDL', 'schema change', 'barrier'],
  disaster: ['RPO', 'RTO', 'DR'],
  zones: ['follower replication', 'cross-AZ traffic', 'cost'],
  streaming: ['RisingWave', 'materialized view', 'barrier'],
  rawkv: ['RawKV', 'TiKV-CDC'],
  trouble: ['chaos', 'Jepsen', 'nemesis'],
};

const OF_STORY: readonly (readonly [keyword: string, stories: string])[] = [
  [
    'split brain',
    'deposed-reader deaf-leader joint-halves forgotten-lease zombie-writer lost-lease former-owner pd-leader-paused',
  ],
  ['leader election', 'a-store-dies lonely-candidate incomplete-log vote-before-disk deaf-leader'],
  ['failover', 'a-store-dies store-lost pd-failover-and-back owner-switch full-hands capture-joins'],
  [
    'linearizability',
    'deposed-reader read-before-own-term late-heartbeat forgotten-lease lease-in-merge read-across-split',
  ],
  ['fsync', 'ack-before-disk vote-before-disk slow-disk-evicted'],
  ['fencing', 'zombie-writer former-owner pd-late-save'],
  ['joint consensus', 'joint-halves az-move'],
  ['watermark', 'resolved-ts one-lock-holds-all stuck-quorum mq-consumer'],
  ['unsafe recovery', 'majority-lost'],
  ['scale-in', 'store-replaced'],
  ['scale-out', 'balance'],
  ['backpressure', 'slow-sink-backpressure slow-capture ckpt-slow-view'],
  ['Prometheus', 'alerts-fire'],
  ['BDR', 'both-directions'],
  ['PITR', 'dr-flashback br-restore-then-follow'],
  ['GC', 'collected-too-early dr-gc-too-short'],
];

const SINKS: Readonly<Record<string, string>> = { kafka: 'Kafka', s3: 'S3', mysql: 'MySQL' };

/** The names under which people look for what a story shows, the most specific first. */
export function keywordsOf({ id, cluster, config }: ScenarioDoc): readonly string[] {
  // A streaming cluster always reads a topic, but its stories are not about that.
  const feeds = cluster.streaming === undefined ? cluster.changefeeds : [];
  const group = groupOf(id);
  return [
    ...new Set([
      ...feeds.flatMap(({ sink = '' }) => SINKS[sink.split(':')[0] ?? ''] ?? []),
      ...(config.causalTs.generation === 'hlc' ? ['HLC', 'hybrid logical clock'] : []),
      ...OF_STORY.flatMap(([keyword, stories]) => (stories.split(' ').includes(id) ? [keyword] : [])),
      ...((group === undefined ? undefined : OF_TOPIC[group]) ?? []),
    ]),
  ];
}

/** For the test that each is a story. */
export const KEYWORDED: readonly string[] = OF_STORY.flatMap(([, stories]) => stories.split(' '));
