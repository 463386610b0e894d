import type { AzId } from '../../model/ids.ts';
import type { Process } from '../../sim/process.ts';
import type { World } from '../../sim/world.ts';
import type { ClusterSpec, ScenarioDoc } from '../../scenario/document/document.ts';
import { isGivenUp } from './pd.ts';
import { hasDisk } from './stores.ts';

/** Those of the document, and those that stores have joined since. */
export function zonesOf({ cluster: { azs } }: ScenarioDoc, world: World): ClusterSpec['azs'] {
  let zones = azs;
  for (const { az } of world.allProcesses())
    if (!zones.some(({ id }) => id === az)) zones = [...zones, { id: az, name: az }];
  return zones;
}

export function zoneIds(doc: ScenarioDoc, world: World): AzId[] {
  return zonesOf(doc, world).map(({ id }) => id);
}

/** What a power cut in a zone stops: clients stand outside of zones. */
export function processesToKill(az: AzId, world: World): Process[] {
  return ofZone(az, world).filter(({ health }) => health !== 'down');
}

export function processesToRestart(az: AzId, world: World): Process[] {
  return ofZone(az, world).filter(
    (process) => process.health === 'down' && hasDisk(process) && !isGivenUp(process.id, world),
  );
}

/** `az:az-1` → `az-1`; null for a process. */
export function zoneOfEndpoint(endpoint: string): AzId | null {
  return endpoint.startsWith('az:') ? endpoint.slice(3) : null;
}

function ofZone(az: AzId, world: World): Process[] {
  return [...world.allProcesses()].filter((process) => process.az === az && process.kind !== 'client');
}

/** A disaster takes the upstream cluster, but neither its clients nor captures that stand beside the downstream one. */
export function endsWithUpstream({ cluster, kind, az }: Process, doc: ScenarioDoc): boolean {
  return cluster === 'upstream' && kind !== 'client' && az !== doc.cluster.recovery?.az;
}
