import { assert } from '../../base/assert.ts';
import type { MidRunRuleSwitch, RunRules } from '../../model/config.ts';
import type { TimedViolation } from '../../model/fork.ts';
import type { StoreId } from '../../model/ids.ts';
import type { SimTime } from '../../model/time.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import { createCheckRunner } from '../analysis/analysis.ts';
import { NO_CHECK_RESULTS } from '../analysis/check-results.ts';
import { violationEvent, type CheckRunner } from '../analysis/check-runner.ts';
import type { Run } from '../run/run.ts';
import { startRun } from '../run/start.ts';

/** Turns one protocol rule on or off in mid-run. A run shares the switch with its copies, so each copy sets it whenever it advances. */
class Switch implements MidRunRuleSwitch {
  wasConsulted = false;

  constructor(
    readonly rule: string,
    public isOn: boolean,
  ) {}

  consult(): boolean {
    this.wasConsulted = true;
    return this.isOn;
  }
}

/**
 * A checked run in which one protocol rule is switched on only from a given simulation step. A step is a queue item, a command or a metric
 * sample.
 */
export class RunWithRuleSwitch {
  /** True if a process checked the switched rule during the step that ended last. Later observers of the run can read it in `onStep`. */
  wasConsulted = false;

  /** The number of violations before the protocol rule was switched on. */
  private priorViolationCount = 0;

  private constructor(
    readonly run: Run,
    private readonly judges: CheckRunner,
    private readonly live: Switch,
    readonly onFrom: number,
    public steps: number,
  ) {
    run.checker = {
      observe: (record, complete) => {
        judges.observe(record);
        if (complete !== null) judges.onComplete(complete, record);
        return judges.takeUntraced().map(violationEvent);
      },
      sample: () => undefined,
      checkResults: () => NO_CHECK_RESULTS,
    };
    run.observe({
      onStep: () => {
        this.wasConsulted = live.wasConsulted;
        this.steps++;
        this.setSwitch();
      },
    });
  }

  /** Returns a run at time 0 in which the protocol rule `rule` is always on, or always off. If `rule` is '', the scenario runs unchanged. */
  static of(scenario: ScenarioDoc, rule: string, isOn: boolean): RunWithRuleSwitch {
    const ruleSwitch = new Switch(rule, isOn);
    const rules: RunRules = { ...scenario.rules, switch: ruleSwitch };
    const startResult = startRun({ ...scenario, rules, stopOnViolation: false }, false);
    assert(startResult.ok, 'a run that has failed can be built');
    const checkRunner = createCheckRunner(scenario);
    return new RunWithRuleSwitch(startResult.value, checkRunner, ruleSwitch, isOn ? 0 : Infinity, 0);
  }

  /** Returns a copy of this run in which the switched protocol rule is on from the simulation step `onFrom`. */
  fork(onFrom: number): RunWithRuleSwitch {
    this.setSwitch();
    return new RunWithRuleSwitch(this.run.clone(), this.judges.clone(), this.live, onFrom, this.steps);
  }

  /** Returns a copy of this run that continues with another scenario's commands, which must be the same up to now. */
  withCommandsOf(scenario: ScenarioDoc): RunWithRuleSwitch {
    const copy = this.fork(this.onFrom);
    copy.run.scenario = { ...copy.run.scenario, commands: scenario.commands };
    return copy;
  }

  get violations(): readonly TimedViolation[] {
    return this.judges.violations;
  }

  /** True if one of the checks was violated: on `store` if that is given, and otherwise anywhere. */
  violates(checks: readonly string[], store?: StoreId): boolean {
    return this.judges.violations.some(
      (each) => checks.includes(each.check) && each.store === (store ?? each.store),
    );
  }

  /** Returns the store to blame for the first violation of any of `checks`; 0 if there is no violation, or no single store is to blame. */
  culprit(checks: readonly string[]): StoreId {
    return this.judges.violations.find(({ check }) => checks.includes(check))?.store ?? 0;
  }

  /** True if every check has held since the rule was switched on. */
  get isClean(): boolean {
    return this.judges.total === this.priorViolationCount;
  }

  /** Runs at most `itemsMax` queue items. Returns true once the run has reached `until` or has ended. */
  advance(until: SimTime, itemsMax: number): boolean {
    this.setSwitch();
    return this.run.advance(until, itemsMax) < itemsMax;
  }

  private setSwitch(): void {
    if (this.steps === this.onFrom) this.priorViolationCount = this.judges.total;
    this.live.isOn = this.steps >= this.onFrom;
    this.live.wasConsulted = false;
  }
}
