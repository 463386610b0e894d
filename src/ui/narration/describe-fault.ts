import type { ActionOf } from '../../model/command.ts';
import { say } from '../strings/index.ts';
import type { CommandNarrationData } from './command-data.ts';
import { linkedNames } from './names.ts';

/**
 * Describes the start of a fault, as the predicate of a sentence. The faults that menus offer have their own wording, for their start and
 * for their end.
 */

export function describeFaultStart(
  { fault, with: given }: ActionOf['fault'],
  data: CommandNarrationData,
): string {
  const { actions } = say.story;
  const names = linkedNames(data.frame);
  const name = (param: string) => names.process(String(given[param]));
  const isBothWays = given['ways'] !== 'one';
  if (fault === 'partition-az') return actions.cutOff(names.zone(String(given['az'])));
  if (fault === 'cut-link' && isBothWays) return actions.cutLink(name('from'), name('to'));
  if (fault === 'slow-link' && isBothWays) return actions.slowedLink(name('from'), name('to'));
  if (fault === 'slow-disk') return actions.slowedDisk(name('process'));
  if (fault === 'stall-disk') return actions.stalledDisk(name('process'));
  return actions.beganFault(data.words);
}

export function describeFaultHeal(data: CommandNarrationData): string {
  const { actions } = say.story;
  const names = linkedNames(data.frame);
  const { healed } = data;
  switch (healed?.[0]) {
    case 'fault.zone-cut-off':
      return actions.reconnected(names.zone(healed[1]));
    case 'fault.link-cut':
    case 'fault.link-slow':
      return actions.repairedLink(names.process(healed[1]), names.process(healed[2]));
    case 'fault.disk-slow':
    case 'fault.disk-stalled':
      return actions.repairedDisk(names.process(healed[1]));
    default:
      return actions.endedFault(data.words);
  }
}
