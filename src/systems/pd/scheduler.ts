import type { PeerId, ProcessId, RegionId, StoreId } from '../../model/ids.ts';
import { PRIORITY, priorityOf } from '../../model/operator-priority.ts';
import type { Priority } from '../../model/operator-priority.ts';
import type { Region } from '../../model/region.ts';
import { isInJointConsensus, sameEpoch } from '../../model/region.ts';
import { MIB } from '../../model/settings/setting.ts';
import type { CancelStatement } from '../../model/words/operators.ts';
import type { RefusalStatement } from '../../model/words/refusals.ts';
import type { ActorContext } from '../../sim/actor.ts';
import type { Proposal } from './cluster-info.ts';
import type { IdAllocator } from './id-allocator.ts';
import type { AdminRequest, Order, OperatorStep, OperatorStepFailed, Step } from './msg.ts';
import { occupied, OperatorTable } from './operator-table.ts';
import { progress, refusal, requested } from './operators.ts';
import type { Operator, OperatorKind, RegionRow } from './operators.ts';
import { changesOf, changesTowards, isOrder, newVoterOf, planChanges, planLeave } from './placement.ts';
import type { PeerChanges } from './placement.ts';
import type { RegionService } from './region-service.ts';

const STEP_BYTES = 160;

export interface OperatorTimer {
  readonly kind: 'pd.operator-timeout';
  readonly operator: number;
  /**
   * The number of the operator's steps that follow the step that this timer is for. It identifies that step, so that a stale timer is
   * ignored.
   */
  readonly left: number;
}

/** The timeout of a merge or of a step that moves data, as a multiple of the normal timeout (PD: 10 min against 1 min). */
const SLOW_STEP_FACTOR = 10;
/**
 * For a large Region, a slow step gets one normal timeout per this many bytes (PD: 6 s for each MiB; pd: pkg/schedule/operator/step.go).
 */
const SLOW_STEP_BYTES = 10 * MIB;

/**
 * Transient failures, after which PD retries a step of its own operators until the step times out. For example, a newly elected leader has
 * had no response from its followers yet, and assumes that they all need a snapshot.
 */
const TRANSIENT_FAILURES: readonly CancelStatement[0][] = [
  'cancel.not-leader',
  'cancel.voters-need-snapshot',
];

/** The other parts of PD that the operator scheduler uses. */
export interface OperatorContext {
  readonly regions: RegionService;
  readonly ids: IdAllocator;
  /** True if the joint state checker is enabled and no unsafe recovery is in progress. */
  readonly leavesJointStates: boolean;
  mayLead(region: Region, store: StoreId): boolean;
  isTiFlash(store: StoreId): boolean;
  /** True if the store is Tombstone. */
  isGone(store: StoreId): boolean;
  processOf(store: StoreId): ProcessId | null;
}

/**
 * Turns requests into operators, and drives each operator until it finishes or is cancelled.
 *
 * ```
 *   admin ──▶ refused (cancelled at once, with the reason)
 *     │
 *     ▼               heartbeat shows the effect
 *   running ─────────────────────────────────────▶ next step, or finished
 *     │  ▲ pushed to the leader at once and on each heartbeat
 *     └──┘
 *     │  timeout · the leader failed it · the Region changed in another way · one of a higher priority replaced it
 *     └──────────────────────────────────────────▶ cancelled
 * ```
 *
 * Operators live in memory, as in PD: a restart forgets them.
 */
export class Scheduler {
  private table: OperatorTable;
  private lastId: number;
  private readonly timeoutUs: number;

  constructor(timeoutUs: number, table = new OperatorTable(), lastId = 0) {
    this.timeoutUs = timeoutUs;
    this.table = table;
    this.lastId = lastId;
  }

  /** Returns the running operators, in order of creation. */
  operators(): readonly Operator[] {
    return this.table.all();
  }

  /** The number of running operators. */
  get running(): number {
    return this.table.size;
  }

  /** Returns why the request would be refused now, or null if it would be accepted. */
  refusal(
    region: RegionId,
    step: Step | Order,
    world: OperatorContext,
    priority: Priority = PRIORITY.urgent,
  ): RefusalStatement | null {
    const involvedRegionIds = step.type === 'merge' ? [region, step.target.id] : [region];
    for (const id of involvedRegionIds) {
      const runningOperator = this.table.of(id);
      if (runningOperator !== null && this.isBusy(id, priority))
        return ['no.region-busy', id, runningOperator.says];
    }
    if (isOrder(step)) {
      const gone = changesOf(step).added.find((store) => world.isGone(store));
      if (gone !== undefined) return ['no.store-gone', gone];
    }
    const row = world.regions.table.byId(region);
    const voter = row === null ? null : newVoterOf(row.region, step);
    if (voter !== null && world.isTiFlash(voter)) return ['no.voter-on-tiflash', voter];
    return refusal(region, step, world.regions.table, (store) => world.processOf(store) !== null);
  }

  /** True if the Region has an operator that one of `priority` would not replace. */
  isBusy(region: RegionId, priority: Priority = PRIORITY.medium): boolean {
    const operator = this.table.of(region);
    return operator !== null && priorityOf(operator.says) >= priority;
  }

  /** Counts the running operators of one kind. */
  count(kind: OperatorKind): number {
    return this.table.all().filter((operator) => operator.kind === kind).length;
  }

  /** Starts the operator that a checker or scheduler proposes. Returns false if it cannot start. */
  propose(proposal: Proposal, world: OperatorContext, ctx: ActorContext): boolean {
    const { region, step, says, kind } = proposal;
    const row = world.regions.table.byId(region);
    if (row === null || this.refusal(region, step, world, priorityOf(says)) !== null) return false;
    const id = this.lastId + 1;
    const steps = this.planned(step, row, world);
    if (!isPlan(steps)) return false;
    this.lastId = id;
    this.begin({ id, kind, origin: row.region, says }, steps, world, ctx);
    return true;
  }

  onRemove(region: RegionId, ctx: ActorContext): void {
    const operator = this.table.of(region);
    if (operator !== null) this.cancel(operator, ['cancel.removed-by-hand'], ctx);
  }

  onAdmin(request: AdminRequest, world: OperatorContext, ctx: ActorContext): void {
    const id = ++this.lastId;
    const { region } = request;
    const says = requested(region, request.step);
    const refused = this.refusal(region, request.step, world);
    const row = world.regions.table.byId(region);
    const steps =
      refused ?? (row === null ? (['no.region', region] as const) : this.planned(request.step, row, world));
    if (!isPlan(steps) || row === null) {
      const reason = steps as CancelStatement;
      ctx.trace({ kind: 'pd.operator-cancelled', pd: ctx.self, operator: id, region, says, reason });
      return;
    }
    this.begin({ id, kind: 'admin', origin: row.region, says }, steps, world, ctx);
  }

  private begin(
    { id, kind, origin, says }: Omit<Operator, 'step' | 'then'>,
    steps: readonly Step[],
    world: OperatorContext,
    ctx: ActorContext,
  ): void {
    const [step, ...nextSteps] = steps;
    if (step === undefined) return;
    const operator: Operator = { id, kind, origin, step, then: nextSteps, says };
    for (const region of occupied(operator)) {
      const replacedOperator = this.table.of(region);
      if (replacedOperator !== null) this.cancel(replacedOperator, ['cancel.replaced', id], ctx);
    }
    this.table.add(operator);
    ctx.trace({ kind: 'pd.operator-created', pd: ctx.self, operator: id, region: origin.id, says });
    this.setStepTimeout(operator, world, ctx);
    this.onRegion(origin.id, world, ctx);
  }

  /** Sets the timeout of the operator's current step. */
  private setStepTimeout(operator: Operator, world: OperatorContext, ctx: ActorContext): void {
    const { id, kind, origin, step, then } = operator;
    const timer: OperatorTimer = { kind: 'pd.operator-timeout', operator: id, left: then.length };
    const movesData =
      step.type === 'change-peer' && step.change === 'add-learner' && (then.length > 0 || kind !== 'admin');
    const isSlowOperator = movesData || step.type === 'merge';
    const bySize = Math.ceil((world.regions.table.byId(origin.id)?.bytes ?? 0) / SLOW_STEP_BYTES);
    ctx.setTimer(this.timeoutUs * (isSlowOperator ? Math.max(SLOW_STEP_FACTOR, bySize) : 1), timer);
  }

  /** Handles a new report of a Region: advances, finishes or cancels its operator, or sends the current step again. */
  onRegion(region: RegionId, world: OperatorContext, ctx: ActorContext): void {
    let operator: Operator | null = this.table.of(region);
    if (operator === null) {
      this.checkJoint(region, world, ctx);
      return;
    }
    let now = progress(operator, world.regions.table);
    while (now.state === 'finished') {
      const remainingSteps: readonly Step[] = operator.then;
      const [step, ...nextSteps] = remainingSteps;
      const row = world.regions.table.byId(operator.origin.id);
      if (step === undefined || row === null) {
        this.finish(operator, ctx);
        return;
      }
      operator = { ...operator, origin: row.region, step, then: nextSteps };
      this.table.replace(operator);
      this.setStepTimeout(operator, world, ctx);
      now = progress(operator, world.regions.table);
    }
    if (now.state === 'cancelled') this.cancel(operator, now.reason, ctx);
    else if (operator.origin.id === region) this.push(operator, world, ctx);
  }

  /** Starts an operator to leave the joint state, for a Region that is in one and has no operator (PD's joint state checker). */
  private checkJoint(region: RegionId, world: OperatorContext, ctx: ActorContext): void {
    const row = world.regions.table.byId(region);
    if (!world.leavesJointStates || row === null || row.leaderStore === 0 || !isInJointConsensus(row.region))
      return;
    const id = ++this.lastId;
    ctx.sometimes('pd.joint-state-without-operator', true, region);
    const says = ['operator.leave-joint-state', region] as const;
    this.begin({ id, kind: 'joint', origin: row.region, says }, planLeave(row.region, id), world, ctx);
  }

  onStepFailed(failed: OperatorStepFailed, ctx: ActorContext): void {
    const operator = this.table.get(failed.operator);
    if (operator === null) return;
    if (TRANSIENT_FAILURES.includes(failed.reason[0]) && operator.kind !== 'admin') return;
    this.cancel(operator, failed.reason, ctx);
  }

  onTimeout(timer: OperatorTimer, ctx: ActorContext): void {
    const operator = this.table.get(timer.operator);
    if (operator !== null && operator.then.length === timer.left)
      this.cancel(operator, ['cancel.timed-out'], ctx);
  }

  clone(): Scheduler {
    return new Scheduler(this.timeoutUs, this.table.clone(), this.lastId);
  }

  /** Returns the scheduler of a restarted PD, which has no operators and does not reuse their ids. */
  afterCrash(): Scheduler {
    return new Scheduler(this.timeoutUs, new OperatorTable(), this.lastId);
  }

  /**
   * Returns the steps of a request, with the merge target's newest metadata and the new peers' ids filled in, or why it cannot be planned.
   */
  private planned(
    step: Step | Order,
    row: RegionRow,
    world: OperatorContext,
  ): readonly Step[] | CancelStatement {
    if (isOrder(step)) return this.changed(row, changesOf(step), world);
    if (step.type === 'merge') {
      const target = world.regions.table.byId(step.target.id);
      if (target === null) return ['cancel.region-gone', step.target.id];
      // A merge needs both Regions' replicas on the same stores, so first move the source's replicas to the target's stores.
      const first = this.changed(row, changesTowards(row.region, target.region), world);
      return isPlan(first) ? [...first, { type: 'merge', target: target.region }] : first;
    }
    if (step.type === 'change-peer' && step.change === 'add-learner' && step.peer === 0) {
      const peer = world.ids.allocatePeer();
      return peer === null ? ['cancel.no-peer-id'] : [{ ...step, peer }];
    }
    return [step];
  }

  private changed(
    { region, leaderStore }: RegionRow,
    changes: PeerChanges,
    world: OperatorContext,
  ): readonly Step[] | CancelStatement {
    const ids: PeerId[] = [];
    for (const _ of changes.added) {
      const peer = world.ids.allocatePeer();
      if (peer === null) return ['cancel.no-peer-id'];
      ids.push(peer);
    }
    return (
      planChanges(region, leaderStore, changes, ids, (store) => world.mayLead(region, store)) ?? [
        'cancel.no-heir',
      ]
    );
  }

  /** Sends the current step to the Region's leader. Sends nothing once the epoch has changed, as it does when a merge is prepared. */
  private push(operator: Operator, world: OperatorContext, ctx: ActorContext): void {
    const row = world.regions.table.byId(operator.origin.id);
    if (row === null || row.leaderStore === 0 || !sameEpoch(row.region.epoch, operator.origin.epoch)) return;
    const process = world.processOf(row.leaderStore);
    if (process === null) return;
    const message: OperatorStep = {
      kind: 'pd.operator-step',
      bytes: STEP_BYTES,
      operator: operator.id,
      region: operator.origin.id,
      epoch: row.region.epoch,
      step: operator.step,
    };
    ctx.send(process, message);
  }

  private finish(operator: Operator, ctx: ActorContext): void {
    this.table.remove(operator);
    const { id, origin, says } = operator;
    ctx.trace({ kind: 'pd.operator-finished', pd: ctx.self, operator: id, region: origin.id, says });
  }

  private cancel(operator: Operator, reason: CancelStatement, ctx: ActorContext): void {
    this.table.remove(operator);
    const { id, origin, says } = operator;
    ctx.trace({
      kind: 'pd.operator-cancelled',
      pd: ctx.self,
      operator: id,
      region: origin.id,
      says,
      reason,
    });
  }
}

/** True if `planned` is a list of operator steps, not a reason to cancel. Steps are objects, while a reason starts with a string id. */
function isPlan(planned: readonly Step[] | CancelStatement): planned is readonly Step[] {
  return typeof planned[0] !== 'string';
}
