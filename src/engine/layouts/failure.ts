import type { Result } from '../../base/result.ts';
import { fail, ok } from '../../base/result.ts';
import type { Action } from '../../model/command.ts';
import type { Frame } from '../../model/frame.ts';
import { parseStoreId } from '../../model/ids.ts';
import type { RegionId, StoreId } from '../../model/ids.ts';
import { LAYOUT_FAILURE_AT, LAYOUT_OBSERVED_UNTIL } from '../../model/layouts.ts';
import type { FailureRunResult, OperatorRemedy } from '../../model/layouts.ts';
import { isDeliveryStuck } from '../../model/outcome.ts';
import type { Outcome } from '../../model/outcome.ts';
import { US_PER_MS, US_PER_S } from '../../model/time.ts';
import { english } from '../../model/words/index.ts';
import { formatStatement } from '../../model/words/statement.ts';
import { formatAction, formatTimedCommand } from '../../scenario/actions/index.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import { failureActionsOf } from '../../scenario/layouts/failures.ts';
import type { LayoutFailure } from '../../scenario/layouts/failures.ts';
import { regionCount } from '../../scenario/layouts/layout.ts';
import { scenarioWithLoad } from '../../scenario/layouts/runs.ts';
import type { LayoutJob } from '../../scenario/layouts/runs.ts';
import type { Engine } from '../api.ts';
import { createEngine } from '../engine.ts';
import { AckedWrites } from './acked-writes.ts';
import { regionIdsOf, storeSpecOf } from '../../scenario/document/ids.ts';

/** A failure counts as needing an operator if, at the end of the run, some Region has accepted no write for this long. */
const NEEDS_OPERATOR_AFTER_US = 20 * US_PER_S;
const SETTLED_US = 10 * US_PER_S;
/** How long an operator's remedy may take (`REMEDY_TIMEOUT_US`), and how long the run continues once writes are back (`AFTER_STEP_US`). */
const REMEDY_TIMEOUT_US = 60 * US_PER_S;
const AFTER_STEP_US = 5 * US_PER_S;

/**
 * Plays one failure of a layout: runs it healthy, injects the failure, and observes. If writes do not come back, it plays the operator's
 * remedy, if the model has one.
 */
export function simulateLayoutFailure(
  job: LayoutJob,
  failure: LayoutFailure,
): Result<{ run: FailureRunResult; outcome: Outcome }> {
  const engineResult = createEngine(
    scenarioWithLoad(job, failure.from, LAYOUT_OBSERVED_UNTIL + REMEDY_TIMEOUT_US),
    {
      history: false,
    },
  );
  if (!engineResult.ok) return engineResult;
  const engine = engineResult.value;
  const writes = new AckedWrites(engine.doc);
  engine.observe({ onRecord: (record) => writes.note(record) });
  engine.expectCommands(true);
  engine.advance(LAYOUT_FAILURE_AT);
  const moved = whyPlacementDiffers(job.layout, engine.frame());
  if (moved !== null) return fail(moved);
  for (const action of failureActionsOf(job.layout, failure, engine.frame())) {
    const actionResult = engine.act(action);
    // Killing an empty zone is refused, but the zone counts as lost all the same.
    if (!actionResult.ok && action.do !== 'killAz')
      return fail(`${formatAction(action)}: ${formatStatement(actionResult.error, english)}`);
  }
  engine.advance(LAYOUT_OBSERVED_UNTIL);
  const frame = engine.frame();
  const { outcome, latency } = engine.report();
  // An operator is also needed if PD has lost its majority, even while writes succeed: cached timestamps can keep a light RawKV load going
  // for longer than the run is observed.
  const needsPerson =
    writes.allServedAfter(LAYOUT_OBSERVED_UNTIL - NEEDS_OPERATOR_AFTER_US) === null || !hasPdMajority(frame);
  const remedy = needsPerson ? remedyFor(frame) : null;
  const stopped = stoppedRegionsOf(job.layout, writes, remedy === null ? outcome : null);
  const answeredCount = writes.count;
  const step = playStep(engine, stepFor(remedy, frame), writes);
  const end = step === null ? { outcome, recovery: frame.recovery } : engine.report();
  const worstDelivery = outcome.delivery.find(isDeliveryStuck) ?? outcome.delivery[0];
  const run: FailureRunResult = {
    is: 'failure',
    commands: engine.doc.commands.map(({ at, ...action }) => formatTimedCommand({ at, action })),
    untilMs: engine.at / US_PER_MS,
    violated: end.outcome.safety.violated,
    remedy,
    withoutServiceMs: remedy === null ? Math.round(outcome.service.withoutServiceMs) : null,
    ...stopped,
    writeMsBefore: writes.medianMs(LAYOUT_FAILURE_AT / 2, LAYOUT_FAILURE_AT),
    writeMsAfter:
      remedy === null ? writes.medianMs(LAYOUT_OBSERVED_UNTIL - SETTLED_US, LAYOUT_OBSERVED_UNTIL) : null,
    slowestMsBefore: writes.slowestMs(LAYOUT_FAILURE_AT / 2, LAYOUT_FAILURE_AT),
    slowestMsAfter:
      remedy === null ? writes.slowestMs(LAYOUT_OBSERVED_UNTIL - SETTLED_US, LAYOUT_OBSERVED_UNTIL) : null,
    lostWrites: remedy === 'start-over' ? answeredCount : lostWrites(end.outcome, frame, step),
    lostMs: end.recovery === null ? null : Math.round(end.recovery.rpoMs),
    step,
    standby:
      worstDelivery === undefined
        ? null
        : {
            state: worstDelivery.state,
            peakLagMs: Math.round(Math.max(latency.checkpointLag?.maxMs ?? 0, worstDelivery.lagMs ?? 0)),
          },
    ...leadersIn(frame),
    curve: writes.curve(LAYOUT_OBSERVED_UNTIL),
    gaps: gapsOf(outcome),
  };
  return ok({ run, outcome });
}

/**
 * Counts the Regions that a failure stopped: those with an outage in `recovered` if the run recovered by itself, and otherwise those that
 * still serve no writes.
 */
function stoppedRegionsOf(
  layout: ScenarioDoc,
  writes: AckedWrites,
  recovered: Outcome | null,
): Pick<FailureRunResult, 'stoppedRegions' | 'regions' | 'stoppedRealIds'> {
  const regions = regionCount(layout);
  const served = writes.regionsServedAfter(LAYOUT_OBSERVED_UNTIL - NEEDS_OPERATOR_AFTER_US);
  const realIds = layout.cluster.regions?.flatMap(({ realId }, i) => (served.has(i) ? [] : (realId ?? [])));
  return {
    stoppedRegions: recovered === null ? regions - served.size : regionsWithGap(recovered, regions),
    regions,
    ...(realIds && { stoppedRealIds: [...new Set(realIds)] }),
  };
}

/** Says how a run's Regions differ from those of an imported layout, or returns null. A verdict on other Regions could be a false all-clear. */
function whyPlacementDiffers({ cluster }: ScenarioDoc, { regions, peers }: Frame): string | null {
  if (cluster.regions === undefined) return null;
  for (const [i, { voters, realId }] of cluster.regions.entries()) {
    const id = regionIdsOf(cluster)[i];
    const now = peers.filter(({ region, learner }) => region === id && !learner);
    if (now.length !== voters.length || now.some(({ store }) => !voters.includes(store)))
      return `Region ${realId ?? id} is no longer where it was pasted when the failure comes`;
  }
  const count = regions.filter((region) => region.cluster === 'upstream').length;
  return count === cluster.regions.length
    ? null
    : `its ${cluster.regions.length} Regions have become ${count} when the failure comes`;
}

function remedyFor(frame: Frame): OperatorRemedy {
  if (frame.recovery !== null) return 'switch';
  if (
    frame.regions.some(
      ({ cluster, id }) => cluster === 'upstream' && replicasOf(frame, id).every(({ isUp }) => !isUp),
    )
  )
    return 'start-over';
  if (!hasPdMajority(frame)) return 'rebuild-pd';
  if (!hasMajorities(frame)) return 'remove-failed-stores';
  return frame.faults.some(({ fault }) => fault === 'cut-link') ? 'mend-link' : 'investigate';
}

function replicasOf({ peers, stores }: Frame, region: RegionId) {
  const isUp = (store: StoreId) => stores.some(({ id, health }) => id === store && health === 'up');
  return peers.flatMap((peer) =>
    peer.region === region ? [{ isVoter: !peer.learner, isUp: isUp(peer.store) }] : [],
  );
}

function hasMajorities(frame: Frame): boolean {
  return frame.regions.every(({ cluster, id }) => {
    const voters = replicasOf(frame, id).filter(({ isVoter }) => isVoter);
    return cluster !== 'upstream' || 2 * voters.filter(({ isUp }) => isUp).length > voters.length;
  });
}

/**
 * True if PD can serve. With several PD members and etcd as a separate process, that takes etcd and any one member; otherwise a majority of
 * members.
 */
function hasPdMajority({ processes }: Frame): boolean {
  const upstreamOfKind = (kind: string) =>
    processes.filter((each) => each.kind === kind && each.cluster === 'upstream');
  const countRunning = (kind: string) => upstreamOfKind(kind).filter(({ health }) => health === 'up').length;
  const needsEtcd = upstreamOfKind('etcd').length > 0 && upstreamOfKind('pd').length > 1;
  return needsEtcd
    ? countRunning('etcd') > 0 && countRunning('pd') > 0
    : 2 * countRunning('pd') > upstreamOfKind('pd').length;
}

/** Returns the action that carries out a remedy; null if there is none. The model cannot rebuild PD, nor switch clusters without a redo log. */
function stepFor(remedy: OperatorRemedy | null, { stores }: Frame): Action | null {
  if (remedy === 'switch') return { do: 'recover', way: 'redo' };
  if (remedy !== 'remove-failed-stores') return null;
  const failedStores = stores.filter(({ cluster, health }) => cluster === 'upstream' && health === 'down');
  return { do: 'removeFailedStores', stores: failedStores.map(({ id }) => id).join() };
}

/** Removes from an unsafe recovery the dummy stores that hold an imported cluster's silent replicas, which the real cluster lacks. */
function withoutStandIns(action: Action, { cluster }: ScenarioDoc): Action {
  if (action.do !== 'removeFailedStores' || cluster.firstNewIds === undefined) return action;
  const stores = action.stores.split(',').filter((id) => {
    const { realId, down } = storeSpecOf(cluster, parseStoreId(id)) ?? {};
    return realId !== undefined || down !== true;
  });
  return { ...action, stores: stores.join() };
}

function playStep(engine: Engine, action: Action | null, writes: AckedWrites): FailureRunResult['step'] {
  if (action === null || engine.impossible(action) !== null) return null;
  engine.act(action);
  const servedAt = () => {
    const { recovery } = engine.frame();
    if (recovery === null) return writes.allServedAfter(LAYOUT_OBSERVED_UNTIL);
    return recovery.rtoMs === null ? null : (recovery.disasterAtMs + recovery.rtoMs) * US_PER_MS;
  };
  while (!engine.ended && servedAt() === null) engine.advance(engine.at + US_PER_S);
  const at = servedAt();
  engine.advance(Math.min(engine.at + AFTER_STEP_US, LAYOUT_OBSERVED_UNTIL + REMEDY_TIMEOUT_US));
  return {
    commands: [formatAction(withoutStandIns(action, engine.doc))],
    writesAfterMs: at === null ? null : Math.round((at - LAYOUT_OBSERVED_UNTIL) / US_PER_MS),
  };
}

/** The number of lost writes; null while unknown. What Regions without a majority have lost is known only once they are recovered. */
function lostWrites({ service }: Outcome, frame: Frame, step: FailureRunResult['step']): number | null {
  const isKnown = frame.recovery !== null || hasMajorities(frame) || (step?.writesAfterMs ?? null) !== null;
  return isKnown ? service.lost : null;
}

function leadersIn({ pd, processes, stores }: Frame): Pick<FailureRunResult, 'pdZone' | 'leaderZones'> {
  const isLeader = (process: string) =>
    pd.some((row) => row.process === process && row.leader && row.cluster === 'upstream');
  const leaderStores = stores.filter(({ cluster, leaders }) => cluster === 'upstream' && leaders > 0);
  return {
    pdZone: processes.find(({ id, health }) => health === 'up' && isLeader(id))?.az ?? null,
    leaderZones: [...new Set(leaderStores.map(({ az }) => az))],
  };
}

function regionsWithGap({ service: { gaps } }: Outcome, all: number): number {
  if (gaps.some(({ regions }) => regions.length === 0)) return all;
  return Math.min(all, new Set(gaps.flatMap(({ regions }) => regions)).size);
}

/** Returns the gaps in service, with overlapping gaps merged. */
function gapsOf({ service }: Outcome): FailureRunResult['gaps'] {
  const mergedIntervals: [number, number | null][] = [];
  for (const { fromMs, untilMs } of service.gaps.toSorted((a, b) => a.fromMs - b.fromMs)) {
    const until = untilMs === null ? null : Math.round(untilMs);
    const last = mergedIntervals.at(-1);
    if (last === undefined || fromMs > (last[1] ?? Infinity))
      mergedIntervals.push([Math.round(fromMs), until]);
    else last[1] = last[1] === null || until === null ? null : Math.max(last[1], until);
  }
  return mergedIntervals;
}
