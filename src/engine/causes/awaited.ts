import { unreachable } from '../../base/assert.ts';
import type { AwaitedReply } from '../../model/awaited.ts';
import { waitNeedsUserAction } from '../../model/cause.ts';
import type { ClusterName, ProcessId, RegionId } from '../../model/ids.ts';
import { encodeRawKey } from '../../model/key.ts';
import { isReadClient } from '../../model/reads.ts';
import type { Region } from '../../model/region.ts';
import type { SimTime } from '../../model/time.ts';
import type { Ts } from '../../model/ts.ts';
import { isCommitting } from '../../model/txn.ts';
import type { LockWaitRow, OpenTxn } from '../../model/txn.ts';
import { STORAGE_LANE } from '../../systems/tikv/index.ts';
import { readerActor } from '../reads/readers.ts';
import { clientActor, clientProcesses } from '../servers/clients.ts';
import { isStore, storeActor, storeProcess } from '../servers/stores.ts';
import { lockWaitsAtStores } from '../servers/transactions.ts';
import {
  withExpectedRecovery,
  createObstacle,
  worstObstacle,
  keepIfLateOrBlocking,
  mildestObstacle,
  prependCauseLink,
  OBSTACLE_WEIGHT_US,
  routineWorkObstacle,
} from './wait-obstacle.ts';
import type { WaitObstacle, MaybeObstacle } from './wait-obstacle.ts';
import {
  roundTripObstacle,
  diskObstacle,
  processObstacle,
  refusalObstacle,
  workerObstacle,
} from './obstacles.ts';
import { pdRequestObstacle } from './pd.ts';
import type { CauseSearchContext } from './search-context.ts';
import {
  applyObstacle,
  mergeObstacle,
  staleEpochObstacle,
  requestObstacle,
  writeObstacle,
  regionLeadership,
} from './region.ts';

/** The most locks followed through transactions that wait for each other, since a person has to read the chain. */
const LOCKS_MAX = 4;

/** The start timestamps of the transactions whose locks the search for a cause has followed so far. */
type Holders = readonly Ts[];

/** Returns what most delays the replies that `asker` awaits; null if nothing does. */
export function awaitedRepliesObstacle(
  asker: ProcessId,
  all: readonly AwaitedReply[],
  ctx: CauseSearchContext,
  locks: Holders = [],
): MaybeObstacle {
  return worstObstacle(...all.map((each) => ofOne(asker, each, ctx, locks)));
}

function ofOne(
  asker: ProcessId,
  awaited: AwaitedReply,
  ctx: CauseSearchContext,
  locks: Holders,
): MaybeObstacle {
  switch (awaited.on) {
    case 'pd':
      return worstObstacle(
        pdRequestObstacle(asker, awaited.member, ctx),
        awaited.isBackingOff ? backoff(asker) : null,
      );
    case 'region':
      return ofCall(asker, awaited, ctx);
    case 'lock':
      return lockObstacle(awaited.key, awaited.startTs, ctx, locks) ?? backoff(asker);
    case 'grant':
      return worstObstacle(
        ...lockWaitsOf(ctx)
          .filter(({ startTs }) => startTs === awaited.startTs)
          .map(({ key, holderTs }) => lockObstacle(key, holderTs, ctx, locks)),
      );
    case 'target':
      return ofTarget(asker, awaited, ctx);
    default:
      return unreachable(awaited);
  }
}

function lockWaitsOf(ctx: CauseSearchContext): readonly LockWaitRow[] {
  return ctx.once('lock waits', () => lockWaitsAtStores(ctx.world));
}

function backoff(asker: ProcessId): WaitObstacle {
  return { ...routineWorkObstacle(['cause.backoff', asker], [asker]), end: 'retry' };
}

function ofCall(
  asker: ProcessId,
  { key, pd, store, region: routed, isRead }: Extract<AwaitedReply, { on: 'region' }>,
  ctx: CauseSearchContext,
): MaybeObstacle {
  const region = ctx.regions(ctx.world.process(pd).cluster).find(key)?.region;
  const backoffObstacle = store === null ? backoff(asker) : null;
  if (region === undefined) return backoffObstacle;
  // A read needs no disk, but waits for entries that are committed and not yet applied.
  const atLeader = (leader: ProcessId) =>
    isRead
      ? worstObstacle(applyObstacle(leader, region.id, ctx), mergeObstacle(leader, region.id, ctx))
      : ofWritingOnce(leader, region, ctx);
  const { leader } = regionLeadership(region, ctx);
  const obstacle =
    isRead && leader !== null && mayReadFollowers(asker, ctx)
      ? ofReplicaRead(asker, store, leader, region, ctx)
      : requestObstacle(asker, store, region, ctx, atLeader);
  // A former leader rejects a write only once its storage worker reaches it.
  const queueObstacle = isRead || store === null ? null : workerObstacle(store, STORAGE_LANE, routed, ctx);
  const routingObstacle = withExpectedRecovery(
    'timeout',
    worstObstacle(staleEpochObstacle(store, routed, ctx), queueObstacle),
  );
  return prependCauseLink(
    ['via.region', region.id],
    worstObstacle(obstacle, routingObstacle, backoffObstacle),
  );
}

function mayReadFollowers(client: ProcessId, { world }: CauseSearchContext): boolean {
  const policy = isReadClient(client) ? readerActor(world.process(client)).reads.policy : null;
  return policy !== null && (policy.replicaRead !== 'leader' || policy.stalenessUs > 0);
}

/**
 * Returns what delays a follower read. A follower asks its leader for a read index, and applies up to it. After a timeout the reader tries
 * another replica.
 */
function ofReplicaRead(
  reader: ProcessId,
  store: ProcessId | null,
  leader: ProcessId,
  { id, peers }: Region,
  ctx: CauseSearchContext,
): MaybeObstacle {
  const ofReplica = (each: ProcessId) =>
    worstObstacle(
      roundTripObstacle(reader, each, ctx),
      roundTripObstacle(each, leader, ctx),
      applyObstacle(each, id, ctx),
    );
  const mildestOfReplicas = mildestObstacle(
    peers.map(({ storeId }) => ofReplica(storeProcess(storeId, ctx.world))),
  );
  if (store === null) return mildestOfReplicas;
  const isBehind = appliedAt(store, id, ctx) < appliedAt(leader, id, ctx);
  return worstObstacle(
    withExpectedRecovery('timeout', ofReplica(store)),
    mildestOfReplicas,
    isBehind ? routineWorkObstacle(['cause.applying', store, id], [store]) : null,
  );
}

function appliedAt(store: ProcessId, region: RegionId, { world }: CauseSearchContext): number {
  return storeActor(world.process(store)).replica(region)?.appliedIndex ?? 0;
}

/** Returns what keeps the transaction that holds a lock from ending; null if no Region leader has the lock. */
export function lockObstacle(
  key: string,
  startTs: Ts,
  ctx: CauseSearchContext,
  locks: Holders = [],
): MaybeObstacle {
  return ctx.once(`lock ${startTs} ${locks.join()} ${key}`, () => followLock(key, startTs, ctx, locks));
}

function followLock(key: string, startTs: Ts, ctx: CauseSearchContext, locks: Holders): MaybeObstacle {
  const { world } = ctx;
  for (const process of world.allProcesses()) {
    const leaderLock =
      isStore(process) && process.health !== 'down' ? storeActor(process).lockIfLeader(key) : null;
    if (leaderLock?.lock.startTs !== startTs) continue;
    const since = Math.max(0, world.now - ctx.ageUs(startTs));
    const abandonedLock = createObstacle(['cause.lock-abandoned', key], [process.id], {
      since,
      end: 'lock-ttl',
    });
    // Ending the transaction needs the Regions of both this lock and its primary.
    const regions = [encodeRawKey(key), leaderLock.lock.primary].map((each) =>
      ofWritingKey(each, process.cluster, ctx),
    );
    const obstacle = worstObstacle(ofHolder(key, startTs, since, ctx, locks) ?? abandonedLock, ...regions);
    return prependCauseLink(
      ['via.lock', key, leaderLock.region, storeActor(process).storeId, since],
      obstacle,
    );
  }
  return null;
}

function ofWritingKey(key: string, cluster: ClusterName, ctx: CauseSearchContext): MaybeObstacle {
  const region = ctx.regions(cluster).find(key)?.region;
  if (region === undefined) return null;
  const { leader, lost } = regionLeadership(region, ctx);
  return leader === null ? lost : ofWritingOnce(leader, region, ctx);
}

function ofWritingOnce(leader: ProcessId, region: Region, ctx: CauseSearchContext): MaybeObstacle {
  return ctx.once(`writing ${leader} ${region.id}`, () => writeObstacle(leader, region, ctx));
}

/**
 * Returns what delays the transaction that holds a lock; null if no client runs it any more. Other transactions end a stuck one once its
 * locks have expired.
 */
function ofHolder(
  key: string,
  startTs: Ts,
  since: SimTime,
  ctx: CauseSearchContext,
  locks: Holders,
): MaybeObstacle {
  for (const process of clientProcesses(ctx.world)) {
    const { id } = process;
    const client = clientActor(process);
    const awaitedReplies = client.awaitedByTransaction(startTs);
    if (awaitedReplies === null) continue;
    if (locks.includes(startTs)) return createObstacle(['cause.deadlock', key], [id], { end: 'timeout' });
    const stuckObstacle =
      processObstacle(id, ctx) ??
      (locks.length < LOCKS_MAX
        ? awaitedRepliesObstacle(id, awaitedReplies, ctx, [...locks, startTs])
        : null);
    // A transaction that only waits for another keeps its locks alive with heartbeats, so they do not expire.
    const expiryObstacle =
      stuckObstacle !== null && waitNeedsUserAction(stuckObstacle) && stuckObstacle.end !== 'commit'
        ? withExpectedRecovery('lock-ttl', stuckObstacle)
        : stuckObstacle;
    const txn = client.transaction(startTs);
    return worstObstacle(
      expiryObstacle?.end === 'commit' ? expiryObstacle : null,
      heldBy(txn, key, id, since),
      expiryObstacle,
    );
  }
  return null;
}

/**
 * Describes a held lock as the obstacle of a wait. A workload's transaction holds its locks for milliseconds and counts as normal work, but
 * one that a user began with `txnBegin` is a root cause.
 */
function heldBy(txn: OpenTxn | null, key: string, client: ProcessId, since: SimTime): WaitObstacle {
  const name = txn?.name ?? null;
  if (txn === null || name === null)
    return createObstacle(['cause.lock-held', key, client], [client], {
      since,
      weightUs: OBSTACLE_WEIGHT_US.work,
    });
  if (txn.phase === 'idle')
    return createObstacle(['cause.txn-idle', name, key], [client], { since, end: 'commit' });
  return createObstacle(
    isCommitting(txn) ? ['cause.txn-commits', name, txn.keys] : ['cause.txn-holds', name, key],
    [client],
    { since },
  );
}

function ofTarget(
  asker: ProcessId,
  { server, error, retryAt }: Extract<AwaitedReply, { on: 'target' }>,
  ctx: CauseSearchContext,
): MaybeObstacle {
  const pathObstacle = serverObstacle(asker, server, ctx);
  if (error?.[0] === 'sink.error') {
    const refusal = refusalObstacle(server, error[1], retryAt, ctx);
    return worstObstacle(pathObstacle, keepIfLateOrBlocking(retryAt !== null, refusal));
  }
  return worstObstacle(
    pathObstacle,
    retryAt === null
      ? null
      : createObstacle(['cause.sink-backoff', asker, server], [asker], { end: 'retry', endsAt: retryAt }),
  );
}

/** Returns what keeps `asker` from writing to a server with one disk. */
export function serverObstacle(asker: ProcessId, server: ProcessId, ctx: CauseSearchContext): MaybeObstacle {
  return worstObstacle(roundTripObstacle(asker, server, ctx), diskObstacle(server, ctx));
}
