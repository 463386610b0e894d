import { Rng } from '../../base/rng.ts';
import { initialTables } from '../../model/catalogue.ts';
import type { Action } from '../../model/command.ts';
import type { ChangefeedId } from '../../model/ids.ts';
import { changefeedIds } from '../../model/recovery.ts';
import { firstSchema } from '../../model/schema.ts';
import type { Schema } from '../../model/schema.ts';
import type { SimTime } from '../../model/time.ts';
import type { TraceRecord } from '../../model/trace.ts';
import type { ChangefeedSpec, ScenarioCommand, ScenarioDoc } from '../../scenario/document/document.ts';
import type { World } from '../../sim/world.ts';
import type { Failover } from '../recovery/index.ts';
import { advanceFailover, followFailover } from '../recovery/index.ts';
import { withRolesFilled } from '../actions/roles.ts';
import type { Refusal } from '../api.ts';
import { fromTheStart, liveCapture } from '../servers/captures.ts';
import { Churn } from './churn.ts';
import type { ActiveFault, Situation, Standing } from '../actions/handler.ts';
import { impossible, perform, saidOf } from '../actions/index.ts';
import { createChangefeed } from '../actions/orders.ts';
import type { Removal } from '../actions/removals.ts';
import { followRemoval } from '../actions/removals.ts';
import type { RollingRestart } from '../actions/rolling-restart.ts';
import { roll } from '../actions/rolling-restart.ts';
import type { Progress } from './progress.ts';

/** How soon a changefeed that nobody could be asked to create is tried again. */
const CREATE_RETRY_US = 100_000;

/** A changefeed that is created during the run. */
interface Awaited {
  readonly spec: ChangefeedSpec;
  /** Infinity while the moment it counts from has not come. */
  readonly dueAt: SimTime;
}

/**
 * What the document wants to happen, and when: changefeeds, churn, a rolling restart, a failover, removals, commands, in this order at one moment. It acts
 * from outside the world, after everything inside that is due at that moment.
 */
export class Conductor implements Standing {
  /** Commands carried out or refused so far: a prefix of the document's. */
  executed = 0;
  faults: readonly ActiveFault[] = [];
  refusals: readonly Refusal[] = [];
  changefeeds: ReadonlySet<ChangefeedId>;
  /** When each changefeed was asked for, also those that have been removed since. One that is not due yet is absent. */
  askedAt: ReadonlyMap<ChangefeedId, SimTime>;
  paused: ReadonlySet<ChangefeedId> = new Set();
  generations: ReadonlyMap<ChangefeedId, number> = new Map();
  schema: Schema;
  removals: readonly Removal[] = [];
  rolling: RollingRestart | null = null;
  lost = false;
  failover: Failover | null = null;
  private awaited: readonly Awaited[];
  private churns: Churn[];

  constructor(scenario: ScenarioDoc, from: Conductor | null = null) {
    this.schema = from?.schema ?? firstSchema(initialTables(scenario.cluster.tables));
    if (from !== null) {
      this.executed = from.executed;
      this.faults = from.faults;
      this.refusals = from.refusals;
      this.changefeeds = from.changefeeds;
      this.askedAt = from.askedAt;
      this.paused = from.paused;
      this.generations = from.generations;
      this.removals = from.removals;
      this.rolling = from.rolling;
      this.lost = from.lost;
      this.failover = from.failover;
      this.awaited = from.awaited;
      this.churns = from.churns.map((churn) => churn.clone());
      return;
    }
    const { changefeeds } = scenario.cluster;
    this.changefeeds = changefeedIds(changefeeds);
    this.askedAt = new Map([...changefeedIds(changefeeds.filter(fromTheStart))].map((id) => [id, 0]));
    this.awaited = changefeeds
      .filter((spec) => !fromTheStart(spec))
      .map((spec) => ({ spec, dueAt: spec.after === undefined ? spec.atUs : Infinity }));
    const root = Rng.fromSeed(scenario.seed);
    this.churns = scenario.churn.map((spec, i) => new Churn(spec, root.fork(`churn/${i}/${spec.do}`)));
  }

  /** When something is due next, Infinity when nothing is. */
  nextAt(scenario: ScenarioDoc): SimTime {
    let next = scenario.commands[this.executed]?.at ?? Infinity;
    for (const { dueAt } of this.awaited) if (dueAt < next) next = dueAt;
    for (const churn of this.churns) if (churn.nextAt < next) next = churn.nextAt;
    if (this.rolling !== null && this.rolling.nextAt < next) next = this.rolling.nextAt;
    if (this.failover !== null && this.failover.nextAt < next) next = this.failover.nextAt;
    for (const { nextAt } of this.removals) if (nextAt < next) next = nextAt;
    return next;
  }

  /** Called with each record: true when it has made something due. */
  follow(progress: Progress, record: TraceRecord): boolean {
    const { failover } = this;
    if (failover !== null) this.failover = followFailover(failover, record);
    return this.followWorkloads(progress, record.at) || this.failover !== failover;
  }

  /** True when a moment that a changefeed counts from has come just now. */
  private followWorkloads(progress: Progress, now: SimTime): boolean {
    let found = false;
    for (const { spec, dueAt } of this.awaited)
      if (dueAt === Infinity && hasCome(spec, progress)) found = true;
    if (!found) return false;
    this.awaited = this.awaited.map((entry) =>
      entry.dueAt === Infinity && hasCome(entry.spec, progress)
        ? { spec: entry.spec, dueAt: now + entry.spec.atUs }
        : entry,
    );
    return true;
  }

  /** Does the one thing that is due first at `world.now`. */
  performNext(scenario: ScenarioDoc, world: World, progress: Progress): void {
    const before = this.changefeeds;
    this.performDue(scenario, world, progress);
    for (const id of this.changefeeds) if (!before.has(id)) this.noteAsked(id, world.now);
  }

  private noteAsked(id: ChangefeedId, at: SimTime): void {
    this.askedAt = new Map(this.askedAt).set(id, at);
  }

  private performDue(scenario: ScenarioDoc, world: World, progress: Progress): void {
    const { now } = world;
    const due = this.awaited.find((entry) => entry.dueAt <= now);
    if (due !== undefined) {
      this.create(due, world);
      return;
    }
    const churn = this.churns.find((each) => each.nextAt <= now);
    if (churn !== undefined) {
      world.external(() => churn.tick(scenario, world, progress.workloadsFinished));
      return;
    }
    const { rolling } = this;
    if (rolling !== null && rolling.nextAt <= now) {
      this.rolling = world.external(() => roll(rolling, scenario, world));
      return;
    }
    const { failover } = this;
    if (failover !== null && failover.nextAt <= now) {
      this.failover = world.external(() =>
        advanceFailover(failover, { scenario, world, standing: this, progress }, progress),
      );
      return;
    }
    const removal = this.removals.find(({ nextAt }) => nextAt <= now);
    if (removal !== undefined) {
      world.external(() => followRemoval(removal, { scenario, world, standing: this, progress }));
      return;
    }
    const command = scenario.commands[this.executed];
    if (command !== undefined && command.at <= now) this.execute(command, scenario, world, progress);
  }

  situation(scenario: ScenarioDoc, world: World): Situation {
    return { scenario, world, standing: this };
  }

  clone(scenario: ScenarioDoc): Conductor {
    return new Conductor(scenario, this);
  }

  private create(due: Awaited, world: World): void {
    if (!this.askedAt.has(due.spec.id)) this.noteAsked(due.spec.id, world.now);
    if (liveCapture(world) === null) {
      const later = { spec: due.spec, dueAt: world.now + CREATE_RETRY_US };
      this.awaited = this.awaited.map((entry) => (entry === due ? later : entry));
      return;
    }
    this.awaited = this.awaited.filter((entry) => entry !== due);
    // It was removed before its time came.
    if (this.generations.has(due.spec.id)) return;
    world.external(() => createChangefeed(due.spec, 'beginning', world));
  }

  private execute(command: ScenarioCommand, scenario: ScenarioDoc, world: World, progress: Progress): void {
    this.executed++;
    const id = `c${this.executed}`;
    const action = withRolesFilled(actionOf(command), world);
    const reason = impossible(action, this.situation(scenario, world));
    world.external(() => {
      if (reason !== null) {
        this.refusals = [...this.refusals, { id, at: world.now, action, reason }];
        world.trace('', { kind: 'command.refused', id, action: action.do, reason });
        return;
      }
      world.trace('', { kind: 'command.applied', id, action: action.do, says: saidOf(action, world) });
      perform(action, { scenario, world, standing: this, progress });
    });
  }
}

function hasCome({ after }: ChangefeedSpec, progress: Progress): boolean {
  return after === 'first-puts' ? progress.firstPutsDone : after === 'workload' && progress.workloadsFinished;
}

/** The command without its moment. */
function actionOf(command: ScenarioCommand): Action {
  const { at: _at, ...action } = command;
  return action;
}
