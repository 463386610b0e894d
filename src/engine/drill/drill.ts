import { AssertionError } from '../../base/assert.ts';
import type { Result } from '../../base/result.ts';
import { ok } from '../../base/result.ts';
import type { Action } from '../../model/command.ts';
import type { DrillRecoveryMethod, DisasterForecast, DrillResult } from '../../model/drill.ts';
import type { UndoMode } from '../../model/recovery.ts';
import type { SimTime } from '../../model/time.ts';
import { US_PER_S } from '../../model/time.ts';
import type { RefusalStatement } from '../../model/words/refusals.ts';
import type { ScenarioCommand, ScenarioDoc } from '../../scenario/document/document.ts';
import { whyActionIsImpossible } from '../actions/index.ts';
import { RunAnalysis } from '../analysis/analysis.ts';
import { violationEvent } from '../analysis/check-runner.ts';
import { SAMPLE_INTERVAL_US } from '../run/rates.ts';
import type { Run } from '../run/run.ts';
import { startRun } from '../run/start.ts';
import { undoSqlOf } from '../recovery/index.ts';
import { LossEstimator } from './loss-estimator.ts';

/** A computation that yields now and then, so that the page can do other work in between. */
export type YieldingWork<T> = Generator<void, T>;

/** A run together with its analysis. */
interface Judged {
  readonly run: Run;
  readonly analysis: RunAnalysis;
}

/** The longest part of a run that a disaster drill examines, and the longest that a recovery in the drill may take. */
const DRILL_SPAN_MAX_US = 120 * US_PER_S;
const RUN_COPY_COUNT = 20;
const MISSING_MAX = 200;

/**
 * A disaster recovery drill. Plays a scenario without its disaster, and lets a disaster happen on copies of the run:
 *
 *     0 ──────┬──────┬──────┬──────▶   at each sample, an estimate of the loss
 *             └─ copy ──▶ disaster ──▶ recover, as soon as nobody else writes ──▶ first commit      a trial recovery
 */
export class DisasterDrill {
  private readonly forecasts: DisasterForecast[] = [];
  private readonly watermarks: LossEstimator;
  private readonly copies: Judged[];
  /** The copy of the run from which the last trial recovery began. The next trial usually tries another recovery method at the same moment. */
  private last: Judged;
  private readonly untilUs: SimTime;

  private constructor(
    private readonly baselineRun: Judged,
    untilUs: SimTime,
    /** When the scenario's own disaster or switchover comes; 0 without one. */
    private readonly ownAt: SimTime,
  ) {
    this.untilUs = Math.min(Math.max(untilUs, ownAt), DRILL_SPAN_MAX_US);
    this.watermarks = new LossEstimator(baselineRun.run.scenario);
    baselineRun.run.observe({ onRecord: ({ event }) => this.watermarks.observe(event) });
    this.last = copyOf(baselineRun);
    this.copies = [this.last];
  }

  /**
   * Creates a disaster drill. `checks` has the ids of the checks to run; by default, all that apply to the scenario. The lazily loaded code
   * that the document and `recover` need must be loaded first.
   */
  static of(scenario: ScenarioDoc, checks?: readonly string[]): Result<DisasterDrill> {
    const baselineScenario = {
      ...scenario,
      commands: scenario.commands.filter(isCalm),
      untilUs: scenario.untilUs + DRILL_SPAN_MAX_US,
      stopWhenDrained: false,
      stopOnViolation: false,
      beats: [],
    };
    const ownAt =
      scenario.commands.find((each) => each.do === 'disaster' || each.do === 'switchover')?.at ?? 0;
    const startResult = startRun(baselineScenario, false);
    return startResult.ok
      ? ok(
          new DisasterDrill(
            judged(startResult.value, new RunAnalysis(baselineScenario, false, checks)),
            scenario.untilUs,
            ownAt,
          ),
        )
      : startResult;
  }

  /**
   * Plays the run until it is finished (drained) or reaches the disaster drill's time limit. Returns what a disaster would lose at each
   * sampled time, and at the time of the scenario's own.
   */
  *survey(): YieldingWork<readonly DisasterForecast[]> {
    const { run, analysis } = this.baselineRun;
    while (
      run.world.now < this.untilUs &&
      (!run.watch.rest.drained || run.world.now < this.ownAt) &&
      run.state === 'running'
    ) {
      const { now } = run.world;
      const next = now - (now % SAMPLE_INTERVAL_US) + SAMPLE_INTERVAL_US;
      run.advance(Math.min(this.untilUs, next, now < this.ownAt ? this.ownAt : Infinity), Infinity);
      this.forecasts.push(this.watermarks.at(run.world.now, analysis.losses));
      if (run.world.now >= (this.copies.length * this.untilUs) / RUN_COPY_COUNT)
        this.copies.push(copyOf(this.baselineRun));
      yield;
    }
    return this.forecasts;
  }

  *rehearse(at: SimTime, way: DrillRecoveryMethod, mode?: UndoMode): YieldingWork<DrillResult> {
    const { run, analysis } = yield* this.copyAt(at);
    const observations: { refusal: DrillResult['refusal']; served: boolean } = {
      refusal: null,
      served: way === 'nothing',
    };
    run.observe({
      onRecord: ({ event }) => {
        if (event.kind === 'recovery.refused' || event.kind === 'recovery.failed')
          observations.refusal = event.reason;
        if (event.kind === 'recovery.served') observations.served = true;
      },
    });
    observations.refusal = act(run, { do: way === 'switchover' ? way : 'disaster' });
    let recoveryAction: Action | null =
      way === 'nothing' || way === 'switchover'
        ? null
        : { do: 'recover', way, ...(mode === undefined ? {} : { mode }) };
    while (observations.refusal === null && run.world.now < at + DRILL_SPAN_MAX_US) {
      const reason = recoveryAction === null ? null : act(run, recoveryAction);
      if (reason === null) recoveryAction = null;
      else if (reason[0] !== 'no.recovery-while-written') observations.refusal = reason;
      run.advance(run.world.now + SAMPLE_INTERVAL_US, Infinity);
      if (observations.served) break;
      yield;
    }
    const { losses, judges } = analysis;
    const { refusal } = observations;
    return {
      way,
      refusal,
      commands: run.scenario.commands,
      violations: judges.total,
      report: refusal === null ? losses.report(run.world.now, judges.holds('point-in-time')) : null,
      missing: losses.acked.missing().slice(0, MISSING_MAX),
      sql: [...run.world.allProcesses()].map(undoSqlOf).join(''),
    };
  }

  private *copyAt(at: SimTime): YieldingWork<Judged> {
    const earlierCopies = [...this.copies, this.last].filter(({ run }) => run.world.now <= at);
    const copy = copyOf(earlierCopies.reduce((a, b) => (a.run.world.now > b.run.world.now ? a : b)));
    if (copy.run.world.now === at) return copy;
    while (copy.run.world.now < at && copy.run.state === 'running') {
      copy.run.advance(Math.min(at, copy.run.world.now + SAMPLE_INTERVAL_US), Infinity);
      yield;
    }
    this.last = copyOf(copy);
    return copy;
  }
}

/** Runs a sliced computation to its end without pausing. */
export function runToCompletion<T>(work: YieldingWork<T>): T {
  for (;;) {
    const step = work.next();
    if (step.done === true) return step.value;
  }
}

function isCalm(command: ScenarioCommand): boolean {
  return (
    command.do !== 'disaster' &&
    command.do !== 'recover' &&
    command.do !== 'switchover' &&
    !('process' in command && command.process.startsWith('tool-'))
  );
}

function judged(run: Run, analysis: RunAnalysis): Judged {
  run.checker = {
    observe: (record, complete) => analysis.observe(record, complete).map(violationEvent),
    sample: () => {},
    checkResults: () => {
      throw new AssertionError('nobody draws a drill');
    },
  };
  return { run, analysis };
}

function copyOf({ run, analysis }: Judged): Judged {
  return judged(run.clone(), analysis.clone());
}

/** Performs `action` as a command at the current time, so that the copy's commands can replay it. Returns the refusal, or null. */
function act(run: Run, action: Action): RefusalStatement | null {
  const { scenario, world, schedule } = run;
  const reason = whyActionIsImpossible(action, schedule.preconditionState(scenario, world));
  if (reason !== null) return reason;
  run.scenario = {
    ...scenario,
    commands: scenario.commands.toSpliced(schedule.executed, 0, { at: world.now, ...action }),
  };
  run.advance(world.now, Infinity);
  return null;
}
