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
    'A syncpoint: the changefeed held later changes back until all earlier ones had arrived. Then it recorded the timestamps of both clusters downstream.',
} as const;

const LOGGED = {
  id: 'logged',
  on: { kind: 'redo.durable', nth: 2 },
  caption:
    'The redo log in the object store is complete up to a timestamp that its meta file records. Only changes up to there may go downstream.',
} as const;

export const DISASTER_STORIES: readonly Story[] = [
  disasterStory(
    {
      id: 'dr-nothing',
      title: 'A disaster without preparation',
      shows:
        'The upstream cluster is lost for good. Downstream has most acknowledged transactions, but lacks the newest and has only half of some. Nothing there ' +
        'records up to which moment it is consistent.',
      commands: [CUT_LINK_COMMAND, DISASTER, HEAL_LINK_COMMAND],
      beats: [
        START,
        {
          id: 'lost',
          on: { at: DISASTER.at },
          caption:
            'The upstream cluster is gone, with its disks and its captures. What the changefeed had not written yet is lost.',
        },
        {
          id: 'left',
          on: { at: 7 * US_PER_S },
          caption:
            'One capture was behind the other, so some transfers are torn: only one of their two accounts has changed. Downstream cannot tell which.',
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
        'Every two seconds the changefeed holds newer transactions back until all older ones have arrived, and writes a pair of timestamps downstream. At the ' +
        'second timestamp, downstream equals upstream at the first. After a disaster, these are the only states known to be consistent.',
      commands: [CUT_LINK_COMMAND, DISASTER, HEAL_LINK_COMMAND],
      beats: [
        START,
        POINT,
        {
          id: 'lost',
          on: { at: DISASTER.at },
          caption:
            'The upstream cluster is gone. The last syncpoint names a consistent state that downstream can return to.',
        },
        {
          id: 'try',
          on: { at: 7 * US_PER_S },
          caption:
            'Transactions after the last syncpoint are only partly there. Undoing them gives a consistent state.',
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
        'Upstream is lost, and a tool returns the downstream cluster to its last syncpoint. It reads that cluster’s own changes since then, with their old ' +
        'values, and writes those back. This was proposed for TiCDC (tiflow#2352) but never built.',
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
            'The upstream cluster is gone. Downstream has some transactions after the last syncpoint, and lacks others.',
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
        'Upstream is lost, but its redo log survives in a remote object store, with changes that had not reached the downstream cluster. A tool applies them in ' +
        'commit order. Only what happened since the log’s last flush is lost, here half a second.',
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
            'The upstream cluster is gone. Downstream has no change that the log lacks, so recovery can roll forward.',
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
            'The tool writes each row in commit order, over whatever is there. Some rows had already arrived, and writing them again changes nothing.',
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
        'Each change is written to a redo log in an object store before it goes to the downstream cluster. While that store is down, nothing is replicated, ' +
        'although both clusters and the captures are healthy. When it is back, replication catches up and nothing is missing.',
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
            'The object store fails. A change may go downstream only once it is in the log, so the checkpoint stands still while upstream keeps writing.',
        },
        {
          id: 'back',
          on: { at: 7 * US_PER_S },
          caption:
            'The object store is back. The capture has buffered what it could not write, and writes it now.',
        },
        {
          id: 'equal',
          on: { kind: 'run.drained', nth: 1 },
          caption: 'Both clusters are equal again.',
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
        'The owner writes a syncpoint, lets later rows pass, and dies before it saves a later checkpoint. The next owner reaches the same syncpoint again, when ' +
        'the clusters are no longer equal. It must keep the first record.',
      commands: [OWNER_DIES],
      beats: [
        START,
        POINT,
        {
          id: 'dies',
          on: { at: OWNER_DIES.at },
          caption:
            'The owner dies. It had lifted the barrier, so the other capture writes later rows. But the checkpoint in etcd is still at the syncpoint.',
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
        'Upstream is lost. The downstream cluster still has the MVCC versions of the last syncpoint, and FLASHBACK CLUSTER makes them the newest again. It reaches ' +
        'the same state as an undo, without moving any row out of the stores.',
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
            'The upstream cluster is gone. The last syncpoint names a consistent state that downstream can return to.',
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
            'The versions of the syncpoint are the newest again. A client has read all accounts and committed, so the service is back.',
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
        'The downstream cluster keeps old versions for two seconds, which is also the syncpoint interval. By default both are ten minutes. While the operators ' +
        'decide what to do, the last syncpoint’s versions are collected, and neither flashback nor undo can return to it.',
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
            'The upstream cluster is gone. Garbage collection continues downstream, because nothing holds it at the last syncpoint.',
        },
        {
          id: 'refused',
          on: { kind: 'recovery.refused', nth: 1 },
          caption:
            'The flashback is refused: the snapshot is older than the GC safe point. No data was touched, and the torn transfers stay torn.',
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
        'The drill that operators practise while both clusters are healthy: stop writes, wait for the checkpoint, reverse the changefeed, and move the ' +
        'application. Nothing is lost, at the price of a short outage.',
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
            'Both clusters are equal. The operator removes the changefeed and creates one in the other direction.',
        },
        {
          id: 'serves',
          on: { kind: 'recovery.served', nth: 1 },
          caption:
            'Money moves again, now in the downstream cluster. The upstream one replicates it, and no transaction was lost.',
        },
      ],
    },
    {},
  ),
  defineStory({
    id: 'br-restore-then-follow',
    title: 'Restore a backup, then start a changefeed',
    shows:
      'A downstream cluster is set up while clients write raw keys upstream. A raw backup is not a snapshot: it has every change up to its backup ts, and ' +
      'some later ones. A changefeed from that timestamp makes the copy equal.',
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
        caption: 'Clients put and delete raw keys. The downstream cluster is empty, and no changefeed runs.',
      },
      {
        id: 'saved',
        on: { kind: 'backup.ended', nth: 1 },
        caption:
          'The backup has read each Region at a different moment. It is complete up to its backup ts, half a second ago.',
      },
      {
        id: 'restored',
        on: { kind: 'backup.restored', nth: 1 },
        caption:
          'The backup is restored. The downstream cluster lacks newer values, and has keys that were deleted since.',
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
        caption: 'Both clusters hold the same keys and values.',
      },
    ],
  }),
];
