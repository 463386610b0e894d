import type { Action } from '../../model/command.ts';
import type { ReplicaShortage } from '../../model/shortage.ts';
import type { SimTime } from '../../model/time.ts';
import { secondsWithTenths } from '../strings/format.ts';
import { say } from '../strings/index.ts';

/** The settings that decide when lost replicas are replaced, and how fast. */
const REPAIR_SETTINGS = /^(max-store-down-time|store-limit|replica-schedule-limit|server\.snap-)/;

function isAboutRepair(action: Action): boolean {
  if (action.do === 'pdConfig' || action.do === 'storeConfig') return REPAIR_SETTINGS.test(action.name);
  return action.do === 'deleteStore' || (action.do === 'pdScheduler' && /^(rule|replica)-/.test(action.name));
}

/**
 * Says how long PD's repair took, if it ended after the commands from `from` on. After a lost disk, a change of the load, as for a skipped wait, or a command that is meant to speed a repair up, it says
 * until then how many Regions are short. Otherwise returns ''.
 */
export function shortageText(last: Action, from: SimTime, shortage: ReplicaShortage | null): string {
  if (shortage === null) return '';
  const { since, until, regions, isRepaired } = shortage;
  if (until === null)
    return last.do === 'loseDisk' || last.do === 'setLoad' || isAboutRepair(last)
      ? say.shortage.lasts(regions)
      : '';
  if (!isRepaired || until <= from) return '';
  const isStoreLimit = last.do === 'pdConfig' && last.name === 'store-limit';
  return say.shortage.ended(secondsWithTenths(until - since), isStoreLimit);
}
