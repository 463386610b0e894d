import { RECOVERY_METHODS, UNDO_MODES } from '../recovery.ts';
import type { RecoveryMethod } from '../recovery.ts';
import type { TranslationsFor } from '../words/statement.ts';
import { declareAction, choiceParam, optional, param, rangeParam } from './declaration.ts';

const STORAGE = param('storage', 'a folder of the object store, such as s3://backup/monday');
const BR_PARAMS = {
  storage: STORAGE,
  startKey: optional(param('boundary', 'first key; the start of the key space when omitted')),
  endKey: optional(param('boundary', 'end key (exclusive); the end of the key space when omitted')),
  ratelimit: optional(rangeParam('number', 1, 10_000, 'rate limit, in MiB per second')),
  checksum: optional(
    choiceParam(
      ['yes', 'no'],
      'compare the files with the cluster at the end; concurrent writes cause a mismatch',
    ),
  ),
};
const HOUR_US = 3_600_000_000;

/** Actions for the loss of the whole upstream cluster, and for recovery on the downstream cluster. */
export const DISASTER_ACTIONS = {
  disaster: declareAction({
    words: 'Permanently destroy the upstream cluster, including all data on its disks. Clients keep running.',
    params: {},
    says: () => ['do.disaster'],
    example: 'disaster',
    source: 'jepsen: jepsen/src/jepsen/nemesis.clj',
  }),
  recover: declareAction({
    words:
      'After a disaster, restore the downstream to a consistent past state of the upstream. Redo also works as a drill, on a paused changefeed.',
    params: {
      way: choiceParam(
        RECOVERY_METHODS,
        'undo: back to the last syncpoint, using the change log of the downstream cluster; redo: forward to the end of the redo log; flashback: back to a syncpoint, using the old versions in the stores',
      ),
      mode: optional(
        choiceParam(
          UNDO_MODES,
          'for undo. collapse (when omitted): each key once; reverse: each transaction, the latest first',
        ),
      ),
      tso: optional(
        rangeParam(
          'number',
          1,
          999_999_999_999_999,
          'for flashback: the secondary_ts of a syncpoint; the latest syncpoint when omitted',
        ),
      ),
      storage: optional(param('storage', 'for redo: the location of the log, such as s3://redo/cf-1')),
      sink: optional(param('text', 'for redo: the sink URI to write to; the changefeed’s sink when omitted')),
    },
    says: ({ way }) => ['do.recover', way],
    example: 'recover way=undo',
    source: 'tiflow#2352',
  }),
  redoMeta: declareAction({
    words: 'Read the checkpoint and resolved ts of a redo log.',
    params: { storage: STORAGE },
    says: ({ storage }) => ['do.redo-meta', storage],
    example: 'redoMeta storage=s3://redo/cf-1',
    source: 'tiflow: pkg/cmd/redo/meta.go',
  }),
  switchover: declareAction({
    words:
      'Do a planned switchover to the downstream cluster: stop writes, wait for the checkpoint, reverse the changefeed.',
    params: {},
    says: () => ['do.switchover'],
    example: 'switchover',
    source: 'tiflow: cdc/api/v2/changefeed.go',
  }),
  backup: declareAction({
    words: 'Back up the raw keys of the upstream cluster to the object store, Region by Region.',
    params: {
      ...BR_PARAMS,
      safeInterval: optional(
        rangeParam('duration', 0, HOUR_US, 'how far in the past the backup ts is; 1 min when omitted'),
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
    words: 'Restore a backup of raw keys to the downstream cluster.',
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
  'do.disaster': 'permanently lose the upstream cluster',
  'do.switchover': 'switch over to the downstream cluster',
  'do.redo-meta': (storage) => `read the metadata of the redo log in ${storage}`,
  'do.backup': (storage) => `back up raw keys to ${storage}`,
  'do.restore': (storage) => `restore the backup in ${storage}`,
  'do.recover': (way) => `recover the downstream cluster (${way})`,
};
