import { assert } from '../../base/assert.ts';
import { ObserverList } from '../../base/observer-list.ts';
import type { RunState } from '../../model/frame.ts';
import type { ChangefeedId } from '../../model/ids.ts';
import type { SimTime } from '../../model/time.ts';
import type { TraceEvent, TraceRecord } from '../../model/trace.ts';
import { firstContinueRunTime } from '../../scenario/document/continuation.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import type { World } from '../../sim/world.ts';
import { judgeRecoveryCheck } from '../liveness/index.ts';
import { isIdleWithNoCommandsLeft, targetHasAllWrites, nextIdleState } from '../outcome/idle.ts';
import type { WriteEvent, WriteListener } from '../outcome/service.ts';
import { ScheduleRunner } from './schedule-runner.ts';
import type { CheckResults } from '../analysis/check-results.ts';
import { SAMPLE_INTERVAL_US } from './rates.ts';
import { updatePlanRehearsalStatus } from './rehearsal.ts';
import type { RunMonitors } from './monitors.ts';

/** What an observer of a run can be told. An observer may halt the run, but never changes its trace. */
export interface RunObserver {
  /** Called with each trace record, before the checker sees it. */
  onRecord?(record: TraceRecord): void;
  /** Called when a write begins, is first retried, or ends. */
  onWrite?(event: WriteEvent): void;
  /** Called each time that the run has sampled its metrics. */
  onSample?(run: Run): void;
  /** Called after each queue item, command and sample. */
  onStep?(run: Run): void;
}

/**
 * Checks a run's guarantees. Unlike an observer, it adds violations to the trace, so a run has at most one. The checker is not part of the
 * run's state.
 */
export interface RunChecker {
  /**
   * Called with each record in order; returns events to append after it. `complete` names a changefeed whose target has every write as of
   * this record.
   */
  observe(record: TraceRecord, complete: ChangefeedId | null): readonly TraceEvent[];
  /** Called each time that the run has sampled its metrics. */
  sample(run: Run): void;
  /** Called when the run has ended. */
  end?(run: Run): void;
  /** Returns the check results at the run's current position. */
  checkResults(run: Run): CheckResults;
}

/** A run's restorable state. The caller supplies the document. */
export interface RestorableRunState {
  readonly world: World;
  readonly watch: RunMonitors;
  readonly schedule: ScheduleRunner;
  readonly state: RunState;
  readonly nextSampleAt: SimTime;
}

/**
 * A run at one moment: the world, the document's remaining schedule, and the monitors. `clone()` gives an independent copy. Events happen
 * one at a time, in an order that does not depend on how `advance` is called:
 *
 *     items of the world at T ──▶ sample at T ──▶ changefeeds, churn, commands at T, each followed by its items
 */
export class Run {
  scenario: ScenarioDoc;
  readonly world: World;
  readonly watch: RunMonitors;
  readonly schedule: ScheduleRunner;
  state: RunState = 'running';
  /** Null if no checks run. */
  checker: RunChecker | null = null;
  /** True if the caller will add commands, so that the run must not drain yet. Not part of the state. */
  expectsCommands = false;
  private readonly observers = new ObserverList<RunObserver>({
    onRecord: [],
    onWrite: [],
    onSample: [],
    onStep: [],
  });
  private halted = false;
  private nextSampleAt: SimTime = SAMPLE_INTERVAL_US;

  constructor(
    scenario: ScenarioDoc,
    world: World,
    watch: RunMonitors,
    schedule: ScheduleRunner = new ScheduleRunner(scenario),
  ) {
    this.scenario = scenario;
    this.world = world;
    this.watch = watch;
    this.schedule = schedule;
    world.observe({
      onRecord: (record) => this.onRecord(record),
      onRequest: (event) => watch.service.onRequest(event, world, this.tell),
      onHandled: () => {
        this.mindMemory();
        this.endStep();
      },
    });
  }

  /**
   * Adds an observer, and returns a function that removes it. Observers are called in the order in which they were added. They are not
   * part of the state: a clone has none, and a run that is restored in place keeps its own.
   */
  observe(observer: RunObserver): () => void {
    return this.observers.add(observer);
  }

  /** The time of the newest sample; 0 before the first. */
  get sampledAt(): SimTime {
    return this.nextSampleAt - SAMPLE_INTERVAL_US;
  }

  /** The time of the next queue item, scheduled action, or the run's end. */
  get nextAt(): SimTime {
    return Math.min(this.world.nextAt, this.schedule.nextAt(this.scenario), this.scenario.untilUs);
  }

  /** Runs to `until` or the run's end, handling at most `itemsMax` items. Returns how many it handled. */
  advance(until: SimTime, itemsMax: number): number {
    const { world, schedule } = this;
    const targetAt = Math.min(until, this.scenario.untilUs);
    let handledCount = 0;
    this.halted = false;
    while (this.state === 'running' && !this.halted) {
      const dueAt = schedule.nextAt(this.scenario);
      const stopAt = Math.max(world.now, Math.min(targetAt, dueAt, this.nextSampleAt));
      handledCount += world.runUntil(stopAt, itemsMax - handledCount);
      if (world.stopRequested) continue;
      if (world.nextAt <= stopAt || world.now < stopAt) break;
      if (this.nextSampleAt <= world.now) this.sample();
      else if (dueAt <= world.now) this.performNext();
      else if (world.now >= this.scenario.untilUs) this.state = 'ended';
      else if (world.now >= targetAt) break;
    }
    if (this.state !== 'running') this.checker?.end?.(this);
    return handledCount;
  }

  /** Makes `advance` return after the current item. Observers call this when they have seen enough. */
  halt(): void {
    this.halted = true;
    this.world.stopRequested = true;
  }

  /** Handles one queue item, or whatever is due before the next item. Returns false if the run has ended. */
  step(): boolean {
    if (this.state !== 'running') return false;
    const at = this.nextAt;
    // First advance to just before the next event, which only takes the metric samples due until then.
    if (at > this.world.now) this.advance(at - 1, 0);
    this.advance(at, this.world.nextAt > at ? 0 : 1);
    return true;
  }

  /** Carries out the first action that the document schedules for now. */
  performNext(): void {
    const { schedule, watch } = this;
    schedule.performNext(this.scenario, this.world, watch.progress);
    if (schedule.isContinued && watch.rest.drained) watch.rest = { ...watch.rest, drained: false };
    this.endStep();
  }

  get parts(): RestorableRunState {
    const { world, watch, schedule, state, nextSampleAt } = this;
    return { world, watch, schedule, state, nextSampleAt };
  }

  /** Continues from a restored state. Its objects must be this run's own, changed in place. */
  become({ world, watch, schedule, state, nextSampleAt }: RestorableRunState): void {
    assert(
      world === this.world && watch === this.watch && schedule === this.schedule,
      'parts of another run',
    );
    this.state = state;
    this.nextSampleAt = nextSampleAt;
  }

  get atRest(): boolean {
    return isIdleWithNoCommandsLeft(this);
  }

  /** Creates a run from a deep copy of a saved state. */
  static of(scenario: ScenarioDoc, { world, watch, schedule, state, nextSampleAt }: RestorableRunState): Run {
    const run = new Run(scenario, world.clone(), watch.clone(), schedule.clone(scenario));
    run.state = state;
    run.nextSampleAt = nextSampleAt;
    return run;
  }

  clone(): Run {
    return Run.of(this.scenario, this.parts);
  }

  private sample(): void {
    const { watch, world, scenario, schedule } = this;
    watch.sample(world);
    if (watch.rehearsal !== null) {
      watch.rehearsal = updatePlanRehearsalStatus(
        watch.rehearsal,
        world,
        scenario,
        schedule.rolling !== null,
      );
      if (
        watch.rehearsal.state === 'done' &&
        schedule.executed === scenario.commands.length &&
        !schedule.isContinued
      )
        this.state = 'ended';
    }
    // Also check at samples whether the run has become idle: no record reveals that the last command is done, or that an abandoned write
    // was dropped.
    if (this.drainsNow()) this.drain();
    if (schedule.recoveryCheck !== null && this.state === 'running')
      schedule.recoveryCheck = judgeRecoveryCheck(schedule.recoveryCheck, this);
    this.nextSampleAt += SAMPLE_INTERVAL_US;
    this.checker?.sample(this);
    for (const each of this.observers.having.onSample) each.onSample(this);
    this.endStep();
  }

  private onRecord(record: TraceRecord): void {
    const { watch, world, scenario } = this;
    watch.service.observe(record.event, world, this.tell);
    const isDrained = watch.observe(record) && this.drainsNow();
    for (const each of this.observers.having.onRecord) each.onRecord(record);
    for (const event of this.checker?.observe(record, isDrained ? null : this.completedBy(record)) ??
      NO_EVENTS) {
      world.trace('', event);
      if (scenario.stopOnViolation) this.end('violated');
    }
    if (isDrained) this.drain();
    if (this.schedule.follow(watch.progress, record)) world.stopRequested = true;
  }

  private readonly tell: WriteListener = (event) => {
    for (const each of this.observers.having.onWrite) each.onWrite(event);
  };

  private endStep(): void {
    for (const each of this.observers.having.onStep) each.onStep(this);
  }

  private drainsNow(): boolean {
    const { watch } = this;
    const previousIdleState = watch.rest;
    watch.rest = nextIdleState(previousIdleState, this, this.expectsCommands);
    return watch.rest.drained && !previousIdleState.drained;
  }

  private drain(): void {
    this.world.trace('', { kind: 'run.drained' });
    const { stopWhenDrained, commands, untilUs } = this.scenario;
    if (stopWhenDrained && firstContinueRunTime(commands) > untilUs) this.end('ended');
  }

  /**
   * Returns the changefeed whose target has every write as of this trace record, if any. Null once the run is finished (drained), since
   * every target has been compared by then.
   */
  private completedBy({ event }: TraceRecord): ChangefeedId | null {
    if (event.kind !== 'changefeed.checkpoint' || this.watch.rest.drained) return null;
    return targetHasAllWrites(this, event.changefeed) ? event.changefeed : null;
  }

  private mindMemory(): void {
    const { world, schedule } = this;
    const { memory, sinks } = this.watch;
    if (world.handled >= memory.nextLook)
      memory.look(
        world,
        [...schedule.changefeeds].map((id) => sinks.get(id) ?? ''),
      );
    if (memory.bytes > memory.budget) this.end('full');
  }

  private end(state: RunState): void {
    if (this.state === 'running') this.state = state;
    this.world.stopRequested = true;
  }
}

const NO_EVENTS: readonly TraceEvent[] = [];
