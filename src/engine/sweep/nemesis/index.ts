import { Rng } from '../../../base/rng.ts';
import type { TableSpec } from '../../../model/catalogue.ts';
import type { Action } from '../../../model/command.ts';
import type { Frame } from '../../../model/frame.ts';
import type { SimTime } from '../../../model/time.ts';
import { US_PER_MS } from '../../../model/time.ts';
import type { TraceRecord } from '../../../model/trace.ts';
import type { ScenarioDoc } from '../../../scenario/document/document.ts';
import type { Engine } from '../../api.ts';
import { relayAgentFaultName } from '../agents.ts';
import type { NemesisTarget } from './target.ts';
import { completeNemesisTarget, isRegionIdle } from './target.ts';
import { drawByWeight, drawDuration, electionTimeoutUsOf, oneOf, drawSeveralByWeight } from './chance.ts';
import { DisasterRecoveryDriver } from './recovery-steps.ts';
import { isSurvivableAction } from './survivable.ts';
import { isRenameAcrossFilter, repairFailedRenames, drawFilterRenames } from './filters.ts';
import { inverseAction } from '../../../scenario/actions/inverse.ts';
import { healAll, repairActionsOf } from './healing.ts';
import { drawLeaderZone } from './leader-zones.ts';
import { drawNamedTxn } from './named-txns.ts';
import { drawReadPolicy } from './reads.ts';
import { drawDdl } from './schemas.ts';
import { drawSinkWorkers } from './sink-workers.ts';
import { drawStoreSetting, storeOptionsAtDefault } from './store-settings.ts';
import { drawStreamingFaults } from './streams.ts';
import type { SwarmFaultSelection } from './swarm.ts';
import { drawSwarmFaultSelection } from './swarm.ts';
import {
  CRASH_FAULT_KIND,
  ISOLATE_FAULT_KIND,
  type FaultActionGenerator,
  type NemesisFaultKind,
} from './fault-kinds.ts';
import { drawVariedScenario } from './varied.ts';
import type { SearchBranchPoint, CoverageHit, CoveragePointId } from '../../../model/coverage-points.ts';
import { migrationCommandsOf } from '../../../scenario/document/migration-commands.ts';
import { firstBankWorkload, readWorkloadsOf } from '../../../scenario/workloads/traits.ts';

/** The most random draws that the nemesis makes in search of a fault or operation that is possible. */
const DRAWS_MAX = 6;
/** A fault that the nemesis injects usually lasts up to this many election timeouts, and down to a 64th of that. */
const LASTS_ELECTIONS = 4;
const LASTS_OCTAVES = 6;
/** If other actions are to happen during a fault, its length is drawn from this many of the highest powers of two, so that it is long. */
const LONG_OCTAVES = 3;
const LONG_ONE_IN = 4;
/** The factors on the load that the nemesis draws from. */
const LOAD_FACTORS = [0, 1, 2, 5] as const;
/** Each kind of operator change is planned on one seed in this many, so that most faults still hit a steady cluster. */
const CHANGES_ONE_IN = 4;
const STRIKES_AT_A_MARK = 2;
/** The longest pause between two checks for the next recovery step. */
const ENDING_GAP_US = 200 * US_PER_MS;
/** The longest pause between the nemesis's actions against streaming clusters. */
const STREAM_GAP_US = 900 * US_PER_MS;

/** Injects random actions into a run until `untilUs`, and then heals it. */
export interface FaultInjector {
  readonly untilUs: SimTime;
  readonly nextAt: SimTime;
  /** True while the fault injector waits for a trace record, so that the next queue item may bring `nextAt` forward. */
  readonly isWatching?: boolean;
  /** Injects the next fault or operation at the engine's current time. */
  strike(engine: Engine): void;
  heal(engine: Engine): void;
}

interface Task {
  readonly at: SimTime;
  readonly run: (engine: Engine) => void;
}

/**
 * Injects faults and operations at random moments, and when the trace shows a protocol step in progress. It knows nothing of particular
 * rules or checks. It acts through the engine, so its actions become timed commands of the scenario, and a link replays them all.
 */
export class Nemesis implements FaultInjector {
  /** The document with the load and settings that this seed has drawn. */
  readonly scenario: ScenarioDoc;
  /**
   * The names of what the nemesis has drawn for this seed, in order: its main kinds of fault, its other kinds, the events that trigger
   * faults, its load and its settings.
   */
  readonly names: readonly string[];
  /** The faults that the nemesis has injected into stores while they relayed entries. */
  readonly toAgents: string[] = [];
  readonly ending: DisasterRecoveryDriver;
  private readonly rng: Rng;
  private readonly swarm: SwarmFaultSelection;
  private readonly electionUs: number;
  /** The nemesis's planned actions, sorted by time. */
  private readonly agenda: Task[] = [];
  /**
   * The kinds of trace event that can currently trigger a fault. A kind that has just occurred is ignored for a while, or a frequent one
   * would trigger every fault.
   */
  private watched: SwarmFaultSelection['cues'] = [];
  private focus: NemesisTarget | null = null;
  private activeFaultCount = 0;
  private faults: number;
  /** How many faults the nemesis has injected at each coverage point; null while coverage points trigger none. */
  private struck: Map<CoveragePointId, number> | null = null;
  private isLost = false;
  /** The commit or rollback statements of the nemesis's named transactions that have not been sent yet. */
  private readonly unended: Action[] = [];

  /**
   * With `asGiven` or `branch`, the run keeps the scenario's load, settings and filters instead of drawing them. `branch` is the point of
   * an earlier run at which the faults begin. `rare` lists coverage points at which to inject extra faults.
   */
  constructor(
    private readonly givenScenario: ScenarioDoc,
    asGiven = false,
    branch?: SearchBranchPoint,
    private readonly rare: readonly CoveragePointId[] = [],
  ) {
    const rng = Rng.fromSeed(givenScenario.seed).fork(
      `nemesis/${givenScenario.id}${branch === undefined ? '' : `/${branch.salt}`}`,
    );
    this.ending = new DisasterRecoveryDriver(givenScenario);
    const swarm = drawSwarmFaultSelection(givenScenario, rng.fork('swarm'), this.ending.lastAt, branch);
    const { theme, downstream, fromUs } = swarm;
    const { scenario, names } =
      asGiven || branch !== undefined
        ? { scenario: givenScenario, names: [] }
        : drawVariedScenario(givenScenario, swarm, rng);
    this.scenario = { ...scenario, commands: this.ending.rest };
    this.names = [
      ...new Set([theme ?? [], downstream ?? [], swarm.faultKinds].flat().map(({ name }) => name)),
      ...swarm.cues.map(({ name }) => `at ${name}`),
      ...(swarm.marks.size > 0 ? ['at marks'] : []),
      ...(swarm.isFocused ? ['one Region'] : []),
      ...(swarm.isDownstreamOnly ? ['downstream only'] : []),
      ...names,
    ];
    this.rng = rng;
    this.swarm = swarm;
    this.electionUs = electionTimeoutUsOf(givenScenario);
    // When branching off from an earlier run, number new faults after those of that run.
    this.faults = branch === undefined ? 0 : Math.max(0, ...givenScenario.commands.map(faultNumberOf));
    if (branch !== undefined) this.planBranch(branch);
    this.repeat(2 * swarm.gapUs, (engine) => this.injectFault(engine));
    for (const each of [theme ?? [], downstream ?? []].flat()) this.round(each, fromUs);
    for (const { at } of migrationCommandsOf(givenScenario))
      this.plan(at, (engine) => this.ending.act(engine));
    if (!this.ending.isOver) this.repeat(ENDING_GAP_US, (engine) => this.ending.act(engine), 0);
    if (givenScenario.cluster.streaming !== undefined)
      this.repeat(STREAM_GAP_US, (engine) => {
        for (const action of drawStreamingFaults(engine.frame(), rng)) engine.act(action);
      });
    this.planSchemaChanges();
    this.planChanges(rng.fork('changes'));
    this.planNamedTxns(rng.fork('named transactions'), branch);
    for (const { id } of readWorkloadsOf(this.scenario))
      this.repeat(this.lengthUs, (engine) => engine.act(drawReadPolicy(id, rng)));
    this.plan(fromUs, () => {
      this.watched = swarm.cues;
      this.struck = swarm.marks.size + rare.length > 0 ? new Map() : null;
    });
  }

  get untilUs(): SimTime {
    return this.swarm.untilUs;
  }

  get nextAt(): SimTime {
    return this.agenda[0]?.at ?? Infinity;
  }

  get isWatching(): boolean {
    return this.watched.length > 0 || this.struck !== null || !this.ending.isOver;
  }

  strike(engine: Engine): void {
    this.agenda.shift()?.run(engine);
  }

  heal(engine: Engine): void {
    this.watched = [];
    this.struck = null;
    healAll(engine);
    repairFailedRenames(engine);
    for (const action of this.unended.splice(0)) engine.act(action);
    this.ending.act(engine);
  }

  /**
   * Call each time that a server reaches a coverage point (a rare branch). The nemesis may inject a fault immediately, because many such
   * points lie between two durable steps.
   */
  onMark({ mark, process, region, at }: CoverageHit): void {
    const strikeCount = this.struck?.get(mark) ?? 0;
    const isRare = this.rare.includes(mark);
    if (
      this.struck === null ||
      !(isRare || this.swarm.marks.has(mark)) ||
      strikeCount >= (isRare ? 1 : STRIKES_AT_A_MARK)
    )
      return;
    // Skip some hits of a coverage point at random: most come in bursts, and the first of a burst is not the only interesting one.
    if (this.rng.chance(1, isRare ? 4 : 2)) return;
    this.struck.set(mark, strikeCount + 1);
    this.plan(at, (engine) => this.strikeAt(engine, { process, ...(region === null ? {} : { region }) }));
  }

  /** Call with each trace record, so that the nemesis can inject a fault while an operation such as a split is in progress. */
  observe(record: TraceRecord): void {
    this.ending.observe(record.event);
    // A disaster does the most harm while a changefeed's writes are in flight to its target, so sometimes start it then.
    if (record.event.kind === 'sink.sent' && this.ending.isDisasterNear(record.at) && this.rng.chance(1, 4))
      this.plan(record.at + drawDuration(this.electionUs / 8, 5, this.rng), (engine) =>
        this.ending.strikeDisaster(engine),
      );
    if (record.event.kind === 'command.applied' && record.event.action === 'disaster') this.isLost = true;
    const trigger = this.watched.find(({ kind }) => kind === record.event.kind);
    const cueTarget = trigger?.aim(record) ?? null;
    if (trigger === undefined || cueTarget === null) return;
    const { rng, swarm } = this;
    // If the triggering event involves two processes, aim the fault at either.
    const faultTarget =
      cueTarget.other !== undefined && rng.chance(1, 2)
        ? { ...cueTarget, process: cueTarget.other, other: record.by }
        : { ...cueTarget, process: record.by };
    this.watched = this.watched.filter((each) => each !== trigger);
    // Inject the fault at once, or about one message delay or disk write later.
    const at =
      record.at + oneOf([0, 0, rng.below(US_PER_MS), drawDuration(this.electionUs / 32, 4, rng)], rng);
    const theme = [swarm.theme, swarm.downstream].find((each) => each?.alsoAt?.includes(trigger.name));
    this.plan(at, (engine) => {
      if (theme === undefined) return this.injectFault(engine, faultTarget);
      const frame = engine.frame();
      const busyTarget = completeNemesisTarget(
        isRegionIdle(frame, faultTarget.region) ? {} : faultTarget,
        frame,
        rng,
      );
      this.play(engine, theme.move, frame, busyTarget, drawDuration(this.electionUs / 2, 3, rng));
    });
    const triggerCooldownUs = theme === undefined ? 4 * swarm.gapUs : this.electionUs;
    this.plan(at + drawDuration(triggerCooldownUs, 2, rng), () => {
      this.watched = [...this.watched, trigger];
    });
  }

  /**
   * Injects one of these at the Region or process `aim`: a crash, a schema change, the scenario's disaster ahead of its time, or one of the
   * seed's kinds of fault.
   */
  private strikeAt(engine: Engine, aim: Partial<NemesisTarget>): void {
    const { rng, scenario } = this;
    const { tables } = scenario.cluster;
    if (rng.chance(1, 8) && this.ending.strikeDisaster(engine)) return;
    // Sometimes aim only at the Region and pick the process anew, since the Region's other replicas are in the middle of the same protocol
    // step.
    const outageTarget = aim.region !== undefined && rng.chance(1, 3) ? { region: aim.region } : aim;
    const outageKind = aim.region !== undefined && rng.chance(1, 3) ? ISOLATE_FAULT_KIND : CRASH_FAULT_KIND;
    if (tables !== undefined && rng.chance(1, 6)) this.changeSchema(engine, tables);
    else if (rng.chance(1, 2) && this.activeFaultCount <= this.swarm.atOnce)
      // The crashed or isolated process comes back either soon, or so late that the others have moved on without it.
      this.attempt(
        engine,
        outageKind,
        outageTarget,
        rng.chance(1, 2) ? this.lengthOf() : drawDuration(2 * this.electionUs, 1, rng),
      );
    else this.injectFault(engine, aim);
  }

  /**
   * Schedules the nemesis's first fault in a run that branches off from an earlier run. Whatever was broken at the branch point is repaired
   * some time later, as it would have been in the earlier run.
   */
  private planBranch({ at, process, region, salt }: SearchBranchPoint): void {
    const faultTarget = { ...(process === null ? {} : { process }), ...(region === null ? {} : { region }) };
    this.plan(at, (engine) => {
      engine.act({ do: 'reroll', salt });
      const repairs = repairActionsOf(engine);
      this.plan(at + drawDuration(2 * this.electionUs, 5, this.rng), (later) => {
        for (const action of repairs) later.act(action);
      });
      this.focus = completeNemesisTarget(faultTarget, engine.frame(), this.rng);
      if (this.rng.chance(3, 4)) this.strikeAt(engine, faultTarget);
    });
  }

  private plan(at: SimTime, run: Task['run']): void {
    this.agenda.splice(this.agenda.findLastIndex((task) => task.at <= at) + 1, 0, { at, run });
  }

  private repeat(longestGapUs: number, run: Task['run'], after = this.swarm.fromUs, rng = this.rng): void {
    const at = after + rng.between(1, Math.ceil(longestGapUs / US_PER_MS)) * US_PER_MS;
    this.plan(at, (engine) => {
      run(engine);
      this.repeat(longestGapUs, run, at, rng);
    });
  }

  /**
   * Schedules one round of the seed's main kind of fault, and then the next. Each round begins after a short pause, so that the previous
   * one's effects can show before it may repair them.
   */
  private round(theme: NemesisFaultKind, after: SimTime): void {
    const { rng, electionUs } = this;
    this.plan(after + drawDuration(electionUs / 2, 2, rng), (engine) => {
      // Make half of the faults aimed at captures short: a capture must also survive an outage that loses messages but not its etcd lease.
      const durationUs =
        theme.outlastsElection === true && (theme.isDownstream !== true || rng.chance(1, 2))
          ? this.lengthOf(theme)
          : (this.longOne() ?? drawDuration(electionUs, 2, rng));
      const wasInjected = this.attempt(engine, theme, this.focused(engine.frame()), durationUs);
      this.round(theme, engine.at + (wasInjected ? durationUs : 0));
    });
  }

  /** Returns the target of the nemesis's next fault. A seed that focuses on one Region keeps it for as long as it exists and is in use. */
  private focused(frame: Frame): Partial<NemesisTarget> {
    // After a disaster only the downstream cluster, the targets and the tools are left.
    if (this.isLost) {
      const liveProcesses = frame.processes.filter(
        ({ health, kind }) => health === 'up' && kind !== 'client',
      );
      const [process, other] = drawSeveralByWeight(liveProcesses, 2, () => 1, this.rng).map(({ id }) => id);
      return process === undefined ? {} : { process, other: other ?? process };
    }
    if (!this.swarm.isFocused) return {};
    if (this.focus === null || isRegionIdle(frame, this.focus.region))
      this.focus = completeNemesisTarget({}, frame, this.rng);
    return this.rng.chance(1, 2) ? this.focus : { region: this.focus.region };
  }

  /**
   * Injects one fault or operation, of a kind that this seed has drawn. A fault aimed at a particular moment may exceed the limit on
   * simultaneous faults by one, because that moment does not come again.
   */
  private injectFault(engine: Engine, aimed?: Partial<NemesisTarget>): void {
    const { rng, swarm } = this;
    const isAtFaultLimit = this.activeFaultCount >= swarm.atOnce + (aimed === undefined ? 0 : 1);
    const kinds = swarm.faultKinds.filter(({ isOperation }) => !isAtFaultLimit || isOperation === true);
    if (kinds.length === 0) return;
    const target = aimed ?? this.focused(engine.frame());
    for (let draw = 0; draw < DRAWS_MAX; draw++) {
      const kind = drawByWeight(kinds, ({ weight }) => weight, rng);
      if (kind === undefined || this.attempt(engine, kind, target, this.lengthOf(kind))) return;
    }
  }

  /** Submits a random schema change, or sometimes several at once, which then wait for each other or commit out of order. */
  private changeSchema(engine: Engine, tables: readonly TableSpec[]): void {
    let ddlsLeft = oneOf([1, 1, 3], this.rng);
    for (let draw = 0; draw < 3 * DRAWS_MAX && ddlsLeft > 0; draw++) {
      const action = drawDdl(tables, this.rng);
      if (!isRenameAcrossFilter(action, this.scenario) && engine.act(action).ok) ddlsLeft--;
    }
  }

  /**
   * Plans random schema changes. With filters, it also renames tables into and out of them, and repairs the changefeeds that fail as a
   * result.
   */
  private planSchemaChanges(): void {
    const { tables, changefeeds } = this.scenario.cluster;
    if (tables === undefined) return;
    this.repeat(this.lengthUs / 2, (engine) => this.changeSchema(engine, tables));
    if (changefeeds.every(({ filter }) => filter === undefined)) return;
    this.repeat(this.lengthUs, (engine) => {
      for (const action of drawFilterRenames(engine.doc, this.rng)) engine.act(action);
    });
    this.repeat(this.electionUs, repairFailedRenames);
  }

  /** Plans changes of the load, the stores' settings, the leaders' zones and a sink's workers, each on some of the seeds. */
  private planChanges(rng: Rng): void {
    const options = storeOptionsAtDefault(this.givenScenario.config);
    const change = (longestGapUs: number, draw: (frame: Frame) => readonly Action[]) => {
      const run = (engine: Engine) => {
        for (const action of draw(engine.frame())) engine.act(action);
      };
      if (rng.chance(1, CHANGES_ONE_IN)) this.repeat(longestGapUs, run, this.swarm.fromUs, rng);
    };
    change(this.lengthUs / 2, () => [{ do: 'setLoad', times: oneOf(LOAD_FACTORS, rng) }]);
    change(this.lengthUs / 4, (frame) => [drawStoreSetting(this.scenario.config, frame, rng, options)]);
    change(this.lengthUs / 4, (frame) => [drawLeaderZone(frame, rng)]);
    change(this.lengthUs / 2, (frame) => drawSinkWorkers(frame, rng));
  }

  /**
   * Plans named transactions in half of the seeds with a pessimistic bank. None are planned with a switchover, which is refused while one
   * is open.
   */
  private planNamedTxns(rng: Rng, branch?: SearchBranchPoint): void {
    const bank = firstBankWorkload(this.scenario);
    const isSwitchedOver = migrationCommandsOf(this.givenScenario).some(
      (command) => command.do === 'switchover',
    );
    if (bank?.mode !== 'pessimistic' || isSwitchedOver || rng.chance(1, 2)) return;
    for (let txnsLeft = rng.between(1, 6); txnsLeft > 0; txnsLeft--) {
      const statements = drawNamedTxn(`n${branch?.salt ?? 0}-${txnsLeft}`, bank, rng);
      let at = this.swarm.fromUs + rng.below(this.lengthUs);
      for (const action of statements) {
        const isLast = action === statements.at(-1);
        this.plan(at, (engine) => {
          const { ok } = engine.act(action);
          if (ok && action === statements[0]) this.unended.push(...statements.slice(-1));
          if (ok && isLast) this.unended.splice(this.unended.indexOf(action), 1);
        });
        at += drawDuration(2 * this.electionUs, 8, rng);
      }
    }
  }

  /** Injects a kind of fault or operation, and plans the actions that accompany it. Returns false if it was not possible. */
  private attempt(
    engine: Engine,
    kind: NemesisFaultKind,
    given: Partial<NemesisTarget>,
    lastsUs: number,
  ): boolean {
    const frame = engine.frame();
    const faultTarget = completeNemesisTarget(given, frame, this.rng);
    const wasInjected = this.play(engine, kind.move, frame, faultTarget, lastsUs);
    if (wasInjected) this.followUp(kind, faultTarget, engine.at, lastsUs);
    return wasInjected;
  }

  private followUp(kind: NemesisFaultKind, aim: NemesisTarget, now: SimTime, lastsUs: number): void {
    const { rng } = this;
    const { meanwhile } = kind;
    const isMainFaultKind = kind === this.swarm.theme || kind === this.swarm.downstream;
    const drawFollowUpTime = () => now + drawDuration(lastsUs, 4, rng);
    // Sometimes add another fault at the same target: most bugs need two or three faults in one place.
    if (rng.chance(1, isMainFaultKind ? 8 : 4))
      this.plan(drawFollowUpTime(), (engine) => this.injectFault(engine, aim));
    const { tables } = this.scenario.cluster;
    if (isMainFaultKind && kind.isDownstream === true && tables !== undefined && rng.chance(1, 2))
      this.plan(drawFollowUpTime(), (engine) => this.changeSchema(engine, tables));
    if (meanwhile === undefined) return;
    for (let followUpsLeft = rng.between(isMainFaultKind ? 2 : 1, 3); followUpsLeft > 0; followUpsLeft--)
      this.plan(drawFollowUpTime(), (engine) => {
        const frame = engine.frame();
        // A fault mostly affects a whole store or link, so sometimes target one of its other Regions.
        const target = rng.chance(1, 3) ? completeNemesisTarget({ process: aim.process }, frame, rng) : aim;
        for (let draw = 0; draw < DRAWS_MAX; draw++)
          if (this.play(engine, meanwhile, frame, target, this.lengthOf())) return;
      });
  }

  private lengthOf(kind?: NemesisFaultKind): number {
    const { rng, electionUs } = this;
    if (kind?.outlastsElection === true) return drawDuration(LASTS_ELECTIONS * electionUs, 1, rng);
    const maxDurationUs = Math.min(LASTS_ELECTIONS * electionUs, this.lengthUs);
    if (kind?.meanwhile === undefined) return drawDuration(maxDurationUs, LASTS_OCTAVES, rng);
    return this.longOne() ?? drawDuration(maxDurationUs, LONG_OCTAVES, rng);
  }

  /** Now and then returns a duration long enough for leases to expire and retries to give up; otherwise null. */
  private longOne(): number | null {
    const { rng, electionUs } = this;
    return rng.chance(1, LONG_ONE_IN) ? rng.between(3, 5) * electionUs : null;
  }

  private get lengthUs(): number {
    return this.swarm.untilUs - this.swarm.fromUs;
  }

  /** Carries out one group of the nemesis's actions, and plans their undoing. Returns false if none of the actions was possible. */
  private play(
    engine: Engine,
    move: FaultActionGenerator,
    frame: Frame,
    aim: NemesisTarget,
    lastsUs: number,
  ): boolean {
    const { rng, electionUs } = this;
    if (!this.ending.isPrepared) return false;
    const appliedActions = move({ frame, aim, electionUs, rng })
      .map((action): Action => (action.do === 'fault' ? { ...action, id: `n${++this.faults}` } : action))
      .filter(
        (action) => isSurvivableAction(action, frame, this.scenario) && !this.ending.forbids(action, frame),
      )
      .filter((action) => engine.act(action).ok);
    if (appliedActions.length === 0) return false;
    this.toAgents.push(
      ...new Set(appliedActions.flatMap((action) => relayAgentFaultName(action, frame) ?? [])),
    );
    const inverseActions = appliedActions.flatMap((action) => inverseAction(action) ?? []);
    if (inverseActions.length > 0) {
      this.activeFaultCount++;
      this.plan(engine.at + lastsUs, (later) => {
        this.activeFaultCount--;
        for (const action of inverseActions) later.act(action);
      });
    }
    return true;
  }
}

function faultNumberOf(action: Action): number {
  return action.do === 'fault' ? Number(/^n(\d+)$/.exec(action.id)?.[1] ?? 0) : 0;
}
