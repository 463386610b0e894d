import type { Action } from '../../model/command.ts';
import type { PdConfig } from '../../model/config.ts';
import type { Frame } from '../../model/frame.ts';
import { MIB } from '../../model/settings/setting.ts';
import type { ReplicaShortage } from '../../model/shortage.ts';
import { type SimTime, US_PER_S } from '../../model/time.ts';
import { secondsWithTenths } from '../strings/format.ts';
import { say } from '../strings/index.ts';

interface Known {
  readonly shortage: ReplicaShortage | null;
  readonly regions: readonly { readonly bytes: number }[];
}

/** A `max-store-down-time` of at least this counts as long. The end of a shorter one is worth a hint only if a repair is possible. */
const LONG_DOWN_TIME_US = 60 * US_PER_S;

/** The settings that decide when lost replicas are replaced, and how fast. */
const REPAIR_SETTINGS = /^(max-store-down-time|store-limit|replica-schedule-limit|server\.snap-)/;

function isAboutRepair(action: Action): boolean {
  if (action.do === 'pdConfig' || action.do === 'storeConfig') return REPAIR_SETTINGS.test(action.name);
  return action.do === 'deleteStore' || (action.do === 'pdScheduler' && /^(rule|replica)-/.test(action.name));
}

/**
 * Describes PD's replacement of lost replicas: how long it took, if it ended after `from`. While it lasts, says how many Regions lack
 * replicas, but only if `last`, the newest action, lost a disk, changed the load or concerns the repair. Otherwise returns ''.
 */
export function shortageText(last: Action, from: SimTime, { shortage, regions: all }: Known): string {
  if (shortage === null) return '';
  const { since, until, regions, isRepaired } = shortage;
  if (until === null)
    return last.do === 'loseDisk' || last.do === 'setLoad' || isAboutRepair(last)
      ? say.shortage.lasts(regions)
      : '';
  if (!isRepaired || until <= from) return '';
  const time = secondsWithTenths(until - since);
  if (all.some(({ bytes }) => bytes > MIB)) return say.shortage.ended(time);
  const isStoreLimit = last.do === 'pdConfig' && last.name === 'store-limit';
  return say.shortage.endedWithLittleData(time, isStoreLimit);
}

/** True if PD's wait for lost stores is over, but nothing replaces their replicas, since its checkers are off. */
export function waitsForRuleChecker(
  {
    at,
    shortage,
    timers,
    pd,
    stores,
    regions,
  }: Pick<Frame, 'at' | 'shortage' | 'timers' | 'pd' | 'stores' | 'regions'>,
  { maxStoreDownUs, storeDisconnectedUs }: PdConfig,
): boolean {
  const schedulers = pd.find((member) => member.schedulers !== undefined)?.schedulers;
  if (shortage?.until !== null) return false;
  const spareStores = stores.filter(
    ({ cluster, health, service }) => cluster === 'upstream' && health === 'up' && service === 'Up',
  );
  const canRepair = regions.some(
    (region) =>
      region.stores.some((id) => shortage.stores.includes(id)) &&
      spareStores.some(({ id }) => !region.stores.includes(id)),
  );
  return (
    (maxStoreDownUs >= LONG_DOWN_TIME_US || canRepair) &&
    // Before PD counts a store as disconnected there is no `store-down` timer either, so its absence means "expired" only after that.
    at - shortage.since > storeDisconnectedUs &&
    timers.every(({ what }) => what !== 'store-down' && what !== 'peer-down') &&
    schedulers?.some((name) => /^(rule|replica)-/.test(name)) === false
  );
}
