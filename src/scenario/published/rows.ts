import {
  BUSY_CLIENT_SETUP,
  BUSY_PESSIMISTIC_SETUP,
  CHANGEFEED_SETUP,
  DISTANT_READER_SETUP,
  FOLLOWER_REPLICATION_SETUP,
  MANY_REGIONS_SETUP,
  OLD_PD_LEASE_SETUP,
  BASIC_THREE_ZONE_SETUP,
  SPARE_STORE_SETUP,
} from './documents.ts';
import type { ValidationExperiment } from './documents.ts';

/** The metrics that validation experiments read from a run, each with its unit. */
export const METRIC_UNITS = {
  /** How long the cluster did not serve requests. */
  outage: 's',
  /** The peak age of the checkpoint. */
  lag: 's',
  /** The time from the start of a leader transfer until there is a new leader. */
  transfer: 'ms',
  /** The median read latency. */
  read: 'ms',
  /** The copies of log entries sent between zones, as a share of those sent without follower replication. */
  copies: '%',
  /** How many operations per client thread waited for an unresponsive store. */
  timeouts: '×',
  /** The time from the fault to the first read on the new replica. */
  return: 'min',
} as const;

export type ValidationMetric = keyof typeof METRIC_UNITS;

export interface PublishedRow extends ValidationExperiment {
  readonly title: string;
  readonly sources: readonly (readonly [name: string, url: string])[];
  /** The release of the real system that the cited publication is about, or the year if it names none. */
  readonly release: string;
  /**
   * The kind of evidence. `measurement`: somebody saw the value. `bound`: a test met it, or a vendor states it. `behavior`: it follows
   * from what the source describes.
   */
  readonly kind: 'measurement' | 'bound' | 'behavior';
  readonly published: string;
  readonly figure: ValidationMetric;
  /**
   * The range of simulated values that agree with the published source. For a `measurement`, the median over the seeds must lie within it;
   * for the other kinds of evidence, every seed must.
   */
  readonly range: readonly [min: number, max: number];
  /** Why the simulated values are outside the published `range`; absent if they are within it. */
  readonly differs?: string;
}

export const PUBLISHED_SEEDS = [1, 2, 3] as const;

/** A single measurement has no spread of its own, so a quarter either way counts as agreement. */
const toleranceRange = (figure: number) => [0.75 * figure, 1.25 * figure] as const;

const PUBLISHED_ROWS = {
  'store-killed': {
    title: 'A store is killed',
    sources: [
      [
        'PingCAP’s forum',
        'https://ask.pingcap.com/t/after-killing-a-tikv-node-io-is-interrupted-for-more-than-10-seconds/5725',
      ],
    ],
    release: '6.5.1',
    kind: 'measurement',
    published: 'about 15 s without I/O',
    figure: 'outage',
    range: toleranceRange(15),
    setup: BASIC_THREE_ZONE_SETUP,
    faults: ['kill process=store-1'],
    seconds: 50,
  },
  'leader-transfer': {
    title: 'A leader is transferred',
    sources: [
      ['tikv#12410', 'https://github.com/tikv/tikv/issues/12410'],
      ['tiflow#4762', 'https://github.com/pingcap/tiflow/issues/4762'],
    ],
    release: '2022',
    kind: 'measurement',
    published: '1 ms and 9 ms for the election',
    figure: 'transfer',
    range: [1, 9],
    setup: BASIC_THREE_ZONE_SETUP,
    faults: ['transferLeader region=1 store=2'],
    seconds: 15,
  },
  'follower-read': {
    title: 'A follower read, with a 100 ms round trip to PD and the leader',
    sources: [
      [
        'PingCAP’s blog',
        'https://github.com/pingcap/blog/blob/1a3c97e777855f67deb0e14138f559c5117da575/how-we-reduced-multi-region-read-latency-and-network-traffic-by-50.md',
      ],
    ],
    release: '2019',
    kind: 'measurement',
    published: '200 ms',
    figure: 'read',
    range: toleranceRange(200),
    setup: DISTANT_READER_SETUP,
    faults: [],
    seconds: 30,
  },
  'follower-replication': {
    title: 'Follower replication to two distant replicas',
    sources: [
      [
        'PingCAP’s blog',
        'https://github.com/pingcap/blog/blob/1a3c97e777855f67deb0e14138f559c5117da575/how-we-reduced-multi-region-read-latency-and-network-traffic-by-50.md',
      ],
    ],
    release: '2019',
    kind: 'measurement',
    published: '50% of the messages between cities, in a prototype',
    figure: 'copies',
    range: toleranceRange(50),
    setup: FOLLOWER_REPLICATION_SETUP,
    faults: [],
    seconds: 30,
  },
  'lag-at-rest': {
    title: 'A changefeed without a fault',
    sources: [['tiflow#8244', 'https://github.com/pingcap/tiflow/issues/8244']],
    release: '2023',
    kind: 'bound',
    published: 'lag under 3 s, with TPC-C',
    figure: 'lag',
    range: [0, 3],
    setup: CHANGEFEED_SETUP,
    faults: [],
    seconds: 30,
  },
  'rolling-restart': {
    title: 'A rolling restart of the stores',
    sources: [['tikv#16698', 'https://github.com/tikv/tikv/issues/16698']],
    release: '8.2.0',
    kind: 'bound',
    published: 'lag under 10 s, with 100,000 Regions',
    figure: 'lag',
    range: [0, 10],
    setup: CHANGEFEED_SETUP,
    faults: ['rollingRestart'],
    seconds: 90,
  },
  'owner-killed': {
    title: 'TiCDC’s owner is killed',
    sources: [
      [
        'PingCAP’s blog',
        'https://github.com/pingcap/blog/blob/238dc9893bb12da5a936f97153146673be79d44e/replication-latency-in-milliseconds-for-100-tb-clusters.md',
      ],
    ],
    release: '4.0',
    kind: 'bound',
    published: 'recovery within 15 s, as claimed',
    figure: 'lag',
    range: [0, 15],
    setup: CHANGEFEED_SETUP,
    faults: ['kill process=cdc-owner'],
    seconds: 40,
  },
  'owner-cut': {
    title: 'The owner is partitioned from one store for 90 s',
    sources: [['tiflow#8677', 'https://github.com/pingcap/tiflow/issues/8677']],
    release: '2023',
    kind: 'behavior',
    published: 'the lag grows throughout: 11 min for a 10 min partition',
    figure: 'lag',
    range: [90, 99],
    setup: CHANGEFEED_SETUP,
    faults: ['fault id=f fault=cut-link from=cdc-owner to=store-1'],
    seconds: 100,
  },
  'node-isolated': {
    title: 'A node with PD’s leader and a store is isolated',
    sources: [
      [
        'Perseus',
        'https://github.com/rystsov/perseus/blob/184f91356989394643bffb6379b2a051a5447e85/tidb/README.md',
      ],
      [
        'Perseus, earlier',
        'https://github.com/rystsov/perseus/blob/c972b861b8210a35c13bfc81dc93a2cd5e8a694b/tidb/README.md',
      ],
    ],
    release: '1.0',
    kind: 'measurement',
    published: '16 s and 59 s until both other nodes write; the node’s roles are unknown',
    figure: 'outage',
    range: [16, 59],
    differs:
      'The outage is shorter in Raftide, which detects a partition after 3 s, like release 8.5. The measurements were taken on release 1.0.',
    setup: OLD_PD_LEASE_SETUP,
    faults: ['fault id=f fault=partition-az az=az-1'],
    seconds: 60,
  },
  'silent-store': {
    title: 'A store with 50 Region leaders hangs',
    sources: [['tidb#34906', 'https://github.com/pingcap/tidb/issues/34906']],
    release: '2022',
    kind: 'behavior',
    published: 'one timeout, not one for each Region, since the fix',
    figure: 'timeouts',
    range: [1, 1],
    setup: MANY_REGIONS_SETUP,
    faults: ['pause process=store-1'],
    seconds: 70,
  },
  'replica-replaced': {
    title: 'A reader’s nearest replica is replaced',
    sources: [['client-go#879', 'https://github.com/tikv/client-go/issues/879']],
    release: '2024',
    kind: 'behavior',
    published: 'reads return to its zone when the route expires, after 10 to 11 min',
    figure: 'return',
    range: [10, 11],
    setup: SPARE_STORE_SETUP,
    faults: ['kill process=store-3', 'deleteStore store=3'],
    seconds: 720,
  },
  'stuck-locks': {
    title: 'A client stops and leaves its locks',
    sources: [['tiflow#10855', 'https://github.com/pingcap/tiflow/pull/10855']],
    release: '8.1',
    kind: 'measurement',
    published: 'lag of 6 to 15 s, in rolling restarts',
    figure: 'lag',
    range: [6, 15],
    setup: BUSY_CLIENT_SETUP,
    faults: ['kill process=client-1'],
    seconds: 30,
  },
  'stuck-pessimistic-locks': {
    title: 'The same client with TiDB’s default transactions',
    sources: [['tiflow#10855', 'https://github.com/pingcap/tiflow/pull/10855']],
    release: '8.1',
    kind: 'measurement',
    published: 'lag of 6 to 15 s; the kind of transaction is not named',
    figure: 'lag',
    range: [6, 15],
    differs:
      'Lag is higher in Raftide whenever a prewritten lock is left behind, because a pessimistic transaction’s locks have a 20 s TTL.',
    setup: BUSY_PESSIMISTIC_SETUP,
    faults: ['kill process=client-1'],
    seconds: 60,
  },
  'store-disk-hangs': {
    title: 'A store’s disk hangs',
    sources: [['tikv#16368', 'https://github.com/tikv/tikv/issues/16368']],
    release: '6.5.7',
    kind: 'bound',
    published: 'the test allows 5 min; 13 min was a bug, since fixed',
    figure: 'outage',
    range: [0, 300],
    setup: BASIC_THREE_ZONE_SETUP,
    faults: ['fault id=f fault=stall-disk process=store-1 io=all'],
    seconds: 70,
  },
  'pd-killed': {
    title: 'PD’s leader is killed',
    sources: [['pd#5122', 'https://github.com/tikv/pd/issues/5122']],
    release: '2022',
    kind: 'measurement',
    published: '7 s to recover',
    figure: 'outage',
    range: toleranceRange(7),
    differs:
      'Recovery is slower in Raftide. The report does not say how the process was stopped; a graceful stop would avoid etcd’s election timeout.',
    setup: OLD_PD_LEASE_SETUP,
    faults: ['kill process=pd-1'],
    seconds: 40,
  },
  'pd-disk-hangs': {
    title: 'The disk of PD’s leader hangs',
    sources: [
      ['pd#8204', 'https://github.com/tikv/pd/issues/8204'],
      ['pd#10671', 'https://github.com/tikv/pd/issues/10671'],
    ],
    release: '8.1.0, 8.5.3',
    kind: 'measurement',
    published: '5 min and 48 min of unavailability',
    figure: 'outage',
    range: [300, 2_880],
    differs:
      'The outage is shorter in Raftide, where the member gives up leadership as soon as its lease expires. The bugs that kept a real member as leader are not modeled.',
    setup: BASIC_THREE_ZONE_SETUP,
    faults: ['fault id=f fault=stall-disk process=pd-1'],
    seconds: 50,
  },
  'pd-cut': {
    title: 'PD’s leader is partitioned from the other members',
    sources: [['tiflow#12161', 'https://github.com/pingcap/tiflow/issues/12161']],
    release: '8.5.2',
    kind: 'measurement',
    published: 'lag above 10 min for a 10 min partition',
    figure: 'lag',
    range: [600, Infinity],
    differs:
      'Lag is lower in Raftide. The report describes an open TiCDC bug, and its cause is not established.',
    setup: CHANGEFEED_SETUP,
    faults: ['fault id=f fault=cut-link from=pd-1 to=pd-2', 'fault id=g fault=cut-link from=pd-1 to=pd-3'],
    seconds: 70,
  },
  'store-killed-lag': {
    title: 'A store stops while a changefeed is running',
    sources: [['tiflow#8858', 'https://github.com/pingcap/tiflow/issues/8858']],
    release: '2023',
    kind: 'measurement',
    published: 'lag of about 7 min',
    figure: 'lag',
    range: toleranceRange(420),
    differs:
      'Lag is lower in Raftide, where the store has two Region leaders rather than 85,000. The report also describes a bug that was fixed in 6.5.3.',
    setup: CHANGEFEED_SETUP,
    faults: ['kill process=store-1'],
    seconds: 50,
  },
} satisfies Record<string, PublishedRow>;

export type PublishedId = keyof typeof PUBLISHED_ROWS;

export const PUBLISHED_MEASUREMENTS: Readonly<Record<PublishedId, PublishedRow>> = PUBLISHED_ROWS;
export const PUBLISHED_IDS = Object.keys(PUBLISHED_ROWS) as readonly PublishedId[];
