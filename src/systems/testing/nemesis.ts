import { Rng } from '../../base/rng.ts';
import { createChecks } from '../../checks/index.ts';
import type { Check, Violation } from '../../checks/index.ts';
import { asStoreId } from '../../model/ids.ts';
import type { Region } from '../../model/region.ts';
import type { Order } from '../pd/msg.ts';
import { counter, MiniCluster } from './mini-cluster.ts';
import type { MiniOptions } from './mini-cluster.ts';

export interface NemesisResult {
  readonly cluster: MiniCluster;
  readonly violations: readonly Violation[];
  readonly checks: readonly Check[];
}

/**
 * Runs a cluster under load with random splits, merges, leader transfers, crashes and link cuts, and with replica changes if `changesReplicas`. The
 * checks observe every trace record. Then all faults are healed, and the workload must finish.
 */
export function runNemesis(seed: number, options: MiniOptions = {}, changesReplicas = false): NemesisResult {
  const stores = options.stores ?? 3;
  const rng = Rng.fromSeed(seed).fork('nemesis');
  const cluster = new MiniCluster({
    seed,
    splitKeys: ['h', 'q'],
    workloads: [{ ...counter(8, 60), thinkUs: 30_000 }],
    ...options,
  });
  const violations: Violation[] = [];
  const checks = createChecks();
  cluster.world.observe({
    onRecord: (record) => {
      for (const check of checks) check.observe(record, (violation) => violations.push(violation));
    },
  });
  const { world } = cluster;
  const downProcesses = new Set<string>();
  cluster.run(1.2);
  for (let step = 0; step < 40; step++) {
    world.external(() => {
      const diceRoll = rng.below(changesReplicas ? 16 : 10);
      const store = `store-${1 + rng.below(stores)}`;
      const regions = cluster
        .store(1 + rng.below(stores))
        .status(world.now)
        .regions.map((r) => r.region);
      const region = regions[rng.below(Math.max(1, regions.length))];
      if (diceRoll < 2 && region !== undefined) {
        cluster.adminNow(region.id, { type: 'split', splitKeys: [] });
      } else if (diceRoll < 4 && region !== undefined) {
        const target = regions.find((r) => r.startKey === region.endKey && region.endKey !== '');
        if (target !== undefined) cluster.adminNow(region.id, { type: 'merge', target });
      } else if (diceRoll < 7 && region !== undefined) {
        cluster.adminNow(region.id, { type: 'transfer-leader', toStore: asStoreId(1 + rng.below(stores)) });
      } else if (diceRoll === 7) {
        if (downProcesses.has(store)) {
          world.restart(store);
          downProcesses.delete(store);
        } else if (downProcesses.size === 0) {
          world.kill(store);
          downProcesses.add(store);
        }
      } else if (diceRoll === 8) {
        const from = `az:az-${1 + rng.below(stores)}` as const;
        world.beginFault('cut', [{ type: 'link-cut', from, to: store }]);
      } else if (diceRoll >= 10 && region !== undefined) {
        const order = changeOfPeers(region, stores, rng);
        if (order !== null) cluster.adminNow(region.id, order);
      } else {
        world.healFault('cut');
      }
    });
    cluster.run(0.2);
  }
  world.external(() => {
    world.healFault('cut');
    for (const store of downProcesses) world.restart(store);
  });
  cluster.run(25);
  return { cluster, violations, checks };
}

/** Returns a random replica change: a move or an addition to a store without a replica, or a removal if every store has one. */
function changeOfPeers(region: Region, stores: number, rng: Rng): Order | null {
  const usedStores = region.peers.map((peer) => peer.storeId);
  const freeStores = Array.from({ length: stores }, (_, i) => asStoreId(i + 1)).filter(
    (store) => !usedStores.includes(store),
  );
  const from = usedStores[rng.below(usedStores.length)];
  const to = freeStores[rng.below(Math.max(1, freeStores.length))];
  if (from === undefined) return null;
  if (to === undefined) return { type: 'remove-peer', store: from };
  return rng.below(3) === 0 ? { type: 'add-peer', store: to } : { type: 'move-peer', from, to };
}
