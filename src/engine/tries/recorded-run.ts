import { currentWaitsOf, haveSameRoot, type WaiterWithCause } from '../../model/cause.ts';
import type { Outcome } from '../../model/outcome.ts';
import type { SimTime } from '../../model/time.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import { hasReadWorkloads } from '../../scenario/workloads/traits.ts';
import { RunAnalysis } from '../analysis/analysis.ts';
import { violationEvent } from '../analysis/check-runner.ts';
import { RunMeter } from '../figures/meter.ts';
import { HealthLog } from '../outcome/health.ts';
import { outcomeOf } from '../outcome/outcome.ts';
import { ReadsMeter } from '../reads/index.ts';
import type { Run } from '../run/run.ts';

/** A run together with its checks, meter and health samples, so that all four can be copied at once. */
export class RecordedRun {
  readonly analysis: RunAnalysis;
  readonly meter: RunMeter;
  readonly health: HealthLog;
  /** True if an election timeout, which is random, has expired since the run started or was forked. */
  hasTimedOut = false;
  /** Measures the read workloads since `watchClosely` was called; null before that, or if the scenario has none. */
  reads: ReadsMeter | null = null;
  /**
   * The waits seen since `watchClosely` was called. Only the first is kept of those that have the same root cause and the
   * same kind of waiter, such as writes or a changefeed.
   */
  readonly waits: WaiterWithCause[] = [];

  constructor(
    readonly run: Run,
    from?: RecordedRun,
    /** Returns the outcome from which a health sample lists the current waits. Without it, the samples list none. */
    private sampledOutcome?: () => Outcome,
  ) {
    const analysis = from?.analysis.clone() ?? new RunAnalysis(run.scenario, false);
    this.analysis = analysis;
    this.meter = new RunMeter(run, from?.meter);
    this.health = from?.health.clone() ?? new HealthLog();
    run.checker = {
      observe: (record, complete) => analysis.observe(record, complete).map(violationEvent),
      sample: () => analysis.sample(run),
      checkResults: () => analysis.checkResults(run.world.now),
    };
    run.observe(this.meter);
    run.observe({
      onRecord: ({ event }) => {
        this.hasTimedOut ||=
          event.kind === 'pd.elected' ||
          (event.kind === 'raft.role-changed' && event.role === 'pre-candidate');
      },
      onWrite: (event) => this.health.noteWrite(event),
      onSample: () => this.health.sample(run, this.sampledOutcome),
    });
  }

  /** Returns a copy of the run that continues with `scenario`. The copy's meter counts writes from now on. */
  fork(scenario: ScenarioDoc): RecordedRun {
    return new RecordedRun(Object.assign(this.run.clone(), { scenario }), this);
  }

  /**
   * Starts to measure reads, and to record the current waits in each health sample. That is costly, and only needed once a remedy starts.
   */
  watchClosely(): void {
    const { run } = this;
    if (hasReadWorkloads(run.scenario)) this.reads = new ReadsMeter(run);
    this.sampledOutcome = () => this.outcomeWithWaitsNoted();
  }

  outcome(): Outcome {
    return outcomeOf(this.run, this.analysis.checkResults(this.run.world.now)).outcome;
  }

  /** Plays up to `until`, and yields the run's time every few queue items. */
  *playTo(until: SimTime): Generator<SimTime, void> {
    while (this.run.advance(until, SLICE_ITEMS) >= SLICE_ITEMS) yield this.run.world.now;
  }

  private outcomeWithWaitsNoted(): Outcome {
    const outcome = this.outcome();
    const isKnown = ({ what, cause }: WaiterWithCause) =>
      this.waits.some((each) => each.what[0] === what[0] && haveSameRoot(each.cause, cause));
    for (const wait of currentWaitsOf(outcome))
      if (this.waits.length < WAITS_MAX && !isKnown(wait)) this.waits.push(wait);
    return outcome;
  }
}

const SLICE_ITEMS = 256;
const WAITS_MAX = 24;
