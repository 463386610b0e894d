import type { Frame, StoreRow } from '../../../model/frame.ts';
import type { StoreId } from '../../../model/ids.ts';
import type { SimTime } from '../../../model/time.ts';
import type { TraceRecord } from '../../../model/trace.ts';
import type { TimerRow } from '../../../model/waits.ts';
import type { ScenarioCommand } from '../../../scenario/document/document.ts';
import type { Dot } from '../../causes/dots.tsx';
import type { Write } from '../../subjects/replicas.ts';
import { talkAt, type Talk } from './talk.ts';
import { writesAt, type FollowedPut } from './writes.ts';

export interface ElectionTimer {
  /** Of the timeout, still left. */
  readonly share: number;
  /** Only once a heartbeat is overdue. */
  readonly overdue: TimerRow | undefined;
}

export interface SceneStore {
  readonly id: StoreId;
  /** A pre-vote is not taught, so whoever asks for one is a candidate. */
  readonly role: 'leader' | 'follower' | 'candidate' | 'down';
  readonly term: number;
  readonly isStalled: boolean;
  /** Null where none runs. */
  readonly timer: ElectionTimer | null;
}

/** A majority that is being counted, with a dot for each store. */
export interface Count {
  readonly of: 'disks' | 'votes' | 'running';
  readonly dots: readonly Dot[];
}

/** The drawing of the first steps of Basics, as plain data. */
export interface Scene {
  readonly now: SimTime;
  readonly stores: readonly SceneStore[];
  /** The newest writes that it has room for. */
  readonly puts: readonly FollowedPut[];
  readonly talk: Talk | null;
  readonly count: Count;
  /** What a read has found in place of the newest write, for which the client had its OK. */
  readonly staleRead: Write | null;
}

/** A moment of a run of one Region. `records` are those of its log. */
export interface Moment {
  readonly frame: Frame;
  readonly records: readonly TraceRecord[];
  readonly commands: readonly ScenarioCommand[];
  readonly now: SimTime;
}

/** An election's timers and messages take the room of one write. */
export function sceneOf({ frame, records, commands, now }: Moment, showsElection: boolean): Scene {
  const ids = frame.stores.map(({ id }) => id);
  const puts = writesAt(records, commands, ids, now).slice(showsElection ? -2 : -3);
  const stores = frame.stores.map((store) => storeIn(frame, store));
  const talk = showsElection ? talkAt(frame, puts, now) : null;
  const newest = puts.at(-1);
  const disks = ids.map((_, row) => (typeof newest?.copies[row]?.savedUs === 'number' ? 'yes' : 'none'));
  const isSettled = showsElection && !disks.includes('none') && typeof talk?.says !== 'object';
  const count =
    votesIn(talk, ids) ??
    (isSettled
      ? { of: 'running', dots: stores.map(({ role }) => (role === 'down' ? 'none' : 'yes')) }
      : { of: 'disks', dots: disks });
  return { now, stores, puts, talk, count, staleRead: staleReadOf(newest, records) };
}

function storeIn({ peers, timers, faults }: Frame, { id, process, health }: StoreRow): SceneStore {
  const {
    role: own = 'follower',
    term = 0,
    electionLeft = 1,
  } = peers.find(({ store }) => store === id) ?? {};
  const working = own === 'pre-candidate' ? 'candidate' : own;
  const role = health === 'up' ? working : 'down';
  // A candidate's timer starts again at once. Until its first tick, the one that ran out is shown.
  const share = role === 'candidate' && electionLeft === 1 ? 0 : electionLeft;
  const overdue = timers.find(({ what, owner }) => what === 'election' && owner === process);
  return {
    ...{ id, role, term },
    isStalled: faults.some(({ says }) => says[0] === 'fault.disk-stalled' && says[1] === process),
    timer: role === 'leader' || role === 'down' ? null : { share, overdue },
  };
}

/** A yes counts once the candidate has it. A refusal is final at once. */
function votesIn(talk: Talk | null, stores: readonly StoreId[]): Count | null {
  if (talk?.says !== 'vote') return null;
  const dots = stores.map((store): Dot => {
    const answer = talk.answers.find((each) => each.store === store);
    if (answer === undefined) return 'none';
    if (answer.refusal !== null) return 'no';
    const isBack = talk.messages.some(({ from, share }) => from === store && share === 1);
    return answer.isCounted || isBack ? 'yes' : 'none';
  });
  return { of: 'votes', dots };
}

function staleReadOf(put: FollowedPut | undefined, records: readonly TraceRecord[]): Write | null {
  if (put === undefined || put.answeredUs === null) return null;
  const toldAt = put.at + put.answeredUs;
  for (const { at, event } of records)
    if (event.kind === 'client.acked' && event.op === 'get' && event.key === put.key)
      if (at - event.latencyUs > toldAt && event.value !== put.value)
        return { key: event.key, value: event.value };
  return null;
}
