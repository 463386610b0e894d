import type { ExperimentFigures } from '../../model/experiment.ts';
import { isReadClientEffect, type Effect } from '../../model/outcome.ts';
import type { SimTime } from '../../model/time.ts';
import { REMAINING_FIGURES, WHOLE_CLUSTER, type RemainingEffect } from '../../model/tries.ts';
import { HOLD_ELECTIONS } from '../../scenario/document/tries.ts';
import { firstBankWorkload } from '../../scenario/workloads/traits.ts';
import { metricDifferencesOf, reproducedDifferences } from '../outcome/effects.ts';
import type { HealthSample } from '../outcome/health.ts';
import { lastTroubleOf, usualOf, type RecoveryCriteria, type Usual } from '../outcome/recovered.ts';
import type { RecordedRun } from './recorded-run.ts';

/** The time after a recovery is cut into this many parts. A slowdown counts only if at least half of them show it, to rule out chance. */
const PARTS = 3;
/** The fewest writes that a part of the time (see `PARTS`) needs in order to confirm or refute a slowdown. */
const PART_WRITES_MIN = 10;

/** The same run without its incident. It is the baseline that defines normal lag, latency and throughput for judging remedies. */
export class Reference {
  private readonly usual: readonly Usual[];
  /** The ids of the changefeeds and views, or `WHOLE_CLUSTER`, that are unhealthy even without the incident. */
  readonly ill: readonly string[];

  constructor(
    private readonly recorded: RecordedRun,
    private readonly at: SimTime,
  ) {
    const { run, health, meter } = recorded;
    const hasLocks = firstBankWorkload(run.scenario) !== undefined;
    this.usual = usualOf(health.samples, run.watch.thresholds, hasLocks, [...meter.views.keys()]);
    const waiting = health.samples
      .filter((sample) => sample.at > at)
      .flatMap(({ waits }) => [...waits].flatMap(([subject, kind]) => (kind === 'lasting' ? subject : [])));
    const provesNothing = run.state === 'full' || recorded.outcome().safety.violated.length > 0;
    this.ill = [...new Set([...(provesNothing ? [WHOLE_CLUSTER] : []), ...waiting])];
  }

  /**
   * Returns the criteria for a recovery, given the samples of the run without a remedy. Subjects that are unhealthy even without the
   * incident are ignored if anything else suffers. Otherwise only the oldest of them are judged, so that pausing a new changefeed can count
   * as a remedy for an older one.
   */
  criteriaFor(untouched: readonly HealthSample[]): RecoveryCriteria {
    const { ill } = this;
    const withoutIll = this.criteriaWithoutIll(untouched);
    const { lagAt, serviceAt } = lastTroubleOf(untouched, this.at, withoutIll);
    if ((lagAt ?? serviceAt) !== null) return withoutIll;
    const beganAt = (subject: string) => this.recorded.run.schedule.askedAt.get(subject) ?? 0;
    const oldest = ill.filter((subject) => beganAt(subject) === Math.min(...ill.map(beganAt)));
    return { ...withoutIll, judgedByWaits: oldest, leftOut: ill.filter((each) => !oldest.includes(each)) };
  }

  /**
   * Returns the figures in which `other`, once recovered, stays worse than the run without the incident: slower writes, for example, after
   * leaders have moved away from the clients. Returns none if the run without the incident is unhealthy too.
   */
  remainingIn(other: RecordedRun): RemainingEffect[] {
    const { recorded, at } = this;
    if (this.ill.length > 0) return [];
    const { samples } = other.health;
    const { lagAt, serviceAt } = lastTroubleOf(samples, at, this.criteriaWithoutIll(samples));
    const from = Math.max(at, lagAt ?? 0, serviceAt ?? 0);
    const to = Math.min(other.run.world.now, recorded.run.world.now);
    const { electionUs, waitsUs } = recorded.run.watch.thresholds;
    if (to - from < (from > at ? HOLD_ELECTIONS * electionUs : PARTS)) return [];
    const figuresOf = (start: SimTime, end: SimTime) =>
      [recorded, other].map(({ run, meter }) => meter.figures(run, start, end)) as [
        ExperimentFigures,
        ExperimentFigures,
      ];
    const [usual, own] = figuresOf(from, to);
    // The means of the reads cover all time since the remedy started, so they are compared only if that time had no outage.
    const [a, b] = from > at ? [usual, own] : [withReaders(usual, recorded), withReaders(own, other)];
    const edgeOf = (part: number) => from + Math.floor(((to - from) * part) / PARTS);
    const ofParts = Array.from({ length: PARTS }, (_, part) => figuresOf(edgeOf(part), edgeOf(part + 1)))
      .filter((pair) => pair.every(({ writes }) => writes >= PART_WRITES_MIN))
      .map((pair) => metricDifferencesOf(...pair, waitsUs));
    const isLasting = (effect: Effect) =>
      isReadClientEffect(effect) ||
      2 * ofParts.filter((others) => reproducedDifferences([effect], others).length > 0).length >=
        ofParts.length;
    return metricDifferencesOf(a, b, waitsUs).filter(
      (effect): effect is RemainingEffect =>
        effect.b > effect.a &&
        REMAINING_FIGURES.some((figure) => figure === effect.figure) &&
        isLasting(effect),
    );
  }

  private criteriaWithoutIll(untouched: readonly HealthSample[]): RecoveryCriteria {
    const { electionUs } = this.recorded.run.watch.thresholds;
    return { usual: this.usual, electionUs, untouched, leftOut: this.ill, judgedByWaits: [] };
  }
}

function withReaders(figures: ExperimentFigures, { reads }: RecordedRun): ExperimentFigures {
  return reads === null ? figures : { ...figures, readers: reads.sample() };
}
