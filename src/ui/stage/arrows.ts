import type { FlightRow, Frame } from '../../model/frame.ts';
import type { RaftMessageRow } from '../../model/journal.ts';
import type { SimTime } from '../../model/time.ts';
import { SLOW_MOTION_RATE } from '../narration/pace.ts';
import { Exchanges, kindOf, lifeOf } from '../state/exchanges.ts';
import type { Arrow } from '../state/exchanges.ts';
import type { PaintContext } from './scene.ts';

/** Chooses the messages of a picture: slower than life at an ordinary speed, and at their true places in slow motion. */
export class Arrows {
  private readonly exchanges = new Exchanges();
  private readonly flights = new TrueFlights();
  /** This stretch of slow motion has shown a message. */
  private hasFlown = false;
  /** Votes up to here were seen in slow motion, and are not shown a second time. */
  private votesSeenUntil: SimTime = -1;

  update({
    state,
    frame,
    now,
    rate,
  }: Pick<PaintContext, 'state' | 'frame' | 'now' | 'rate'>): readonly Arrow[] {
    const { delivered, reducedMotion } = state;
    const lifeUs = lifeOf(rate, reducedMotion);
    if (now < this.votesSeenUntil) [this.hasFlown, this.votesSeenUntil] = [false, -1];
    if (rate < SLOW_MOTION_RATE) {
      const flying = this.flights.update(frame.flights, delivered, now, 3 * lifeUs, 0);
      if (flying.length > 0) [this.hasFlown, this.votesSeenUntil] = [true, now];
      // When slow motion begins, the arrows stand still with everything else, until the first true flight takes their place.
      const isFrozen = !this.hasFlown && state.rate >= SLOW_MOTION_RATE;
      return isFrozen ? this.exchanges.update(delivered, now, lifeOf(state.rate, reducedMotion)) : flying;
    }
    this.hasFlown = false;
    const unseen = delivered.filter(
      ({ label, sentAt }) => sentAt > this.votesSeenUntil || kindOf(label) !== 'vote',
    );
    return [
      ...this.exchanges.update(unseen, now, lifeUs).filter((arrow) => !isDecided(arrow, frame)),
      ...this.flights.update(frame.flights, delivered, now, lifeUs / 2, lifeUs),
    ];
  }
}

/** A vote that is drawn slower than life would still be on its way when its candidate leads. The full count tells of it instead. */
function isDecided({ label, region }: Arrow, { rounds }: Frame): boolean {
  return (
    kindOf(label) === 'vote' &&
    rounds.some((round) => round.region === region && round.what === 'vote' && round.ended?.isWon === true)
  );
}

/** Messages at their true places. Those that have just landed fade, so that a quick one is not missed. */
class TrueFlights {
  /** Flights of earlier frames: the engine reports a landing up to one poll later. */
  private readonly seen = new Map<string, RaftMessageRow>();
  private lastAt = -Infinity;

  /** Messages that fly for less than `shortestUs` are left to {@link Exchanges}. */
  update(
    flights: readonly FlightRow[],
    delivered: readonly RaftMessageRow[],
    now: SimTime,
    fadeUs: number,
    shortestUs: number,
  ): Arrow[] {
    if (now < this.lastAt) this.seen.clear();
    this.lastAt = now;
    // What is still on its way is taken from the frame anew: it may have been dropped or delayed by hand.
    for (const [key, row] of this.seen)
      if (row.dueAt > now || now - row.dueAt >= fadeUs) this.seen.delete(key);
    const flying = flights.flatMap((row) =>
      row.family === 'raft' && row.region > 0 ? [{ ...row, seq: Math.floor(row.id) }] : [],
    );
    const landed = delivered.filter(({ dueAt }) => dueAt <= now && now - dueAt < fadeUs);
    for (const row of [...landed, ...flying])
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
