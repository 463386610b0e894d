import type { InFlightMessageRow, Frame } from '../../model/frame.ts';
import type { RaftMessageRow } from '../../model/journal.ts';
import type { SimTime } from '../../model/time.ts';
import { SLOW_MOTION_RATE } from '../narration/pace.ts';
import { MessageExchanges, messageKindOf, arrowDurationUs } from '../state/exchanges.ts';
import type { MessageArrow } from '../state/exchanges.ts';
import type { PaintContext } from './render-state.ts';

/**
 * Chooses the message arrows to draw in each frame. At normal playback speed a message is drawn slower than it really flies; in slow motion
 * it is at its true position.
 */
export class MessageArrowAnimator {
  private readonly exchanges = new MessageExchanges();
  private readonly flights = new TrueFlights();
  /** True once the current period of slow motion has shown a message. */
  private hasFlown = false;
  /** Votes sent up to this time were seen in slow motion, and are not shown a second time. */
  private votesSeenUntil: SimTime = -1;

  update({
    state,
    frame,
    now,
    rate,
  }: Pick<PaintContext, 'state' | 'frame' | 'now' | 'rate'>): readonly MessageArrow[] {
    const { delivered, reducedMotion } = state;
    const arrowLifetimeUs = arrowDurationUs(rate, reducedMotion);
    if (now < this.votesSeenUntil) [this.hasFlown, this.votesSeenUntil] = [false, -1];
    if (rate < SLOW_MOTION_RATE) {
      const inFlightArrows = this.flights.update(frame.flights, delivered, now, 3 * arrowLifetimeUs, 0);
      if (inFlightArrows.length > 0) [this.hasFlown, this.votesSeenUntil] = [true, now];
      // When slow motion begins, keep the arrows that were drawn slower than their messages. They stand still like everything else, until a
      // message drawn at its true position replaces them.
      const isFrozen = !this.hasFlown && state.rate >= SLOW_MOTION_RATE;
      return isFrozen
        ? this.exchanges.update(delivered, now, arrowDurationUs(state.rate, reducedMotion))
        : inFlightArrows;
    }
    this.hasFlown = false;
    const unseenMessages = delivered.filter(
      ({ label, sentAt }) => sentAt > this.votesSeenUntil || messageKindOf(label) !== 'vote',
    );
    return [
      ...this.exchanges
        .update(unseenMessages, now, arrowLifetimeUs)
        .filter((arrow) => !isDecided(arrow, frame)),
      ...this.flights.update(frame.flights, delivered, now, arrowLifetimeUs / 2, arrowLifetimeUs),
    ];
  }
}

/**
 * True for a vote message of an election that is already won. Its arrow is drawn slowly, and would still be flying when the candidate
 * leads, so the final vote count is shown instead.
 */
function isDecided({ label, region }: MessageArrow, { rounds }: Frame): boolean {
  return (
    messageKindOf(label) === 'vote' &&
    rounds.some((round) => round.region === region && round.what === 'vote' && round.ended?.isWon === true)
  );
}

/** Tracks messages at their true positions. A message that has just arrived fades out, so that a quick one is not missed. */
class TrueFlights {
  /** The messages seen in earlier frames, kept because the engine reports an arrival up to one poll later. */
  private readonly seen = new Map<string, RaftMessageRow>();
  private lastAt = -Infinity;

  /** Messages that fly for less than `shortestUs` are left to {@link MessageExchanges}. */
  update(
    flights: readonly InFlightMessageRow[],
    delivered: readonly RaftMessageRow[],
    now: SimTime,
    fadeUs: number,
    shortestUs: number,
  ): MessageArrow[] {
    if (now < this.lastAt) this.seen.clear();
    this.lastAt = now;
    // Messages still in flight are read from the frame again: the user may have dropped or delayed them.
    for (const [key, row] of this.seen)
      if (row.dueAt > now || now - row.dueAt >= fadeUs) this.seen.delete(key);
    const inFlightMessages = flights.flatMap((row) =>
      row.family === 'raft' && row.region > 0 ? [{ ...row, seq: Math.floor(row.id) }] : [],
    );
    const justDelivered = delivered.filter(({ dueAt }) => dueAt <= now && now - dueAt < fadeUs);
    for (const row of [...justDelivered, ...inFlightMessages])
      if (row.dueAt - row.sentAt >= shortestUs) this.seen.set(`${row.seq} ${row.region}`, row);
    return [...this.seen.values()].map((row) => ({
      ...row,
      progress:
        now < row.dueAt
          ? Math.max(0, now - row.sentAt) / (row.dueAt - row.sentAt)
          : 1 + (now - row.dueAt) / fadeUs,
    }));
  }
}
