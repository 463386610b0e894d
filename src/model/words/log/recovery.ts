import type { RecoveryEvent } from '../../events/recovery.ts';
import type { RecoveryPhase } from '../../recovery.ts';
import type { LogLinesFor } from './lines.ts';

const countedNoun = (count: number, thing: string): string => `${count} ${thing}${count === 1 ? '' : 's'}`;

const PHASES: Readonly<Record<RecoveryPhase, (count: number) => string>> = {
  'read-changes': () => 'reads what was written downstream since then',
  'write-back': (rows) => `has ${countedNoun(rows, 'row')} to write back`,
  'read-log': (files) => `reads ${countedNoun(files, 'file')} of the redo log`,
  'apply-log': (rows) => `has ${countedNoun(rows, 'row')} to write`,
  'lock-regions': () => 'blocks reads and writes in each Region',
  rewrite: (regions) => `has the stores rewrite ${countedNoun(regions, 'Region')}`,
  'stop-writes': () => 'tells the application to stop writing',
  drain: () => 'waits until the checkpoint has passed the last write',
  reverse: () => 'removes the changefeed and creates one in the opposite direction',
  'restore-files': (files) => `restores ${countedNoun(files, 'file')}`,
  'first-commit': () => 'points the application at the downstream cluster',
};

export const recoveryLogLines: LogLinesFor<RecoveryEvent['kind']> = {
  'syncpoint.written': ({ changefeed, primaryTs, secondaryTs }, n) =>
    `Changefeed ${changefeed}: downstream at ${n.ts(secondaryTs)} matches upstream at ${n.ts(primaryTs)}, and a syncpoint row records this`,
  'syncpoint.repeated': ({ changefeed, primaryTs, ignoredTs }, n) =>
    `Changefeed ${changefeed}: the syncpoint at ${n.ts(primaryTs)} is already recorded; ${n.ts(ignoredTs)} is ignored`,
  'redo.durable': ({ changefeed, checkpoint, resolved }, n) =>
    `Changefeed ${changefeed}: its redo log is flushed up to ${n.ts(resolved)}; changes after ${n.ts(checkpoint)} are still needed`,
  'redo.meta-read': ({ checkpoint, resolved }) =>
    `The redo log says checkpoint-ts:${checkpoint}, resolved-ts:${resolved}`,
  'recovery.began': ({ process, way, claimedTs }, n) =>
    `${n.process(process)} starts restoring the downstream cluster to the upstream state at ${n.ts(claimedTs)} (${way})`,
  'recovery.phase': ({ process, phase, keys }, n) => `${n.process(process)} ${PHASES[phase](keys)}`,
  'recovery.refused': ({ process, reason }, n) => `${n.process(process)} makes no changes: ${reason}`,
  'recovery.failed': ({ process, reason }, n) => `${n.process(process)} fails: ${reason}`,
  'recovery.ended': ({ process, claimedTs }, n) =>
    `${n.process(process)} is done: the downstream cluster matches upstream at ${n.ts(claimedTs)}`,
  'recovery.reversed': ({ changefeed }) =>
    `Changefeed ${changefeed} will replicate changes from the downstream cluster to the upstream one`,
  'recovery.served': ({ client }, n) =>
    `${n.process(client)} has committed a transaction in the downstream cluster: service is restored`,
  'backup.began': ({ process, storage, backupTs }, n) =>
    `${n.process(process)} backs up raw keys to ${storage}, with the backup ts ${n.ts(backupTs)}`,
  'backup.ended': ({ process, backupTs, files, keys, bytes }, n) =>
    `${n.process(process)} has finished the backup: [backup-total-regions=${files}] [backup-ts=${backupTs}] [total-kv=${keys}] [total-kv-size=${bytes}B]`,
  'backup.restored': ({ process, backupTs, keys }, n) =>
    `${n.process(process)} has restored ${countedNoun(keys, 'key')} from the backup at ${n.ts(backupTs)}`,
};
