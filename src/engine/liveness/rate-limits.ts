import { US_PER_S } from '../../model/time.ts';
import type { Process } from '../../sim/process.ts';
import type { Run } from '../run/run.ts';
import { isStore, storeActor } from '../servers/stores.ts';

/** How many times a store may send or scan all its data before that counts as a hang: for two followers, with one retry each. */
const PASSES = 4;
/** An allowance for what a snapshot or a scan of one Region carries besides its data. */
const REGION_OVERHEAD_BYTES = 1_024;

/**
 * Returns how long the snapshots and incremental scans that are under way can take at the speed limits in force; 0 if there are none. The
 * time follows from the stores' data, so that work which is repeated for ever still counts as a hang.
 */
export function rateLimitedWorkUs({ world, schedule }: Run): number {
  const stores = [...world.allProcesses()].filter((process) => isStore(process) && process.health === 'up');
  const bytes = Math.max(0, ...stores.map(bytesOf));
  let longestUs = 0;
  for (const process of stores) {
    const { config, isScanning, isReceivingSnapshot } = storeActor(process);
    const passesUs = (bytesPerS: number) => (PASSES * bytes * US_PER_S) / bytesPerS;
    if (isReceivingSnapshot || (process.lanes.get('snapshot')?.depth ?? 0) > 0)
      longestUs = Math.max(longestUs, passesUs(config.store.snapshotBytesPerS));
    if (isScanning)
      longestUs = Math.max(
        longestUs,
        Math.max(1, schedule.changefeeds.size) * passesUs(config.cdc.scanBytesPerS),
      );
  }
  return longestUs;
}

function bytesOf(store: Process): number {
  return [...storeActor(store).replicas()].reduce((sum, { bytes }) => sum + REGION_OVERHEAD_BYTES + bytes, 0);
}
