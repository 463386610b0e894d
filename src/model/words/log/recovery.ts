import type { RecoveryEvent } from '../../events/recovery.ts';
import type { RecoveryPhase } from '../../recovery.ts';
import { formatTs } from '../../ts.ts';
import type { LogLinesFor } from './lines.ts';

const countedNoun = (count: number, thing: string): string => `${count} ${thing}${count === 1 ? '' : 's'}`;

const PHASES: Readonly<Record<RecoveryPhase, (count: number) => string>> = {
  'read-changes': () => 'reads what was written downstream since then',
  'write-back': (rows) => `has ${countedNoun(rows, 'row')} to write back`,
  'read-log': (files) => `reads ${countedNoun(files, 'file')} of the redo log`,
  'apply-log': (rows) => `has ${countedNoun(rows, 'row')} to write`,
  'lock-regions': () => 'closes each Region to readers and writers',
  rewrite: (regions) => `has the stores rewrite ${countedNoun(regions, 'Region')}`,
  'stop-writes': () => 'tells the application to stop writing',
  drain: () => 'waits until the checkpoint has passed the last write',
  reverse: () => 'removes the changefeed, to create one in the other direction',
  'restore-files': (files) => `restores ${countedNoun(files, 'file')}`,
  'first-commit': () => 'points the application at the downstream cluster',
};

export const recoveryLogLines: LogLinesFor<RecoveryEvent['kind']> = {
  'syncpoint.written': ({ changefeed, primaryTs, secondaryTs }) =>
    `Changefeed ${changefeed}: downstream at ${formatTs(secondaryTs)} is upstream at ${formatTs(primaryTs)}, and a row there says so`,
  'syncpoint.repeated': ({ changefeed, primaryTs, ignoredTs }) =>
    `Changefeed ${changefeed}: the syncpoint at ${formatTs(primaryTs)} has its row already; ${formatTs(ignoredTs)} is ignored`,
  'redo.durable': ({ changefeed, checkpoint, resolved }) =>
    `Changefeed ${changefeed}: its redo log reaches up to ${formatTs(resolved)}; what is after ${formatTs(checkpoint)} is needed`,
  'redo.meta-read': ({ checkpoint, resolved }) =>
    `The redo log says checkpoint-ts:${checkpoint}, resolved-ts:${resolved}`,
  'recovery.began': ({ process, way, claimedTs }) =>
    `${process} begins to bring the downstream cluster to what upstream was at ${formatTs(claimedTs)} (${way})`,
  'recovery.phase': ({ process, phase, keys }) => `${process} ${PHASES[phase](keys)}`,
  'recovery.refused': ({ process, reason }) => `${process} changes nothing: ${reason}`,
  'recovery.failed': ({ process, reason }) => `${process} fails: ${reason}`,
  'recovery.ended': ({ process, claimedTs }) =>
    `${process} is done: the downstream cluster is what upstream was at ${formatTs(claimedTs)}`,
  'recovery.reversed': ({ changefeed }) =>
    `Changefeed ${changefeed} will carry changes from the downstream cluster to the upstream one`,
  'recovery.served': ({ client }) =>
    `${client} has committed a transaction in the downstream cluster: the service is back`,
  'backup.began': ({ process, storage, backupTs }) =>
    `${process} backs raw keys up into ${storage}, with the backup ts ${formatTs(backupTs)}`,
  'backup.ended': ({ process, backupTs, files, keys, bytes }) =>
    `${process} has finished the backup: [backup-total-regions=${files}] [backup-ts=${backupTs}] [total-kv=${keys}] [total-kv-size=${bytes}B]`,
  'backup.restored': ({ process, backupTs, keys }) =>
    `${process} has restored ${countedNoun(keys, 'key')} from the backup of ${formatTs(backupTs)}`,
};
