import type { RegionId, StoreId } from '../../../model/ids.ts';

const countWithNoun = (count: number, one: string, many = `${one}s`) =>
  `${count} ${count === 1 ? one : many}`;

/** English labels for the pictures that illustrate a story's topic, such as clocks, spans or sinks. */
export const pictures = {
  cluster: 'Stores and their replicas',
  views: 'The age of each view',
  clocks: {
    name: 'Clocks and versions in timestamp order',
    past: 'key history',
    granted: 'already allocated',
    axis: 'timestamp: milliseconds · counter',
    unused: 'unused',
    leader: 'leader',
    jumped: 'jumped ahead',
    flushed: ['TSO cache flushed', 'flushed'],
    behind: (age: string) => `, ${age} behind`,
    key: (key: string) => `Key ${key}`,
    stampedLater: 'later write, larger ts',
    stampedEarlier: 'later write, smaller ts',
    read: (key: string, value: string) => `get ${key} → ${value}`,
  },
  sink: {
    name: (twice: number) => `What the sink has written; ${countWithNoun(twice, 'row')} arrived twice`,
    kinds: { broker: 'Kafka', 'object-store': 'S3', 'sql-server': 'MySQL' },
    lag: (time: string) => [`lag ${time}`, time],
    partition: (number: number, isWide: boolean) => (isWide ? `Partition ${number}` : `P${number}`),
    rows: (rows: string) => `${rows} ${rows === '1' ? 'row' : 'rows'}`,
    waiting: (rows: string) => `${rows} waiting`,
    twice: 'sent twice',
    outOfOrder: 'out of order',
    accounts: 'Accounts',
    sum: 'in total',
    offBy: (amount: string) => `off by ${amount}`,
    legend: {
      broker: 'Tile: a change, with its account. Bar: a watermark.',
      'object-store': 'Sheet: a data file. Magenta stripes: rows sent twice.',
      'sql-server': 'Tile: a transaction. Magenta: applied twice.',
      several: 'What each downstream system has received, and how far it lags.',
    },
  },
  gate: {
    name: (states: readonly string[]) => ['Tables and their schema changes', ...states].join('; '),
    change: (table: string) => `Alter table ${table}`,
    gates: {
      closed: 'waiting',
      running: 'running',
      open: 'done',
      skipped: 'skipped',
      twice: 'ran twice',
      refused: 'irreversible',
      replayed: 'redone',
    },
    running: (time: string) => `running for ${time}`,
    jobs: 'Job table',
    lock: 'a lock blocks all tables',
    lockHolds: 'A lock in the job table is blocking all tables',
    checkpoint: 'Checkpoint',
    now: 'now',
    ago: (seconds: number) => `${seconds} s ago`,
    waiting: (rows: string) => `${rows} changes waiting`,
    early: (rows: string) => `${rows} passed the barrier`,
    lost: (rows: string) => `${rows} never arrived`,
    paused: 'paused',
    index: (column: string) => `index(${column})`,
    lacks: (part: string) => `no ${part}`,
    rowsOf: (rows: string, upstream: string) => `${rows} of ${upstream} rows`,
    failed: 'failed',
    leftOut: 'filtered out',
    noTable: 'no such table',
    noDdl: 'no DDL',
  },
  spans: {
    name: 'Which capture writes which span',
    target: 'Downstream',
    holdings: {
      prepares: 'preparing',
      writes: 'writing',
      stops: 'still writing',
      frozen: 'paused',
      orphan: 'no writer',
    },
    idle: 'idle',
    waits: 'waiting',
    drained: 'drained',
    load: (rows: string) => [`${rows} rows/s`, `${rows}/s`],
    fenced: (rows: number) => [
      `✕ Fenced: the downstream rejected ${countWithNoun(rows, 'stale row', 'stale rows')}`,
      `✕ ${rows} fenced`,
    ],
    twoWriters: 'two writers',
    move: (range: string) => `Move the span ${range}`,
    to: (capture: string) => `Move it to ${capture}`,
  },
  relay: {
    name: (paid: number, usd: string) =>
      `${countWithNoun(paid, 'cross-AZ copy', 'cross-AZ copies')}, $${usd} per month`,
    direct: 'The leader sends every copy',
    relayed: 'Relayed within each zone',
    ofRegion: (region: RegionId, title: string) => `Region ${region}${title === '' ? '' : ` · ${title}`}`,
    against: (title: string, usd: string) => `${title} (otherwise $${usd})`,
    roles: {
      leader: 'leader',
      relay: 'agent',
      follower: 'follower',
      learner: 'learner',
      empty: 'no replica',
    },
    paid: (copies: number) => countWithNoun(copies, 'cross-AZ copy', 'cross-AZ copies'),
    noLeader: 'no leader',
    noMajority: 'no majority',
    table: 'The leader’s zone map',
    zoneRow: (zone: string, stores: readonly StoreId[], agent: number | null) =>
      `${zone}: stores ${stores.join(', ')}${agent === null ? '' : ` → agent ${agent}`}`,
    entries(first: number, last: number): string {
      if (last < first) return 'no entry';
      return first === last ? `entry ${first}` : `entries ${first} to ${last}`;
    },
    carries: (entries: string) => `carries ${entries}`,
    passOn: (store: StoreId, entries: string) => `for store ${store}: ${entries}`,
    fromLog: (store: StoreId) => `from store ${store}’s own log`,
    reads: (store: StoreId) => `Store ${store} reads from its disk`,
    aMonth: 'per month',
    move: 'Transfer the leader to another voter',
    to: (store: StoreId) => `Make store ${store} the leader`,
  },
  alerts: {
    name: 'Alert rules, their metrics and thresholds',
    reading: (value: string, condition: string) => `${value}, fires at ${condition}`,
    silent: 'inactive',
    pending: (heldS: number, forS: number) => `${heldS} of ${forS} s`,
    firing: 'firing',
  },
  lists: {
    keys: (start: string, end: string) => {
      if (start === '') return end === '' ? 'all keys' : `keys before ${end}`;
      return end === '' ? `keys from ${start}` : `keys ${start} to ${end}`;
    },
    ledBy: (store: string) => `leader: ${store}`,
    noLeader: 'no leader',
    saved: 'Saved progress',
  },
  copies: {
    capture: 'capture',
    upstream: 'Upstream',
    keys: (keys: string) => `${keys} keys`,
    compared: (equal: number, stale: number, missing: number, extra: number) =>
      [
        `${equal} matching`,
        stale > 0 && `${stale} stale`,
        missing > 0 && `${missing} missing`,
        extra > 0 && `${extra} extra`,
      ]
        .filter((part) => part !== false)
        .join(', '),
  },
} as const;
