import { flatCurveWords, tradeOffRemarkWords } from '../../../model/words/trade-off.ts';

/** One metric compared between two lines of a trade-off chart. `other` is '' if only one line has a value. */
export interface MetricComparison {
  readonly name: string;
  readonly own: string;
  readonly other: string;
  readonly ownLine: string;
  readonly otherLine: string;
  /** The sign of `own` minus `other`; 0 if the difference is within random variation. */
  readonly sign: number;
}

const formatComparison = ({ own, other }: MetricComparison) =>
  own === other ? `${own} either way` : `${own} versus ${other}`;

const describeSetting = (
  setting: string,
  opening: (value: string) => string,
  says: (opened: string, upper: MetricComparison, lower: MetricComparison) => string,
) => ({ setting, opening, says });

function clause({ name, own, other, ownLine, otherLine, sign }: MetricComparison): string {
  const subject = `the ${name.charAt(0).toLowerCase()}${name.slice(1)} is`;
  const asQualifier = (line: string) => (/^(with|by)/.test(line) ? line : `(${line})`);
  if (other === '') return `${subject} ${own}${ownLine && ` ${asQualifier(ownLine)}`}`;
  return sign === 0
    ? `${subject} ${own === other ? '' : 'about '}${own} either way`
    : `${subject} ${own} ${asQualifier(ownLine)} and ${other} ${asQualifier(otherLine)}`;
}

export const tradeOff = {
  overTime: 'Over time',
  name: 'Trade-off',
  choose: 'Choose a setting to vary. The scenario is run once for each value.',
  chooseTitle: 'Choose a setting',
  unavailable: 'This run has no setting to vary.',
  by: 'by',
  hint: (seed: number) => `Each dot is a full run with seed ${seed}. Click one to see its cluster.`,
  flat: flatCurveWords,
  onLine: (figure: string, line: string) => (line === '' ? figure : `${figure} (${line})`),
  showFigure: 'Show it',
  showMedian: 'Show the median',
  progress: (done: number, all: number) => `${done} of ${all} runs are done.`,
  longer: 'Run twice as long',
  notMeasured: 'not measured in these runs',
  badLink: (error: string) => `The trade-off in this link was ignored: ${error}`,
  head: (isFast: boolean) => `One seed, ${isFast ? 'shortened' : 'production'} timeouts`,
  opening: (setting: string, value: string) => `With ${setting} at ${value}`,
  running: (opening: string) => `${opening}, the run is being computed …`,
  bad: (opening: string, ending: string, why: string) => `${opening}, the run ${ending}. ${why}`,
  bound: (name: string, amount: string): string => `${name}: ${amount}.`,
  badAt: (values: readonly string[], ending: string) =>
    `At ${values.join(', ')}, a run ${ending}. Click its mark to see why.`,
  badOnLine: (values: readonly string[], line: string, ending: string, why: string) =>
    `At ${values.join(', ')}, only the run “${line}” ${ending}. ${why}`,
  says: (opening: string, figures: readonly MetricComparison[]) =>
    `${opening}, ${figures.map(clause).join('; ') || 'neither metric was measured'}.`,
  endings: {
    broken: 'failed a check',
    unjudged: 'could not be checked',
    unfinished: 'ended too early',
    degraded: 'was degraded',
  },
  statuses: {
    broken: 'violated',
    unjudged: 'not checked',
    unfinished: 'unfinished',
    degraded: 'degraded',
    ok: '',
  },
  notes: tradeOffRemarkWords,
  lines: {
    timestamps: { own: 'cached', baseline: 'not cached' },
    lease: { own: 'B crashes', baseline: 'etcd pauses' },
    clicks: { own: 'with your action', baseline: 'without' },
    flags: { own: 'this run', baseline: 'variant' },
  },
  figures: {
    opsPerS: 'Throughput per second',
    writeP50Ms: 'Median write latency',
    writeP99Ms: 'Write latency (p99)',
    readP50Ms: 'Median read latency',
    readP99Ms: 'Read latency (p99)',
    withoutServiceMs: 'Write unavailability',
    medianLagMs: 'Median lag',
    worstLagMs: 'Peak lag',
    sessionsLost: 'Number of sessions lost',
    medianAtRiskMs: 'Median data at risk',
    rpoMs: 'Data lost (RPO)',
    rtoMs: 'Downtime (RTO)',
    crossZoneBytes: 'Cross-AZ traffic per write',
    replicaLagP50Ms: 'Median replica lag',
    othersAgeMs: 'Peak age of other views',
    logKeptBytes: 'Log retained',
    wholeAfterMs: 'Time to full replication (small data set)',
  },
  roundTrip: (a: string, b: string) => `the round trip between ${a} and ${b}`,
  timeOf: (command: string) => `the time of “${command}”`,
  fieldOf: (field: string, command: string) => `“${field}” of “${command}”`,
  fields: {
    'config.ticdc.sessionTtlUs': 'the capture lease',
    'config.raft.electionTicks': 'the election timeout in ticks',
    'config.raft.heartbeatTicks': 'the heartbeat interval in ticks',
    'config.cdc.minTsIntervalUs': 'the resolved-ts interval',
    'config.cdc.scanBytesPerS': 'the scan speed limit',
    'config.cdc.scanConcurrency': 'the scan concurrency',
    'config.cdc.sinkMemoryQuotaBytes': 'a store’s CDC memory quota',
    'config.store.snapshotBytesPerS': 'the snapshot speed limit',
    'config.txn.lockWaitUs': 'the lock wait timeout',
    'config.pd.maxStoreDownUs': 'the time until a store is marked Down',
    'config.pd.storeLimitPerMinute': 'the store limit',
    'config.net.crossAzUs': 'the cross-AZ latency',
    'config.client.rpcTimeoutUs': 'the client timeout',
    'workload.threads': 'the number of threads',
    'workload.valueBytes': 'the value size in bytes',
    'cluster.changefeeds.syncpointIntervalUs': 'the syncpoint interval',
    'cluster.changefeeds.redo.flushUs': 'the redo log’s flush interval',
    'commands.rowUs': 'the slow view’s time per row',
  },
  card: {
    vary: 'Vary',
    search: 'Search: lease, disk, threads …',
    nothing: 'No matching settings.',
    inProduction: (value: string) => `In production: ${value}.`,
    values: 'Values',
    above: 'Above',
    below: 'Below',
    run: 'Run',
    cost: (runs: number, length: string) => `${runs} runs of up to ${length}, on one seed`,
    csv: 'Save CSV',
  },
  dials: {
    'ycsb-a': describeSetting(
      'round trip to PD',
      (value) => `With PD ${value} away`,
      (opening, write, lag) =>
        `${opening}, a write takes ${write.sign === 0 ? `about ${write.own} with or without cached timestamps` : `${write.own} with cached timestamps and ${write.other} without`}. ` +
        (lag.sign > 0
          ? `The cost is lag: ${lag.own} instead of ${lag.other}.`
          : `The lag is ${formatComparison(lag)}.`),
    ),
    'capture-joins': describeSetting(
      'the capture lease',
      (value) => `With a lease of ${value}`,
      (opening, lag, sessions) =>
        `${opening}, a capture crash raises the lag to ${lag.own}. ${sessions.sign === 0 ? 'In return, healthy captures survive a short etcd pause' : `The cost: a short etcd pause restarts ${sessions.other} of the healthy captures`}.`,
    ),
    'dr-undo': describeSetting(
      'syncpoint interval',
      (value) => `With a syncpoint every ${value}`,
      (opening, risk, lag) =>
        `${opening}, undo risks ${risk.own} of data and a redo log ${risk.other === risk.own ? 'the same' : risk.other}. ${lag.sign < 0 ? `In return, undo lags ${lag.own} instead of ${lag.other}` : `Undo does not clearly reduce lag either: ${formatComparison(lag)}`}.`,
    ),
    'ckpt-global-vs-partial': describeSetting(
      'time per row',
      (value) => `When one view takes ${value} per row`,
      (opening, age, log) =>
        `${opening}, partial checkpoints ${age.sign < 0 ? `keep the others within ${age.own} instead of ${age.other}` : `do not help: ${formatComparison(age)}`}. The cost is ${log.own} of retained log.`,
    ),
    'fr-vs-leader': describeSetting(
      'replicas per zone',
      (value) => `With ${value} ${value.includes('1') ? 'replica' : 'replicas'} per zone`,
      (opening, traffic, lag) =>
        `${opening}, ${traffic.sign < 0 ? `agents reduce cross-AZ traffic per write from ${traffic.other} to ${traffic.own}` : `agents save nothing: a write sends ${traffic.own} across zones`}. ` +
        (lag.sign > 0
          ? `The cost is replica lag: ${lag.own} instead of ${lag.other}.`
          : `Replicas lag by ${lag.own}.`),
    ),
    'a-store-dies': describeSetting(
      'election timeout',
      (value) => `With an election timeout of ${value}`,
      (opening, outage, traffic) =>
        `${opening}, a store crash makes writes unavailable for ${outage.own}. Cross-AZ traffic is ${traffic.own} per write, including heartbeats.`,
    ),
  },
} as const;
