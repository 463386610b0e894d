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
    silent: 'no answer',
    failing: 'reads fail',
    starts: (at: number) => `starts at ${seconds(at)}`,
    idle: 'not reading',
  },
  offers: {
    change: (reader: string, name: string) =>
      `Reader ${reader}: ${name.charAt(0).toLowerCase()}${name.slice(1)}`,
    otherMoment: 'As of another moment …',
    once: 'Read one key …',
    already: 'it reads that way already',
  },
  way: {
    get: 'get',
    asksPd: 'asks PD for a timestamp',
    asksRoute: 'asks PD for the Region',
    readIndex: 'read index',
    safeUpTo: (us: number) => `safe up to ${briefDuration(us)} ago`,
    notReady: 'DataIsNotReady',
    tooOld: 'below the GC safe point',
    locked: 'meets a lock',
    waitsForApply: (index: number) => `waits for entry ${index}`,
    waits: 'waits',
  },
  costs: {
    time: 'One read',
    timeMeans: 'where its time goes',
    timestamp: 'timestamp',
    bill: 'Between zones',
    month: 'a month',
  },
  tide: {
    resolvedMeans: 'at the leaders',
    safeTs: 'Safe ts',
    safeMeans: (zone: string) => `in ${zone}`,
    staleReads: 'Stale reads',
    staleMeans: 'ask for this moment',
    none: 'no safe ts',
    noReplica: 'no replica here',
    collected: 'below the GC safe point',
    under: 'below safe ts: read here',
    above: 'above the safe ts',
    left: 'of stale reads are left',
  },
  chart: {
    latency: 'Read latency',
    key: 'dot: a read',
    noReads: 'No reads yet',

    age: (zone: string) => `Age of the safe ts in ${zone}`,
    behind: 'behind',
    endsAt: (at: number) => `ends at ${formatDecimal(at / 1e6, 1)} s`,
  },
} as const;
