import type { ChangefeedId, ProcessId } from '../../ids.ts';
import type { SimTime } from '../../time.ts';
import { formatTimeToMs } from '../../time.ts';
import type { Ts } from '../../ts.ts';
import type { StatementOf, TranslationsFor } from '../statement.ts';

/** Messages for violations found in the bytes that a queue, a bucket or a database received. */
export type TargetViolations = {
  'target-contents.unreadable': [changefeed: ChangefeedId, server: ProcessId];
  'target-contents.untrue': [
    changefeed: ChangefeedId,
    type: string,
    key: string,
    server: ProcessId,
    mistake: TargetRowMistake,
  ];
  'target-contents.lacks': [
    changefeed: ChangefeedId,
    server: ProcessId,
    changes: number,
    checkpoint: Ts,
    key: string,
    culprit: WrongKeyCause,
  ];
  'target-contents.differs': [
    changefeed: ChangefeedId,
    server: ProcessId,
    wrong: number,
    rows: number,
    balances: number,
    upstream: number,
    key: string,
    culprit: WrongKeyCause,
  ];
};

type MistakeSentences = {
  'mistake.value': [];
  'mistake.type': [type: string];
  'mistake.old-value': [];
};

/** Messages for what caused a key to be wrong in a target. Each ends a sentence about that key. */
type CulpritSentences = {
  'culprit.none': [];
  'culprit.truncated': [];
  'culprit.format': [];
  'culprit.other-changefeed': [changefeed: ChangefeedId];
  'culprit.former-writer': [process: ProcessId, at: SimTime];
  'culprit.overwritten': [process: ProcessId, path: string, at: SimTime];
};

export type TargetRowMistake = StatementOf<MistakeSentences>;
export type WrongKeyCause = StatementOf<CulpritSentences>;
export type TargetSentences = TargetViolations & MistakeSentences & CulpritSentences;

export const targetWords: TranslationsFor<TargetSentences> = {
  'target-contents.unreadable': (changefeed, server) => (n) =>
    `Changefeed ${changefeed} wrote something to ${n.process(server)} that no consumer can read`,
  'target-contents.untrue': (changefeed, type, key, server, mistake) => (n) =>
    `Changefeed ${changefeed} wrote ${type} ${key} to ${n.process(server)}, but ${mistake}`,
  'target-contents.lacks': (changefeed, server, changes, checkpoint, key, culprit) => (n) =>
    `${n.process(server)} is missing ${changes} of the changes that changefeed ${changefeed} must deliver up to checkpoint ${n.ts(checkpoint)}, such as one to ${key}${culprit}`,
  'target-contents.differs': (changefeed, server, wrong, rows, balances, upstream, key, culprit) => (n) =>
    `Changefeed ${changefeed} left ${wrong} of ${rows} rows in ${n.process(server)} different from upstream: their balances add up to ${balances} there and to ${upstream} upstream. One is ${key}${culprit}`,
  'mistake.value': 'upstream made no such change',
  'mistake.type': (type) => `the upstream change was of type ${type}`,
  'mistake.old-value': 'its old value is not the row that upstream had before the change',
  'culprit.none': ': no late or overwriting write explains it',
  'culprit.format': ': the sink’s format supports only tables',
  'culprit.other-changefeed': (changefeed) => `: changefeed ${changefeed} wrote it last`,
  'culprit.truncated': ': a TRUNCATE removed it after it was written',
  'culprit.former-writer': (process, at) => (n) =>
    `: a statement from ${n.process(process)} arrived at ${formatTimeToMs(at)}, after another capture had taken over`,
  'culprit.overwritten': (process, path, at) => (n) =>
    `: ${n.process(process)} overwrote ${path} at ${formatTimeToMs(at)}`,
};
