import type { ZoneId } from '../../model/ids.ts';
import type { Process } from '../../sim/process.ts';
import type { World } from '../../sim/world.ts';
import type { ClusterSpec, ScenarioDoc } from '../../scenario/document/document.ts';
import { isGivenUp } from './pd.ts';
import { hasDisk } from './stores.ts';

/** Those of the document, and those that stores have joined since. */
export function zonesOf({ cluster: { azs } }: ScenarioDoc, world: World): ClusterSpec['azs'] {
  let zones = azs;
  for (const { zone } of world.allProcesses())
    if (!zones.some(({ id }) => id === zone)) zones = [...zones, { id: zone, name: zone }];
  return zones;
}

export function zoneIds(scenario: ScenarioDoc, world: World): ZoneId[] {
  return zonesOf(scenario, world).map(({ id }) => id);
}

/** What a power cut in a zone stops: clients stand outside of zones. */
export function processesToKill(zone: ZoneId, world: World): Process[] {
  return ofZone(zone, world).filter(({ health }) => health !== 'down');
}

export function processesToRestart(zone: ZoneId, world: World): Process[] {
  return ofZone(zone, world).filter(
    (process) => process.health === 'down' && hasDisk(process) && !isGivenUp(process.id, world),
  );
}

/** `az:az-1` → `az-1`; null for a process. */
export function zoneOfEndpoint(endpoint: string): ZoneId | null {
  return endpoint.startsWith('az:') ? endpoint.slice(3) : null;
}

function ofZone(zone: ZoneId, world: World): Process[] {
  return [...world.allProcesses()].filter((process) => process.zone === zone && process.kind !== 'client');
}

/** A disaster takes every upstream store and member of PD. It spares clients, and any other server that stands beside the downstream cluster. */
export function endsWithUpstream({ cluster, kind, zone }: Process, scenario: ScenarioDoc): boolean {
  if (cluster !== 'upstream' || kind === 'client') return false;
  return kind === 'store' || kind === 'pd' || zone !== scenario.cluster.recovery?.az;
}
