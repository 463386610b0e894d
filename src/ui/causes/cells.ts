import type { Frame, PeerRow } from '../../model/frame.ts';

import { storesById } from '../base/lookup.ts';
import type { ReplicaCellMark } from './cell-mark.tsx';
import { voterAnswerCellMark, quorumTallyCellMark } from './quorum-marks.ts';
import { lineToRootCause } from './root-cause-line.ts';
import type { RootCauseLine } from './root-cause-line.ts';
import { timerCellMark } from './timer.ts';

export type BlockingLock = NonNullable<RootCauseLine['lock']>;

/** Returns the locks that hold back a lagging resolved ts. */
export function blockingLocks(frame: Frame): BlockingLock[] {
  return frame.regions.flatMap(({ cause }) => (cause && lineToRootCause(frame, cause).lock) ?? []);
}

/**
 * Returns the mark for a replica's cell: the replica's own quorum count, else its answer to another's request, else a lock, else its timer.
 * The timer's bar stays under any of them. `role` is the cell's text without a mark.
 */
export function markForReplicaCell(
  frame: Frame,
  peer: PeerRow,
  role: string,
  locks: readonly BlockingLock[],
): ReplicaCellMark | null {
  if (frame.rounds.length + frame.timers.length + locks.length === 0) return null;
  const { region, store } = peer;
  const rounds = frame.rounds.filter((round) => round.region === region).sort((a, b) => b.since - a.since);
  const timers = frame.timers.filter((timer) => timer.region === region && timer.leftUs > 0);
  const process = storesById(frame.stores).get(store)?.process;
  const processTimers = timers.filter(({ owner }) => owner === process);
  // Show any other timer, such as a ban or a lease, in preference to the election timer: the other timer explains why an election timeout
  // does not help.
  const shownTimer = processTimers.find(({ what }) => what !== 'election') ?? processTimers[0];
  const timer = shownTimer === undefined ? null : timerCellMark(shownTimer, timers);

  const ownRound = rounds.find(
    ({ asker, ended }) => asker === store && (ended === null || (ended.isWon && peer.role === 'leader')),
  );
  const answers = rounds.flatMap((round) => {
    const answer = round.asker === store ? undefined : round.answers.find((each) => each.store === store);
    const isAnswerShown = round.ended === null || round.ended.isWon || answer?.refusal !== null;
    return answer !== undefined && isAnswerShown ? (voterAnswerCellMark(round, answer) ?? []) : [];
  });
  // A failed quorum round stays visible only if some voter refused. Without a refusal, it would look as if the store were still waiting for
  // answers.
  const lostRound = rounds.find(
    (round) =>
      round.asker === store &&
      round.ended?.isWon === false &&
      round.answers.some(({ refusal }) => refusal !== null),
  );
  // If a candidate lost and has since voted for the winner, show that vote instead of its lost election.
  const hasYielded = rounds.some(
    (round) =>
      round.ended?.isWon === true &&
      round.term >= (lostRound?.term ?? Infinity) &&
      round.answers.some((each) => each.store === store && each.refusal === null),
  );
  const count = ownRound ?? (peer.role === 'leader' || hasYielded ? undefined : lostRound);
  const lock = locks.find((each) => each.region === region && each.store === store)?.mark;
  const mark =
    (count === undefined ? undefined : quorumTallyCellMark(count, peer.term, role)) ?? answers[0] ?? lock;
  if (mark === undefined || timer?.bar === undefined) return mark ?? timer;
  return { ...mark, bar: timer.bar, detail: [mark.detail, timer.names[0]].filter(Boolean).join(' · ') };
}
