import type { Failover, MetricSignal, PdTask, RootCause, StoppedProcesses } from '../postmortem.ts';
import type { RestartCause } from '../streaming/spec.ts';
import { countWithNoun, formatCount, listed as list } from './amounts.ts';
import { formatRegions } from './outcome.ts';
import { restartCauseText } from './streaming.ts';

const LISTED_MAX = 4;
const STORES_NAMED_MAX = 9;

const was = (count: number) => (count === 1 ? 'was' : 'were');

const is = (count: number) => (count === 1 ? 'is' : 'are');
const NOUNS = { reader: 'reader', changefeed: 'changefeed', view: 'materialized view' };

/** The English strings of an incident report. Times and durations arrive formatted. */
export const writeUpWordsEn = {
  noIncident:
    'This run has no incident to report: no fault was injected, and nothing was blocked or violated.',
  list,
  sentence: (clause: string) => `${clause}.`,
  label: (label: string) => `${label}:`,
  abridged: (parts: readonly string[]) =>
    parts.length <= LISTED_MAX
      ? parts
      : [...parts.slice(0, LISTED_MAX - 1), `${parts.length - LISTED_MAX + 1} more`],
  regions: formatRegions,
  allKeys: 'all keys',
  allRegions: 'all Regions',
  stores: (ids: readonly number[]) =>
    ids.length > STORES_NAMED_MAX
      ? countWithNoun(ids.length, 'store')
      : `${ids.length === 1 ? 'store' : 'stores'} ${list(ids.map(String))}`,
  subjects: (kind: Exclude<RootCause['blocked'], 'writes'>, ids: readonly string[]) =>
    ids.length > LISTED_MAX
      ? countWithNoun(ids.length, NOUNS[kind])
      : `${NOUNS[kind]}${ids.length === 1 ? '' : 's'} ${list(kind === 'changefeed' ? ids : ids.map((id) => `“${id}”`))}`,
  repair: {
    link: (from: string, to: string) => `repair the network between ${from} and ${to}`,
    disk: (process: string) => `repair the disk on ${process}`,
    zone: (zone: string) => `reconnect ${zone}`,
    clock: (process: string) => `correct the clock on ${process}`,
    worker: (process: string, lane: string) => `unblock the ${lane} worker on ${process}`,
    target: (process: string) => `make ${process} accept writes again`,
  },
  happened: {
    'do.kill': (process: string) => `${process} crashed`,
    'do.pause': (process: string) => `${process} hung`,
    'do.terminate': (process: string) => `${process} was stopped`,
    'do.kill-zone': (zone: string) => `${zone} lost power`,
    'do.lose-disk': (store: number) => `store ${store} lost its disk`,
    'do.set-load': (times: number) => `the load rose to ${times} times its normal rate`,
    'do.disaster': 'the upstream cluster was lost',
    'do.hot-region': (region: number) => `Region ${region} became a write hotspot`,
    'do.slow-view': (view: string, perRow: string) =>
      `materialized view “${view}” slowed down to ${perRow} per row`,
    down: (processes: string, count: number) => `${processes} ${was(count)} down`,
    tookDown: (trigger: string, processes: string) => `${trigger} and took down ${processes}`,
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
    mitigated: 'Mitigated.',
    recovered: 'Recovered.',
    needsRepair: (time: string | null) =>
      `Service ${time === null ? 'is back to normal' : `was back to normal at ${time}`}, but the cluster still needs repair.`,
    resolved: (time: string | null) => (time === null ? 'Resolved.' : `Resolved at ${time}.`),
    atRisk: 'Service is normal, but the cluster still needs repair.',
    harmless: 'Service is normal.',
    several: (count: number, starts: string) =>
      `The run had ${count} separate incidents, starting at ${starts}.`,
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
      /** True if some of the keys may have been available sooner. */
      isUpperBound: boolean;
      clients: readonly string[];
      zones: readonly string[];
      periods: number;
      isOpen: boolean;
    }) => {
      const { keys, isUpperBound, clients, zones, periods, isOpen } = outage;
      const duration = `${isUpperBound ? 'up to ' : ''}${outage.duration}`;
      const length = periods > 1 ? `a total of ${duration} in ${periods} periods` : duration;
      const senders = list(clients) || (zones.length === 0 ? '' : `clients in ${list(zones)}`);
      const writes = `Writes ${senders === '' ? '' : `from ${senders} `}to ${keys}`;
      return isOpen
        ? `${writes} had been unavailable for ${length} when the run ended.`
        : `${writes} were unavailable for ${length}.`;
    },
    longerOutage:
      'The outage is longer than any one write’s wait, because it lasts until every Region is serving and the last blocked write has finished.',
    slowWrites: (slowest: string) => `Writes stayed available but were degraded, taking up to ${slowest}.`,
    writesAvailable: 'There was no write outage.',
    writesFine: 'Write availability and latency were normal.',
    noWrites: 'No client wrote during the incident, so write latency was not measured.',
    failed: (failed: number, count: number) =>
      `Of ${countWithNoun(count, 'write')}, ${formatCount(failed)} failed.`,
    noneFailed: (count: number, wereBlocked: boolean) =>
      `${wereBlocked ? 'Clients waited or retried, so none' : 'None'} of ${countWithNoun(count, 'write')} failed.`,
    waiting: (count: number, completed: number, normal: number | null) =>
      `Clients were still blocked on ${countWithNoun(count, 'write')} at the end, and had completed ${formatCount(completed)}${normal === null ? '' : ` instead of the normal ${formatCount(normal)}`}.`,
    slowest: (slowest: string, normal: string | null, isOpen: boolean) => {
      const sentence = `The slowest write ${isOpen ? 'had taken' : 'took'} ${slowest}`;
      if (normal === null) return `${sentence}.`;
      return normal === slowest
        ? `${sentence}, the same as without the incident.`
        : `${sentence}; without the incident, the slowest takes ${normal}.`;
    },
    readGap: (reader: string, duration: string, isOpen: boolean) =>
      isOpen
        ? `Reader “${reader}” had gone up to ${duration} without a response, and was still waiting when the run ended.`
        : `Reader “${reader}” got no response for ${duration}.`,
    failedReads: (count: number) => `${countWithNoun(count, 'read')} failed.`,
    stalled: (subject: string, count: number, longest: string, since: string | null, peak: string) =>
      `${subject} ${count === 1 ? 'made no progress for' : `stalled ${count} times, for up to`} ${longest}${since === null ? '' : ` after the last advance at ${since}`}, and the lag reached ${peak}.`,
    stillStalled: 'The stall had not ended when the run did.',
    fellBehind: (subject: string, peak: string) => `${subject} fell behind, and the lag reached ${peak}.`,
    blockedBriefly: (subject: string, peak: string) =>
      `There was a short interruption to ${subject}, but the lag stayed near normal, at up to ${peak}.`,
    stillBehind: (lag: string) => `The lag was still ${lag} when the run ended.`,
    normalLag: (lag: string) => `Without the incident, the lag stays within ${lag}.`,
    caughtUp: (time: string) => `It was back to normal at ${time}.`,
    moreLags: (kind: 'changefeed' | 'view', count: number) =>
      `${countWithNoun(count, `other ${NOUNS[kind]}`)} ${was(count)} delayed too.`,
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
      `No acknowledged write was lost, and all ${countWithNoun(checks, 'check')} of safety invariants passed.`,
    unchecked: 'No check had anything to evaluate.',
    violated: (check: string, time: string, how: string) => `Check ${check} failed at ${time}: ${how}.`,
    lost: (count: number) => `${countWithNoun(count, 'acknowledged change')} ${was(count)} permanently lost.`,
  },
  cause: {
    blocked: (cause: string, victims: string) => `${cause}, which blocked ${victims}.`,
    blockedLater: (cause: string) => `Then ${cause}, which prolonged this.`,
    slowed: (cause: string, victims: string) => `${cause}, which slowed down ${victims}.`,
    writes: 'writes',
    leaders: (stores: string, regions: string, count: number) =>
      `${stores} ${count === 1 ? 'was the leader' : 'were the leaders'} of ${regions}`,
    affected: (keys: string) => `This affected ${keys}.`,
    idle: (stores: string, regions: string, count: number) =>
      `${stores} ${count === 1 ? 'was also the leader' : 'were also the leaders'} of ${regions}, which received no writes meanwhile.`,
    remaining: (time: string, regions: string) => `From ${time} on, the fault blocked only ${regions}.`,
    pdQuorumLost: 'PD had lost its quorum, so it could not allocate timestamps (TSO).',
    quorumLost: 'The affected Regions had lost their quorum.',
    noTimestamps:
      'The stores had no cached timestamps left and could not get new ones from PD, so they rejected writes.',
    resolvedTs: (regions: string, captures: string) =>
      `The resolved ts of ${regions} fell behind on ${captures}.`,
    checkpointRule:
      'A capture gets each Region’s changes and resolved ts only from its leader, and the checkpoint is the minimum over all Regions, so one Region can hold back the whole changefeed.',
    captureKept: (system: string) =>
      `The fault did not affect the captures’ etcd leases either, so it gave ${system} no reason to move their work.`,
    stoppedEarlier: (processes: string) => `${processes} had stopped before this incident.`,
    byOperator: (action: string, time: string) =>
      `This resulted from the operator action “${action}” at ${time}.`,
    chain: ([first, ...others]: readonly string[], root: string) =>
      `Wait chain: ${first} waited for ${others.join(', which waited for ')}, because ${root}.`,
    waitedFor: {
      election: (least: string, most: string) =>
        `A follower starts an election only ${least} to ${most} after the leader’s last heartbeat, and waits that long again if the election fails, as in a split vote.`,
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
        'No failover was possible, because PD needs a quorum of its members to elect a leader and allocate timestamps (TSO).',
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
      'no-compute':
        'The meta node tries to restart the views after a failure, but it can move them only while it is running itself and another compute node is up.',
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
    evaluated: {
      TiCDC: 'Raftide evaluates only TiCDC’s alert rules.',
      'TiKV-CDC':
        'This cluster runs TiKV-CDC, the fork of TiCDC for RawKV. Raftide evaluates only TiCDC’s alert rules, which stand in for those of TiKV-CDC.',
    },
    none: 'None of them would have fired.',
    fired: 'The ones below would have fired.',
    threshold: (lag: string, duration: string) => `above ${lag} for ${duration}`,
    lagRule: (alert: string, real: string, shortened: string | null) =>
      `The lag alert, ${alert}, needs a lag ${real}${shortened === null ? '' : ` in production, or ${shortened} with this run’s shortened timeouts`}.`,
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
      'apply-wait': ': committed entries wait longer to be applied on the affected store.',
      'etcd-leader': ': it is 0 on every PD member that is still up.',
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
    scheduled: {
      rebuild: (regions: string) => `PD rebuilds lost replicas of ${regions} on other stores`,
      drop: (regions: string) => `PD removes unresponsive replicas from ${regions}`,
      drain: (regions: string) => `PD takes replicas of ${regions} off an Offline store`,
      transfer: (regions: string) => `PD transfers the leadership of ${regions}`,
    } satisfies Record<PdTask, unknown>,
    storeState: (stores: string, state: 'Disconnected' | 'Down') =>
      state === 'Down'
        ? `PD declares ${stores} Down, after max-store-down-time`
        : `PD marks ${stores} as Disconnected`,
    declaredDown: (stores: string) => `PD declares ${stores} Down`,
    replicated: 'fully replicated',
    pdElected: (pd: string) => `${pd} is elected PD leader`,
    oldLeaseExpired: (process: string) => `the etcd lease that ${process} held before it went down expires`,
    viewsRestart: (views: string, cause: RestartCause, culprit: string) =>
      `the meta node tries to restart ${views}, because ${restartCauseText(cause, culprit)}`,
    viewMoved: (view: string, from: string, to: string) => `${view} moves from ${from} to ${to}`,
    viewLostLog: (view: string, upstream: string) =>
      `${view} needs a truncated part of the log of “${upstream}”, and must be created again`,
    lastWriteFinished: 'the last blocked write finishes, which ends the outage',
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
    recovered: (time: string) => `Service was back to normal at ${time}`,
    unconfirmed: (time: string) => `Service looked normal from ${time} on`,
    insufficient: (attempts: readonly string[]) =>
      `${attempts.length === 1 ? 'An earlier attempt' : 'Earlier attempts'} did not resolve it: ${attempts.join('; ')}.`,
    partial: (attempts: readonly string[]) =>
      `${attempts.length === 1 ? 'An earlier repair was' : 'Earlier repairs were'} not enough: ${attempts.join('; ')}.`,
    repair: (repairs: readonly string[]) => `An operator fixed the cause later: ${repairs.join('; ')}.`,
    rebuilt: (time: string) => `PD rebuilt the lost replicas on other stores by ${time}.`,
    rejoined: (time: string) => `All Regions were fully replicated again at ${time}.`,
    automatic: (end: string, ways: string) =>
      `${end} without intervention${ways === '' ? '' : `, through ${ways}`}.`,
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
    resolved: (time: string) =>
      `Ended the impact. In a rerun without it, service was still affected at ${time}.`,
    effects: {
      insufficient: 'Did not end the impact.',
      partial: 'Removed one cause, but the impact continued.',
      unneeded: 'Not decisive. In a rerun without it, the cluster recovered about as soon.',
      afterward: 'Applied after service had recovered.',
      repair: 'Fixed the cause, after service had recovered.',
      preventive: 'Applied while service was normal.',
      untested: 'Not tested.',
    },
    more: (count: number) => `The table omits ${countWithNoun(count, 'later action')}.`,
  },
  followUps: {
    none: 'None. No fault is active, no server is down, and no mitigation needs to be rolled back.',
    fault: (fault: string) => `Fix the fault that is still active: ${fault}.`,
    stopped: {
      down: (processes: string, count: number) =>
        `Restart or replace ${processes}, which ${is(count)} still down.`,
      earlier: (processes: string, count: number) =>
        `Restart or replace ${processes}, which ${was(count)} already down before the incident.`,
      zone: (processes: string, count: number, zone: string) =>
        `Restore ${zone}, where ${processes} ${is(count)} still down.`,
      paused: (processes: string, count: number) =>
        `Resume or restart ${processes}, which ${is(count)} still hung.`,
      'pd-quorum': (processes: string, count: number) =>
        `Restore PD’s quorum: ${processes} ${is(count)} still down, and no new member can join without a quorum. Restart enough members for a majority, or rebuild PD with pd-recover if their data is lost.`,
      'region-quorum': (processes: string, count: number) =>
        `Restore the Regions’ quorum: ${processes} ${is(count)} still down, and PD cannot replace replicas without a quorum. Restart enough stores for a majority. If their data is lost, the last resort is Online Unsafe Recovery, which can lose writes.`,
    } satisfies Record<StoppedProcesses['state'], unknown>,
    panicked: (cause: string) => `Repair or replace the server: ${cause}.`,
    'upstream-lost': 'Rebuild the lost upstream cluster, and set up replication again.',
    'verify-data': 'Verify the data, and repair what is missing or wrong.',
    pausedChangefeed: (id: string) => `Resume changefeed ${id}, which is still paused.`,
    blocked: (wait: string) => `Follow up on an open wait. ${wait}`,
    short: (regions: string, predatesIncident: boolean) =>
      `Restore full replication of ${regions}${predatesIncident ? ', under-replicated since before the incident' : ''}.`,
    zoneRisk: (regions: string) =>
      `Spread the replicas of ${regions} across zones again. Losing one more zone could now cost a quorum.`,
    scaleIn: (stores: string, obstacle: string | null) =>
      `Cancel the scale-in of ${stores}, or add a store. It cannot finish${obstacle === null ? '' : `: ${obstacle}`}.`,
    evicted: (store: number, canRollBack: boolean) =>
      `Remove the evict-leader scheduler of store ${store}${canRollBack ? ', now that no fault is active' : ' once the store is healthy and reachable'}.`,
    rollBack: (effect: string) => `Roll back when it is safe: ${effect}.`,
    permanent: (effect: string) => `Review a lasting change: ${effect}.`,
    command: (action: string) => `Review a change that is still in effect: ${action}.`,
    slower: (reader: string | null, now: string, normal: string) =>
      `Check why ${reader === null ? 'writes' : `reads by “${reader}”`} are still slower: they take ${now} on average, compared with ${normal} without the incident.`,
    ruleOff: (rule: string) => `Enable safety rule ${rule} again.`,
  },
  alternatives: {
    intro: (from: string, to: string) =>
      `What else could have been done? Each row is a separate simulation of this incident, which applies one mitigation at ${from} and runs until ${to}.`,
    fromStart: (column: string) => `${column}, from T+0`,
    barred: (name: string, why: string) => `${name} (${why})`,
    shared: 'The scenario’s later commands happen in all of them, including “Do nothing”.',
  },
  about: {
    run: (title: string, seed: number, release: string) =>
      `This is one run of “${title}” with seed ${seed}, in Raftide ${release}.`,
    cluster: (
      counts: Readonly<Record<'stores' | 'zones' | 'regions' | 'replicas' | 'captures', number>>,
      system: string,
    ) =>
      `The cluster started with ${countWithNoun(counts.stores, 'store')} in ${countWithNoun(counts.zones, 'zone')}, ${countWithNoun(counts.regions, 'Region')} with ${countWithNoun(counts.replicas, 'replica')} each, and ${counts.captures === 0 ? 'no captures' : countWithNoun(counts.captures, `${system} capture`)}.`,
    sampled: (regions: number) =>
      `A sample of ${countWithNoun(regions, 'Region')} was simulated, so Region counts are estimates.`,
    limits: [
      'The simulated cluster stores little data, so durations mostly reflect timeouts and rate limits. Real scans and snapshots take longer.',
      'Service counts as normal once lag, latency and throughput stay close to those of the same run without the incident for three election timeouts. Raftide checks this every 100 ms, so recovery times and outage lengths can differ slightly from the events in the timeline.',
    ],
  },
  open: 'Open this run in Raftide',
};

export type WriteUpWords = typeof writeUpWordsEn;
