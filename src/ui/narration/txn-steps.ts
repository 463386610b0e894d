import { typedActionText } from '../../model/actions/raw.ts';
import type { Action, ActionOf } from '../../model/command.ts';
import type { Frame } from '../../model/frame.ts';
import { say, tell, namesOf } from '../strings/index.ts';
import { eventsSinceCommand, expectedProtocolStep, hasHappened } from './command-data.ts';
import type { CommandNarrationData, TimedEvent, ProtocolStep } from './command-data.ts';

type Statement = ActionOf['txnBegin' | 'txnUpdate' | 'txnCommit' | 'txnRollback'];

/** The actions that change who leads a Region, or which Region a key is in. */
const MOVES_LOCKS: ReadonlySet<string> = new Set(['splitRegion', 'mergeRegion', 'transferLeader']);

interface CommandWithData {
  readonly command: Action;
  readonly data: CommandNarrationData;
}

export function describeTxnStatement(action: Statement): string {
  const words = say.txn.did;
  if (action.do !== 'txnUpdate') return words[action.do](action.txn);
  const { txn, account, rows = 1, to, amount } = action;
  return to === undefined || amount === undefined
    ? words.update(txn, account, rows)
    : words.transfer(txn, amount, account, to);
}

/** Returns a step for the answer to this transaction statement, after steps for the earlier statements that were sent with it. */
export function txnStatementProtocolSteps(action: Statement, data: CommandNarrationData): ProtocolStep[] {
  const words = say.txn.steps;
  const answers = answersTo(action.txn, data);
  const ownAnswer = answerTo(action, data);
  const earlierSteps = (['txnBegin', 'txnUpdate'] as const).flatMap((kind) => {
    const answerEvent = answers.find((answer) => isOf(kind, answer));
    return answerEvent === undefined || kind === action.do || isFailure(answerEvent)
      ? []
      : [expectedProtocolStep(words[kind], answerEvent)];
  });
  return [
    ...(action.do === 'txnBegin' ? [] : earlierSteps),
    expectedProtocolStep(
      ownAnswer !== undefined && isFailure(ownAnswer) ? words.failed : words[action.do],
      ownAnswer,
    ),
  ];
}

/** Describes the statements of one click (Make a transfer, Hold a row or Large transaction) as a single action; null for any other commands. */
export function describeAsOneTxn(described: readonly CommandWithData[]): string | null {
  const [begin, update, commit, ...rest] = described.map(({ command }) => command);
  if (begin?.do !== 'txnBegin' || update?.do !== 'txnUpdate' || update.txn !== begin.txn) return null;
  const { txn, account, rows = 1, rowBytes = 0, to } = update;
  if (rest.length > 0) return null;
  if (to !== undefined)
    return commit?.do === 'txnCommit' && commit.txn === txn ? describeTxnStatement(update) : null;
  if (commit === undefined) return say.txn.did.hold(txn, account, rows);
  return commit.do === 'txnCommit' && commit.txn === txn
    ? say.txn.did.large(txn, rows, rows * rowBytes)
    : null;
}

/** Describes the result of the last command if it is a transaction statement, else what became of the locks; '' if there is nothing to say. */
export function txnProgressText(described: readonly CommandWithData[]): string {
  const [first, last] = [described[0], described.at(-1)];
  if (first === undefined || last === undefined || last.data.frame.transactions === null) return '';
  const { command, data } = last;
  if (isStatement(command)) return answerWords(command, data);
  const orphanLockCount = described.some((each) => isClientKill(each.command))
    ? locksWithoutClient(data.frame)
    : 0;
  if (orphanLockCount > 0) return say.txn.outcome.left(orphanLockCount);
  return outcomeOfLocks(
    first.data,
    described.some((each) => MOVES_LOCKS.has(each.command.do)),
  );
}

function isClientKill(action: Action): boolean {
  return action.do === 'kill' && action.process.startsWith('client-');
}

/** Counts the locks whose transaction has no client. A lock in the Raft log counts once, however many replicas have it. */
function locksWithoutClient({ transactions, regions }: Frame): number {
  const { open = [], locks = [] } = transactions ?? {};
  const orphanLocks = locks.filter(
    ({ startTs, store, region }) =>
      !open.some((txn) => txn.startTs === startTs) &&
      regions.find(({ id }) => id === region)?.leader === store,
  );
  return orphanLocks.reduce((sum, { count }) => sum + count, 0);
}

function isStatement(action: Action): action is Statement {
  return 'txn' in action;
}

function answerWords(action: Statement, data: CommandNarrationData): string {
  const answerEvent = answerTo(action, data);
  if (!hasHappened(answerEvent, data)) return '';
  const words = say.txn.answered;
  // Report the first failure, since the statements after a failure are only skipped.
  const { answer, at } = answersTo(action.txn, data).find(isFailure) ?? answerEvent;
  const elapsedUs = at - data.at;
  const notMovedAnswer = answersTo(action.txn, data).find(
    (each) => each.answer[0] === 'answer.txn-not-moved',
  );
  if (notMovedAnswer !== undefined && notMovedAnswer.at <= at && !isFailure({ ...answerEvent, answer }))
    return say.story.answer(tell(notMovedAnswer.answer, namesOf(data.frame)));
  if (answer[0] === 'answer.txn-committed')
    return words.committed(elapsedUs, answer[2] && say.txn.protocols[answer[2]]);
  if (answer[0] === 'answer.txn-updated') return words.locked(elapsedUs, answer[1]);
  if (answer[0] === 'answer.txn-rolled-back') return words.rolledBack(elapsedUs);
  return answer[0] === 'answer.txn-failed'
    ? words.failed(elapsedUs, tell(answer[1], namesOf(data.frame)))
    : say.story.answer(tell(answer, namesOf(data.frame)));
}

/** Describes which locks were moved or lost. That happens only to locks in a leader's memory; locks in the Raft log stay with their Region. */
function outcomeOfLocks(data: CommandNarrationData, isMove: boolean): string {
  const words = say.txn.outcome;
  const countOf = (events: readonly { readonly at: number; readonly count: number }[]) =>
    events.reduce((sum, { at, count }) => sum + (at <= data.now ? count : 0), 0);
  const lostLockCount = countOf(eventsSinceCommand(data, 'txn.locks-lost'));
  const lockMoveClauses = (['split', 'transfer', 'merge'] as const).flatMap((reason) => {
    const count = countOf(eventsSinceCommand(data, 'txn.locks-moved', { why: reason }));
    return count === 0 ? [] : [words[reason](count)];
  });
  const sentences = [...lockMoveClauses, ...(lostLockCount === 0 ? [] : [words.lost(lostLockCount)])];
  if (sentences.length > 0 || !isMove || (data.experiment?.closedAt ?? Infinity) > data.now)
    return sentences.join(say.story.space);
  const { open = [], locks = [] } = data.frame.transactions ?? {};
  const isNamed = (ts: number) =>
    open.some(({ name, startTs, since }) => name !== null && startTs === ts && since < data.at);
  return locks.some(({ startTs }) => isNamed(startTs)) ? words.kept : '';
}

function answersTo(txn: string, data: CommandNarrationData): TimedEvent<'client.answered'>[] {
  return eventsSinceCommand(data, 'client.answered', ({ typed }) => typed.split(' ').includes(`txn=${txn}`));
}

function answerTo(action: Statement, data: CommandNarrationData): TimedEvent<'client.answered'> | undefined {
  // Match the answer by the statement's text, since an earlier statement of the same transaction may be answered first.
  return answersTo(action.txn, data).find(({ typed }) => typed === typedActionText(action));
}

function isOf(kind: Statement['do'], { typed }: TimedEvent<'client.answered'>): boolean {
  return typed.startsWith(`${kind} `);
}

function isFailure({ answer: [id] }: TimedEvent<'client.answered'>): boolean {
  return id === 'answer.txn-failed' || id === 'answer.txn-skipped';
}
