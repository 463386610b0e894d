import { REDO_STORE } from '../../model/recovery.ts';
import type { DisasterRecoverySpec } from '../../model/recovery.ts';
import { US_PER_MS, US_PER_S } from '../../model/time.ts';
import { FAST_REDO_LOG, FAST_SYNCPOINTS } from '../document/baselines.ts';
import type { ClusterSpec, ScenarioCommand } from '../document/document.ts';
import { DEFAULT_MIXED } from '../workloads/mixed.ts';
import type { Story } from './story.ts';
import { FOUR_ZONES, defineStory, STORY_CONFIG, OPTIMISTIC_BANK } from './story.ts';
import { RECOVERY_SITE } from './txn-parts.ts';

/**
 * Stories about moving to the downstream cluster: after the upstream cluster is lost during bank transfers, by a switchover, or from a
 * backup.
 */

/** A changefeed with two spans on two captures, as two tables would have: a transfer between them arrives in two parts. */
const CHANGEFEED = { id: 'cf-1', atUs: 0, startKey: '', endKey: '', spans: 1, splitKeys: ['t1_r5'] };
export const SYNCPOINTS_AND_REDO = { ...FAST_SYNCPOINTS, ...FAST_REDO_LOG };
export const DOWNSTREAM_CLUSTER = { stores: 1, replicas: 1, az: 'dr' };
const DISASTER = { at: 5_900 * US_PER_MS, do: 'disaster' } as const;
/** Cuts one of the two captures off from the downstream cluster, so that it falls behind before the disaster. */
const CUT_LINK_COMMAND: ScenarioCommand = {
  at: 5_200 * US_PER_MS,
  do: 'fault',
  id: 'cut',
  fault: 'cut-link',
  with: { from: 'capture-b', to: 'r-store-101' },
};
/**
 * Heals the network cut after the disaster, too late to matter in the story. It matters when the Recovery tool replays the story without
 * the disaster, where replication then continues.
 */
const HEAL_LINK_COMMAND = { at: 6 * US_PER_S, do: 'heal', id: 'cut' } as const;
const OWNER_DIES = { at: 3_150 * US_PER_MS, do: 'kill', process: 'cdc-owner' } as const;
const BACKUP = 's3://backup/monday';

type StoryTexts = Pick<Story, 'id' | 'title' | 'shows' | 'commands' | 'beats'> &
  Partial<Pick<Story, 'config'>>;

function disasterStory(
  texts: StoryTexts,
  prepared: DisasterRecoverySpec,
  recovery: ClusterSpec['recovery'] = DOWNSTREAM_CLUSTER,
): Story {
  return defineStory({
    config: STORY_CONFIG,
    ...texts,
    seed: 12,
    untilUs: 14 * US_PER_S,
    cluster: {
      captures: [{ az: 'az-2' }, { az: 'az-3' }],
      recovery,
      azs: FOUR_ZONES,
      splitKeys: ['t1_r3', 't1_r7'],
      changefeeds: [{ ...CHANGEFEED, ...prepared }],
    },
    workload: [
      {
        ...OPTIMISTIC_BANK,
        kind: 'bank',
        id: 'bank',
        threads: 2,
        endAtUs: 8 * US_PER_S,
        thinkUs: 100 * US_PER_MS,
        sumPercent: 5,
        lockTtlMs: 500,
      },
    ],
  });
}

const START = {
  id: 'start',
  on: { at: 0 },
  caption:
    'Money moves between ten accounts. Two captures replicate five accounts each to a downstream cluster.',
} as const;

const POINT = {
  id: 'point',
  on: { kind: 'syncpoint.written', nth: 1 },
  caption:
    'At a syncpoint, the changefeed pauses later changes until all earlier ones are written. It then records both clusters’ timestamps downstream.',
} as const;

const LOGGED = {
  id: 'logged',
  on: { kind: 'redo.durable', nth: 2 },
  caption:
    'The redo log in the object store is complete up to the timestamp in its meta file. Only changes up to that point can be sent downstream.',
} as const;

export const DISASTER_STORIES: readonly Story[] = [
  disasterStory(
    {
      id: 'dr-nothing',
      title: 'A disaster with no recovery plan',
      shows:
        'The upstream cluster is permanently lost. The downstream has most acknowledged transactions, but is missing the latest ones and ' +
        'has only part of some others. It has no record of the last point at which it was consistent.',
      commands: [CUT_LINK_COMMAND, DISASTER, HEAL_LINK_COMMAND],
      beats: [
        START,
        {
          id: 'lost',
          on: { at: DISASTER.at },
          caption:
            'The upstream cluster is destroyed, along with its disks and captures. Changes that had not been replicated are lost.',
        },
        {
          id: 'left',
          on: { at: 7 * US_PER_S },
          caption:
            'One capture was behind the other, so some transfers are partial: only one of their two accounts was updated. The downstream cannot tell which.',
        },
      ],
    },
    {},
  ),
  disasterStory(
    {
      id: 'dr-syncpoint',
      title: 'Syncpoints: consistent snapshots downstream',
      shows:
        'Every two seconds, the changefeed pauses newer transactions until all older ones are written, then records a pair of timestamps ' +
        'downstream. The downstream snapshot at the second timestamp matches the upstream snapshot at the first. After a disaster, these ' +
        'are the only states known to be consistent.',
      commands: [CUT_LINK_COMMAND, DISASTER, HEAL_LINK_COMMAND],
      beats: [
        START,
        POINT,
        {
          id: 'lost',
          on: { at: DISASTER.at },
          caption:
            'The upstream cluster is lost. The last syncpoint marks a consistent state that the downstream can be restored to.',
        },
        {
          id: 'try',
          on: { at: 7 * US_PER_S },
          caption:
            'Transactions after the last syncpoint are only partially replicated. Undoing them restores a consistent state.',
          tryNext: 'recover way=undo',
        },
      ],
    },
    FAST_SYNCPOINTS,
  ),
  disasterStory(
    {
      id: 'dr-undo',
      title: 'Undo back to the last syncpoint',
      shows:
        'The upstream is lost, and a tool rolls the downstream cluster back to its last syncpoint. It reads that cluster’s changes since the syncpoint and writes the old values back. This was proposed for TiCDC (tiflow#2352) but never built.',
      commands: [
        CUT_LINK_COMMAND,
        DISASTER,
        HEAL_LINK_COMMAND,
        { at: 8 * US_PER_S, do: 'recover', way: 'undo' },
      ],
      beats: [
        START,
        POINT,
        {
          id: 'lost',
          on: { at: DISASTER.at },
          caption:
            'The upstream cluster is lost. The downstream has some of the transactions after the last syncpoint, but is missing others.',
        },
        {
          id: 'reads',
          on: { kind: 'recovery.began', nth: 1 },
          caption:
            'The tool has found the last syncpoint. It subscribes to the downstream cluster’s changes since then, as a capture would.',
        },
        {
          id: 'writes',
          on: { kind: 'recovery.phase', nth: 2 },
          caption: 'The tool resets each account to its balance at the syncpoint.',
        },
        {
          id: 'done',
          on: { kind: 'recovery.ended', nth: 1 },
          caption:
            'Every account now has its upstream balance at the syncpoint. The transactions that committed after it are lost.',
        },
      ],
    },
    FAST_SYNCPOINTS,
  ),
  disasterStory(
    {
      id: 'dr-redo',
      title: 'Redo log: roll forward after a disaster',
      shows:
        'The upstream is lost, but its redo log survives in a remote object store, and includes changes that had not reached the ' +
        'downstream cluster. A tool applies them in commit order. Only the changes since the log’s last flush are lost: half a second’s ' +
        'worth here.',
      commands: [
        CUT_LINK_COMMAND,
        DISASTER,
        HEAL_LINK_COMMAND,
        { at: 8 * US_PER_S, do: 'recover', way: 'redo' },
      ],
      beats: [
        START,
        LOGGED,
        {
          id: 'lost',
          on: { at: DISASTER.at },
          caption:
            'The upstream cluster is lost. Every change in the downstream is also in the redo log, so recovery can roll forward.',
        },
        {
          id: 'reads',
          on: { kind: 'recovery.began', nth: 1 },
          caption:
            'The tool reads the log’s checkpoint and resolved ts from the meta file, and then the log files between the two.',
        },
        {
          id: 'writes',
          on: { kind: 'recovery.phase', nth: 2 },
          caption:
            'The tool writes each row in commit order, overwriting existing data. Rewriting a row that was already replicated is harmless.',
        },
        {
          id: 'done',
          on: { kind: 'recovery.ended', nth: 1 },
          caption: 'Every account now has its upstream balance at the log’s resolved ts.',
        },
      ],
    },
    SYNCPOINTS_AND_REDO,
  ),
  disasterStory(
    {
      id: 'dr-store-outage',
      title: 'The redo log’s object store fails',
      shows:
        'Each change is written to a redo log in an object store before it is sent downstream. While the object store is down, replication ' +
        'stops, even though both clusters and the captures are healthy. When it recovers, replication catches up with no data loss.',
      commands: [
        { at: 3 * US_PER_S, do: 'kill', process: REDO_STORE },
        { at: 7 * US_PER_S, do: 'restart', process: REDO_STORE },
      ],
      beats: [
        START,
        LOGGED,
        {
          id: 'away',
          on: { at: 3 * US_PER_S },
          caption:
            'The object store fails. Changes must be logged before they are sent downstream, so the checkpoint stalls while upstream writes continue.',
        },
        {
          id: 'back',
          on: { at: 7 * US_PER_S },
          caption:
            'The object store is back. The capture now flushes the changes that it buffered during the outage.',
        },
        {
          id: 'equal',
          on: { kind: 'run.drained', nth: 1 },
          caption: 'The clusters match again.',
        },
      ],
    },
    SYNCPOINTS_AND_REDO,
  ),
  disasterStory(
    {
      id: 'dr-syncpoint-race',
      title: 'The owner dies right after a syncpoint',
      shows:
        'The owner writes a syncpoint, releases later rows, and crashes before it saves a later checkpoint. The next owner reaches the ' +
        'same syncpoint, but by then the downstream has newer data. It must keep the original record.',
      commands: [OWNER_DIES],
      beats: [
        START,
        POINT,
        {
          id: 'dies',
          on: { at: OWNER_DIES.at },
          caption:
            'The owner crashes. It had already lifted the barrier, so the other capture is writing later rows, but the checkpoint in etcd is still at the syncpoint.',
        },
        {
          id: 'again',
          on: { kind: 'syncpoint.repeated', nth: 1 },
          caption:
            'The new owner reaches the same syncpoint. A new downstream timestamp would include later rows, so it keeps the existing record.',
        },
      ],
    },
    FAST_SYNCPOINTS,
  ),
  disasterStory(
    {
      id: 'dr-flashback',
      title: 'Flashback to the last syncpoint',
      shows:
        'The upstream is lost. The downstream cluster still has the MVCC versions from the last syncpoint, and FLASHBACK CLUSTER makes ' +
        'them current again. This reaches the same state as undo, without moving any rows out of the stores.',
      commands: [
        CUT_LINK_COMMAND,
        DISASTER,
        HEAL_LINK_COMMAND,
        { at: 8 * US_PER_S, do: 'recover', way: 'flashback' },
      ],
      beats: [
        START,
        POINT,
        {
          id: 'lost',
          on: { at: DISASTER.at },
          caption:
            'The upstream cluster is lost. The last syncpoint marks a consistent state that the downstream can be restored to.',
        },
        {
          id: 'closes',
          on: { kind: 'recovery.began', nth: 1 },
          caption:
            'Garbage collection has not passed the syncpoint. Each Region now rejects reads and writes, while its store rewrites the old values as new versions.',
        },
        {
          id: 'done',
          on: { kind: 'recovery.served', nth: 1 },
          caption:
            'The data is back at the syncpoint. A client has read all accounts and committed a transaction, so service is restored.',
        },
      ],
    },
    FAST_SYNCPOINTS,
    { ...DOWNSTREAM_CLUSTER, splitKeys: ['t1_r4'] },
  ),
  disasterStory(
    {
      id: 'dr-gc-too-short',
      title: 'Garbage collection has passed the syncpoint',
      shows:
        'The downstream cluster keeps old versions for two seconds, which is also the syncpoint interval. By default, both are ten ' +
        'minutes. While the operators decide what to do, the last syncpoint’s versions are garbage collected, so neither flashback nor ' +
        'undo can restore it.',
      config: { ...STORY_CONFIG, pd: { ...STORY_CONFIG.pd, gcRunIntervalUs: 500 * US_PER_MS } },
      commands: [
        CUT_LINK_COMMAND,
        DISASTER,
        HEAL_LINK_COMMAND,
        { at: 8 * US_PER_S, do: 'recover', way: 'flashback' },
      ],
      beats: [
        START,
        POINT,
        {
          id: 'lost',
          on: { at: DISASTER.at },
          caption:
            'The upstream cluster is lost. Garbage collection continues downstream, because nothing stops it at the last syncpoint.',
        },
        {
          id: 'refused',
          on: { kind: 'recovery.refused', nth: 1 },
          caption:
            'The flashback is rejected: the snapshot is older than the GC safe point. No data is changed, so the partial transfers remain.',
        },
      ],
    },
    FAST_SYNCPOINTS,
    { ...DOWNSTREAM_CLUSTER, gcLifeTimeUs: 2 * US_PER_S },
  ),
  disasterStory(
    {
      id: 'dr-switchover',
      title: 'A planned switchover',
      shows:
        'Operators run this drill while both clusters are healthy. They stop writes, wait for the checkpoint to catch up, reverse the ' +
        'changefeed, and switch the application over. No data is lost, at the cost of a short outage.',
      commands: [{ at: 3 * US_PER_S, do: 'switchover' }],
      beats: [
        START,
        {
          id: 'stops',
          on: { at: 3 * US_PER_S },
          caption:
            'The application stops writing. The operator waits until the checkpoint has passed its last transaction.',
        },
        {
          id: 'equal',
          on: { kind: 'recovery.ended', nth: 1 },
          caption:
            'The clusters match. The operator removes the changefeed and creates one in the opposite direction.',
        },
        {
          id: 'serves',
          on: { kind: 'recovery.served', nth: 1 },
          caption:
            'Transfers resume on the former downstream cluster, which now replicates to the former upstream. No transaction was lost.',
        },
      ],
    },
    {},
  ),
  defineStory({
    id: 'br-restore-then-follow',
    title: 'Restore a backup, then start a changefeed',
    shows:
      'A downstream cluster is set up while clients write raw keys upstream. A raw backup is not a snapshot: it contains every change up ' +
      'to its backup ts, plus some later ones. A changefeed that starts from that timestamp brings the downstream in sync.',
    seed: 12,
    untilUs: 10 * US_PER_S,
    cluster: { ...RECOVERY_SITE, azs: FOUR_ZONES, splitKeys: ['h', 'q'], changefeeds: [] },
    config: STORY_CONFIG,
    workload: [
      {
        ...DEFAULT_MIXED,
        kind: 'mixed',
        id: 'keys',
        threads: 3,
        endAtUs: 5 * US_PER_S,
        thinkUs: 100 * US_PER_MS,
        readPercent: 0,
        deletePercent: 20,
        valueBytes: 64,
      },
    ],
    commands: [
      { at: 2 * US_PER_S, do: 'backup', storage: BACKUP, safeInterval: 500 * US_PER_MS },
      { at: 3 * US_PER_S, do: 'restore', storage: BACKUP },
      { at: 4 * US_PER_S, do: 'createChangefeed', changefeed: 'cf-1', startTs: 'backup' },
    ],
    beats: [
      {
        id: 'start',
        on: { at: 0 },
        caption:
          'Clients put and delete raw keys. The downstream cluster is empty, and there is no changefeed yet.',
      },
      {
        id: 'saved',
        on: { kind: 'backup.ended', nth: 1 },
        caption:
          'The backup read each Region at a different time. It is complete up to its backup ts, half a second ago.',
      },
      {
        id: 'restored',
        on: { kind: 'backup.restored', nth: 1 },
        caption:
          'The backup is restored. The downstream cluster is missing newer values, and still has keys that have since been deleted.',
      },
      {
        id: 'follows',
        on: { at: 4 * US_PER_S },
        caption:
          'A changefeed starts from the backup ts. It replicates every later change, including deletes.',
      },
      {
        id: 'equal',
        on: { kind: 'run.drained', nth: 1 },
        caption: 'Both clusters now have the same keys and values.',
      },
    ],
  }),
];
