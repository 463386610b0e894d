import type { ActionOf } from '../../model/command.ts';
import { say } from '../strings/index.ts';
import type { CommandNarrationData } from './command-data.ts';
import { withServerLinks, zoneLink } from './names.ts';

/**
 * Describes the start of a fault, as the predicate of a sentence. The faults that menus offer have their own wording, for their start and
 * for their end.
 */

export function describeFaultStart(
  { fault, with: given }: ActionOf['fault'],
  data: CommandNarrationData,
): string {
  const { actions } = say.story;
  const name = (param: string) => nameOf(String(given[param]), data);
  const isBothWays = given['ways'] !== 'one';
  if (fault === 'partition-az') return actions.cutOff(zoneLink(String(given['az']), data));
  if (fault === 'cut-link' && isBothWays) return actions.cutLink(name('from'), name('to'));
  if (fault === 'slow-link' && isBothWays) return actions.slowedLink(name('from'), name('to'));
  if (fault === 'slow-disk') return actions.slowedDisk(name('process'));
  if (fault === 'stall-disk') return actions.stalledDisk(name('process'));
  return actions.beganFault(withServerLinks(data.words));
}

export function describeFaultHeal(data: CommandNarrationData): string {
  const { actions } = say.story;
  const { healed } = data;
  switch (healed?.[0]) {
    case 'fault.zone-cut-off':
      return actions.reconnected(zoneLink(healed[1], data));
    case 'fault.link-cut':
    case 'fault.link-slow':
      return actions.repairedLink(nameOf(healed[1], data), nameOf(healed[2], data));
    case 'fault.disk-slow':
    case 'fault.disk-stalled':
      return actions.repairedDisk(nameOf(healed[1], data));
    default:
      return actions.endedFault(withServerLinks(data.words));
  }
}

/** Returns the marked-up name of a process, or of a zone given as `az:az-1`. */
function nameOf(id: string, data: CommandNarrationData): string {
  if (id.startsWith('az:')) return zoneLink(id.slice('az:'.length), data);
  return withServerLinks(id);
}
