import type { RegionRow } from '../../model/frame.ts';
import type { ProcessId, StoreId } from '../../model/ids.ts';
import { decodeRawKey } from '../../model/key.ts';
import { US_PER_MS } from '../../model/time.ts';
import type { Ts } from '../../model/ts.ts';
import { physicalMs } from '../../model/ts.ts';
import type { QuorumRoundRow, TimerRow } from '../../model/waits.ts';
import { LONG_WAIT_US } from '../../model/waits.ts';
import type { Process } from '../../sim/process.ts';
import type { World } from '../../sim/world.ts';
import type { Lease } from '../../systems/etcd/leases.ts';
import type { StoreActor } from '../../systems/tikv/index.ts';
import type { Run } from '../run/run.ts';
import { pdTimeUs } from '../run/monitors.ts';
import { captureActor } from '../servers/captures.ts';
import { etcdLeases } from '../servers/etcd.ts';
import { pdLeader, pdOf } from '../servers/pd.ts';
import { isStore, storeActor } from '../servers/stores.ts';

/** Returns the timers and quorum rounds that the cluster waits for at this moment (`model/waits.ts`). */
export function pendingTimersAndQuorums(
  run: Run,
  regions: readonly RegionRow[],
): { timers: TimerRow[]; rounds: QuorumRoundRow[] } {
  const { world } = run;
  const stores = [...world.allProcesses()].filter(isStore);
  const actors = new Map<StoreId, StoreActor>(stores.map(storeActor).map((actor) => [actor.storeId, actor]));
  const runningStores = stores.filter(({ health }) => health !== 'down');
  return {
    timers: [
      ...runningStores.flatMap((store) => storeActor(store).timers(world.now)),
      ...sessionTimers(world),
      ...downTimers(run, stores),
      ...lockTimers(run, regions, runningStores),
    ],
    rounds: runningStores.flatMap((store) => storeActor(store).rounds(actors, world.now)),
  };
}

/**
 * Returns the lease timers of etcd sessions. Each session has one timer at etcd and one at its holder. Both are shown once either has
 * missed a renewal, since what matters is which expires first.
 */
function sessionTimers(world: World): TimerRow[] {
  const etcd = etcdLeases(world);
  const leasesByOwner = new Map<ProcessId, Lease>(etcd.leases.map((lease) => [lease.owner, lease]));
  const rows: TimerRow[] = [];
  for (const [of, { id, ttlUs, expiresAtUs }] of leasesByOwner) {
    const leaseEndTimes = new Map<ProcessId, number>();
    if (etcd.counter !== null) leaseEndTimes.set(etcd.counter, expiresAtUs);
    // If one process leads both PD and etcd, show its own deadline as the lease holder instead of etcd's, because its own ends first.
    const ownUs = ownEndUs(world, of, id);
    if (ownUs !== null) leaseEndTimes.set(of, ownUs);
    // Holders renew their lease after a third of the TTL.
    const healthyEndMinUs = world.now + (ttlUs * 2) / 3 - LONG_WAIT_US;
    if ([...leaseEndTimes.values()].every((endUs) => endUs >= healthyEndMinUs)) continue;
    for (const [owner, endUs] of leaseEndTimes) {
      const remainingUs = Math.max(0, endUs - world.now);
      rows.push({
        what: 'session',
        owner,
        of,
        region: 0,
        leftUs: remainingUs,
        fullUs: Math.max(ttlUs, remainingUs),
      });
    }
  }
  return rows;
}

/** Returns the two waits before PD replaces a silent store's replicas, one at a time: until it is Down, then until its peers are reported. */
function downTimers({ world, scenario }: Run, stores: readonly Process[]): TimerRow[] {
  const owner = pdLeader(world);
  const pd = pdOf(world, owner);
  if (world.process(owner).health !== 'up' || !pd.serving) return [];
  const { maxPeerDownUs } = scenario.config.store;
  const upstreamStores = stores.filter(({ cluster }) => cluster === 'upstream');
  return upstreamStores.flatMap((store): TimerRow[] => {
    const { storeId } = storeActor(store);
    const place = { owner, of: store.id, region: 0 } as const;
    const timer = pd.state.downTimerOf(storeId, world.now);
    if (timer !== null) return [{ what: 'store-down', ...place, ...timer, floorUs: maxPeerDownUs }];
    if (!pd.state.needsDownPeerReports(storeId, world.now)) return [];
    const waitsUs = upstreamStores
      .filter(({ health }) => health === 'up')
      .flatMap((other) => storeActor(other).untilReportedDownUs(storeId, world.now) ?? []);
    if (waitsUs.length === 0) return [];
    const leftUs = Math.max(...waitsUs);
    return [{ what: 'peer-down', ...place, leftUs, fullUs: Math.max(maxPeerDownUs, leftUs) }];
  });
}

/** When a lease ends according to its holder; null if the holder is down or has given the lease up. */
function ownEndUs(world: World, holder: ProcessId, lease: number): number | null {
  const process = world.process(holder);
  if (process.health === 'down') return null;
  if (process.kind === 'capture') return captureActor(process).leaseEndUs(lease);
  return process.kind === 'pd' ? pdOf(world, holder).leaseEndUs(lease) : null;
}

/** Returns the TTL timers of the locks that block a client or hold a resolved ts back, once their transactions are `LONG_WAIT_US` old. */
function lockTimers(
  { world, watch }: Run,
  regions: readonly RegionRow[],
  stores: readonly Process[],
): TimerRow[] {
  const awaitedLocks = new Map<string, Ts>(watch.blocked.map(({ key, lockTs }) => [key, lockTs]));
  for (const { heldBy } of regions)
    if (heldBy?.[0] === 'held.transaction-lock' && awaitedLocks.size < 32)
      awaitedLocks.set(heldBy[2], heldBy[1]);
  const findLock = (key: string, startTs: Ts) => {
    for (const store of stores) {
      const leaderLock = storeActor(store).lockIfLeader(key);
      if (leaderLock?.lock.startTs === startTs) return { owner: store.id, ...leaderLock };
    }
    return null;
  };
  const rows: TimerRow[] = [];
  for (const [of, startTs] of awaitedLocks) {
    const ageUs = Math.floor(pdTimeUs(world)) - physicalMs(startTs) * US_PER_MS;
    const foundLock = ageUs < LONG_WAIT_US ? null : findLock(of, startTs);
    if (foundLock === null) continue;
    const { owner, region, lock } = foundLock;
    // Use the TTL of the primary lock, the only one that a live client extends.
    const lockTtlUs = (findLock(decodeRawKey(lock.primary), startTs)?.lock ?? lock).ttlMs * US_PER_MS;
    rows.push({ what: 'lock', owner, of, region, leftUs: Math.max(0, lockTtlUs - ageUs), fullUs: lockTtlUs });
  }
  return rows;
}
