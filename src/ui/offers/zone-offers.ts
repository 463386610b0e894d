import type { Frame } from '../../model/frame.ts';
import { refTo } from '../base/refs.ts';
import { zoneInSentence } from '../base/zone-name.ts';
import { say } from '../strings/index.ts';
import { offerOneClickAction } from './offer.ts';
import type { OfferedMenuAction } from './offer.ts';

/** Returns the menu actions that power a whole zone off and on. */
export function offeredZoneActions(frame: Frame): readonly OfferedMenuAction[] {
  return frame.azs.flatMap(({ id }) => {
    const name = zoneInSentence(frame, id);
    const zoneServers = frame.processes.filter((process) => process.az === id && process.kind !== 'client');
    const down = zoneServers.filter((process) => process.health === 'down').length;
    const targetRefs = [refTo.zone(id)];
    const { killAz: killZone, restartAz: restartZone } = say.offers;
    return [
      offerOneClickAction(
        'processes',
        { do: 'killAz', az: id },
        killZone(name, zoneServers.length - down),
        targetRefs,
      ),
      offerOneClickAction('processes', { do: 'restartAz', az: id }, restartZone(name), targetRefs),
    ];
  });
}
