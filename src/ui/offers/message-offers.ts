import type { FlightRow, Frame } from '../../model/frame.ts';
import type { EntityRef } from '../../model/inspection.ts';
import { flightOf, messageOf } from '../base/refs.ts';
import { say } from '../strings/index.ts';
import { askingOffer, offer } from './offer.ts';
import type { Offer } from './offer.ts';

/** Enough to let the next heartbeat pass, and enough to let everybody give up waiting. */
const DELAYS = [
  { words: '20 ms', byUs: 20_000 },
  { words: '2 s', byUs: 2_000_000 },
] as const;

/** What can be done to one message on its way. */
export function messageOffers(frame: Frame, ref: EntityRef): readonly Offer[] {
  const message = messageOf(ref);
  if (message === null) return [];
  const flight = flightOf(ref, frame);
  const { why } = say.offers;
  const doomed = flight?.doomed === true ? why.doomed : '';
  const gone = flight === null ? why.arrived : doomed;
  const late = gone || (isSenderDown(frame, flight) ? why.senderDown : '');
  const twice = gone || (flight?.family === 'raft' ? '' : why.once);
  const about = [ref];
  const { dropMessage, delayMessage, delayBy, duplicateMessage, duplicateLater } = say.offers;
  return [
    offer('messages', { do: 'dropMessage', message }, dropMessage, gone, about),
    ...DELAYS.map(({ words, byUs }) =>
      offer('messages', { do: 'delayMessage', message, byUs }, delayMessage(words), late, about),
    ),
    askingOffer('messages', { do: 'delayMessage', message }, 'byUs', delayBy, late, about),
    offer('messages', { do: 'duplicateMessage', message }, duplicateMessage, twice, about),
    offer(
      'messages',
      { do: 'duplicateMessage', message, byUs: DELAYS[1].byUs },
      duplicateLater(DELAYS[1].words),
      twice,
      about,
    ),
  ];
}

function isSenderDown(frame: Frame, flight: FlightRow | null): boolean {
  return frame.processes.some((process) => process.id === flight?.from && process.health === 'down');
}
