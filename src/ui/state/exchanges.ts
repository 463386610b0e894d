import type { RegionId } from '../../model/ids.ts';
import type { RaftMessageRow } from '../../model/journal.ts';
import type { SimTime } from '../../model/time.ts';

/** How long a message arrow must fly for the eye to follow it, in real milliseconds. */
const ARROW_FLIGHT_MS = 460;
/** With reduced motion, a message arrow stands still for this many real milliseconds, so that it can be read. */
const STILL_ARROW_MS = 1_100;
/** How far back delivered messages are fetched to draw the arrows, in multiples of an arrow's display time. */
export const ARROW_LOOKBACK_FACTOR = 5;
/** Requests sent within this time count as one broadcast: a leader sends to all its followers in one iteration of its loop. */
const BROADCAST_WINDOW_US = 300;

export type MessageKind = 'vote' | 'append' | 'heartbeat';

/** A Raft message as it is drawn now: an arrow with its progress. */
export interface MessageArrow extends RaftMessageRow {
  /** From 0 to 1 while the message is in flight. Above 1 it has arrived, and fades until 2. */
  readonly progress: number;
}

/** Returns the simulated time for which a message is drawn, so that the eye can follow it at this playback speed. */
export function arrowDurationUs(rate: number, reducedMotion: boolean): number {
  return (reducedMotion ? STILL_ARROW_MS : ARROW_FLIGHT_MS) * 1_000 * rate;
}

export function messageKindOf(label: string): MessageKind {
  if (/vote|campaign|TransferLeader/.test(label)) return 'vote';
  return /append|broadcast|snapshot/.test(label) ? 'append' : 'heartbeat';
}

export function isReplyLabel(label: string): boolean {
  return label.endsWith(' reply');
}

const RANKS: Readonly<Record<MessageKind, number>> = { heartbeat: 0, append: 1, vote: 2 };
const rankOf = ({ label }: RaftMessageRow): number => RANKS[messageKindOf(label)];

interface Exchange {
  /** The Raft requests of one broadcast: one from the same sender to each of its peers. */
  readonly requests: readonly RaftMessageRow[];
  readonly rank: number;
  readonly from: SimTime;
  readonly lifeUs: number;
}

/**
 * Turns delivered Raft messages into arrows. A message flies for a millisecond, so it is drawn more slowly than that: first the requests,
 * then their replies. A Region shows one such exchange at a time, votes before appends before heartbeats. All times are simulated, so a
 * paused page and a video show the same as a playing run.
 */
export class MessageExchanges {
  private readonly shown = new Map<RegionId, Exchange>();
  private lastAt = -Infinity;

  update(delivered: readonly RaftMessageRow[], now: SimTime, lifeUs: number): MessageArrow[] {
    if (now < this.lastAt || now - this.lastAt > ARROW_LOOKBACK_FACTOR * lifeUs) this.shown.clear();
    this.lastAt = now;
    // Skip a message that is not delivered yet, or that was in flight long enough to be drawn at its true speed.
    const tooQuick = delivered.filter((row) => row.dueAt <= now && row.dueAt - row.sentAt < lifeUs);
    const byRegion = Map.groupBy(tooQuick, (row) => row.region);
    return [...byRegion].flatMap(([region, rows]) => {
      const exchange = nextExchange(this.shown.get(region), rows, now, lifeUs);
      if (exchange === undefined) return [];
      this.shown.set(region, exchange);
      return arrowsOf(exchange, rows, now);
    });
  }
}

function nextExchange(
  known: Exchange | undefined,
  rows: readonly RaftMessageRow[],
  now: SimTime,
  lifeUs: number,
): Exchange | undefined {
  const requests = rows.filter(({ label }) => !isReplyLabel(label));
  let currentExchange = known;
  for (;;) {
    const freeAt =
      currentExchange === undefined ? -Infinity : currentExchange.from + 2 * currentExchange.lifeUs;
    const broadcastEndAt = (currentExchange?.requests[0]?.sentAt ?? -Infinity) + BROADCAST_WINDOW_US;
    const laterRequests = requests.filter(({ sentAt }) => sentAt > broadcastEndAt);
    const vote =
      currentExchange?.rank === RANKS.vote
        ? undefined
        : laterRequests.find((row) => rankOf(row) === RANKS.vote);
    if (freeAt > now && vote === undefined) return currentExchange;
    const waitingRequests = laterRequests.filter(
      ({ sentAt }) => sentAt <= freeAt && sentAt > freeAt - 2 * lifeUs,
    );
    const topRankedRequest = waitingRequests.reduce<RaftMessageRow | undefined>(
      (found, row) => (found === undefined || rankOf(row) >= rankOf(found) ? row : found),
      undefined,
    );
    const chosenRequest =
      freeAt > now ? vote : (topRankedRequest ?? laterRequests.find(({ sentAt }) => sentAt > freeAt));
    if (chosenRequest === undefined) return currentExchange;
    const broadcastRequests = laterRequests.filter(
      ({ from, label, sentAt }) =>
        from === chosenRequest.from &&
        label === chosenRequest.label &&
        Math.abs(sentAt - chosenRequest.sentAt) <= BROADCAST_WINDOW_US,
    );
    currentExchange = {
      requests: broadcastRequests.filter(
        ({ to }, i) => broadcastRequests.findIndex((row) => row.to === to) === i,
      ),
      rank: rankOf(chosenRequest),
      from: freeAt > now ? chosenRequest.sentAt : Math.max(freeAt, chosenRequest.sentAt),
      lifeUs,
    };
  }
}

function arrowsOf(
  { requests, from, lifeUs }: Exchange,
  rows: readonly RaftMessageRow[],
  now: SimTime,
): MessageArrow[] {
  const progress = (now - from) / lifeUs;
  if (progress < 1) return requests.map((row) => ({ ...row, progress }));
  if (progress >= 2) return [];
  return requests.map((request) => {
    const reply = rows.find(
      (row) =>
        row.from === request.to &&
        row.to === request.from &&
        row.label === `${request.label} reply` &&
        row.sentAt >= request.dueAt,
    );
    return reply === undefined ? { ...request, progress } : { ...reply, progress: progress - 1 };
  });
}
