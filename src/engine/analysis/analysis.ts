import {
  SharedCheckState,
  checksNamed,
  COMMON_CHECKS,
  safeTsSoundCheck,
  SCHEMA_CHECKS,
  STREAM_CHECKS,
  TXN_CHECKS,
} from '../../checks/index.ts';
import type { CheckSpec, Violation } from '../../checks/index.ts';
import type { ChangefeedId } from '../../model/ids.ts';
import type { TimeAxisMark } from '../../model/series.ts';
import { isReadClient } from '../../model/reads.ts';
import { hasSyncpointsOrRedo } from '../../model/recovery.ts';
import type { SimTime } from '../../model/time.ts';
import type { EventOf, TraceEvent, TraceRecord } from '../../model/trace.ts';
import type { Ts } from '../../model/ts.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import {
  hasReadWorkloads,
  hasTransactions,
  readWorkloadsOf,
  writesRawKeys,
  writesRows,
} from '../../scenario/workloads/traits.ts';
import { sampleReadLatencies } from '../reads/index.ts';
import { crossZoneBytesOf } from '../run/rates.ts';
import { CaptionTracker } from '../run/caption-tracker.ts';
import { longestRoundTripUs } from '../../scenario/document/distances.ts';
import { isImportedScenario } from '../../scenario/document/imported.ts';
import { configDeviationsOf } from '../../scenario/document/deviations.ts';
import { AlertEvaluator } from '../metrics/alerts.ts';
import { MetricsCollector } from '../metrics/collector.ts';
import {
  AckedWrites,
  changefeedIntoDatabase,
  changefeedWithRedo,
  changefeedWithSyncpoints,
  DisasterLosses,
} from '../recovery/index.ts';
import { StreamStats } from '../streaming/index.ts';
import type { CheckResults } from './check-results.ts';
import { ImportedRegionCounter } from './imported-counter.ts';
import { CheckRunner } from './check-runner.ts';
import { CrossZoneLagMeter } from './cross-zone-lag.ts';
import { MetricSeries } from './series.ts';
import { TransactionMeter } from './transactions.ts';
import { RunTotals } from './totals.ts';
import type { EffectiveWrite } from './write-tracker.ts';
import { SinkBacklogs } from './sink-backlogs.ts';
import { WriteTracker } from './write-tracker.ts';
import type { ReaderTotals } from '../reads/index.ts';
import { SketchedTimeSeries } from '../figures/observations.ts';
import { changefeedLags } from '../outcome/delivery.ts';
import type { Run } from '../run/run.ts';
import { whyNotCarried } from '../../scenario/document/sinks.ts';
import { storeIdsOf, storeSpecOf } from '../../scenario/document/ids.ts';

/**
 * The most time-axis marks and incidents that a run keeps. No time axis has room for more, and later ones are still in the trace. Commands
 * and faults are exempt from the limit on incidents.
 */
const MARKS_MAX = 2_000;
const INCIDENTS_MAX = 500;

/**
 * The checks, measurements and timeline marks of a whole run, up to the newest record. Reads each record and each sample once, in order,
 * and never changes the run.
 */
export class RunAnalysis {
  readonly judges: CheckRunner;
  readonly series: MetricSeries;
  readonly totals: RunTotals;
  /** Answered operations, and the latencies of change capture and of replication. Collected only for the web UI. */
  readonly observations: Readonly<Record<'answers' | 'reads' | 'carried' | 'replicated', SketchedTimeSeries>>;
  readonly collector: MetricsCollector;
  readonly alerts: AlertEvaluator;
  readonly streams: StreamStats | null;
  readonly transactions: TransactionMeter;
  /** When each open transaction got its start ts, by request id; removed at its first read, or when it aborts. */
  private readonly reading: Map<number, SimTime>;
  /** Counts the Regions and replicas of a cluster imported from a real one, for the web UI; null in any other run. */
  readonly counter: ImportedRegionCounter | null;
  marks: readonly TimeAxisMark[] = [];
  incidents: readonly { readonly at: SimTime; readonly event: TraceEvent }[] = [];
  /** The number of trace records read. */
  length = 0;
  /** The time of the newest sample. */
  sampledAt: SimTime = 0;
  private readonly scenario: ScenarioDoc;
  private readonly forPage: boolean;
  private readonly beats: CaptionTracker;
  private readonly freshness: CrossZoneLagMeter;
  readonly losses: DisasterLosses;
  private readonly writes: WriteTracker;
  /** Sampled only for the web UI. */
  private readonly backlogs: SinkBacklogs;
  /**
   * When each upstream write took effect, keyed by its timestamp, in order of effect. A write is removed once the downstream cluster has
   * it, or every checkpoint has passed it.
   */
  private readonly uncarried: Map<Ts, SimTime>;
  private readonly checkpoints: Map<ChangefeedId, Ts>;
  /** The command applied most recently, as an index into the document's commands; −1 before the first. */
  private command = -1;
  private readers: ReaderTotals = [];

  constructor(
    scenario: ScenarioDoc,
    forPage: boolean,
    private readonly checks?: readonly string[],
    from: RunAnalysis | null = null,
  ) {
    this.scenario = scenario;
    this.forPage = forPage;
    this.judges = from?.judges.clone() ?? createCheckRunner(scenario, checks);
    const { shared } = this.judges;
    this.counter =
      forPage && isImportedScenario(scenario) ? new ImportedRegionCounter(scenario, from?.counter) : null;
    this.freshness = new CrossZoneLagMeter(
      new Map(storeIdsOf(scenario.cluster).map((id) => [id, storeSpecOf(scenario.cluster, id)?.az])),
      shared.rows,
    );
    const copy = (name: keyof RunAnalysis['observations']) =>
      from?.observations[name].clone() ?? new SketchedTimeSeries();
    this.observations = {
      reads: copy('reads'),
      answers: copy('answers'),
      carried: copy('carried'),
      replicated: copy('replicated'),
    };
    this.uncarried = new Map(from?.uncarried);
    this.checkpoints = new Map(from?.checkpoints);
    this.reading = new Map(from?.reading);
    this.transactions = from?.transactions.clone() ?? new TransactionMeter();
    if (from === null) {
      this.streams = scenario.cluster.streaming === undefined ? null : new StreamStats(scenario);
      this.beats = CaptionTracker.of(scenario.beats);
      this.series = new MetricSeries();
      this.totals = new RunTotals();
      this.collector = new MetricsCollector(hasRawKeys(scenario));
      this.alerts = new AlertEvaluator(configDeviationsOf(scenario.config).factor);
      this.losses = new DisasterLosses(
        new AckedWrites(shared, changefeedIntoDatabase(scenario)?.id),
        changefeedWithSyncpoints(scenario)?.id ?? null,
        changefeedWithRedo(scenario)?.id,
      );
      this.writes = new WriteTracker();
      this.backlogs = new SinkBacklogs(shared);
      return;
    }
    this.streams = from.streams?.clone() ?? null;
    this.beats = from.beats.clone();
    this.series = from.series.clone();
    this.totals = from.totals.clone();
    this.collector = from.collector.clone();
    this.alerts = from.alerts.clone();
    this.losses = from.losses.clone(shared);
    this.writes = from.writes.clone();
    this.backlogs = new SinkBacklogs(shared, from.backlogs);
    this.marks = from.marks;
    this.incidents = from.incidents;
    this.length = from.length;
    this.sampledAt = from.sampledAt;
    this.command = from.command;
    this.readers = from.readers;
  }

  clone(): RunAnalysis {
    return new RunAnalysis(this.scenario, this.forPage, this.checks, this);
  }

  /**
   * Reads the next record, and returns the violations that it reveals. `complete` names a changefeed whose target has every write as of
   * this record.
   */
  observe(record: TraceRecord, complete: ChangefeedId | null = null): readonly Violation[] {
    const { at, event } = record;
    this.length = record.n + 1;
    this.judges.observe(record);
    if (complete !== null) this.judges.onComplete(complete, record);
    this.collector.observe(event);
    this.streams?.observe(at, event);
    this.transactions.observe(record, this.judges.shared.txns);
    this.backlogs.observe(record);
    if (this.scenario.cluster.recovery !== null) {
      this.writes.observe(event, (write) => this.onEffective(write, at));
      this.losses.observe(at, event);
    } else if (this.losses.acked.database !== null) this.losses.observe(at, event);
    // Store the caption's id in its time-axis mark rather than its text, because the text may change.
    for (const { id } of this.beats.observe(record)) this.mark(at, 'caption', id);
    this.measure(at, event);
    return this.judges.takeUntraced();
  }

  checkResults(now: SimTime): CheckResults {
    const { alerts, counter, judges, losses } = this;
    const { forfeited } = judges.shared;
    return {
      checks: judges.rows(),
      caveats: [...judges.caveats(now), ...losses.caveats(forfeited.command('disaster'))],
      possibleCauses: judges.possibleCauses,
      comparison: judges.comparison(now),
      targets: judges.targets(),
      arrivals: judges.arrivals(now),
      backlogs: this.backlogs.rows,
      tables: judges.tables(),
      alerts: alerts.firing,
      alertGauges: alerts.gauges,
      recovery: losses.report(now, judges.holds('point-in-time')),
      recoverability: losses.recoverability,
      gaveUp: losses.gaveUp,
      isRecoveringUnsafely: forfeited.isRecovering,
      counts: counter?.counts ?? null,
    };
  }

  /** Samples lags, outages and traffic. Called every `SAMPLE_INTERVAL_US` of simulated time. */
  sample(run: Run): void {
    const { world, watch } = run;
    const { lags, thresholds, rehearsal, service } = watch;
    const { resolvedUs, checkpointUs } = lags;
    const { now } = world;
    this.sampledAt = now;
    this.streams?.sample(world, this.series);
    if (hasReadWorkloads(this.scenario))
      this.readers = sampleReadLatencies(this.scenario, world, thresholds.waitsUs, this.series, this.readers);
    const [outage, ...otherOutages] = service.outages.all.filter(
      ({ hasMajority, noticedAt }) => hasMajority && noticedAt === now,
    );
    if (outage !== undefined) this.mark(now, 'outage', ['mark.outage', outage.region, otherOutages.length]);
    this.counter?.sample(world, service.outages.gaps, rehearsal);
    this.series.onWaiting(now, service.oldestWaitingUs(now));
    this.series.onShortRegions(now, watch.shortages.at(-1)?.regions ?? 0);
    this.series.onSent(now, { crossZoneBytes: crossZoneBytesOf(world), writes: this.totals.write.count });
    const atRiskUs = this.losses.atRiskUs(now, checkpointUs);
    if (atRiskUs >= 0) this.series.onAtRisk(now, atRiskUs);
    if (this.scenario.cluster.captures.length > 0) {
      this.collector.sample(world);
      this.alerts.sample(world, this.collector);
    }
    if (this.forPage) this.backlogs.sample(run);
    for (const { ageUs } of changefeedLags(run).values()) this.series.onLags(now, resolvedUs, ageUs);
    if (checkpointUs < 0) return;
    if (resolvedUs >= 0) this.totals.resolvedLag.add(resolvedUs);
    this.totals.checkpointLag.add(checkpointUs);
  }

  private measure(at: SimTime, event: TraceEvent): void {
    switch (event.kind) {
      case 'raft.role-changed':
        this.freshness.onRole(event);
        return;
      case 'raft.appended':
        this.freshness.onAppended(event, at);
        return;
      case 'raft.persisted':
        this.onPersisted(event, at);
        return;
      case 'client.acked':
        this.onAnswer(at);
        if (event.op === 'get') this.onReadAcked(event, at);
        else this.onWriteAcked(event, at);
        return;
      case 'txn.committed':
        this.onAnswer(at);
        this.onWriteAcked(event, at);
        return;
      case 'txn.begun':
      case 'client.invoked':
        if (this.totals.beganAt < 0) this.totals.beganAt = at;
        if (event.kind === 'txn.begun') this.reading.set(event.request, at);
        return;
      case 'workload.loaded':
        this.totals.onLoaded(at);
        return;
      case 'txn.read':
        this.onTxnRead(event, at);
        return;
      case 'txn.aborted':
        this.reading.delete(event.request);
        return;
      case 'raw.proposed':
        if (event.cluster === 'upstream') this.onProposed(event, at);
        return;
      case 'changefeed.checkpoint':
        this.checkpoints.set(event.changefeed, event.checkpoint);
        this.forgetCarried();
        return;
      default:
        this.onNotable(at, event);
    }
  }

  private onPersisted(event: EventOf<'raft.persisted'>, at: SimTime): void {
    const ageUs = this.freshness.ageOnPersisted(event, at);
    if (ageUs < 0) return;
    this.totals.targetLag.add(ageUs);
    if (this.forPage) this.observations.replicated.add(at, ageUs);
  }

  private onAnswer(at: SimTime): void {
    this.totals.endedAt = at;
    if (this.forPage) this.observations.answers.add(at);
  }

  private onRead(at: SimTime): void {
    this.totals.gets++;
    this.series.onReadAcked(at);
    if (this.forPage) this.observations.reads.add(at);
  }

  private onReadAcked(event: EventOf<'client.acked'>, at: SimTime): void {
    this.onRead(at);
    this.totals.read.add(event.latencyUs);
  }

  /** Counts a transaction's read. The latency of a dedicated read client is left out, because each such client has its own statistics. */
  private onTxnRead({ client, request, keys }: EventOf<'txn.read'>, at: SimTime): void {
    if (isReadClient(client)) {
      this.onAnswer(at);
      this.onRead(at);
    } else if (keys.length > 0) this.totals.read.add(at - (this.reading.get(request) ?? at));
    this.reading.delete(request);
  }

  private onProposed(event: EventOf<'raw.proposed'>, at: SimTime): void {
    this.series.onProposed(at, event.waitedUs);
    this.totals.prePropose.add(event.waitedUs);
  }

  private onWriteAcked(event: EventOf<'client.acked' | 'txn.committed'>, at: SimTime): void {
    this.series.onWriteAcked(at, event.latencyUs);
    this.totals.write.add(event.latencyUs);
  }

  private onEffective(write: EffectiveWrite, at: SimTime): void {
    if (write.upstream) {
      this.uncarried.set(write.ts, at);
      return;
    }
    const uncarriedSince = this.uncarried.get(write.sourceTs);
    if (uncarriedSince === undefined) return;
    this.uncarried.delete(write.sourceTs);
    this.series.onCarried(at, at - uncarriedSince);
    this.totals.cdc.add(at - uncarriedSince);
    if (this.forPage) this.observations.carried.add(at, at - uncarriedSince);
  }

  /**
   * Forgets the oldest writes, up to the first that is above some changefeed's checkpoint. Each forgotten write was replicated, or replaced
   * by a newer version of its key.
   */
  private forgetCarried(): void {
    let passedTs: Ts | null = null;
    for (const checkpoint of this.checkpoints.values())
      if (passedTs === null || checkpoint < passedTs) passedTs = checkpoint;
    if (passedTs === null) return;
    for (const ts of this.uncarried.keys()) {
      if (ts > passedTs) return;
      this.uncarried.delete(ts);
    }
  }

  private onNotable(at: SimTime, event: TraceEvent): void {
    switch (event.kind) {
      case 'command.applied':
        this.command = placeOf(event.id);
        // Add no time-axis mark for `fault` and `heal` commands, which get theirs from the events `fault.began` and `fault.healed`, or for
        // `continueRun`.
        if (!['fault', 'heal', 'continueRun'].includes(event.action))
          this.mark(at, MARK_OF[event.action] ?? 'command', event.says, this.command);
        if (!TOLD_BY_EFFECT.includes(event.action)) this.incident(at, event);
        return;
      case 'command.refused':
        this.mark(at, 'refused', event.reason, placeOf(event.id));
        this.incident(at, event);
        return;
      case 'fault.began':
        this.mark(at, 'fault', event.says, this.command);
        this.incident(at, event);
        return;
      case 'fault.healed':
        this.mark(at, 'heal', ['mark.healed', event.says], this.command);
        this.incident(at, event);
        return;
      case 'check.violated':
        this.mark(at, 'violation', event.says);
        this.incident(at, event);
        return;
      case 'run.drained':
        // Give the mark on the time axis a short label; the log has the whole sentence.
        this.mark(at, 'drained', ['mark.drained']);
        return;
      case 'process.started':
        if (event.incarnation > 1) this.incident(at, event);
        return;
      case 'client.answered':
      case 'stream.answered':
      case 'stream.log-lost':
      case 'process.crashed':
      case 'process.paused':
      case 'process.resumed':
      case 'capture.gone':
      case 'capture.session-lost':
      case 'ts.flush-failed':
      case 'pd.unsafe-recovery':
      case 'recovery.refused':
      case 'recovery.failed':
      case 'recovery.ended':
      case 'recovery.served':
      case 'redo.meta-read':
      case 'backup.ended':
      case 'backup.restored':
      case 'changefeed.state-changed':
        this.incident(at, event);
    }
  }

  private mark(
    at: SimTime,
    kind: TimeAxisMark['kind'],
    says: TimeAxisMark['says'],
    command: number | null = null,
  ): void {
    if (this.marks.length < MARKS_MAX) this.marks = [...this.marks, { at, kind, says, command }];
  }

  private incident(at: SimTime, event: TraceEvent): void {
    if (this.incidents.length >= INCIDENTS_MAX && !/^(command|fault)\./.test(event.kind)) return;
    this.incidents = [...this.incidents, { at, event }];
  }
}

/** Actions that are left out of the run's list of incidents, because the list already has the trace record of their effect. */
const TOLD_BY_EFFECT: readonly string[] = ['fault', 'heal', 'kill', 'restart', 'pause', 'resume'];

/** The kind of timeline mark for actions that break or repair a process. Any other action is marked as an operator's command. */
const MARK_OF: Readonly<Partial<Record<string, TimeAxisMark['kind']>>> = {
  kill: 'fault',
  disaster: 'fault',
  pause: 'fault',
  failActor: 'fault',
  failUpload: 'fault',
  unregisterNode: 'fault',
  failCommit: 'fault',
  restart: 'heal',
  resume: 'heal',
};

/** Creates the checks for a new run. */
export function createCheckRunner(scenario: ScenarioDoc, checks?: readonly string[]): CheckRunner {
  const { changefeeds, streaming = [] } = scenario.cluster;
  return CheckRunner.of(
    SharedCheckState.of(
      scenario.config,
      hasPoints(scenario),
      changefeeds.map((spec) => ({
        ...spec,
        streams: streaming.filter(({ changefeed }) => changefeed === spec.id).map(({ id }) => id),
        isUnfit: whyNotCarried(spec, scenario) !== null,
      })),
      scenario.cluster.tables,
      hasReadWorkloads(scenario)
        ? Math.max(...readWorkloadsOf(scenario).map(({ stalenessUs }) => stalenessUs))
        : null,
      longestRoundTripUs(scenario),
    ),
    checksOf(scenario, checks),
  );
}

/** Returns the checks named in `ids`, or else all checks that apply to the scenario. */
function checksOf(scenario: ScenarioDoc, ids: readonly string[] | undefined): readonly CheckSpec[] {
  if (ids !== undefined) return checksNamed(ids);
  const { cluster } = scenario;
  return [
    ...COMMON_CHECKS,
    ...(cluster.tables !== undefined ? SCHEMA_CHECKS : []),
    ...(cluster.streaming !== undefined ? STREAM_CHECKS : []),
    ...(hasReadWorkloads(scenario) ? [safeTsSoundCheck] : []),
    ...(hasTransactions(scenario) ? TXN_CHECKS : []),
  ];
}

/** True if the run may have to compare the tables of both clusters as of a past timestamp. */
function hasPoints({ cluster, workload }: ScenarioDoc): boolean {
  return (
    cluster.changefeeds.some(hasSyncpointsOrRedo) || (cluster.recovery !== null && workload.some(writesRows))
  );
}

/** True if the run can write raw keys. Without a workload the only keys are those that users type, which are raw. */
function hasRawKeys({ workload }: ScenarioDoc): boolean {
  return workload.length === 0 || workload.some(writesRawKeys);
}

/** Converts a command's id to its index. Commands are named c1, c2, … in the order of the document. */
function placeOf(id: string): number {
  return Number(id.slice(1)) - 1;
}
