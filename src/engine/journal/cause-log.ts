import { must } from '../../base/assert.ts';
import { lastIndexWhere } from '../../base/bisect.ts';
import { haveSameRoot, blocksUntilUserActs, isFailureCause } from '../../model/cause.ts';
import type { Cause } from '../../model/cause.ts';
import type { Disruption, DisruptionCause } from '../../model/disruption.ts';
import type { LagPoint } from '../../model/journal.ts';
import { US_PER_MS, US_PER_S } from '../../model/time.ts';
import type { SimTime } from '../../model/time.ts';
import type { WaitChainLink } from '../../model/words/causes.ts';
import { hasReadWorkloads } from '../../scenario/workloads/traits.ts';
import { changefeedLagLimitUs, changefeedObstacle, withLastingBacklog } from '../causes/changefeed.ts';
import { writeWaitCauses } from '../causes/clients.ts';
import { causeOfObstacle, blocksAllProgress } from '../causes/wait-obstacle.ts';
import { CauseSearchContext } from '../causes/search-context.ts';
import type { CheckpointAgeLog } from '../figures/age-log.ts';
import type { RunMeter } from '../figures/meter.ts';
import { changefeedLags, viewPositionsOf, viewWaitCause } from '../outcome/delivery.ts';
import { readClientWaitCauses } from '../reads/index.ts';
import type { Run } from '../run/run.ts';
import { minTsIntervalInForceUs } from '../servers/stores.ts';
import { RecordedWait } from './waits.ts';

/** The normal lag is the median of the last `most` healthy peaks, and is unknown with fewer than `least`. */
const USUAL_PEAKS = { least: 2, most: 9 };
/** Healthy lag peaks differ by about this much. */
export const JITTER_US = 50_000;
/**
 * How long the faults must be unchanged and harmless before the cluster counts as settled. From then on only late work is searched for
 * causes, since searching every Region at each sample would dominate the cost of a long run.
 */
const SETTLED_US = 20 * US_PER_S;

/** A period in which every sample found the same cause of a wait. */
export interface WaitCausePeriod extends Omit<DisruptionCause, 'us'> {
  readonly to: SimTime;
  /**
   * The period in which this cause of a wait blocks progress, even while another cause is reported instead. A failure that needs an
   * operator has blocked since it began, and a timer blocks until it expires.
   */
  readonly blocksSince: SimTime;
  readonly blocksUntil: SimTime;
  /** What the cause blocked, from when on. One stopped store can block one Region after another. */
  readonly blocked: { readonly from: SimTime; readonly link: WaitChainLink | null }[];
  /** The waits that the cause led to, with all the Regions that it blocked. */
  readonly waits: RecordedWait[];
}

/** The history of what has kept writes, one read client, one changefeed or one view waiting. */
export class WaitCauseTrack {
  /** The periods in which each cause of waiting applied, sorted by their ends. The periods of a changefeed's or view's lag do not overlap. */
  private causePeriods: WaitCausePeriod[] = [];
  private calmPeaks: LagPoint[] = [];
  /** The largest lag that a healthy cluster can have. It stands in for the normal lag until that has been measured. */
  boundUs = 0;
  /**
   * The peak that the lag would have reached in a healthy cluster, estimated when the lag was first held up. From then on it replaces
   * `boundUs` as the normal lag, since there are no healthy peaks to measure.
   */
  private duePeak: LagPoint | null = null;
  /** The time of the first sample at which the changefeed or view had a lag. */
  private bornAt: SimTime = Infinity;

  constructor(
    readonly of: Disruption['of'],
    readonly id: string,
  ) {}

  /** When the most recent recorded cause of a wait ended; 0 if there is none. */
  get endedAt(): SimTime {
    return this.causePeriods.at(-1)?.to ?? 0;
  }

  /** Every wait so far. */
  get waits(): RecordedWait[] {
    return this.causePeriods.flatMap(({ waits }) => waits);
  }

  /** Returns the waits that the sample at `at` found. */
  waitsAt(at: SimTime): RecordedWait[] {
    return this.between(at - 1, at).flatMap(({ waits }) =>
      waits.filter(({ from, to }) => from <= at && to >= at),
    );
  }

  /**
   * Records a cause of a wait that the sample at `now` has found, and returns the wait, to which the caller adds the blocked Regions. If the
   * cause is new, its start is dated no earlier than `earliest`.
   */
  note(cause: Cause, previous: SimTime, now: SimTime, earliest: SimTime, isRefusal = false): RecordedWait {
    const { says, chain, sinceMs, endsAtMs } = cause;
    const ongoingPeriods = this.causePeriods.splice(this.endingAfter(previous - 1));
    const samePeriod = ongoingPeriods.find((hold) => haveSameRoot(hold, cause));
    const from = samePeriod?.from ?? Math.min(now, Math.max(earliest, Math.round(sinceMs * US_PER_MS)));
    const blocksSince = blocksUntilUserActs(cause) ? sinceMs * US_PER_MS : Infinity;
    const blocksUntil = (endsAtMs ?? 0) * US_PER_MS;
    const blocked = samePeriod?.blocked ?? [];
    const link = chain.findLast(([kind]) => kind.startsWith('via.')) ?? null;
    if (samePeriod === undefined) blocked.push({ from, link });
    else if (blocked.at(-1)?.link?.join() !== link?.join()) blocked.push({ from: previous, link });
    const waits = samePeriod?.waits ?? [];
    const ongoingWait = waits.findLast((each) => each.to >= previous && each.cause.end === cause.end);
    const wait = ongoingWait ?? new RecordedWait(cause, now, isRefusal);
    if (ongoingWait === undefined) waits.push(wait);
    wait.to = now;
    const waitPeriod = {
      says,
      chain,
      from,
      isFailure: isFailureCause(cause),
      blocksSince,
      blocksUntil,
      blocked,
      waits,
      ...samePeriod,
      to: now,
    };
    this.causePeriods.push(...ongoingPeriods.filter((each) => each !== samePeriod), waitPeriod);
    return wait;
  }

  /** Learns the normal lag from the peaks since the previous sample. `stepUs` is the normal time from one peak to the next. */
  notePeaks(log: CheckpointAgeLog, previous: SimTime, now: SimTime, boundUs: number, stepUs: number): void {
    this.boundUs = boundUs;
    const { points = [], checkpoint = null } = log.curve(previous, now) ?? {};
    if (checkpoint === null) return;
    this.bornAt = Math.min(this.bornAt, now);
    if (this.endedAt === now && !this.isStarting({ at: checkpoint.at, us: checkpoint.ageUs }))
      this.duePeak ??= { at: now, us: Math.min(boundUs, checkpoint.ageUs + stepUs) };
    for (const peak of points) {
      if (peak.at <= previous || peak.us > boundUs || this.isStarting(peak)) continue;
      if (!this.between(peak.at - peak.us, peak.at).some(isUnusual)) this.calmPeaks.push(peak);
    }
  }

  /** True if a lag reaches back to the creation of its changefeed or view. */
  isStarting({ at, us }: LagPoint): boolean {
    return at - us <= this.bornAt;
  }

  knowsUsual(at: SimTime): boolean {
    return (this.calmPeaks[USUAL_PEAKS.least - 1]?.at ?? Infinity) <= at;
  }

  usualUs(at: SimTime): number {
    const { duePeak } = this;
    if (!this.knowsUsual(at)) return duePeak !== null && duePeak.at <= at ? duePeak.us : this.boundUs;
    const count = lastIndexWhere(this.calmPeaks, (peak) => peak.at <= at) + 1;
    const recentPeaks = this.calmPeaks.slice(Math.max(0, count - USUAL_PEAKS.most), count);
    return must(recentPeaks.sort((a, b) => a.us - b.us)[(recentPeaks.length - 1) >> 1], 'calm peak').us;
  }

  /** Returns the periods of causes that overlap a time range, clipped to that range. */
  between(from: SimTime, to: SimTime): WaitCausePeriod[] {
    return this.causePeriods
      .slice(this.endingAfter(from))
      .filter((hold) => hold.from <= to)
      .map((hold) => ({ ...hold, from: Math.max(from, hold.from), to: Math.min(to, hold.to) }));
  }

  truncate(at: SimTime): void {
    this.causePeriods = this.between(-Infinity, at)
      .filter(({ from }) => from < at)
      .map((period) => ({
        ...period,
        blocked: period.blocked.filter(({ from }) => from < at),
        waits: period.waits.filter(({ from }) => from <= at),
      }));
    for (const wait of this.waits) wait.truncate(at);
    this.calmPeaks = this.calmPeaks.filter((peak) => peak.at <= at);
    if ((this.duePeak?.at ?? 0) > at) this.duePeak = null;
    if (this.bornAt > at) this.bornAt = Infinity;
  }

  private endingAfter(at: SimTime): number {
    return lastIndexWhere(this.causePeriods, ({ to }) => to <= at) + 1;
  }
}

/**
 * True if a lag peak with this cause must not be used to learn the normal lag. Such causes are failures, and the backfill of a recreated
 * view.
 */
function isUnusual({ isFailure, says }: WaitCausePeriod): boolean {
  return isFailure || says[0] === 'cause.view-backfill';
}

/**
 * The one record of what was blocked and by what, for the chart, the Timeline and the incident report. It asks `causes/` at each of the
 * run's samples, since that module can explain only the present.
 */
export class WaitCauseLog {
  private readonly all = new Map<string, WaitCauseTrack>();
  private sampledAt: SimTime = 0;
  /** The ids of the active faults and stopped processes, recorded each time that they change. */
  private disturbances: { readonly at: SimTime; readonly names: string }[] = [];

  get tracks(): WaitCauseTrack[] {
    return [...this.all.values()];
  }

  /** Records why writes, read clients, changefeeds and views are waiting now. Samples that a replay repeats are ignored. */
  sample(run: Run, meter: RunMeter): void {
    const [previous, { now }] = [this.sampledAt, run.world];
    if (now <= previous) return;
    this.sampledAt = now;
    const ctx = new CauseSearchContext(run);
    if (this.hasSettled(ctx)) ctx.expectsWaits = false;
    // An outage is noticed only after a while, so its first cause is dated back to the outage's start.
    const noteOutage = (track: WaitCauseTrack, cause: Cause, isRefusal?: boolean) =>
      track.note(cause, previous, now, Math.min(previous, track.endedAt), isRefusal);
    const noteLag = (track: WaitCauseTrack, cause: Cause, excessUs: number) =>
      track.note(cause, previous, now, Math.max(track.endedAt, Math.min(previous, now - excessUs)));

    for (const { cause, regions, refused } of writeWaitCauses(ctx))
      noteOutage(this.track('writes', ''), cause, refused).noteRegions(regions);
    for (const { reader, cause } of hasReadWorkloads(run.scenario) ? readClientWaitCauses(ctx) : [])
      noteOutage(this.track('reader', reader), cause);
    for (const [id, { ageUs }] of changefeedLags(run)) {
      const [track, log] = [this.track('changefeed', id), meter.changefeeds.get(id)];
      const excessUs = ageUs - track.usualUs(now);
      const isLagElevated = excessUs > JITTER_US;
      // Also look for a cause while a fault is active or the changefeed has stopped: a stop raises the lag only after the checkpoint has
      // passed what was already in flight.
      const hasStopped = (run.watch.positions.conditions.get(id)?.state ?? 'normal') !== 'normal';
      const obstacle = isLagElevated || hasStopped || ctx.expectsWaits ? changefeedObstacle(id, ctx) : null;
      if (obstacle !== null && (isLagElevated || blocksAllProgress(obstacle))) {
        const cause = withLastingBacklog(causeOfObstacle(obstacle, 0), id, ctx);
        noteLag(track, cause, excessUs).noteRegionsHeldBack(id, cause, ctx);
      }
      if (log !== undefined)
        track.notePeaks(log, previous, now, changefeedLagLimitUs(id, ctx), minTsIntervalInForceUs(run));
    }
    for (const view of viewPositionsOf(run)) {
      const [track, log] = [this.track('view', view.id), meter.views.get(view.id)];
      const cause = viewWaitCause(view, ctx);
      if (cause !== null) noteLag(track, cause, (view.ageUs ?? 0) - track.usualUs(now));
      if (log !== undefined)
        track.notePeaks(
          log,
          previous,
          now,
          changefeedLagLimitUs(view.changefeed, ctx) + 2 * view.stepUs,
          view.stepUs,
        );
    }
  }

  /** Discards the samples after `at`. */
  truncate(at: SimTime): void {
    this.sampledAt = at;
    this.disturbances = this.disturbances.filter((each) => each.at <= at);
    for (const track of this.all.values()) track.truncate(at);
  }

  /** Records the current faults and stopped processes. Returns true if they have been unchanged and harmless for `SETTLED_US`. */
  private hasSettled({ run, world, isDisturbed }: CauseSearchContext): boolean {
    const stopped = isDisturbed ? [...world.allProcesses()].filter(({ health }) => health !== 'up') : [];
    const names = [...run.schedule.faults, ...stopped].map(({ id }) => id).join();
    const last = this.disturbances.at(-1);
    if (last?.names !== names) {
      this.disturbances.push({ at: world.now, names });
      return false;
    }
    const from = world.now - SETTLED_US;
    return (
      isDisturbed &&
      last.at < from &&
      this.tracks.every((track) => !track.between(from, world.now).some(({ isFailure }) => isFailure))
    );
  }

  private track(of: Disruption['of'], id: string): WaitCauseTrack {
    const track = this.all.get(`${of} ${id}`) ?? new WaitCauseTrack(of, id);
    this.all.set(`${of} ${id}`, track);
    return track;
  }
}
