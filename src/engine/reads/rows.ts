import { blocksUntilUserActs } from '../../model/cause.ts';
import type { StoreId } from '../../model/ids.ts';
import { encodeRawKey } from '../../model/key.ts';
import type { ReadClientRow, ReadClientsState, SafeTsRow } from '../../model/read-rows.ts';
import { readClientProcess } from '../../model/reads.ts';
import { TS_ZERO } from '../../model/ts.ts';
import type { ResolvedTsHoldReason } from '../../model/words/held.ts';
import { must } from '../../base/assert.ts';
import { slowWriteThresholdUs } from '../../scenario/document/distances.ts';
import type { ReadsWorkload } from '../../scenario/workloads/reads.ts';
import { accountRangeOfReader, firstBankWorkload, readWorkloadsOf } from '../../scenario/workloads/traits.ts';
import type { World } from '../../sim/world.ts';
import { accountKey } from '../../systems/client/workloads/bank.ts';
import { causeOfObstacle } from '../causes/wait-obstacle.ts';
import { CauseSearchContext } from '../causes/search-context.ts';
import { pdRequestObstacle } from '../causes/pd.ts';
import { safeTsObstacle } from '../causes/resolved-ts.ts';
import type { Run } from '../run/run.ts';
import { tsLagUs, pdTimeUs } from '../run/monitors.ts';
import { storeIds, storeOf, storeProcess } from '../servers/stores.ts';
import { readerActor } from './readers.ts';

/** The read clients and the replicas' safe timestamps, for a snapshot of the run. */
export function readClientsStateOf(run: Run, ctx = new CauseSearchContext(run)): ReadClientsState {
  return {
    readers: readWorkloadsOf(run.scenario).map((spec) => withGivingUp(readClientRowOf(spec, run), run, ctx)),
    replicas: safeTsRows(run, ctx),
    roundUs: run.scenario.config.reads.advanceTsIntervalUs,
  };
}

function withGivingUp(row: ReadClientRow, { scenario, world }: Run, ctx: CauseSearchContext): ReadClientRow {
  const { oracle, pdMember } = readerActor(world.process(row.process));
  const obstacle = pdRequestObstacle(row.process, pdMember, ctx);
  if (obstacle === null || !blocksUntilUserActs(causeOfObstacle(obstacle, world.now))) return row;
  return {
    ...row,
    givesUpAt: Math.max(0, Math.floor(oracle.trustedUntil(scenario.config.reads.gcNoticeUs))),
  };
}

export function readClientRowOf(spec: ReadsWorkload, { scenario, world }: Run): ReadClientRow {
  const process = world.process(readClientProcess(spec.id));
  const { reads, recent, tally, oracle } = readerActor(process);
  const { replicaRead, stalenessUs, bounded } = reads.policy;
  const { firstAccount, accounts } = accountRangeOfReader(
    spec,
    must(firstBankWorkload(scenario), 'a bank for the readers'),
  );
  const startsAt = Math.max(spec.startAtUs, reads.isTooEarly(world.now) ? stalenessUs : 0);
  const isDown = process.health === 'down';
  const hasEnded = spec.endAtUs > 0 && world.now >= spec.endAtUs;
  const isIdle = isDown || (tally.waiting === 0 && (hasEnded || startsAt > world.now));
  return {
    id: spec.id,
    process: process.id,
    az: process.zone,
    replicaRead,
    stalenessUs,
    bounded,
    firstKey: encodeRawKey(accountKey(firstAccount)),
    lastKey: encodeRawKey(accountKey(firstAccount + accounts - 1)),
    gcSafePoint: oracle.gcSafePoint,
    startsAt: startsAt > world.now ? startsAt : null,
    silentSince: isIdle ? null : tally.outageSinceUs,
    open: isDown ? null : recent.oldestOpen,
    ended: recent.ended,
  };
}

/** Returns a store's replicas, each with what the store knows of its safe ts; empty if the store is down. */
export function replicaSafeTsOf(store: StoreId, world: World) {
  if (world.process(storeProcess(store, world)).health === 'down') return [];
  return storeOf(world, store).replicaReads?.status(world.now) ?? [];
}

/**
 * Returns each replica's safe ts and what holds it back. A follower that has its leader's newest safe ts is held back by whatever holds the
 * leader.
 */
export function safeTsRows(run: Run, ctx = new CauseSearchContext(run)): SafeTsRow[] {
  const { scenario, world } = run;
  const replicas = storeIds(world).flatMap((store) =>
    replicaSafeTsOf(store, world).map((each) => ({ ...each, store })),
  );
  // If two replicas claim to lead, keep the one with the newer safe ts: a former leader may not know yet that it was replaced.
  const leaders = new Map(
    replicas
      .filter(({ isLeader }) => isLeader)
      .sort((a, b) => a.ts - b.ts)
      .map((each) => [each.region.id, each]),
  );
  const nowUs = pdTimeUs(world);
  const advanceIntervalUs = scenario.config.reads.advanceTsIntervalUs;
  return replicas.map(({ region, store, ts, isLeader, heldBy: own }) => {
    // A follower gets each safe ts a round after its leader.
    const keepsUp =
      ts !== TS_ZERO &&
      tsLagUs(nowUs, ts) <= (isLeader ? 1 : 2) * advanceIntervalUs + slowWriteThresholdUs(scenario);
    const leader = leaders.get(region.id);
    const inheritedReason = (): ResolvedTsHoldReason | null => {
      if (leader === undefined) return ['held.no-leader'];
      return leader.ts > ts ? ['held.no-word-from-leader'] : leader.heldBy;
    };
    const heldBy = keepsUp ? null : (own ?? inheritedReason());
    const newestRegion =
      heldBy === null || ts === TS_ZERO ? undefined : ctx.regions('upstream').find(region.startKey)?.region;
    const cause =
      newestRegion === undefined
        ? null
        : causeOfObstacle(
            safeTsObstacle(storeProcess(store, world), newestRegion, ctx),
            world.now - ctx.ageUs(ts),
          );
    return { region: region.id, store, ts, heldBy, cause };
  });
}
