import { formatDuration } from '../../time.ts';
import type { TranslationsFor } from '../statement.ts';

/** Messages for the violations that the checks of streaming clusters find. */
export type StreamViolations = {
  'stream-content.differs': [stream: string, view: string, epoch: number, rows: number, expected: number];
  'stream-content.two-positions': [stream: string, view: string, epoch: number, table: string];
  'stream-epoch-order.not-next': [stream: string, view: string, epoch: number, last: number];
  'stream-epoch-order.other-base': [stream: string, view: string, epoch: number, prev: number, last: number];
  'stream-upstream-first.ahead': [stream: string, view: string, epoch: number, upstream: string, has: number];
  'stream-created-below.ahead': [stream: string, view: string, epoch: number, upstream: string, has: number];
  'stream-alignment.took': [stream: string, view: string, epoch: number, input: number];
  'stream-alignment.passed': [stream: string, view: string, epoch: number, input: number];
  'stream-one-epoch.differs': [stream: string, view: string, epoch: number, table: string, found: number];
  'stream-log-kept.truncated': [stream: string, view: string, epoch: number, reader: string, has: number];
  'stream-isolation.restarted': [stream: string, view: string, culprit: string];
  'stream-isolation.stalled': [stream: string, view: string, other: string, us: number];
  'stream-answer.differs': [stream: string, text: string];
  'stream-answer.two-epochs': [stream: string, text: string, first: number, second: number];
  'stream-answer.went-back': [stream: string, text: string, epoch: number, before: number];
};

export const streamViolations: TranslationsFor<StreamViolations> = {
  'stream-content.differs': (stream, view, epoch, rows, expected) =>
    `${stream}: ${view} commits ${rows} rows at epoch ${epoch} that are not the ${expected} rows of its definition at its position in the changefeed`,
  'stream-content.two-positions': (stream, view, epoch, table) =>
    `${stream}: ${view} at epoch ${epoch} has read ${table} up to two different positions`,
  'stream-epoch-order.not-next': (stream, view, epoch, last) =>
    `${stream}: ${view} commits epoch ${epoch}, which is not the checkpoint that its current actor received next after ${last}`,
  'stream-epoch-order.other-base': (stream, view, epoch, prev, last) =>
    `${stream}: epoch ${epoch} of ${view} builds on ${prev}, but ${last} is committed`,
  'stream-upstream-first.ahead': (stream, view, epoch, upstream, has) =>
    `${stream}: ${view} commits epoch ${epoch} while ${upstream}, which it reads, is at ${has}`,
  'stream-created-below.ahead': (stream, view, epoch, upstream, has) =>
    `${stream}: ${view} is being created and works on epoch ${epoch} while ${upstream} is at ${has}`,
  'stream-alignment.took': (stream, view, epoch, input) =>
    `${stream}: ${view} processes rows that follow barrier ${epoch} from input ${input} before the other input has delivered that barrier`,
  'stream-alignment.passed': (stream, view, epoch, input) =>
    `${stream}: ${view} forwards barrier ${epoch} before input ${input} has delivered it`,
  'stream-one-epoch.differs': (stream, view, epoch, table, found) =>
    `${stream}: ${view} restarts from epoch ${epoch}, but its state table "${table}" is at epoch ${found}`,
  'stream-log-kept.truncated': (stream, view, epoch, reader, has) =>
    `${stream}: the log of ${view} is truncated up to epoch ${epoch} while ${reader} is at ${has}`,
  'stream-isolation.restarted': (stream, view, culprit) =>
    `${stream}: ${view} restarts although the failure of ${culprit} is outside its scope`,
  'stream-isolation.stalled': (stream, view, other, us) =>
    `${stream}: meta has kept ${view} waiting for ${formatDuration(us)} while ${other} restarts`,
  'stream-answer.differs': (stream, text) =>
    `${stream}: the result of ${text} is not what its views have committed at the epochs that it names`,
  'stream-answer.two-epochs': (stream, text, first, second) =>
    `${stream}: ${text} joins epoch ${first} with epoch ${second}`,
  'stream-answer.went-back': (stream, text, epoch, before) =>
    `${stream}: ${text} reads epoch ${epoch} in a monotone session that has read ${before}`,
};
