import type { ZoneId, StoreId } from '../../model/ids.ts';
import type { Quantiles } from '../../model/quantiles.ts';
import type { ReplicationReport } from '../../model/report.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import type { World } from '../../sim/world.ts';
import { crossZoneCostUsd } from './bill.ts';
import { isStore, storeActor, storeProcess } from '../servers/stores.ts';

const NO_TRAFFIC = { payloadBytes: 0, ackBytes: 0, heartbeatBytes: 0, snapshotBytes: 0, restBytes: 0 };

/** Reports the replication traffic of upstream Regions, summed over the meters of all stores. */
export function replicationReportOf(
  scenario: ScenarioDoc,
  world: World,
  targetLag: Quantiles | null,
): ReplicationReport {
  const sum = {
    entries: 0,
    copiesAcrossAz: 0,
    payloadAcrossAzBytes: 0,
    savedBytes: 0,
    relayed: 0,
    zoneNews: 0,
    zonesKept: 0,
  };
  const fallbacks = new Map<string, number>();
  const agents = new Map<string, number>();
  const links = new Map<string, ReplicationReport['links'][number]>();
  const zoneOf = (store: StoreId): ZoneId => world.process(storeProcess(store, world)).zone;
  for (const process of world.allProcesses()) {
    if (!isStore(process) || process.cluster !== 'upstream') continue;
    const actor = storeActor(process);
    const { meter } = actor;
    sum.zonesKept += actor.zonesKept;
    const from = process.zone;
    sum.entries += meter.entries;
    sum.zoneNews += meter.zoneNews;
    addCounts(agents, meter.actions);
    for (const [store, traffic] of meter.stores) {
      const to = zoneOf(store);
      const crossesZones = from !== to;
      for (const [leader, { entries, bytes }] of traffic.relayed) {
        sum.relayed += entries;
        // Count as saved the bytes that the leader would have sent across zones. Subtract those that the relaying follower sent across
        // instead, which happens if a store has a wrong zone label.
        sum.savedBytes += (zoneOf(leader) === to ? 0 : bytes) - (crossesZones ? bytes : 0);
      }
      if (crossesZones) {
        sum.copiesAcrossAz += traffic.copies;
        sum.payloadAcrossAzBytes += traffic.payload;
        addCounts(fallbacks, traffic.direct);
      }
      const name = `${from} ${to}`;
      const link = links.get(name) ?? NO_TRAFFIC;
      links.set(name, {
        from,
        to,
        payloadBytes: link.payloadBytes + traffic.payload,
        ackBytes: link.ackBytes + traffic.acks,
        heartbeatBytes: link.heartbeatBytes + traffic.heartbeats,
        snapshotBytes: link.snapshotBytes + traffic.snapshots,
        restBytes: link.restBytes + traffic.rest,
      });
    }
  }
  let crossZoneBytes = 0;
  for (const { from, to, bytes } of world.traffic.byLink()) if (from !== to) crossZoneBytes += bytes;
  return {
    mode: scenario.config.replication.mode,
    ...sum,
    fallbacks: Object.fromEntries([...fallbacks].sort(byName)),
    agents: Object.fromEntries([...agents].sort(byName)),
    targetLag,
    links: [...links].sort(byName).map(([, link]) => link),
    costUsd: crossZoneCostUsd(crossZoneBytes, scenario),
  };
}

function addCounts(sums: Map<string, number>, counts: Iterable<readonly [string, number]>): void {
  for (const [name, count] of counts) sums.set(name, (sums.get(name) ?? 0) + count);
}

function byName([a]: readonly [string, unknown], [b]: readonly [string, unknown]): number {
  return a < b ? -1 : 1;
}
