import type { StoreId } from '../../model/ids.ts';
import type { VoterAnswer, QuorumRoundRow } from '../../model/waits.ts';
import { say } from '../strings/index.ts';
import type { VoteDot } from './vote-dots.tsx';
import type { ReplicaCellMark } from './cell-mark.tsx';

/** Returns the quorum count shown at the store that asked for a quorum: a circle for each voter, in two groups for a joint configuration. */
export function quorumTallyCellMark(round: QuorumRoundRow, askerTerm: number, role: string): ReplicaCellMark {
  const { what, term, voters, answers, ended } = round;
  const words = say.causes.count;
  const dotOf = (store: StoreId): VoteDot => {
    const answer = answers.find((each) => each.store === store);
    if (answer?.isCounted !== true) return 'none';
    return answer.refusal === null ? 'yes' : 'no';
  };
  const dots = voters.map((half) => half.toSorted((a, b) => a - b).map(dotOf));
  const tallies = dots.map((half) =>
    words.tally(half.filter((dot) => dot === 'yes').length, Math.floor(half.length / 2) + 1, half.length),
  );
  // Raft commits an entry of an older term only together with an entry of the leader's own term, however many replicas have it.
  if (what === 'commit' && term < askerTerm)
    return { is: 'count', names: words.olderTerm, detail: words.notEnough(tallies.join('; ')), dots };
  const name = ended?.isWon === true ? role : words.rounds[what];
  const isElection = what === 'vote' || what === 'pre-vote';
  const names = isElection ? [words.inTerm(name, term), `${name} t${term}`, name] : [name, words.short[what]];
  return { is: 'count', names, detail: tallies.join('; '), dots };
}

/** Returns the mark for a voter's answer in a quorum round, with the reason for a refusal. Null for a yes outside an election. */
export function voterAnswerCellMark(
  { what, asker }: QuorumRoundRow,
  answer: VoterAnswer,
): ReplicaCellMark | null {
  const words = say.causes.count;
  const { refusal, other, isCounted } = answer;
  const detail = isCounted ? '' : words.notCounted;
  if (refusal !== null) {
    const { long, short } = words.refusals[refusal];
    return { is: 'answer', names: [long(other), short(other)], detail, dots: [['no']] };
  }
  // Quorum rounds other than elections repeat all the time, so a yes in them is not worth showing.
  if (what !== 'vote' && what !== 'pre-vote') return null;
  const names = [words.yes(what === 'vote', asker), words.yesShort(asker)];
  return { is: 'answer', names, detail, dots: [[isCounted ? 'yes' : 'none']] };
}
