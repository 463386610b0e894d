import type { Failover, MetricSignal, RootCause } from '../postmortem.ts';
import { countWithNoun, formatCount } from './amounts.ts';
import { formatRegions } from './outcome.ts';

const LISTED_MAX = 4;
const STORES_NAMED_MAX = 9;

const list = (parts: readonly string[]) =>
  parts.length < 2 ? parts.join('') : `${parts.slice(0, -1).join(', ')} and ${parts.at(-1)}`;
const was = (count: number) => (count === 1 ? 'was' : 'were');

const PAST_TENSE: Readonly<Record<string, string>> = {
  is: 'was',
  are: 'were',
  has: 'had',
  holds: 'held',
  cannot: 'could not',
  takes: 'took',
  resets: 'reset',
  rejects: 'rejected',
  drifts: 'drifted',
  acknowledges: 'acknowledged',
};

/** Puts a cause or a fault, which the page describes in the present tense, into the past. Quotations and parentheses stay as they are. */
export function inPastTense(clause: string): string {
  return clause.replaceAll(/“[^”]*”|"[^"]*"|\(.*\)|(?<= )[a-z]+(?= )/g, (word) =>
    Object.hasOwn(PAST_TENSE, word) ? (PAST_TENSE[word] ?? word) : word,
  );
}

/** The English strings of an incident report. Times and durations arrive formatted. */
export const writeUpWordsEn = {
  noIncident:
    'This run has no incident to report: no fault was injected, and nothing was blocked or violated.',
  list,
  label: (label: string) => `${label}:`,
  abridged: (parts: readonly string[]) =>
    parts.length <= LISTED_MAX
      ? parts
      : [...parts.slice(0, LISTED_MAX - 1), `${parts.length - LISTED_MAX + 1} more`],
  inPast: inPastTense,
  regions: formatRegions,
  allKeys: 'all keys',
  allRegions: 'all Regions',
  stores: (ids: readonly number[]) =>
    ids.length > STORES_NAMED_MAX
      ? countWithNoun(ids.length, 'store')
      : `${ids.length === 1 ? 'store' : 'stores'} ${list(ids.map(String))}`,
  subjects: (kind: Exclude<RootCause['blocked'], 'writes'>, ids: readonly string[]) =>
    ids.length > LISTED_MAX
      ? countWithNoun(ids.length, kind)
      : `${kind}${ids.length === 1 ? '' : 's'} ${list(ids)}`,
  heal: (fault: string) => `fix the fault (${fault})`,
  happened: {
    'do.kill': (process: string) => `${process} crashed`,
    'do.pause': (process: string) => `${process} hung`,
    'do.terminate': (process: string) => `${process} was stopped`,
    'do.kill-zone': (zone: string) => `${zone} lost power`,
    'do.lose-disk': (store: number) => `store ${store} lost its disk`,
    'do.set-load': (times: number) => `the load rose to ${times} times its normal rate`,
    'do.disaster': 'the upstream cluster was lost',
    'do.hot-region': (region: number) => `Region ${region} became a write hotspot`,
    'do.slow-view': (view: string, perRow: string) => `view ${view} slowed down to ${perRow} per row`,
    command: (action: string) => `operator action “${action}”`,
    ruleOff: (rule: string) => `safety rule ${rule} was disabled`,
  },
  headings: {
    summary: 'Summary',
    impact: 'Impact',
    cause: 'Root cause',
    detection: 'Detection',
    timeline: 'Timeline',
    mitigation: 'Mitigation',
    followUps: 'Follow-ups',
    alternatives: 'Simulated alternatives',
    about: 'About this simulation',
  },
  incident: (number: number, time: string) => `Incident ${number}, from ${time}`,
  title: {
    whole: (effects: readonly string[], causes: readonly string[]) =>
      `Postmortem: ${list(effects)}${causes.length === 0 ? '' : ` (${causes.join('; ')})`}`,
    violation: 'invariant violated',
    dataLoss: 'data lost',
    outage: 'writes unavailable',
    slowWrites: 'writes degraded',
    failedWrites: 'writes failed',
    readOutage: 'reads unavailable',
    stalled: (subject: string) => `${subject} stalled`,
    lagged: (subject: string) => `${subject} delayed`,
    scaleIn: 'scale-in stuck',
    shortage: 'Regions under-replicated',
    harmless: 'no client impact',
  },
  notice: {
    label: 'Simulated incident.',
    simulated: 'All numbers come from Raftide’s model, not from a real cluster.',
    shortened: 'Timeouts were shortened to about a tenth, so a real incident would last longer.',
    origin: (time: string) =>
      `Times count from the start of the incident, T+0, which is ${time} into the run.`,
  },
  summary: {
    status: 'Status',
    trigger: 'Trigger',
    impact: 'Impact',
    cause: 'Root cause',
    resolution: 'Resolution',
    open: 'Still to do',
    at: (what: string, time: string) => `${what} (${time})`,
    triggers: (parts: readonly string[]) => `${parts.join('; ')}.`,
    nothingOpen: 'Nothing.',
    moreOpen: (count: number) => `See Follow-ups for ${count} more.`,
  },
  status: {
    ongoing: (end: string) => `Ongoing. The cluster had not recovered when the run ended, at ${end}.`,
    unconfirmed: (time: string, end: string) =>
      `Monitoring. The cluster has looked healthy since ${time}, but the run ended at ${end}, too soon to confirm a recovery.`,
    violated: 'An invariant was violated, so the data cannot be trusted.',
    mitigated: (time: string) =>
      `Mitigated. Service was back to normal at ${time}, but the cluster still needs repair.`,
    resolved: (time: string) => `Resolved at ${time}.`,
    atRisk: 'Service is normal, but the cluster still needs repair.',
    harmless: 'Service is normal.',
    several: (count: number) => `The run had ${count} separate incidents.`,
  },
  impact: {
    labels: {
      writes: 'Writes',
      reads: 'Reads',
      changefeed: 'Replication',
      view: 'Views',
      replicas: 'Replicas',
      data: 'Data',
    },
    outage: (outage: {
      duration: string;
      keys: string;
      zones: readonly string[];
      periods: number;
      isOpen: boolean;
    }) => {
      const { duration, keys, zones, periods, isOpen } = outage;
      const length = periods > 1 ? `a total of ${duration} in ${periods} periods` : duration;
      const scope = `affecting ${keys}${zones.length === 0 ? '' : ` for clients in ${list(zones)}`}`;
      return isOpen
        ? `Writes had been unavailable for ${length} when the run ended, ${scope}. The outage had not ended.`
        : `Writes were unavailable for ${length}, ${scope}.`;
    },
    slowWrites: (slowest: string) => `Writes stayed available but were degraded, taking up to ${slowest}.`,
    writesAvailable: 'There was no write outage.',
    writesFine: 'Write availability and latency were normal.',
    noWrites: 'No client wrote during the incident, so write latency was not measured.',
    failed: (failed: number, count: number) =>
      `${failed === 0 ? 'None' : formatCount(failed)} of ${countWithNoun(count, 'write')} failed.`,
    waiting: (count: number) => `${formatCount(count)} ${was(count)} still waiting.`,
    slowest: (slowest: string, normal: string | null, isOpen: boolean) =>
      `The slowest ${isOpen ? 'had taken' : 'took'} ${slowest}${normal === null ? '' : `, compared with ${normal} without the incident`}.`,
    readGap: (reader: string, duration: string, isOpen: boolean) =>
      isOpen
        ? `Reader “${reader}” had gone up to ${duration} without a response, and was still waiting when the run ended.`
        : `Reader “${reader}” got no response for ${duration}.`,
    failedReads: (count: number) => `${countWithNoun(count, 'read')} failed.`,
    stalled: (subject: string, count: number, longest: string, peak: string) =>
      `${subject} ${count === 1 ? 'made no progress for' : `stalled ${count} times, for up to`} ${longest}, and the lag reached ${peak}.`,
    stillStalled: 'The stall had not ended when the run did.',
    fellBehind: (subject: string, peak: string) => `${subject} fell behind, and the lag reached ${peak}.`,
    blockedBriefly: (subject: string, peak: string) =>
      `There was a short interruption to ${subject}, but the lag stayed near normal, at up to ${peak}.`,
    stillBehind: (lag: string) => `The lag was still ${lag} when the run ended.`,
    normalLag: (lag: string) => `Without the incident, the lag stays within ${lag}.`,
    caughtUp: (time: string) => `It was back to normal at ${time}.`,
    moreLags: (kind: 'changefeed' | 'view', count: number) =>
      `${countWithNoun(count, `other ${kind}`)} ${was(count)} delayed too.`,
    shortage: (regions: number, all: number, until: string | null) => {
      const subject =
        regions === all && all > 1
          ? `all ${countWithNoun(all, 'Region')}`
          : `${formatCount(regions)} of ${countWithNoun(all, 'Region')}`;
      return until === null
        ? `${subject} became under-replicated, and full replication had not been restored when the run ended.`
        : `${subject} ${was(regions)} under-replicated until ${until}.`;
    },
    declaredDown: (stores: string, time: string) => `PD declared ${stores} Down at ${time}.`,
  },
  data: {
    safe: (checks: number) =>
      `No acknowledged write was lost, and all ${countWithNoun(checks, 'check')} passed.`,
    unchecked: 'No check had anything to evaluate.',
    violated: (check: string, time: string, how: string) => `Check ${check} failed at ${time}: ${how}.`,
    lost: (count: number) => `${countWithNoun(count, 'acknowledged change')} ${was(count)} permanently lost.`,
  },
  cause: {
    blocked: (cause: string, victims: string) => `${cause}, which blocked ${victims}.`,
    slowed: (cause: string, victims: string) => `${cause}, which slowed down ${victims}.`,
    writes: 'writes',
    sentence: (clause: string) => `${clause}.`,
    leaders: (stores: string, regions: string, count: number) =>
      `${stores} ${count === 1 ? 'was the leader' : 'were the leaders'} of ${regions}`,
    affected: (keys: string) => `This affected ${keys}.`,
    noTimestamps:
      'The stores had no cached timestamps left and could not get new ones from PD, so they rejected writes.',
    resolvedTs: (regions: string, captures: string) =>
      `The resolved ts of ${regions} fell behind on ${captures}.`,
    checkpointRule:
      'A capture gets each Region’s changes and resolved ts only from its leader, and the checkpoint is the minimum over all Regions, so one Region can hold back the whole changefeed.',
    captureKept: 'The captures kept their etcd sessions too, so TiCDC had no reason to move the spans.',
    stoppedEarlier: (processes: string) => `${processes} had stopped before this incident.`,
    byOperator: (action: string, time: string) =>
      `This resulted from the operator action “${action}” at ${time}.`,
    chain: (links: string) => `Wait chain: ${links}`,
    waitedFor: {
      election: (timeout: string) =>
        `Raft failed over only after an election timeout, which is randomized between ${timeout} and twice that.`,
      'capture-session': (timeout: string) =>
        `Other captures take over a capture’s work only after its etcd session has expired, which takes up to ${timeout}.`,
      'pd-election': (timeout: string) =>
        `Another PD member takes over only after the leader’s lease of ${timeout} has expired, and PD serves no timestamps until then.`,
    },
    noFailover: {
      timeout: 'Nothing reported the failure, so the cluster worked around it only after a timeout.',
      'lock-ttl': 'Other transactions may resolve such a lock only after its TTL has expired.',
      'slow-store': 'The store kept its leaders until PD detected that it was slow and evicted them.',
      'no-majority':
        'No failover was possible, because a majority of each Region’s replicas was affected. Raft needs a majority both to elect a leader and to commit, and PD can replace a replica only through a working leader.',
      'no-pd-majority':
        'No failover was possible, because PD needs a majority of its members to elect a leader and serve timestamps.',
      'leader-kept':
        'Nothing failed over, because the leaders were still exchanging Raft heartbeats with their followers, so no election started.',
      downstream:
        'Nothing failed over, because a changefeed has only one downstream, and every capture must write to it.',
      'changefeed-stopped':
        'A changefeed that is paused or has failed stays stopped until an operator resumes it.',
      'open-transaction':
        'Nothing timed out, because an open transaction keeps its locks alive until it commits or rolls back.',
      overload: 'Nothing failed over, because no server had failed: the load exceeded the capacity.',
      'single-meta':
        'Nothing failed over, because the streaming cluster has a single meta node, which starts and commits every barrier.',
      disaster:
        'The downstream cluster does not take over automatically. An operator must start the recovery.',
      manual: 'No automatic failover covers this case, so it needed manual intervention.',
    } satisfies Record<Exclude<Failover, { timeoutUs: number }>['is'], string>,
    rule: (id: string, description: string) => `${id} (${description.replace(/\.$/, '')})`,
    rulesOff: (rules: readonly string[]) =>
      `The cluster ran without the safety ${rules.length === 1 ? 'rule' : 'rules'} ${list(rules)}.`,
    gaveUp: (commands: readonly string[]) =>
      `Before the violation, these commands gave up a guarantee: ${commands.join('; ')}.`,
    seeViolation:
      'To see the events that led to the violation, open the run in Raftide and click “Why did it break?”.',
    scaleIn: (stores: string, obstacle: string) =>
      `PD must move every replica off ${stores} to finish the scale-in, but ${obstacle}.`,
    unknown:
      'Raftide found no blocked request to follow, so it cannot name the mechanism. The slowdown does not occur in the same run without the incident.',
    nothingBlocked: 'No request, changefeed or view was noticeably delayed.',
  },
  detection: {
    notEvaluated: 'Raftide evaluates only TiCDC’s alert rules, and this cluster has no captures.',
    none: 'None of TiCDC’s alerts would have fired. Raftide does not evaluate the alert rules of other components.',
    fired:
      'These TiCDC alerts would have fired. Raftide does not evaluate the alert rules of other components.',
    lagRule: (alert: string, lag: string, duration: string) =>
      `The lag alert, ${alert}, fires only after the lag has exceeded ${lag} for ${duration}.`,
    scaled: (factor: number) => `The rules’ durations are divided by ${factor}, like the timeouts.`,
    violation:
      'The violation was found by Raftide’s checks, which see every event. A real cluster has no alert for it.',
    heads: ['Time', 'Alert', 'Rule'],
    stillFiring: ' (still firing)',
    metrics: 'On a real cluster, the problem would show in:',
    clients: 'The application’s own request latency and error rate.',
    shows: {
      'checkpoint-lag': ': the checkpoint lag rises.',
      'view-lag': ': the time of the last committed barrier falls behind.',
      'query-latency': ': SQL statements take longer.',
      'store-latency': ': writes take longer on the affected store.',
      'tso-latency': ': requests for timestamps take longer.',
      'disconnected-stores': ': PD counts the stores that have stopped sending heartbeats.',
      'down-stores': ': PD counts the stores that it has declared Down.',
      'down-peers': ': PD counts the Regions with an unresponsive replica.',
    } satisfies Record<MetricSignal, string>,
  },
  timeline: {
    heads: ['Time', 'Event'],
    fault: 'Fault',
    operator: 'Operator',
    alert: 'Alert',
    skipped: 'Skipped',
    sentence: (text: string) => `${text}.`,
    until: (text: string, time: string) => `${text} (the last at ${time})`,
    times: (text: string, count: number, time: string) =>
      `${text} (${formatCount(count)} times, the last at ${time})`,
    refused: (action: string, why: string) => `${action}. The command is rejected: ${why}.`,
    skip: (duration: string, until: string) =>
      `The simulation fast-forwards ${duration}, to ${until}. Clients send nothing meanwhile, so latency is not measured.`,
    skipStarts: 'skip starts, load paused',
    skipEnds: 'skip ends, load resumed',
    picture: (from: string, to: string) => `From ${from} to ${to}.`,
    pictureSkip: (duration: string, from: string) =>
      `A wait of ${duration} is skipped from ${from}, with no client load.`,
    elected: (regions: string, stores: string) => `the leadership of ${regions} moves to ${stores}`,
    operators: (count: number, first: string) =>
      count === 1
        ? `PD finishes an operator: ${first}`
        : `PD finishes ${formatCount(count)} operators like “${first}”`,
    storeState: (stores: string, state: 'Disconnected' | 'Down') =>
      state === 'Down'
        ? `PD declares ${stores} Down, after max-store-down-time`
        : `PD marks ${stores} as Disconnected`,
    outageBegan: (keys: string) => `writes to ${keys} become unavailable`,
    'outage-ended': 'writes are available again',
    shortageBegan: (regions: number) =>
      `${countWithNoun(regions, 'Region')} ${regions === 1 ? 'is' : 'are'} under-replicated`,
    'shortage-ended': 'all Regions are fully replicated again',
    'stall-began': (subject: string) => `last advance of ${subject} before the stall`,
    'stall-ended': (subject: string) => `first advance of ${subject} after the stall`,
    'caught-up': (subject: string) => `the lag of ${subject} is back to normal`,
    recovered: 'Service has recovered.',
    'looks-recovered': 'Service looks normal from here on.',
    end: {
      time: 'The run ends.',
      violation: 'The run stops at the violation.',
      memory: 'The memory budget stops the run.',
    },
    notRecovered: 'The cluster has not recovered.',
    omitted: (count: number) =>
      `The timeline omits ${countWithNoun(count, 'later or less important event')}.`,
  },
  resolution: {
    heads: ['Time', 'Action', 'Result'],
    byOperator: (time: string, action: string) =>
      `An operator’s action at ${time} ended the impact: ${action}.`,
    movedLeaders: 'This moved the leaders away from the fault.',
    recovered: (time: string) => `Service was back to normal at ${time}.`,
    unconfirmed: (time: string) => `Service looked normal from ${time} on.`,
    attempt: (action: string, time: string) => `${action} (${time})`,
    insufficient: (attempts: readonly string[]) =>
      `${attempts.length === 1 ? 'An earlier attempt' : 'Earlier attempts'} did not resolve it: ${attempts.join('; ')}.`,
    partial: (attempts: readonly string[]) =>
      `${attempts.length === 1 ? 'An earlier repair was' : 'Earlier repairs were'} not enough: ${attempts.join('; ')}.`,
    automatic: (ways: string) =>
      `The cluster recovered without intervention${ways === '' ? '' : `, through ${ways}`}.`,
    ways: {
      election: 'Raft elections',
      'capture-session': 'a capture failover',
      'pd-election': 'a PD leader election',
      'lock-ttl': 'lock resolution',
      'slow-store': 'PD’s eviction of leaders from the slow store',
    } as Partial<Record<Failover['is'], string>>,
    unneeded: 'The operator’s actions were not decisive: the cluster recovers about as soon without them.',
    unknown: 'There were too many operator actions to test which one was decisive.',
    ongoing: (end: string) => `Not resolved when the run ended, at ${end}.`,
    noAttempt: 'No mitigation was applied.',
    effects: {
      resolved: 'Ended the impact. In a rerun without it, the cluster had not recovered by then.',
      insufficient: 'Did not end the impact.',
      partial: 'Undid a trigger, but the impact continued.',
      unneeded: 'Not decisive. In a rerun without it, the cluster recovered about as soon.',
      afterward: 'Applied after service had recovered.',
      preventive: 'Applied while service was normal.',
      untested: 'Not tested.',
    },
    more: (count: number) => `The table omits ${countWithNoun(count, 'later action')}.`,
  },
  followUps: {
    none: 'None. No fault is active, no server is down, and no mitigation needs to be rolled back.',
    fault: (fault: string) => `Fix the fault that is still active: ${fault}.`,
    down: (processes: string, count: number) =>
      `Restart or replace ${processes}, which ${count === 1 ? 'is' : 'are'} still down.`,
    paused: (processes: string, count: number) =>
      `Resume or restart ${processes}, which ${count === 1 ? 'is' : 'are'} still hung.`,
    panicked: (cause: string) => `Repair or replace the server: ${cause}.`,
    'upstream-lost': 'Rebuild the lost upstream cluster, and set up replication again.',
    'verify-data': 'Verify the data, and repair what is missing or wrong.',
    pausedChangefeed: (id: string) => `Resume changefeed ${id}, which is still paused.`,
    blocked: (wait: string) => `Follow up on an open wait. ${wait}`,
    short: (regions: number, obstacle: string | null) =>
      `Restore the missing replicas of ${countWithNoun(regions, 'Region')}.${obstacle === null ? '' : ` PD cannot replace them: ${obstacle}.`}`,
    scaleIn: (stores: string, obstacle: string | null) =>
      `Cancel the scale-in of ${stores}, or add a store. It cannot finish${obstacle === null ? '' : `: ${obstacle}`}.`,
    evicted: (store: number) =>
      `Remove the evict-leader scheduler of store ${store} once the store can safely have leaders again.`,
    rollBack: (effect: string) => `Roll back when it is safe: ${effect}.`,
    permanent: (effect: string) => `Review a lasting change: ${effect}.`,
    command: (action: string) => `Review a change that is still in effect: ${action}.`,
    slower: (effect: string) => `Check the remaining cost: ${effect}.`,
    ruleOff: (rule: string) => `Enable safety rule ${rule} again.`,
  },
  alternatives: {
    intro: (from: string, to: string) =>
      `This section is not about the run that was played. It compares separate simulations, each with one mitigation applied at ${from}, and run until ${to}. Their times and totals count from T+0.`,
    shared: 'The scenario’s later commands happen in all of them, including “Do nothing”.',
  },
  about: {
    run: (title: string, seed: number, release: string) =>
      `This is one run of “${title}” with seed ${seed}, in Raftide ${release}.`,
    cluster: (counts: Readonly<Record<'stores' | 'zones' | 'regions' | 'replicas' | 'captures', number>>) =>
      `The cluster started with ${countWithNoun(counts.stores, 'store')} in ${countWithNoun(counts.zones, 'zone')}, ${countWithNoun(counts.regions, 'Region')} with ${countWithNoun(counts.replicas, 'replica')} each, and ${counts.captures === 0 ? 'no captures' : countWithNoun(counts.captures, 'capture')}.`,
    sampled: (regions: number) =>
      `A sample of ${countWithNoun(regions, 'Region')} was simulated, so Region counts are estimates.`,
    limits: [
      'The simulated cluster stores little data, so durations mostly reflect timeouts and rate limits. Real scans and snapshots take longer.',
      'Service counts as normal once lag, latency and throughput stay close to those of the same run without the incident for three election timeouts. This and the length of an outage are sampled, so they can differ slightly from the exact times of the events.',
    ],
  },
  open: 'Open this run in Raftide',
};

export type WriteUpWords = typeof writeUpWordsEn;
