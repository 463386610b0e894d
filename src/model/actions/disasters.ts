import { RECOVERY_METHODS, UNDO_MODES } from '../recovery.ts';
import type { RecoveryMethod } from '../recovery.ts';
import type { TranslationsFor } from '../words/statement.ts';
import { declareAction, choiceParam, optional, param, rangeParam } from './declaration.ts';

const STORAGE = param('storage', 'a folder of the object store, such as s3://backup/monday');
const BR_PARAMS = {
  storage: STORAGE,
  startKey: optional(param('boundary', 'first key; the start of the key space when omitted')),
  endKey: optional(param('boundary', 'first key behind the range; the end of the key space when omitted')),
  ratelimit: optional(rangeParam('number', 1, 10_000, 'MiB a second at most')),
  checksum: optional(
    choiceParam(['yes', 'no'], 'compares files and cluster at the end; writes meanwhile make them differ'),
  ),
};
const HOUR_US = 3_600_000_000;

/** Actions for the loss of the whole upstream cluster, and for recovery on the downstream cluster. */
export const DISASTER_ACTIONS = {
  disaster: declareAction({
    words: 'Lose the upstream cluster for good, with all that is on its disks. Clients stay.',
    params: {},
    says: () => ['do.disaster'],
    example: 'disaster',
    source: 'jepsen: jepsen/src/jepsen/nemesis.clj',
  }),
  recover: declareAction({
    words:
      'After a disaster, bring the downstream into a state that upstream once had. Redo also works as a drill, on a paused changefeed.',
    params: {
      way: choiceParam(
        RECOVERY_METHODS,
        'undo: back to the last syncpoint, by the change log of the downstream cluster; redo: forward to the end of the redo log; flashback: back to a syncpoint, by the old versions in the stores',
      ),
      mode: optional(
        choiceParam(
          UNDO_MODES,
          'of undo. collapse (when omitted): each key once; reverse: each transaction, the newest first',
        ),
      ),
      tso: optional(
        rangeParam(
          'number',
          1,
          999_999_999_999_999,
          'of flashback: the secondary_ts of a syncpoint; that of the newest when omitted',
        ),
      ),
      storage: optional(param('storage', 'of redo: where the log is, such as s3://redo/cf-1')),
      sink: optional(param('text', 'of redo: the sink URI to write to; that of the changefeed when omitted')),
    },
    says: ({ way }) => ['do.recover', way],
    example: 'recover way=undo',
    source: 'tiflow#2352',
  }),
  redoMeta: declareAction({
    words: 'Read how far a redo log reaches.',
    params: { storage: STORAGE },
    says: ({ storage }) => ['do.redo-meta', storage],
    example: 'redoMeta storage=s3://redo/cf-1',
    source: 'tiflow: pkg/cmd/redo/meta.go',
  }),
  switchover: declareAction({
    words:
      'Move the application to the downstream cluster as planned: stop writes, wait for the checkpoint, reverse the changefeed.',
    params: {},
    says: () => ['do.switchover'],
    example: 'switchover',
    source: 'tiflow: cdc/api/v2/changefeed.go',
  }),
  backup: declareAction({
    words: 'Copy the raw keys of the upstream cluster into the object store, Region by Region.',
    params: {
      ...BR_PARAMS,
      safeInterval: optional(
        rangeParam('duration', 0, HOUR_US, 'the backup ts is so much before now; 1 min when omitted'),
      ),
      gcttl: optional(
        rangeParam(
          'duration',
          1_000,
          HOUR_US,
          'how long PD keeps the changes after the backup ts; 5 min when omitted',
        ),
      ),
    },
    says: ({ storage }) => ['do.backup', storage],
    example: 'backup storage=s3://backup/monday',
    source: 'migration: br/pkg/task/backup_raw.go',
  }),
  restore: declareAction({
    words: 'Write a backup of raw keys into the downstream cluster.',
    params: BR_PARAMS,
    says: ({ storage }) => ['do.restore', storage],
    example: 'restore storage=s3://backup/monday',
    source: 'migration: br/pkg/task/restore_raw.go',
  }),
};

export type DisasterActionSentences = {
  'do.disaster': [];
  'do.switchover': [];
  'do.redo-meta': [storage: string];
  'do.backup': [storage: string];
  'do.restore': [storage: string];
  'do.recover': [way: RecoveryMethod];
};

export const disasterActionWords: TranslationsFor<DisasterActionSentences> = {
  'do.disaster': 'lose the upstream cluster for good',
  'do.switchover': 'switch over to the downstream cluster',
  'do.redo-meta': (storage) => `read how far the redo log in ${storage} reaches`,
  'do.backup': (storage) => `back raw keys up into ${storage}`,
  'do.restore': (storage) => `restore the backup in ${storage}`,
  'do.recover': (way) => `recover the downstream cluster (${way})`,
};
