import type { Frame, StoreRow } from '../../model/frame.ts';
import type { StoreId } from '../../model/ids.ts';
import type { SimTime } from '../../model/time.ts';
import type { TraceRecord } from '../../model/trace.ts';
import type { TimerRow } from '../../model/waits.ts';
import type { ScenarioCommand } from '../../scenario/document/document.ts';
import type { VoteDot } from '../causes/vote-dots.tsx';
import type { KeyWrite } from '../subjects/replicas.ts';
import { messageExchangeAt, type MessageExchange } from './message-exchange.ts';
import { writeProgressAt, type WriteProgress } from './writes.ts';

export interface ElectionTimer {
  /** The fraction of the election timeout that is left, from 0 to 1. */
  readonly share: number;
  /** The engine's record of this election timer; undefined until a heartbeat is overdue. */
  readonly overdue: TimerRow | undefined;
}

export interface SceneStore {
  readonly id: StoreId;
  /** The store's Raft role. The course does not teach pre-vote, so a pre-candidate is shown as a candidate. */
  readonly role: 'leader' | 'follower' | 'candidate' | 'down';
  readonly term: number;
  readonly isStalled: boolean;
  /** The store's election timer; null for a leader and for a store that is down or paused. */
  readonly timer: ElectionTimer | null;
}

/** A tally towards a majority of disks, votes or running stores, with a dot for each store. */
interface MajorityTally {
  readonly of: 'disks' | 'votes' | 'running';
  readonly dots: readonly VoteDot[];
}

/** The picture that the first steps of the Basics course draw, as plain data. */
export interface RaftBasicsScene {
  readonly now: SimTime;
  readonly stores: readonly SceneStore[];
  /** The newest writes, as many as the scene has room for. */
  readonly puts: readonly WriteProgress[];
  readonly exchange: MessageExchange | null;
  readonly count: MajorityTally;
  /** The value that a later read returned instead of the newest write, once that write was acknowledged; else null. */
  readonly staleRead: KeyWrite | null;
}

/** The state of a run with one Region at one time. `records` are the trace records of the Region's Raft log. */
export interface RaftBasicsSceneInput {
  readonly frame: Frame;
  readonly records: readonly TraceRecord[];
  readonly commands: readonly ScenarioCommand[];
  readonly now: SimTime;
}

/** Builds the scene for a moment of the run. It shows up to three writes, or two if an election's timers and messages need room. */
export function buildRaftBasicsScene(
  { frame, records, commands, now }: RaftBasicsSceneInput,
  showsElection: boolean,
): RaftBasicsScene {
  const ids = frame.stores.map(({ id }) => id);
  const puts = writeProgressAt(records, commands, ids, now).slice(showsElection ? -2 : -3);
  const stores = frame.stores.map((store) => storeIn(frame, store));
  const exchange = showsElection ? messageExchangeAt(frame, puts, now) : null;
  const newestPut = puts.at(-1);
  const diskVotes = ids.map((_, row) =>
    typeof newestPut?.copies[row]?.savedUs === 'number' ? 'yes' : 'none',
  );
  const isSettled = showsElection && !diskVotes.includes('none') && typeof exchange?.says !== 'object';
  const count =
    votesIn(exchange, ids) ??
    (isSettled
      ? { of: 'running', dots: stores.map(({ role }) => (role === 'down' ? 'none' : 'yes')) }
      : { of: 'disks', dots: diskVotes });
  return { now, stores, puts, exchange, count, staleRead: staleReadOf(newestPut, records) };
}

function storeIn({ peers, timers, faults }: Frame, { id, process, health }: StoreRow): SceneStore {
  const {
    role: own = 'follower',
    term = 0,
    electionLeft = 1,
  } = peers.find(({ store }) => store === id) ?? {};
  const roleIfUp = own === 'pre-candidate' ? 'candidate' : own;
  const role = health === 'up' ? roleIfUp : 'down';
  // A new candidate's election timer restarts at once. Until its first tick, the timer is still drawn as expired.
  const timerFraction = role === 'candidate' && electionLeft === 1 ? 0 : electionLeft;
  const electionTimer = timers.find(({ what, owner }) => what === 'election' && owner === process);
  return {
    id,
    role,
    term,
    isStalled: faults.some(({ says }) => says[0] === 'fault.disk-stalled' && says[1] === process),
    timer: role === 'leader' || role === 'down' ? null : { share: timerFraction, overdue: electionTimer },
  };
}

/** Returns the tally of an election, or null without one. A vote counts once it reaches the candidate; a refusal counts at once. */
function votesIn(exchange: MessageExchange | null, stores: readonly StoreId[]): MajorityTally | null {
  if (exchange?.says !== 'vote') return null;
  const dots = stores.map((store): VoteDot => {
    const answer = exchange.answers.find((each) => each.store === store);
    if (answer === undefined) return 'none';
    if (answer.refusal !== null) return 'no';
    const hasReplyArrived = exchange.messages.some(({ from, share }) => from === store && share === 1);
    return answer.isCounted || hasReplyArrived ? 'yes' : 'none';
  });
  return { of: 'votes', dots };
}

function staleReadOf(put: WriteProgress | undefined, records: readonly TraceRecord[]): KeyWrite | null {
  if (put === undefined || put.answeredUs === null) return null;
  const answeredAt = put.at + put.answeredUs;
  for (const { at, event } of records)
    if (event.kind === 'client.acked' && event.op === 'get' && event.key === put.key)
      if (at - event.latencyUs > answeredAt && event.value !== put.value)
        return { key: event.key, value: event.value };
  return null;
}
