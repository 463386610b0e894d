import { must } from '../../base/assert.ts';
import type { TargetBacklog } from '../../checks/index.ts';
import type { Cause } from '../../model/cause.ts';
import type { ChangefeedId } from '../../model/ids.ts';
import type { Delivery } from '../../model/outcome.ts';
import { DOWNSTREAM_CLUSTER_TARGET_ID } from '../../model/outcome.ts';
import { DEFAULT_SINK, parseSinkUri, sinkServerOf } from '../../model/sink-uri.ts';
import { US_PER_MS } from '../../model/time.ts';
import type { Ts } from '../../model/ts.ts';
import { physicalMs, TS_ZERO } from '../../model/ts.ts';
import { isUpstreamWriteLoss } from '../../model/verdict.ts';
import type { Caveat } from '../../model/verdict.ts';
import type { DeliveryReason } from '../../model/words/outcome.ts';
import { changefeedLagCause, withLastingBacklog } from '../causes/changefeed.ts';
import { CauseSearchContext } from '../causes/search-context.ts';
import { stoppedViewCause, viewLagCause } from '../causes/view.ts';
import type { Run } from '../run/run.ts';
import { tsLagUs, pdTimeUs } from '../run/monitors.ts';
import { infoOfChangefeed } from '../servers/changefeeds.ts';
import { viewPositions } from '../streaming/index.ts';
import type { ViewPosition } from '../streaming/index.ts';
import { isChangefeedErrorState, usualCheckpointPeriodUs } from './positions.ts';
import type { TsWithAge } from '../figures/age-log.ts';

/** A checkpoint counts as stalled once its next advance is overdue by this much. */
const OVERDUE_US = 500_000;

/** What the checks know about the contents of the changefeeds' targets. */
export interface SinkTargetCheckResults {
  readonly arrivals: readonly TargetBacklog[];
  readonly caveats: readonly Caveat[];
}

const NO_STALL = { sinceMs: null, why: null, restarts: 0 } as const;

/** Returns the state, lag and missing changes of every changefeed requested so far, and then of every materialized view. */
export function changefeedAndViewStates(
  run: Run,
  { arrivals, caveats }: SinkTargetCheckResults,
  ctx = new CauseSearchContext(run),
): Delivery[] {
  const changefeeds = [...run.schedule.askedAt.keys()].map((id): Delivery => {
    const arrival = arrivals.find(({ changefeed }) => changefeed === id);
    const lag = changefeedLagUs(run, id);
    const isStarting = lag !== null && run.watch.positions.checkpointOf(id) === TS_ZERO;
    const { wrongTables = [], overtaken } = arrival ?? {};
    // Judge the changefeed's state by the oldest change that its target lacks, because an incremental scan can move the checkpoint while
    // the target gets nothing.
    const overtakenLagUs = overtaken === undefined ? 0 : tsLagUs(pdTimeUs(run.world), overtaken.oldestTs);
    const waitUs = Math.max(lag ?? 0, overtakenLagUs);
    const lagCause = lag === null ? null : changefeedLagCause(id, waitUs, ctx);
    const cause = lagCause && withLastingBacklog(lagCause, id, ctx);
    const missingCount = arrival?.lacking ?? null;
    return {
      id,
      kind: 'changefeed',
      ...conditionOf(run, id, waitUs, cause),
      cause,
      lagMs: inMs(lag),
      starting: isStarting,
      // Changes after a finished changefeed's target ts do not count as missing.
      lacking: missingCount !== null && endOf(run, id) === 'finished' ? (arrival?.wrong ?? 0) : missingCount,
      wrong: run.schedule.lost ? 0 : (arrival?.wrong ?? 0),
      ...(lag === null || overtaken === undefined ? {} : { overtaken: overtaken.keys }),
      ...(wrongTables.length === 0 ? {} : { wrongTables }),
      lost: lostBy(id, targetOf(run, id), caveats),
      target: targetOf(run, id),
    };
  });
  return [...changefeeds, ...viewPositionsOf(run).map((view) => viewDelivery(run, view, ctx))];
}

/** Returns the checkpoint and lag of every changefeed that has not ended. Needs no checks, so it works on copies of a run too. */
export function changefeedLags(run: Run): Map<ChangefeedId, TsWithAge> {
  const lags = new Map<ChangefeedId, TsWithAge>();
  for (const id of run.schedule.askedAt.keys()) {
    const ageUs = changefeedLagUs(run, id);
    if (ageUs !== null) lags.set(id, { ts: run.watch.positions.checkpointOf(id), ageUs });
  }
  return lags;
}

export function viewLags(run: Run): Map<string, TsWithAge> {
  return new Map(
    viewPositionsOf(run).map((view) => [view.id, { ts: view.visibleTs, ageUs: viewLagUs(run, view) }]),
  );
}

/**
 * A changefeed's checkpoint lag; null once it has ended. If the lag cannot be computed from PD's clock, returns the time since the
 * checkpoint last moved, which is a lower bound.
 */
export function changefeedLagUs(run: Run, id: ChangefeedId): number | null {
  if (endOf(run, id) !== null) return null;
  const { world, watch, schedule } = run;
  const position = watch.positions.changefeeds.get(id);
  if (position === undefined || physicalMs(position.checkpoint) === 0) {
    // The first checkpoint is the start ts (tiflow: cdc/owner/owner.go).
    const startTs = infoOfChangefeed(id, world)?.startTs;
    const ageUs = world.now - (schedule.askedAt.get(id) ?? 0);
    return typeof startTs === 'number' ? Math.max(ageUs, tsLagUs(pdTimeUs(world), startTs)) : ageUs;
  }
  const checkpointLagUs = tsLagUs(pdTimeUs(world), position.checkpoint);
  return checkpointLagUs < 0 ? world.now - position.movedAt : checkpointLagUs;
}

/** True if a changefeed that has not ended has no checkpoint yet, or its checkpoint has not moved for clearly longer than normal. */
export function isCheckpointOverdue(run: Run, id: ChangefeedId): boolean {
  if (endOf(run, id) !== null) return false;
  const position = run.watch.positions.changefeeds.get(id);
  if (position === undefined || position.checkpoint === TS_ZERO) return true;
  return run.world.now - position.movedAt > usualCheckpointPeriodUs(position) + OVERDUE_US;
}

function endOf({ schedule, watch }: Run, id: ChangefeedId): 'finished' | 'removed' | 'lost' | null {
  if (!schedule.changefeeds.has(id)) return 'removed';
  if (watch.positions.conditions.get(id)?.state === 'finished') return 'finished';
  return schedule.lost ? 'lost' : null;
}

function conditionOf(
  run: Run,
  id: ChangefeedId,
  waitUs: number,
  cause: Cause | null,
): Pick<Delivery, 'state' | keyof typeof NO_STALL> {
  const end = endOf(run, id);
  if (end !== null) return { state: end, ...NO_STALL };
  const { changefeeds, conditions } = run.watch.positions;
  const position = changefeeds.get(id);
  const isWaitOverdue = isOverdue(
    run,
    waitUs,
    position === undefined ? 0 : usualCheckpointPeriodUs(position),
  );
  const condition = conditions.get(id);
  if (condition !== undefined && condition.state !== 'normal' && condition.state !== 'removed') {
    const { state, reason, error, since, restarts } = condition;
    const stall = { sinceMs: since / US_PER_MS, restarts };
    if (isChangefeedErrorState(state)) return { state: 'behind', ...stall, why: error ?? reason };
    if (state !== 'failed') return { state: 'stopped', ...stall, why: reason };
    return { state, ...stall, why: error === null ? reason : ['delivery.gave-up', reason, error] };
  }
  if (cause === null || !isWaitOverdue || !lacksSomething(run, position?.checkpoint ?? TS_ZERO))
    return { state: 'following', ...NO_STALL };
  return { state: 'behind', ...NO_STALL, why: cause.says };
}

function isOverdue({ watch }: Run, lag: number, stepUs: number): boolean {
  return lag > watch.thresholds.lagUs + 2 * stepUs;
}

function lacksSomething({ watch }: Run, upTo: Ts): boolean {
  return upTo < watch.progress.newestWrite;
}

function targetOf({ watch }: Run, id: ChangefeedId): Delivery['target'] {
  const sink = parseSinkUri(watch.sinks.get(id) || DEFAULT_SINK);
  if (!sink.ok) return null;
  return sink.value.kind === 'tikv' ? DOWNSTREAM_CLUSTER_TARGET_ID : (sinkServerOf(sink.value)?.id ?? null);
}

function lostBy(id: ChangefeedId, target: Delivery['target'], caveats: readonly Caveat[]): number {
  const concernsChangefeed = ({ says }: Caveat): boolean => {
    if (says[0] === 'damage.left-behind' || says[0] === 'damage.not-backed-up')
      return target === DOWNSTREAM_CLUSTER_TARGET_ID;
    if (
      says[0] === 'damage.skipped' ||
      says[0] === 'damage.ddl-skipped' ||
      says[0] === 'damage.changes-forgotten' ||
      says[0] === 'damage.never-copied' ||
      says[0] === 'damage.not-carried'
    )
      return says[1] === id;
    return target !== null && isUpstreamWriteLoss(says);
  };
  return sizeOf(caveats.filter(concernsChangefeed));
}

/** The number of acknowledged writes that are missing from the cluster that now serves the application. */
export function lostWriteCount(caveats: readonly Caveat[]): number {
  return sizeOf(caveats.filter(({ says }) => isUpstreamWriteLoss(says)));
}

/** The number of acknowledged writes and changes that are permanently missing anywhere. */
export function lostChangeCount(caveats: readonly Caveat[]): number {
  return sizeOf(caveats.filter(({ kind, unit }) => kind === 'damage' && unit !== 'entries'));
}

function sizeOf(caveats: readonly Caveat[]): number {
  return caveats.reduce((sum, { size }) => sum + size, 0);
}

export function viewPositionsOf({ scenario, world, watch }: Run): readonly ViewPosition[] {
  return scenario.cluster.streaming === undefined ? [] : viewPositions(scenario, world, watch.sinks);
}

function viewLagUs({ world, watch }: Run, { path, ageUs }: ViewPosition): number {
  return ageUs ?? world.now - (watch.positions.viewsDefinedAt.get(path) ?? 0);
}

function viewDelivery(run: Run, view: ViewPosition, ctx: CauseSearchContext): Delivery {
  const { id, ageUs, visibleTs, stepUs } = view;
  const lag = viewLagUs(run, view);
  const entry: Omit<Delivery, 'cause'> = {
    id,
    kind: 'view',
    state: 'following',
    ...NO_STALL,
    lagMs: inMs(lag),
    starting: ageUs === null,
    lacking: null,
    wrong: 0,
    lost: 0,
    target: null,
  };
  const halt = haltOf(run, view);
  const cause = viewWaitCause(view, ctx);
  if (halt !== null) return { ...entry, ...halt, cause };
  const isBehind = cause !== null && isOverdue(run, lag, stepUs) && lacksSomething(run, visibleTs);
  return isBehind ? { ...entry, state: 'behind', why: cause.says, cause } : { ...entry, cause };
}

/** Returns why a materialized view is late or has halted; null if it is on time. */
export function viewWaitCause(view: ViewPosition, ctx: CauseSearchContext): Cause | null {
  const { run } = ctx;
  const halt = haltOf(run, view);
  return halt === null
    ? viewLagCause(view, ctx)
    : stoppedViewCause(halt.why, run.world.now - viewLagUs(run, view));
}

/** Returns why a view will get no more data until an operator acts; null if it will get more. */
function haltOf(run: Run, view: ViewPosition): { state: 'failed' | 'stopped'; why: DeliveryReason } | null {
  const { changefeed } = view;
  if (view.isTruncated)
    return { state: 'failed', why: must(view.heldBy().at(-1), 'why a view is truncated') };
  if (endOf(run, changefeed) === 'removed')
    return { state: 'stopped', why: ['delivery.source-removed', changefeed] };
  return view.canReadSource ? null : { state: 'stopped', why: ['delivery.source-unreadable', changefeed] };
}

function inMs(us: number | null): number | null {
  return us === null ? null : us / US_PER_MS;
}
