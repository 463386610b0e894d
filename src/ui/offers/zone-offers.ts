import type { Frame } from '../../model/frame.ts';
import { refTo } from '../base/refs.ts';
import { zoneInSentence } from '../base/zone-name.ts';
import { say } from '../strings/index.ts';
import { offer } from './offer.ts';
import type { Offer } from './offer.ts';

/** A whole zone at once: a power cut, and the power coming back. */
export function zoneOffers(frame: Frame): readonly Offer[] {
  return frame.azs.flatMap(({ id }) => {
    const name = zoneInSentence(frame, id);
    const own = frame.processes.filter((process) => process.az === id && process.kind !== 'client');
    const down = own.filter((process) => process.health === 'down').length;
    const about = [refTo.zone(id)];
    const { killAz: killZone, restartAz: restartZone, why } = say.offers;
    const gone = own.filter(({ isGone }) => isGone).length === down ? why.gone : '';
    return [
      offer(
        'processes',
        { do: 'killAz', az: id },
        killZone(name, own.length - down),
        down === own.length ? why.nothingRuns : '',
        about,
      ),
      offer(
        'processes',
        { do: 'restartAz', az: id },
        restartZone(name),
        down === 0 ? why.nothingDown : gone,
        about,
      ),
    ];
  });
}
