import type { Frame } from '../../model/frame.ts';
import type { EntityRef } from '../../model/inspection.ts';
import { acceptsActions } from '../base/playable.ts';
import { messageOfRef, inFlightMessageOfRef } from '../base/refs.ts';
import { say, tell, namesOf } from '../strings/index.ts';
import { offerFormAction, offerOneClickAction } from './offer.ts';
import type { OfferedMenuAction } from './offer.ts';

/** The preset message delays: one long enough for the next heartbeat to overtake, and one long enough for everybody to time out. */
const DELAYS = [
  { words: '20 ms', byUs: 20_000 },
  { words: '2 s', byUs: 2_000_000 },
] as const;

/** Returns the actions offered for one message in flight. */
export function offeredMessageActions(frame: Frame, ref: EntityRef): readonly OfferedMenuAction[] {
  const message = messageOfRef(ref);
  if (message === null) return [];
  const flight = inFlightMessageOfRef(ref, frame);
  // Work out the refusals here: a click on a message's arrow may rewind the run, and the engine cannot be asked about that beforehand.
  const doomedReason = flight?.doomed === true ? tell(['no.message-arrives', message], namesOf(frame)) : '';
  const dropRefusal = acceptsActions(frame) ? doomedReason : tell(['no.run-left'], namesOf(frame));
  const sender = frame.processes.find(({ id }) => id === flight?.from);
  const delayRefusal =
    dropRefusal || (sender?.health === 'down' ? tell(['no.message-sender', sender.id], namesOf(frame)) : '');
  const delay = { do: 'delayMessage', message } as const;
  const targetRefs = [ref];
  const { dropMessage, delayMessage, delayBy, duplicateMessage, duplicateLater } = say.offers;
  return [
    offerOneClickAction('messages', { do: 'dropMessage', message }, dropMessage, targetRefs, dropRefusal),
    ...DELAYS.map(({ words, byUs }) =>
      offerOneClickAction('messages', { ...delay, byUs }, delayMessage(words), targetRefs, delayRefusal),
    ),
    {
      ...offerFormAction('messages', delay, 'byUs', delayBy, targetRefs, { ...delay, byUs: 1 }),
      impossible: delayRefusal,
    },
    offerOneClickAction(
      'messages',
      { do: 'duplicateMessage', message },
      duplicateMessage,
      targetRefs,
      dropRefusal,
    ),
    offerOneClickAction(
      'messages',
      { do: 'duplicateMessage', message, byUs: DELAYS[1].byUs },
      duplicateLater(DELAYS[1].words),
      targetRefs,
      dropRefusal,
    ),
  ];
}
