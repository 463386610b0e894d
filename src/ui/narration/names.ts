import { processOfCapture, type ProcessId, type ZoneId } from '../../model/ids.ts';
import { zoneOfEndpoint } from '../../model/fault-targets.ts';
import type { Names, NamedRun } from '../../model/names.ts';
import { storeIdOf, processName } from '../base/server-name.ts';
import { namesOf } from '../strings/index.ts';
import { marked } from '../strings/marked.ts';
import type { CommandNarrationData } from './command-data.ts';

/** Returns a run's names for a headline, where pointing at a server, a Region or a zone highlights it in the cluster diagram. */
export function linkedNames(run: NamedRun): Names {
  const names = namesOf(run);
  const zone = (id: ZoneId) => marked`[[az:${id}|${names.zone(id)}]]`;
  return {
    ...names,
    process(id) {
      const zoneId = zoneOfEndpoint(id);
      return zoneId === null ? processLink(id) : zone(zoneId);
    },
    store: (id) => marked`[[store:${id}|${names.store(id)}]]`,
    region: (id) => marked`[[region:${id}|${names.region(id)}]]`,
    zone,
  };
}

export function processLink(process: ProcessId): string {
  const store = storeIdOf(process);
  return marked`[[${store === 0 ? `process:${processOfCapture(process)}` : `store:${store}`}|${processName(process)}]]`;
}

export function zoneLink(zone: string, { frame }: CommandNarrationData): string {
  return linkedNames(frame).zone(zone);
}
