import type { Frame, PeerRow } from '../../model/frame.ts';
import type { StoreId } from '../../model/ids.ts';
import type { SimTime } from '../../model/time.ts';
import type { VoterAnswer, QuorumRoundRow } from '../../model/waits.ts';
import { clamp } from '../base/geometry.ts';
import { storeIdOf } from '../base/server-name.ts';
import type { KeyWrite } from '../subjects/replicas.ts';
import type { WriteProgress } from './writes.ts';

interface Message {
  readonly from: StoreId;
  readonly to: StoreId;
  /** The fraction of its way that the message has travelled, from 0 to 1. */
  readonly share: number;
  /** True if the message's receiver is down or paused. */
  readonly isLost: boolean;
}

/** An exchange of messages: what one store sends to the other stores, and their answers. */
export interface MessageExchange {
  readonly speaker: StoreId;
  readonly says: 'heartbeat' | 'vote' | KeyWrite;
  readonly messages: readonly Message[];
  /** The answers to a vote request, including the candidate's own vote. Empty outside an election. */
  readonly answers: readonly VoterAnswer[];
}

/** Returns the most important exchange of messages at `now`: an election, else a write that a store has missed, else heartbeats. */
export function messageExchangeAt(
  frame: Frame,
  puts: readonly WriteProgress[],
  now: SimTime,
): MessageExchange | null {
  const [leader] = frame.peers
    .filter(({ role, store }) => role === 'leader' && isUp(frame, store))
    .sort((a, b) => b.term - a.term);
  const round = electionIn(frame, leader);
  if (round !== undefined) return votes(frame, round, now);
  if (leader === undefined) return null;
  return catchingUp(frame, leader.store, puts, now) ?? heartbeats(frame, leader, now);
}

/**
 * Returns the newest election round of a candidate that is up. If the round has ended, it counts only if its winner leads now, or if nobody
 * won and nobody leads.
 */
function electionIn(frame: Frame, leader: PeerRow | undefined): QuorumRoundRow | undefined {
  const [round] = frame.rounds
    .filter(({ what, asker }) => (what === 'vote' || what === 'pre-vote') && isUp(frame, asker))
    .sort((a, b) => b.since - a.since);
  if (round === undefined || round.ended === null) return round;
  const winner = round.what === 'vote' && round.ended.isWon ? round.asker : undefined;
  return winner === leader?.store ? round : undefined;
}

function votes(frame: Frame, { what, asker, answers, ended }: QuorumRoundRow, now: SimTime): MessageExchange {
  const messages = frame.stores.flatMap(({ id }) => {
    if (id === asker) return [];
    const answer = answers.find(({ store }) => store === id);
    const isLost = answer === undefined && !isUp(frame, id);
    const request = flying(frame, what, asker, id, now);
    if (answer === undefined) return request ?? (isLost ? { ...arrived(asker, id), isLost } : []);
    const reply = flying(frame, `${what} reply`, id, asker, now);
    const hasReplyArrived = answer.isCounted || ended?.isWon === true;
    return [
      arrived(asker, id),
      ...(reply ? [reply] : []),
      ...(!reply && hasReplyArrived ? [arrived(id, asker)] : []),
    ];
  });
  return { speaker: asker, says: 'vote', messages, answers };
}

function catchingUp(
  frame: Frame,
  leader: StoreId,
  puts: readonly WriteProgress[],
  now: SimTime,
): MessageExchange | null {
  for (const { key, value, copies } of puts) {
    const messages = frame.stores.flatMap(({ id }, row) => {
      if (id === leader || !isUp(frame, id)) return [];
      if (copies[row]?.state === 'missing') return flying(frame, 'append', leader, id, now) ?? [];
      return copies[row]?.isFresh === true ? arrived(leader, id) : [];
    });
    if (messages.length > 0) return { speaker: leader, says: { key, value }, messages, answers: [] };
  }
  return null;
}

/** Returns the leader's heartbeats. The arrow to a follower stays drawn as long as no heartbeat is overdue at that follower. */
function heartbeats(frame: Frame, leader: PeerRow, now: SimTime): MessageExchange {
  const isOverdue = (store: StoreId) =>
    frame.timers.some(({ what, owner }) => what === 'election' && storeIdOf(owner) === store);
  const messages = frame.peers.flatMap(({ store, lead }) => {
    if (store === leader.store || !isUp(frame, store)) return [];
    if (lead === leader.peer && !isOverdue(store)) return arrived(leader.store, store);
    return flying(frame, 'heartbeat', leader.store, store, now) ?? [];
  });
  return { speaker: leader.store, says: 'heartbeat', messages, answers: [] };
}

function flying(frame: Frame, label: string, from: StoreId, to: StoreId, now: SimTime): Message | undefined {
  const message = frame.flights.find(
    (each) => each.label === label && storeIdOf(each.from) === from && storeIdOf(each.to) === to,
  );
  if (message === undefined) return undefined;
  const flightProgress = clamp((now - message.sentAt) / (message.dueAt - message.sentAt), 0, 1);
  return { from, to, share: flightProgress, isLost: !isUp(frame, to) };
}

function arrived(from: StoreId, to: StoreId): Message {
  return { from, to, share: 1, isLost: false };
}

function isUp({ stores }: Frame, store: StoreId): boolean {
  return stores.some(({ id, health }) => id === store && health === 'up');
}
