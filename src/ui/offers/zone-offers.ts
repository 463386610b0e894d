import type { Frame } from '../../model/frame.ts';
import { whereLeadersAre } from '../../model/placement/leader-zones.ts';
import { refTo } from '../base/refs.ts';
import { say, namesOf } from '../strings/index.ts';
import { offerProcessAction } from './offer.ts';
import type { OfferedMenuAction } from './offer.ts';

/** Returns the menu actions that power a whole zone off and on, and that place its leaders. */
export function offeredZoneActions(frame: Frame): readonly OfferedMenuAction[] {
  return frame.azs.flatMap(({ id }) => {
    const name = namesOf(frame).bareZone(id);
    const zoneServers = frame.processes.filter((process) => process.az === id && process.kind !== 'client');
    const down = zoneServers.filter((process) => process.health === 'down').length;
    const targetRefs = [refTo.zone(id)];
    const { killAz: killZone, restartAz: restartZone } = say.offers;
    return [
      offerProcessAction({ do: 'killAz', az: id }, killZone(name, zoneServers.length - down), targetRefs),
      offerProcessAction({ do: 'restartAz', az: id }, restartZone(name), targetRefs),
      ...offeredLeaderPlacements(frame, id),
    ];
  });
}

function offeredLeaderPlacements(frame: Frame, az: string): readonly OfferedMenuAction[] {
  if (!frame.stores.some((store) => store.az === az && store.cluster === 'upstream')) return [];
  const present = whereLeadersAre(
    frame.pd.flatMap(({ leaderZones = [] }) => leaderZones),
    az,
  );
  return (['in', 'out', 'any'] as const)
    .filter((where) => where !== present)
    .map((where) =>
      offerProcessAction(
        { do: 'placeLeaders', az, where },
        say.offers.placeLeaders[where](namesOf(frame).bareZone(az)),
        [refTo.zone(az)],
      ),
    );
}
