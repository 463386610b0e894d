import { briefDuration, formatDecimal, seconds } from '../format.ts';

export const reads = {
  readers: 'Readers',
  /** The long name of each replica read policy. `short` has the short names. */
  names: {
    leader: 'From the leader',
    follower: 'From a follower',
    'leader-and-follower': 'From any replica',
    'prefer-leader': 'Leader preferred',
    'closest-replicas': 'From the nearest',
    learner: 'From a learner',
  },
  short: {
    leader: 'leader',
    follower: 'follower',
    'leader-and-follower': 'any replica',
    'prefer-leader': 'leader first',
    'closest-replicas': 'nearest',
    learner: 'learner',
  },
  stale: (us: number, isBounded: boolean) =>
    isBounded ? `At most ${seconds(us)} old` : `As of ${seconds(us)} ago`,
  staleShort: (us: number, isBounded: boolean) => (isBounded ? `≤ ${seconds(us)} old` : `${seconds(us)} ago`),
  spoken: (id: string, zone: string, name: string, state: string) =>
    `Reader ${id} in ${zone}: ${name}, ${state}`,
  state: {
    perSecond: (count: number) => `${formatDecimal(count, count < 2 ? 1 : 0)}/s`,
    silent: 'no response',
    failing: 'reads failing',
    starts: (at: number) => `starts at ${seconds(at)}`,
    idle: 'not reading',
  },
  offers: {
    change: (reader: string, name: string) =>
      `Reader ${reader}: ${name.charAt(0).toLowerCase()}${name.slice(1)}`,
    otherMoment: 'As of another time …',
    once: 'Read one key …',
    already: 'it already uses that read policy',
  },
  way: {
    get: 'get',
    asksPd: 'gets a timestamp from PD',
    asksRoute: 'looks up the Region in PD',
    readIndex: 'read index',
    safeUpTo: (us: number) => `safe up to ${briefDuration(us)} ago`,
    notReady: 'DataIsNotReady',
    tooOld: 'below the GC safe point',
    locked: 'hits a lock',
    waitsForApply: (index: number) => `waits for entry ${index}`,
    waits: 'waits',
  },
  costs: {
    time: 'One read',
    timeMeans: 'latency breakdown',
    timestamp: 'timestamp',
    bill: 'Cross-AZ cost',
    month: 'per month',
  },
  tide: {
    resolvedMeans: 'at the leaders',
    safeTs: 'Safe ts',
    safeMeans: (zone: string) => `in ${zone}`,
    staleReads: 'Stale reads',
    staleMeans: 'read at this ts',
    none: 'no safe ts',
    noReplica: 'no replica here',
    collected: 'below the GC safe point',
    under: 'below safe ts: local read',
    above: 'above the safe ts',
    left: 'until stale reads fail',
  },
  chart: {
    latency: 'Read latency',
    key: 'dot: a read',
    noReads: 'No reads yet',

    age: (zone: string) => `Safe ts lag in ${zone}`,
    behind: 'behind',
    endsAt: (at: number) => `ends at ${formatDecimal(at / 1e6, 1)} s`,
  },
} as const;
