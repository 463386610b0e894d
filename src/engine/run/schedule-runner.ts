import { must } from '../../base/assert.ts';
import { Rng } from '../../base/rng.ts';
import { actionStatement } from '../../model/actions/index.ts';
import { initialTables } from '../../model/catalogue.ts';
import type { Action } from '../../model/command.ts';
import type { ChangefeedId } from '../../model/ids.ts';
import { changefeedIds } from '../../model/recovery.ts';
import { initialSchema } from '../../model/schema.ts';
import type { Schema } from '../../model/schema.ts';
import type { SimTime } from '../../model/time.ts';
import type { TraceRecord } from '../../model/trace.ts';
import type { ChangefeedSpec, ScenarioCommand, ScenarioDoc } from '../../scenario/document/document.ts';
import type { World } from '../../sim/world.ts';
import { specOfChangefeed } from '../../systems/ticdc/index.ts';
import { tellClientsTheirLoad } from '../actions/run.ts';
import { dropAnsweredProbes } from '../liveness/index.ts';
import { advanceFailover, updateFailoverOnRecord } from '../recovery/index.ts';
import type { Failover } from '../recovery/index.ts';
import { resolveProcessRoles } from '../actions/roles.ts';
import type { Refusal } from '../api.ts';
import { isInitialChangefeed } from '../servers/captures.ts';
import { RegionChurn } from './churn.ts';
import type {
  ActiveFault,
  ActionPreconditionState,
  ActionContext,
  StateFromCommands,
} from '../actions/handler.ts';
import {
  whyUserActionIsRefused,
  whyActionIsImpossible,
  performAction,
  describeActionWithNames,
} from '../actions/index.ts';
import { AdminOrderTracker } from '../actions/order-tracker.ts';
import type { AdminOrderOrigin } from '../actions/order-tracker.ts';
import type { RollingRestart } from '../actions/rolling-restart.ts';
import { stepRollingRestart } from '../actions/rolling-restart.ts';
import type { RunProgress } from './progress.ts';

/** A changefeed of the document that is yet to be created during the run. */
interface Awaited {
  readonly spec: ChangefeedSpec;
  /** When the changefeed is due; Infinity until the event that its `atUs` counts from has happened. */
  readonly dueAt: SimTime;
}

/**
 * Carries out what the scenario schedules, from outside the simulated world and after all queue items of the same moment. The order within
 * a moment is: continued loads, changefeeds, random Region changes, a rolling restart, a failover, pending admin requests, commands.
 */
export class ScheduleRunner implements StateFromCommands {
  /** How many of the document's commands have been carried out or refused so far. */
  executed = 0;
  faults: readonly ActiveFault[] = [];
  refusals: readonly Refusal[] = [];
  /** The document's commands that were carried out, although they would have been refused if a user had given them interactively. */
  discouraged: readonly Refusal[] = [];
  changefeeds: ReadonlySet<ChangefeedId>;
  /** When each changefeed was requested, including those removed since. A changefeed that is not due yet is absent. */
  askedAt: ReadonlyMap<ChangefeedId, SimTime>;
  generations: ReadonlyMap<ChangefeedId, number> = new Map();
  schema: Schema;
  jobs: StateFromCommands['jobs'] = [];
  txns: StateFromCommands['txns'] = new Map();
  readonly orders: AdminOrderTracker;
  rolling: RollingRestart | null = null;
  lost = false;
  failover: Failover | null = null;
  recoveryCheck: StateFromCommands['recoveryCheck'] = null;
  isContinued = false;
  load: StateFromCommands['load'] = null;
  /** When to tell new or restarted clients what `continueRun` and `setLoad` have made of their load; Infinity if none needs telling. */
  private loadsDueAt = Infinity;
  private awaitedEntries: readonly Awaited[];
  private churns: RegionChurn[];

  constructor(scenario: ScenarioDoc, from: ScheduleRunner | null = null) {
    this.schema = from?.schema ?? initialSchema(initialTables(scenario.cluster.tables));
    this.orders = from?.orders.clone() ?? new AdminOrderTracker();
    if (from !== null) {
      this.executed = from.executed;
      this.faults = from.faults;
      this.refusals = from.refusals;
      this.changefeeds = from.changefeeds;
      this.askedAt = from.askedAt;
      this.generations = from.generations;
      this.jobs = from.jobs;
      this.txns = from.txns;
      this.discouraged = from.discouraged;
      this.rolling = from.rolling;
      this.lost = from.lost;
      this.failover = from.failover;
      this.recoveryCheck = from.recoveryCheck;
      this.isContinued = from.isContinued;
      this.load = from.load;
      this.loadsDueAt = from.loadsDueAt;
      this.awaitedEntries = from.awaitedEntries;
      this.churns = from.churns.map((churn) => churn.clone());
      return;
    }
    const { changefeeds } = scenario.cluster;
    this.changefeeds = changefeedIds(changefeeds);
    this.askedAt = new Map([...changefeedIds(changefeeds.filter(isInitialChangefeed))].map((id) => [id, 0]));
    this.awaitedEntries = changefeeds
      .filter((spec) => !isInitialChangefeed(spec))
      .map((spec) => ({ spec, dueAt: spec.after === undefined ? spec.atUs : Infinity }));
    const rootRng = Rng.fromSeed(scenario.seed);
    this.churns = scenario.churn.map(
      (spec, i) => new RegionChurn(spec, rootRng.fork(`churn/${i}/${spec.do}`)),
    );
  }

  /** When the next scheduled action is due; Infinity if there is none. */
  nextAt(scenario: ScenarioDoc): SimTime {
    let next = scenario.commands[this.executed]?.at ?? Infinity;
    for (const { dueAt } of this.awaitedEntries) if (dueAt < next) next = dueAt;
    for (const churn of this.churns) if (churn.nextAt < next) next = churn.nextAt;
    if (this.rolling !== null && this.rolling.nextAt < next) next = this.rolling.nextAt;
    if (this.failover !== null && this.failover.nextAt < next) next = this.failover.nextAt;
    return Math.min(next, this.orders.nextAt, this.loadsDueAt);
  }

  /** Call with each record. Returns true if the record may have made some scheduled action due. */
  follow(progress: RunProgress, record: TraceRecord): boolean {
    const { failover } = this;
    if (failover !== null) this.failover = updateFailoverOnRecord(failover, record);
    const { event, at } = record;
    if (this.recoveryCheck !== null) this.recoveryCheck = dropAnsweredProbes(this.recoveryCheck, event);
    if (event.kind === 'ddl.done')
      this.jobs = this.jobs.map((job) => (job.version === event.version ? { ...job, ts: event.ts } : job));
    const hasEndedOrder = this.orders.hear(event, at);
    const mayHaveNewClient = (this.isContinued || this.load !== null) && event.kind.startsWith('process.');
    if (mayHaveNewClient) this.loadsDueAt = at;
    return (
      this.followWorkloads(progress, at) || hasEndedOrder || mayHaveNewClient || this.failover !== failover
    );
  }

  /** Schedules the changefeeds that wait for a workload's progress. Returns true if one was scheduled just now. */
  private followWorkloads(progress: RunProgress, now: SimTime): boolean {
    let hasNewlyDue = false;
    for (const { spec, dueAt } of this.awaitedEntries)
      if (dueAt === Infinity && this.hasCome(spec, progress)) hasNewlyDue = true;
    if (!hasNewlyDue) return false;
    this.awaitedEntries = this.awaitedEntries.map((entry) =>
      entry.dueAt === Infinity && this.hasCome(entry.spec, progress)
        ? { spec: entry.spec, dueAt: now + entry.spec.atUs }
        : entry,
    );
    return true;
  }

  private hasCome({ after }: ChangefeedSpec, progress: RunProgress): boolean {
    return after === 'first-puts'
      ? progress.firstPutsDone
      : after === 'workload' && this.isPlanOver(progress);
  }

  /** True once the workloads have ended. Also true after `continueRun`, which makes them endless, so that nothing waits for their end. */
  private isPlanOver(progress: RunProgress): boolean {
    return progress.workloadsFinished || this.isContinued;
  }

  /** Performs the first of the actions that are due at `world.now`. */
  performNext(scenario: ScenarioDoc, world: World, progress: RunProgress): void {
    const previousFeeds = this.changefeeds;
    this.performDue(scenario, world, progress);
    for (const id of this.changefeeds) if (!previousFeeds.has(id)) this.noteAsked(id, world.now);
  }

  private noteAsked(id: ChangefeedId, at: SimTime): void {
    this.askedAt = new Map(this.askedAt).set(id, at);
  }

  private performDue(scenario: ScenarioDoc, world: World, progress: RunProgress): void {
    const { now } = world;
    const actionContextFor = (source: Omit<AdminOrderOrigin, 'at'> | null): ActionContext => {
      const ctx: ActionContext = {
        scenario,
        world,
        commandState: this,
        progress,
        give: (order) => this.orders.give(order, { ...must(source, 'who gives an order'), at: now }, ctx),
      };
      return ctx;
    };
    if (this.loadsDueAt <= now) {
      this.loadsDueAt = Infinity;
      world.external(() => tellClientsTheirLoad(this.preconditionState(scenario, world)));
      return;
    }
    const dueEntry = this.awaitedEntries.find((entry) => entry.dueAt <= now);
    if (dueEntry !== undefined) {
      this.create(
        dueEntry,
        actionContextFor({ command: null, says: ['do.create-changefeed', dueEntry.spec.id] }),
      );
      return;
    }
    const churn = this.churns.find((each) => each.nextAt <= now);
    if (churn !== undefined) {
      world.external(() => churn.tick(world, this.isPlanOver(progress)));
      return;
    }
    const { rolling } = this;
    if (rolling !== null && rolling.nextAt <= now) {
      this.rolling = world.external(() =>
        stepRollingRestart(
          rolling,
          actionContextFor({ command: null, says: actionStatement({ do: 'rollingRestart' }) }),
        ),
      );
      return;
    }
    const { failover } = this;
    if (failover !== null && failover.nextAt <= now) {
      this.failover = world.external(() => advanceFailover(failover, actionContextFor(null), progress));
      return;
    }
    if (this.orders.lookAfterNext(actionContextFor(null))) return;
    const command = scenario.commands[this.executed];
    if (command !== undefined && command.at <= now) this.execute(command, scenario, world, actionContextFor);
  }

  preconditionState(scenario: ScenarioDoc, world: World): ActionPreconditionState {
    return { scenario, world, commandState: this };
  }

  clone(scenario: ScenarioDoc): ScheduleRunner {
    return new ScheduleRunner(scenario, this);
  }

  private create({ spec }: Awaited, { world, give }: ActionContext): void {
    this.noteAsked(spec.id, world.now);
    this.awaitedEntries = this.awaitedEntries.filter((entry) => entry.spec !== spec);
    // Skip a changefeed that was removed before it was due.
    if (this.generations.has(spec.id)) return;
    world.external(() => give(['begin', specOfChangefeed(spec, 'beginning')]));
  }

  private execute(
    command: ScenarioCommand,
    scenario: ScenarioDoc,
    world: World,
    stage: (source: Omit<AdminOrderOrigin, 'at'>) => ActionContext,
  ): void {
    this.executed++;
    const id = `c${this.executed}`;
    const action = resolveProcessRoles(actionOf(command), world);
    const reason = whyActionIsImpossible(action, this.preconditionState(scenario, world));
    world.external(() => {
      if (reason !== null) {
        this.refusals = [...this.refusals, { id, at: world.now, action, reason }];
        world.trace('', { kind: 'command.refused', id, action: action.do, reason });
        return;
      }
      const refusal = whyUserActionIsRefused(action, this.preconditionState(scenario, world));
      if (refusal !== null)
        this.discouraged = [...this.discouraged, { id, at: world.now, action, reason: refusal }];
      const says = describeActionWithNames(action, world);
      world.trace('', { kind: 'command.applied', id, action: action.do, says });
      performAction(action, stage({ command: this.executed - 1, says }));
    });
  }
}

/** Returns the command without its time. */
function actionOf(command: ScenarioCommand): Action {
  const { at: _at, ...action } = command;
  return action;
}
