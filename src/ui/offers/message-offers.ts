import type { Frame } from '../../model/frame.ts';
import type { EntityRef } from '../../model/inspection.ts';
import { takesClicks } from '../base/playable.ts';
import { flightOf, messageOf } from '../base/refs.ts';
import { say, tell } from '../strings/index.ts';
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
  // A click on an arrow of the stage may go back in time, where the engine cannot be asked beforehand.
  const doomed = flight?.doomed === true ? tell(['no.message-arrives', message]) : '';
  const gone = takesClicks(frame) ? doomed : tell(['no.run-left']);
  const sender = frame.processes.find(({ id }) => id === flight?.from);
  const late = gone || (sender?.health === 'down' ? tell(['no.message-sender', sender.id]) : '');
  const delay = { do: 'delayMessage', message } as const;
  const about = [ref];
  const { dropMessage, delayMessage, delayBy, duplicateMessage, duplicateLater } = say.offers;
  return [
    offer('messages', { do: 'dropMessage', message }, dropMessage, about, gone),
    ...DELAYS.map(({ words, byUs }) =>
      offer('messages', { ...delay, byUs }, delayMessage(words), about, late),
    ),
    { ...askingOffer('messages', delay, 'byUs', delayBy, about, { ...delay, byUs: 1 }), impossible: late },
    offer('messages', { do: 'duplicateMessage', message }, duplicateMessage, about, gone),
    offer(
      'messages',
      { do: 'duplicateMessage', message, byUs: DELAYS[1].byUs },
      duplicateLater(DELAYS[1].words),
      about,
      gone,
    ),
  ];
}
