import type { ProcessId } from '../ids.ts';
import { US_PER_MS } from '../time.ts';
import { countWithNoun, formatRoundedMs } from './amounts.ts';
import type { RefusalStatement } from './refusals.ts';
import type { StatementOf, TranslationsFor } from './statement.ts';
import type { RecoveryToolError } from './tools.ts';

/**
 * Messages for data damaged by the user's actions, and for what the checks could not judge (`verdict.ts`). Each is a clause that follows
 * the name of its cause.
 */
export type CaveatSentences = {
  'damage.disaster': [lost: number, torn: number];
  'damage.unrecovered': [lost: number, torn: number, why: RecoveryToolError];
  'damage.entries-forgotten': [process: ProcessId, entries: number];
  'damage.changes-forgotten': [changefeed: string, server: ProcessId, changes: number, keys: string];
  'damage.not-backed-up': [writes: number, keys: string];
  'damage.left-behind': [count: number, keys: string];
  'damage.skipped': [changefeed: string, changes: number, count: number, keys: string];
  'damage.ddl-skipped': [changefeed: string, count: number, changes: string];
  'damage.writes-lost': [writes: number, count: number, keys: string];
  'damage.never-copied': [changefeed: string, count: number, keys: string];
  'damage.not-carried': [changefeed: string, changes: number];
  'damage.index-missing': [changefeed: string, table: string];
  'damage.out-of-range': [changefeed: string, table: string, id: number, changes: number];
  'damage.renamed-out': [changefeed: string, from: string, to: string, changes: number];
  'damage.taken-in-late': [changefeed: string, count: number, keys: string];
  'damage.name-taken': [changefeed: string, from: string, to: string];
  'unjudged.unfinished': [changefeed: string, changes: number];
  'unjudged.memory': [atUs: number, untilUs: number];
  'unjudged.script': [commands: number, firstUs: number];
  'unjudged.gave-up': [why: RecoveryToolError];
  'unjudged.refused': [action: string, why: RefusalStatement];
  'unjudged.recovering': [];
  'unjudged.unsafe-recovery': [];
  'unjudged.rehearsal': [];
  'unjudged.idle': [];
  'unjudged.rest': [];
  'unjudged.old-reads': [answers: number];
  'unjudged.keys': [answers: number, count: number, keys: string];
};

export type CaveatStatement = StatementOf<CaveatSentences>;

const describeLostTxns = (lost: number, torn: number) =>
  `the downstream is missing ${countWithNoun(lost, 'acknowledged transaction')}${torn > 0 ? `, and parts of ${torn} more` : ''}`;

export const caveatWords: TranslationsFor<CaveatSentences> = {
  'damage.disaster': (lost, torn) => describeLostTxns(lost, torn),
  'damage.unrecovered': (lost, torn, why) =>
    `${describeLostTxns(lost, torn)}; the recovery was abandoned: ${why}`,
  'damage.entries-forgotten': (process, entries) => (n) =>
    `${n.process(process)} panics: its disk lost ${entries} log ${entries === 1 ? 'entry' : 'entries'} that it had acknowledged`,
  'damage.changes-forgotten': (changefeed, server, changes, keys) => (n) =>
    `the disk on ${n.process(server)} lost ${countWithNoun(changes, 'change')} that changefeed ${changefeed} had delivered (${keys})`,
  'damage.not-backed-up': (writes, keys) =>
    `the restored backup is missing ${countWithNoun(writes, 'write')} that took effect only after the backup started (${keys})`,
  'damage.left-behind': (count, keys) =>
    `${countWithNoun(count, 'key')} left stale in the downstream cluster (${keys}): no changefeed will replicate the skipped changes`,
  'damage.skipped': (changefeed, changes, count, keys) =>
    `changefeed ${changefeed} skipped ${countWithNoun(changes, 'change')} to ${countWithNoun(count, 'key')} (${keys})`,
  'damage.ddl-skipped': (changefeed, count, changes) =>
    `the downstream of changefeed ${changefeed} never received ${countWithNoun(count, 'schema change')} (${changes})`,
  'damage.writes-lost': (writes, count, keys) =>
    `${countWithNoun(writes, 'acknowledged write')} to ${countWithNoun(count, 'key')} discarded (${keys})`,
  'damage.never-copied': (changefeed, count, keys) =>
    `the database is missing ${countWithNoun(count, 'row')} from before changefeed ${changefeed} started (${keys}), so updates to them had no effect`,
  'damage.not-carried': (changefeed, changes) =>
    `changefeed ${changefeed} dropped ${countWithNoun(changes, 'change')} to raw keys: its format supports only tables`,
  'damage.index-missing': (changefeed, table) =>
    `changefeed ${changefeed} continued without waiting for an index on ${table}, and TiDB does not have it yet`,
  'damage.out-of-range': (changefeed, table, id, changes) =>
    `changefeed ${changefeed} lost ${table} and ${countWithNoun(changes, 'later change')} to it: TRUNCATE gave it the ID ${id}, outside the key range; a filter would follow it by name`,
  'damage.renamed-out': (changefeed, from, to, changes) =>
    `changefeed ${changefeed} skipped ${countWithNoun(changes, 'change')} to ${from} after it was renamed to ${to}, which the filter does not match`,
  'damage.taken-in-late': (changefeed, count, keys) =>
    `changefeed ${changefeed} never replicated the last change to ${countWithNoun(count, 'row')} (${keys}): its filter only matched the table later`,
  'damage.name-taken': (changefeed, from, to) =>
    `the downstream database of changefeed ${changefeed} did not rename ${from}, and keeps its old rows: it still has the ${to} that left the filter earlier`,
  'unjudged.unfinished': (changefeed, changes) =>
    `changefeed ${changefeed} did not replicate the last ${countWithNoun(changes, 'change')}, so its downstream was compared only up to its checkpoint`,
  'unjudged.memory': (atUs, untilUs) =>
    `the memory budget stopped the run at ${formatRoundedMs(atUs / US_PER_MS)} of ${formatRoundedMs(untilUs / US_PER_MS)}`,
  'unjudged.script': (commands, firstUs) =>
    `the run stopped before ${countWithNoun(commands, 'command')} in its script, starting at ${formatRoundedMs(firstUs / US_PER_MS)}`,
  'unjudged.gave-up': (why) => `the recovery was abandoned: ${why}`,
  'unjudged.refused': (action, why) => `the command ${action} was rejected: ${why}`,
  'unjudged.recovering': 'the recovery did not finish',
  'unjudged.unsafe-recovery':
    'the unsafe recovery has not finished: some keys may have no Region with a majority',
  'unjudged.rehearsal': 'the dry run did not finish',
  'unjudged.idle': 'nothing has been checked yet',
  'unjudged.rest': 'the run did not quiesce before it ended',
  'unjudged.old-reads': (answers) =>
    `snapshot-isolation left ${countWithNoun(answers, 'response')} unchecked: they are older than the versions that it keeps`,
  'unjudged.keys': (answers, count, keys) =>
    `linearizability gave up on ${countWithNoun(count, 'key')} with too many concurrent operations (${keys}), and left ${countWithNoun(answers, 'response')} unchecked`,
};
