/** The quorum suite: commit indexes and votes of majority and joint configurations. */
import { jointCommitted, jointVote, majorityCommitted, majorityVote, type Acked } from '../quorum.ts';
import { sortedIds } from '../membership-config.ts';
import type { PeerId } from '../types.ts';
import type { Directive } from './datadriven.ts';

/** The commands that identify a script as part of the quorum suite. */
export const QUORUM_COMMANDS: readonly string[] = ['committed', 'vote'];

const VOTE_NAMES = { won: 'VoteWon', lost: 'VoteLost', pending: 'VotePending' } as const;

/** Runs one quorum command and returns its output. The commands share no state. */
export function runQuorum(directive: Directive): string {
  const cfg = idsOf(directive, 'cfg');
  const jointIds = valuesOf(directive, 'cfgj');
  const joint = jointIds.length > 0;
  const cfgj = jointIds[0] === 'zero' ? [] : idsOf(directive, 'cfgj');
  const members = [...new Set([...cfg, ...cfgj])];
  const incoming = sortedIds(cfg);
  const outgoing = sortedIds(cfgj);
  switch (directive.command) {
    case 'committed': {
      const indexArgs = valuesOf(directive, 'idx');
      if (indexArgs.length !== members.length) return mismatch(members, indexArgs);
      const acks = new Map<PeerId, Acked>();
      members.forEach((id, i) => {
        const mark = indexArgs[i] as string;
        if (mark !== '_' && mark !== '0') acks.set(id, { match: Number(mark), zone: 0 });
      });
      const index = joint ? jointCommitted(incoming, outgoing, acks) : majorityCommitted(incoming, acks);
      return `${chart(sortedIds(members), acks)}${index === Infinity ? '∞' : index}\n`;
    }
    case 'vote': {
      const voteArgs = valuesOf(directive, 'votes');
      if (voteArgs.length !== members.length) return mismatch(members, voteArgs);
      const votes = new Map<PeerId, boolean>();
      members.forEach((id, i) => {
        if (voteArgs[i] !== '_') votes.set(id, voteArgs[i] === 'y');
      });
      const result = joint ? jointVote(incoming, outgoing, votes) : majorityVote(incoming, votes);
      return `${VOTE_NAMES[result]}\n`;
    }
    default:
      return 'unknown command';
  }
}

function valuesOf(directive: Directive, key: string): readonly string[] {
  return directive.args.filter((arg) => arg.key === key).flatMap((arg) => arg.values);
}

function idsOf(directive: Directive, key: string): readonly PeerId[] {
  return valuesOf(directive, key).map(Number);
}

function mismatch(members: readonly PeerId[], marks: readonly string[]): string {
  return `error: mismatched input (explicit or _) for voters [${members.join(' ')}]: [${marks.join(' ')}]`;
}

/** Draws a text chart of the acknowledged indexes, with one bar per member. A bar's length is the number of members with a lower index. */
function chart(ids: readonly PeerId[], acks: ReadonlyMap<PeerId, Acked>): string {
  const n = ids.length;
  if (n === 0) return '<empty majority quorum>';
  const indexes = ids.map((id) => acks.get(id)?.match ?? 0);
  let text = `${' '.repeat(n)}    idx\n`;
  ids.forEach((id, i) => {
    const index = indexes[i] as number;
    const laggingCount = indexes.filter((other) => other < index).length;
    const bar = acks.has(id)
      ? `${'x'.repeat(laggingCount)}>${' '.repeat(n - laggingCount)}`
      : `?${' '.repeat(n)}`;
    text += `${bar} ${String(index).padStart(5)}    (id=${id})\n`;
  });
  return text;
}
