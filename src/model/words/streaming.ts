import type { ProcessId } from '../ids.ts';
import type { RestartCause, RestartCulprit } from '../streaming/spec.ts';
import { formatDuration } from '../time.ts';
import type { StatementOf, TranslationsFor } from './statement.ts';

/** Messages for why a SQL statement fails. */
export type SqlErrors = {
  'sql.syntax': [at: number, expected: string, got: string];
  'sql.no-view': [view: string, all: string];
  'sql.no-column': [column: string, all: string];
  'sql.no-node': [node: number, nodes: number];
  'sql.ambiguous': [column: string];
  'sql.column-twice': [column: string];
  'sql.type': [column: string, type: string, expected: string];
  'sql.not-grouped': [column: string];
  'sql.join-sides': [];
  'sql.feed': [];
  'sql.exists': [view: string];
  'sql.views-max': [max: number];
  'sql.paths-max': [max: number];
  'sql.rows-max': [max: number, pairs: number];
  'sql.depended-on': [view: string, others: string];
  'sql.not-ready': [view: string];
  'sql.no-epoch': [view: string, epoch: number, first: number, last: number];
  'sql.vacuumed': [];
  'sql.commit-failed': [];
  'sql.no-meta': [];
  'sql.timeout': [us: number];
};

/** Messages for the result of a SQL statement. */
type SqlResults = {
  'sql.done': [];
  'sql.creating': [view: string];
  'sql.dropped': [views: string];
  'sql.flushed': [epoch: number];
  'sql.jobs': [jobs: readonly ViewHoldReason[]];
  'sql.rows': [rows: number, why: QueryEpochReason];
};

/** Which epoch a query reads, and why. `each` lists views with their committed epochs. */
type EpochChoices = {
  'read.global-min': [epoch: number, view: string];
  'read.created-min': [epoch: number, view: string];
  'read.involved-min': [epoch: number, each: string];
  'read.latest': [each: string];
  'read.monotone': [epoch: number, before: number];
  'read.pinned': [epoch: number];
};

/** Messages for the links of the chain from a late view to its root cause. */
type ViewHolds = {
  'late.waits': [view: string, process: ProcessId, us: number];
  'late.upstream': [view: string];
  'late.busy': [view: string, process: ProcessId, rows: number, rowUs: number];
  'late.channel-full': [view: string];
  'late.lag-limit': [view: string, epochs: number];
  'late.storage': [process: ProcessId, storage: ProcessId];
  'late.network': [process: ProcessId];
  'late.commit': [process: ProcessId, us: number];
  'late.commit-backlog': [checkpoints: number, commitUs: number, intervalUs: number];
  'late.merge': [view: string];
  'late.down': [process: ProcessId];
  'late.paused': [process: ProcessId];
  'late.restart': [cause: RestartCause, culprit: RestartCulprit, us: number];
  'late.next': [];
  'late.feed': [changefeed: string, us: number];
  'late.truncated': [view: string, upstream: string];
  'late.snapshot': [view: string, done: number, total: number];
  'late.topic': [view: string, rows: number];
  'late.log': [view: string, epochs: number];
  'late.never': [view: string, epochs: number, workUs: number];
};

/** Why an action on a streaming cluster is impossible. */
export type StreamRefusals = {
  'no.streaming': [];
  'no.stream': [stream: string, all: string];
  'no.last-node': [process: ProcessId];
  'no.registered': [process: ProcessId];
  'no.compute-node': [process: ProcessId];
  'no.actor': [view: string];
};

export type SqlError = StatementOf<SqlErrors>;
export type SqlOutcome = SqlError | StatementOf<SqlResults>;
export type QueryEpochReason = StatementOf<EpochChoices>;
export type ViewHoldReason = StatementOf<ViewHolds>;
/**
 * True if `each`, a list of views with their epochs, has only one entry. A sentence then needs other wording, since a lone “total 2999”
 * would read as the query's result.
 */
export function listsOneView(each: string): boolean {
  return !each.includes(', ');
}

export type StreamSentences = SqlErrors & SqlResults & EpochChoices & ViewHolds & StreamRefusals;

export function restartCauseText(cause: RestartCause, culprit: string): string {
  return {
    actor: `the actor of ${culprit} failed`,
    memory: `${culprit} has more rows than fit in memory`,
    channel: `a channel of ${culprit} broke`,
    read: `an object that ${culprit} needs no longer exists`,
    node: `the control stream to ${culprit} broke`,
    upload: `an upload of ${culprit} failed`,
    commit: `a commit of ${culprit} failed`,
    meta: `${culprit} has restarted`,
    regroup: 'the views were regrouped into different graphs',
    recover: 'an operator requested it',
  }[cause];
}

export const streamWords: TranslationsFor<StreamSentences> = {
  'sql.syntax': (offset, expected, got) =>
    `syntax error at character ${offset}: expected ${expected}, got ${got}`,
  'sql.no-view': (view, all) => `there is no view ${view}; there are ${all}`,
  'sql.no-column': (column, all) => `there is no column ${column}; there are ${all}`,
  'sql.no-node': (node, nodes) => `there is no compute node ${node}; expected 1 to ${nodes}`,
  'sql.ambiguous': (column) => `both sides of the join have a column ${column}; qualify it with an alias`,
  'sql.column-twice': (column) => `two columns are named ${column}; rename one with AS`,
  'sql.type': (column, type, expected) => `column ${column} is ${type}, expected ${expected}`,
  'sql.not-grouped': (column) => `column ${column} must appear in GROUP BY or in an aggregate`,
  'sql.join-sides': 'ON must compare a column from each side',
  'sql.feed': 'only a view defined as SELECT * FROM feed reads the changefeed; select from such a view',
  'sql.exists': (view) => `the name ${view} is taken`,
  'sql.views-max': (max) => `a cluster has at most ${max} views`,
  'sql.paths-max': (max) => `too many joins: at most ${max} paths may lead from the changefeed to a view`,
  'sql.rows-max': (max, pairs) =>
    `the query produces more than ${max} rows, or its join has more than ${pairs} pairs to consider`,
  'sql.depended-on': (view, others) => `${view} is needed by ${others}; drop those first, or add CASCADE`,
  'sql.not-ready': (view) => `${view} cannot be read yet: it has not published an epoch`,
  'sql.no-epoch': (view, epoch, first, last) => `${view} has no epoch ${epoch}; it has ${first} to ${last}`,
  'sql.vacuumed': 'the epoch was deleted while the query read it',
  'sql.commit-failed': 'the commit failed, and nothing was changed',
  'sql.no-meta': 'the connection to meta broke; the statement may or may not take effect',
  'sql.timeout': (us) => `no response within ${formatDuration(us)}; a change may still take effect`,
  'sql.done': 'done',
  'sql.creating': (view) => `${view} is being created in the background`,
  'sql.dropped': (views) => `dropped ${views}`,
  'sql.flushed': (epoch) => `every view has published epoch ${epoch}`,
  'sql.jobs': (jobs) => jobs.join('; ') || 'no view is being created',
  'sql.rows': (rows, why) => `${rows} ${rows === 1 ? 'row' : 'rows'} at ${why}`,
  'read.global-min': (epoch, view) => `epoch ${epoch}: the epoch of ${view}, the oldest of all views`,
  'read.created-min': (epoch, view) =>
    `epoch ${epoch}: the epoch of ${view}, the oldest of all finished views`,
  'read.involved-min': (epoch, each) =>
    listsOneView(each)
      ? `epoch ${epoch}: the latest that the view has`
      : `epoch ${epoch}: the latest that all views of the query have (${each})`,
  'read.latest': (each) =>
    listsOneView(each)
      ? 'the latest epoch of the view'
      : `the latest epoch of each view, which may be different points in time (${each})`,
  'read.monotone': (epoch, before) =>
    `epoch ${epoch}: not below ${before}, which this session has read before`,
  'read.pinned': (epoch) => `epoch ${epoch}: this session has pinned it`,
  'late.waits': (view, process, us) => (n) =>
    `waiting for ${view} on ${n.process(process)}, for ${formatDuration(us)}`,
  'late.upstream': (view) => `${view} has not published a newer epoch`,
  'late.busy': (view, process, rows, rowUs) => (n) =>
    `${view} on ${n.process(process)} has ${rows} ${rows === 1 ? 'row' : 'rows'} left to process, ${formatDuration(rowUs)} each`,
  'late.channel-full': (view) => `the channel to ${view} is full`,
  'late.lag-limit': (view, epochs) => `${view} has reached the lag limit of ${epochs} epochs`,
  'late.storage': (process, storage) => (n) => `${n.process(process)} is waiting for ${n.process(storage)}`,
  'late.network': (process) => (n) => `a message from or to ${n.process(process)} has not arrived`,
  'late.commit': (process, us) => (n) =>
    `waiting for a commit on ${n.process(process)}, for ${formatDuration(us)}`,
  'late.commit-backlog': (checkpoints, commitUs, intervalUs) =>
    `has ${checkpoints} of its checkpoints queued: one is due every ${formatDuration(intervalUs)}, and a commit takes ${formatDuration(commitUs)}`,
  'late.merge': (view) => `waiting for ${view} to join the graph`,
  'late.down': (process) => (n) => `${n.process(process)} is down`,
  'late.paused': (process) => (n) => `${n.process(process)} is paused`,
  'late.restart': (cause, culprit, us) => (n) =>
    `restarting for ${formatDuration(us)}: ${restartCauseText(cause, n.process(culprit))}`,
  'late.next': 'waiting for the next checkpoint',
  'late.feed': (changefeed, us) =>
    `the latest watermark read from ${changefeed} arrived ${formatDuration(us)} ago`,
  'late.truncated': (view, upstream) =>
    `the log of ${upstream} was truncated: drop ${view} and create it again`,
  'late.snapshot': (view, done, total) => `${view} has read ${done} of ${total} rows of its snapshot`,
  'late.topic': (view, rows) =>
    `${view} is reading the topic from its beginning, with ${rows} fetched rows left to process`,
  'late.log': (view, epochs) =>
    `${view} is reading the log, ${epochs} ${epochs === 1 ? 'epoch' : 'epochs'} behind`,
  'late.never': (view, epochs, workUs) =>
    `${view} is ${epochs} epochs behind and will never catch up at this rate: each second of changes takes ${formatDuration(workUs)} to process`,
  'no.streaming': 'this scenario has no streaming cluster',
  'no.stream': (stream, all) => `there is no streaming cluster ${stream}; there are ${all}`,
  'no.last-node': (process) => (n) =>
    `${n.process(process)} is the last compute node, so its views cannot be moved`,
  'no.registered': (process) => (n) => `${n.process(process)} is not registered with meta`,
  'no.compute-node': (process) => (n) => `${n.process(process)} is not a compute node`,
  'no.actor': (view) => `${view} has no running actor`,
};
