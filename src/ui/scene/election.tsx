import { X } from 'lucide-react';
import type { StoreId } from '../../model/ids.ts';
import type { VoterRefusalReason } from '../../model/waits.ts';
import { formatWrite } from '../causes/log-entries.tsx';
import { formatTimeLeft } from '../causes/timer.ts';
import { say } from '../strings/index.ts';
import { positionStyle } from './position-style.ts';
import type { ElectionTimer } from './scene.ts';
import type { MessageExchange } from './message-exchange.ts';
import './election.css';

/** A store's election timer, drawn as a dial that empties. */
export function ElectionTimerDial({ share, overdue }: ElectionTimer) {
  const words = say.course.scene;
  const timeLeftText = overdue === undefined ? words.timer : formatTimeLeft(overdue);
  return (
    <p className="write-timer" data-parts="write:timer" data-overdue={overdue !== undefined || undefined}>
      <svg viewBox="0 0 36 40" aria-hidden="true">
        <path d="M13 2h10m-5 0v4" />
        <circle cx="18" cy="22" r="16" />
        <circle cx="18" cy="22" r="6.5" pathLength="1" strokeDasharray={`${share} 1`} />
      </svg>
      <span>{share === 0 ? words.ranOut : timeLeftText}</span>
    </p>
  );
}

/** The speech bubble in a store's row: the message that the store sends, or its answer to a vote request. */
export function SpeechBubble({
  exchange: { speaker, says, answers },
  store,
}: {
  exchange: MessageExchange;
  store: StoreId;
}) {
  const words = say.course.scene;
  if (store === speaker)
    return (
      <q className="write-speech" data-parts="write:speech" data-speaker="">
        {typeof says === 'string' ? words.says[says] : words.sends(formatWrite(says))}
      </q>
    );
  const refusal = answers.find((answer) => answer.store === store)?.refusal;
  if (refusal === undefined) return null;
  const reasons: Partial<Record<VoterRefusalReason, string>> = words.refusals;
  return refusal === null ? (
    <q className="write-speech">{words.yes}</q>
  ) : (
    <q className="write-speech" data-parts="write:refusal" data-refusal="">
      {reasons[refusal] ?? words.no}
    </q>
  );
}

/** Arrows for the messages between stores. Requests are drawn left of the speech bubbles, and replies right of them. */
export function MessageArrows({
  exchange: { speaker, messages },
  rows,
}: {
  exchange: MessageExchange;
  rows: readonly StoreId[];
}) {
  return messages.map(({ from, to, share, isLost }) => {
    const [start, end] = [rows.indexOf(from), rows.indexOf(to)];
    return (
      <i
        key={`${from}>${to}`}
        className="write-message"
        style={positionStyle({ row: Math.min(start, end), rows: Math.abs(end - start), share })}
        data-reply={from !== speaker || undefined}
        data-up={end < start || undefined}
        data-flying={share < 1 || undefined}
        data-lost={isLost || undefined}
        aria-hidden="true"
      >
        {isLost && share === 1 && <X />}
      </i>
    );
  });
}
