import type { ZoneId } from '../../model/ids.ts';
import type { Process } from '../../sim/process.ts';
import type { World } from '../../sim/world.ts';
import type { ClusterSpec, ScenarioDoc } from '../../scenario/document/document.ts';
import { isStoreDeclaredFailed } from './pd.ts';
import { hasDisk } from './stores.ts';

/** Returns the document's zones, and any new zones in which stores have been added since. */
export function zonesOf({ cluster: { azs } }: ScenarioDoc, world: World): ClusterSpec['azs'] {
  let zones = azs;
  for (const { zone } of world.allProcesses())
    if (!zones.some(({ id }) => id === zone)) zones = [...zones, { id: zone, name: zone }];
  return zones;
}

export function zoneIds(scenario: ScenarioDoc, world: World): ZoneId[] {
  return zonesOf(scenario, world).map(({ id }) => id);
}

/** The processes that a power cut in a zone stops. Clients are not affected. */
export function processesToKillInZone(zone: ZoneId, world: World): Process[] {
  return ofZone(zone, world).filter(({ health }) => health !== 'down');
}

export function processesToRestart(zone: ZoneId, world: World): Process[] {
  return ofZone(zone, world).filter(
    (process) => process.health === 'down' && hasDisk(process) && !isStoreDeclaredFailed(process.id, world),
  );
}

function ofZone(zone: ZoneId, world: World): Process[] {
  return [...world.allProcesses()].filter((process) => process.zone === zone && process.kind !== 'client');
}

/**
 * True if a disaster destroys this process. It takes every upstream store and PD member, and spares clients and any other server in the
 * downstream cluster's zone.
 */
export function isLostInDisaster({ cluster, kind, zone }: Process, scenario: ScenarioDoc): boolean {
  if (cluster !== 'upstream' || kind === 'client') return false;
  return kind === 'store' || kind === 'pd' || zone !== scenario.cluster.recovery?.az;
}
