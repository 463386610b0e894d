import type { ChangefeedId } from '../../model/ids.ts';
import type { ReplicaShortage } from '../../model/shortage.ts';
import type { SimTime } from '../../model/time.ts';
import { US_PER_MS, US_PER_S } from '../../model/time.ts';
import type { TraceRecord } from '../../model/trace.ts';
import type { Ts } from '../../model/ts.ts';
import { physicalMs } from '../../model/ts.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import { LIMITS } from '../../scenario/document/limits.ts';
import type { World } from '../../sim/world.ts';
import { timeThresholdsOf } from '../outcome/thresholds.ts';
import type { TimeThresholds } from '../outcome/thresholds.ts';
import { ChangefeedPositions } from '../outcome/positions.ts';
import { sinkRowsOf } from '../servers/captures.ts';
import { NEVER_IDLE } from '../outcome/idle.ts';
import type { IdleState } from '../outcome/idle.ts';
import { WriteAvailabilityMeter } from '../outcome/service.ts';
import { mayChangeShortage, updatedShortages } from '../outcome/shortages.ts';
import { changefeedIntoDatabase } from '../recovery/index.ts';
import { CaptionTracker } from './caption-tracker.ts';
import { pdLeader } from '../servers/pd.ts';
import { MemoryEstimate } from './memory.ts';
import { RunProgress } from './progress.ts';
import { PublishedResolvedTs } from './published-resolved-ts.ts';
import { TrafficRates } from './rates.ts';
import { updateRehearsalOnRecord, type PlanRehearsalState, INITIAL_REHEARSAL_STATE } from './rehearsal.ts';
import { NO_WRITES_YET, withWriteTotals } from './write-rate.ts';

const BLOCKED_KEPT = 16;

/** The resolved-ts lag and the checkpoint lag in µs; −1 while there is nothing to measure. */
export interface ChangefeedLagSample {
  readonly resolvedUs: number;
  readonly checkpointUs: number;
}

/**
 * The observers that are part of a run's state: what the run needs to continue, and what a frame shows. It is kept small, because every
 * keyframe stores it and every replay updates it. The checks and measurements of the whole run are in `RunAnalysis`.
 */
export class RunMonitors {
  readonly progress: RunProgress;
  readonly thresholds: TimeThresholds;
  readonly service: WriteAvailabilityMeter;
  readonly positions: ChangefeedPositions;
  /** The highest resolved ts published for each Region. Empty unless the run is for the page. */
  readonly published: PublishedResolvedTs;
  rest: IdleState;
  readonly beats: CaptionTracker;
  readonly rates: TrafficRates;
  readonly memory: MemoryEstimate;
  /** The progress of the maintenance plan that is tried out on an imported cluster; null if the document has no such plan. */
  rehearsal: PlanRehearsalState | null;
  private readonly scenario: ScenarioDoc;
  private readonly forPage: boolean;
  /** The current sink URI of each changefeed, from the document and later changes; '' for a changefeed that names no sink. */
  readonly sinks: Map<ChangefeedId, string>;
  /** The locks that clients ran into last, oldest first. The list is replaced, never mutated. */
  blocked: readonly { readonly key: string; readonly lockTs: Ts }[] = [];
  /** The newest samples of the clients' writes. The list is replaced, never mutated. */
  writeTotals = NO_WRITES_YET;
  /** The periods in which some Region lacked a replica. The list is replaced, never mutated. */
  shortages: readonly ReplicaShortage[] = [];
  private areShortagesStale = true;
  /** The lags at the last sample. */
  private sampled: ChangefeedLagSample = { resolvedUs: -1, checkpointUs: -1 };

  constructor(
    scenario: ScenarioDoc,
    forPage: boolean,
    memoryBytes: number = LIMITS.memoryBytes,
    from: RunMonitors | null = null,
  ) {
    this.scenario = scenario;
    this.forPage = forPage;
    this.positions = new ChangefeedPositions(from?.positions);
    this.published = new PublishedResolvedTs(from?.published);
    if (from === null) {
      this.progress = new RunProgress(scenario);
      this.beats = CaptionTracker.of(scenario.beats);
      this.rates = new TrafficRates();
      this.memory = new MemoryEstimate(scenario, memoryBytes);
      this.rehearsal = scenario.rehearsal === undefined ? null : INITIAL_REHEARSAL_STATE;
      this.thresholds = timeThresholdsOf(scenario);
      this.service = new WriteAvailabilityMeter(this.thresholds, changefeedIntoDatabase(scenario) !== null);
      this.rest = NEVER_IDLE;
      this.sinks = new Map(scenario.cluster.changefeeds.map(({ id, sink }) => [id, sink ?? '']));
    } else {
      this.progress = from.progress.clone(scenario);
      this.beats = from.beats.clone();
      this.rates = from.rates.clone();
      this.memory = from.memory.clone();
      this.rehearsal = from.rehearsal;
      this.thresholds = from.thresholds;
      this.service = from.service.clone();
      this.rest = from.rest;
      this.sinks = new Map(from.sinks);
      this.blocked = from.blocked;
      this.writeTotals = from.writeTotals;
      this.shortages = from.shortages;
      this.areShortagesStale = from.areShortagesStale;
      this.sampled = from.sampled;
    }
  }

  clone(): RunMonitors {
    return new RunMonitors(this.scenario, this.forPage, this.memory.budget, this);
  }

  /** Processes a trace record. Returns true if the record may have made the run idle. */
  observe(record: TraceRecord): boolean {
    const { event } = record;
    const { kind } = event;
    this.beats.observe(record);
    this.memory.observe(event);
    if (this.rehearsal !== null)
      this.rehearsal = updateRehearsalOnRecord(this.rehearsal, record, this.scenario);
    this.positions.observe(record);
    this.areShortagesStale ||= mayChangeShortage(event);
    if (this.forPage) this.published.observe(event);
    if (kind === 'changefeed.writes-to') this.sinks.set(event.changefeed, event.sink);
    if (kind === 'changefeed.state-changed' && event.state === 'removed') this.sinks.delete(event.changefeed);
    if (kind === 'txn.blocked') {
      const { key, lockTs } = event;
      this.blocked = [
        ...this.blocked.filter((each) => each.key !== key).slice(1 - BLOCKED_KEPT),
        { key, lockTs },
      ];
    }
    return this.progress.observe(event);
  }

  /** The largest resolved-ts lag and the largest checkpoint lag of any changefeed, as last sampled. */
  get lags(): ChangefeedLagSample {
    return this.sampled;
  }

  /** Samples rates, service and lags. Called every `SAMPLE_INTERVAL_US` of simulated time. */
  sample(world: World): void {
    if (this.forPage) this.rates.sample(world);
    this.service.sample(world);
    if (this.areShortagesStale) this.shortages = updatedShortages(this.shortages, world);
    this.areShortagesStale = false;
    const { acked, aborted } = this.service;
    this.writeTotals = withWriteTotals(this.writeTotals, { at: world.now, acked, aborted });
    if (world.now % US_PER_S === 0) this.positions.countSinkRows((id) => sinkRowsOf(id, world));
    const pdNowUs = pdTimeUs(world);
    let resolvedLagUs = -1;
    let checkpointLagUs = -1;
    for (const { resolved, checkpoint } of this.positions.changefeeds.values()) {
      resolvedLagUs = Math.max(resolvedLagUs, tsLagUs(pdNowUs, resolved));
      checkpointLagUs = Math.max(checkpointLagUs, tsLagUs(pdNowUs, checkpoint));
    }
    this.sampled = { resolvedUs: resolvedLagUs, checkpointUs: checkpointLagUs };
  }
}

/** The current time on the wall clock of PD's leader, in µs. */
export function pdTimeUs(world: World): SimTime {
  return world.now + world.wallOffsetUs(world.process(pdLeader(world)));
}

/** PD hands out timestamps up to this far ahead of its clock when many are requested at once; further only after the clock went back. */
const TSO_AHEAD_US = 50 * US_PER_MS;

/**
 * How far `ts` is behind PD's clock. Returns −1 if that is unknown: `ts` has no physical time yet, or PD's clock is behind the timestamps
 * that it has issued.
 */
export function tsLagUs(pdNowUs: number, ts: Ts): number {
  const physicalTimeMs = physicalMs(ts);
  const lag = Math.floor(pdNowUs - physicalTimeMs * US_PER_MS);
  return physicalTimeMs === 0 || lag < -TSO_AHEAD_US ? -1 : Math.max(0, lag);
}
