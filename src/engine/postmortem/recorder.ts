import { must } from '../../base/assert.ts';
import { currentWaitsOf } from '../../model/cause.ts';
import type { Gap, Outcome, ReadGap } from '../../model/outcome.ts';
import type { SimTime } from '../../model/time.ts';
import type { TraceKind, TraceRecord } from '../../model/trace.ts';
import { HOLD_ELECTIONS } from '../../scenario/document/tries.ts';
import { RunRecorder } from '../history/run-recorder.ts';
import { mayChangeShortage } from '../outcome/shortages.ts';
import { SAMPLE_INTERVAL_US } from '../run/rates.ts';
import type { Run, RunObserver } from '../run/run.ts';
import type { LivenessChange } from '../tracks/liveness-log.ts';
import { RecordedRun } from '../tries/recorded-run.ts';
import { outagesOf, type WriteOutage } from './outages.ts';
import { IncidentWaits, type WaitPeriod } from './waits.ts';

/** A period in which Regions lacked a replica, dated by the events that began and ended it instead of by the samples that noticed them. */
export interface Shortage {
  readonly from: SimTime;
  until: SimTime | null;
  /** The most Regions that lacked a replica at one time. */
  regions: number;
  isRebuilt: boolean;
}

const KEPT_KINDS: ReadonlySet<TraceKind> = new Set([
  ...(['command.applied', 'command.refused', 'fault.began', 'fault.healed', 'check.violated'] as const),
  ...(['process.crashed', 'changefeed.state-changed'] as const),
  ...([
    'pd.elected',
    'pd.stepped-down',
    'pd.store-state',
    'pd.unsafe-recovery',
    'pd.operator-finished',
  ] as const),
  ...(['capture.session-lost', 'etcd.lease-expired', 'capture.registered', 'owner.elected'] as const),
  ...([
    'recovery.began',
    'recovery.refused',
    'recovery.failed',
    'recovery.ended',
    'recovery.served',
  ] as const),
  ...(['stream.restarting', 'stream.moved', 'stream.log-lost'] as const),
]);
/** The most trace records kept of each kind. */
const KEPT_MAX = 20_000;

/** Watches a run from its start, and keeps what an incident report needs beyond the record that the page has too. */
export class IncidentRecorder implements RunObserver {
  readonly recorded: RecordedRun;
  /** The notable trace records. */
  readonly records: TraceRecord[] = [];
  /** What was blocked and by what. Empty until `finish` is called. */
  waits: readonly WaitPeriod[] = [];
  /** The same record of the past that the page's chart and Timeline read. */
  readonly past: RunRecorder;
  /** The run's replica shortages, in the order of `run.watch.shortages`. */
  readonly shortages: Shortage[] = [];
  /** The outages of readers, by reader and start. */
  readonly readGaps = new Map<string, ReadGap>();
  /** The outcome as it was last computed. */
  outcome: Outcome;
  private readonly endedGaps = new Map<string, Gap>();
  private readonly counts = new Map<TraceKind, number>();
  private readonly incidentWaits: IncidentWaits;
  /** The causes in `outcome`, to tell when they change. */
  private causesKey = '';
  private replicasChangedAt: SimTime = 0;
  private searchedAt: SimTime = 0;
  private changedAt: SimTime = -Infinity;

  constructor(run: Run) {
    // This observer comes first, so that the health sample of `recorded` uses the outcome that it has just computed.
    run.observe(this);
    this.recorded = new RecordedRun(run, undefined, () => this.outcome);
    this.past = new RunRecorder(run, this.recorded.meter);
    run.observe(this.past);
    this.incidentWaits = new IncidentWaits(run, this.past);
    run.observe(this.incidentWaits);
    this.outcome = this.recorded.outcome();
  }

  onRecord(record: TraceRecord): void {
    if (mayChangeShortage(record.event)) this.replicasChangedAt = record.at;
    if (KEPT_KINDS.has(record.event.kind)) this.note(record);
  }

  onSample(): void {
    this.noteShortage();
    if (this.isSearchDue) this.search();
  }

  /** The periods in which writes were unavailable, in order. */
  get outages(): WriteOutage[] {
    return outagesOf([
      ...this.endedGaps.values(),
      ...this.outcome.service.gaps.filter(({ untilMs }) => untilMs === null),
    ]);
  }

  /** Each time that PD marked a store Disconnected or Down. It leaves out a heartbeat that was only a moment late, which no metric would show. */
  get storeChanges(): LivenessChange[] {
    return this.past.tracks.servers.liveness.changes.filter(
      ({ at, state, upAt }) => state === 'Down' || (upAt ?? Infinity) - at >= SAMPLE_INTERVAL_US,
    );
  }

  /** Call at the end of the run, since the last sample may be earlier. */
  finish(): void {
    this.search();
    this.past.finish(this.recorded.run);
    this.incidentWaits.onSample();
    this.waits = this.incidentWaits.periods();
  }

  /** Computes the outcome, and keeps its gaps in service, which the run forgets. */
  private search(): void {
    const { now } = this.recorded.run.world;
    this.outcome = this.recorded.outcome();
    this.searchedAt = now;
    const { service, reads } = this.outcome;
    for (const gap of service.gaps)
      if (gap.untilMs !== null)
        this.endedGaps.set(`${gap.fromMs} ${gap.untilMs} ${gap.startKey} ${gap.zone}`, gap);
    for (const gap of [...(reads?.openGaps ?? []), ...(reads?.longestGap ? [reads.longestGap] : [])])
      this.readGaps.set(`${gap.reader} ${gap.fromMs}`, gap);
    const causesKey = currentWaitsOf(this.outcome)
      .flatMap(({ what, cause }) => (what[0] === 'waiter.command' ? [] : [what[0], cause.says, cause.end]))
      .join();
    if (causesKey !== this.causesKey) this.changedAt = now;
    this.causesKey = causesKey;
  }

  /** A search visits every Region, so it runs at each sample only while the causes are changing. */
  private get isSearchDue(): boolean {
    const { world, watch } = this.recorded.run;
    const { electionUs } = watch.thresholds;
    return (
      world.now - this.changedAt < HOLD_ELECTIONS * electionUs ||
      world.now - this.searchedAt >= electionUs / 2
    );
  }

  private noteShortage(): void {
    const { shortages } = this.recorded.run.watch;
    const sampled = shortages.at(-1);
    if (sampled === undefined) return;
    if (this.shortages.length < shortages.length) {
      const crash = this.records.findLast(
        ({ event }) => event.kind === 'command.applied' || event.kind === 'process.crashed',
      );
      this.shortages.push({ from: crash?.at ?? sampled.since, until: null, regions: 0, isRebuilt: false });
    }
    const own = must(this.shortages.at(-1), 'a shortage');
    own.regions = Math.max(own.regions, sampled.regions);
    own.isRebuilt = sampled.isRepaired;
    if (sampled.until !== null) own.until ??= this.replicasChangedAt;
  }

  private note(record: TraceRecord): void {
    const { at, event } = record;
    if (event.kind === 'command.applied') this.changedAt = at;
    const count = this.counts.get(event.kind) ?? 0;
    this.counts.set(event.kind, count + 1);
    if (count < KEPT_MAX) this.records.push(record);
  }
}
