import type { LearningPathId } from '../paths.ts';

/**
 * A quiz question of a lesson. It is asked between two captions at which the lesson pauses, over the picture of the first, and is not
 * numbered like them. A lesson has at most one.
 */
export interface QuizQuestion {
  readonly path: LearningPathId;
  /** The id of the lesson's caption that reveals the answer to the quiz question. */
  readonly before: string;
  readonly asks: string;
  readonly points: string;
  readonly right: string;
  /** The options, each with its reply. The reply to a wrong option says why it is tempting, and why it is wrong. */
  readonly options: Readonly<Record<string, readonly [option: string, reply: string]>>;
}

export type QuizQuestionId = keyof typeof QUIZ_QUESTIONS;

/** The lessons' quiz questions. `tests/stories/questions.test.ts` checks each right option against its lesson's run. */
export const QUIZ_QUESTIONS = {
  write: {
    path: 'basics',
    before: 'majority',
    asks: 'Store 3’s disk will recover, and **the leader’s** own disk will stall instead. What happens to the next write?',
    points: 'write:leader',
    right: 'answered',
    options: {
      disk: [
        'It waits for the leader’s disk',
        'The leader sends the response, but its disk is just one of three. Any two are enough to commit a write.',
      ],
      election: [
        'It waits for another leader',
        'Only a failed leader is replaced. This one is still sending heartbeats, so there is no election.',
      ],
      answered: ['It succeeds as usual', 'Both followers have it on disk, and that is enough.'],
    },
  },
  leader: {
    path: 'basics',
    before: 'timer',
    asks: '**The leader**, store 1, is about to crash. How long will the client’s next write wait?',
    points: 'write:leader',
    right: 'timeout',
    options: {
      trip: [
        'One round trip',
        'The election itself is almost that quick. But a follower’s election timer must expire first.',
      ],
      heartbeat: [
        'One heartbeat',
        'One missing heartbeat might just be late. Followers wait for five or more.',
      ],
      timeout: [
        'About a second',
        'The waiting write will complete after 1.1 s. Most of that is the election timeout.',
      ],
      back: [
        'Until store 1 is back',
        'That is true of a single server. Here two replicas are left, and they elect a leader.',
      ],
    },
  },
  split: {
    path: 'basics',
    before: 'halves',
    asks: '**Store 1** is about to split its hot Region. How much of the load does it have right after?',
    points: 'store:1',
    right: 'all',
    options: {
      all: ['All of it', 'Only leaders serve requests, and a split does not move them.'],
      half: [
        'Half',
        'There are two Regions now. But a split does not move anything, so both leaders are on the same store.',
      ],
      third: [
        'A third',
        'Three stores have the data, but only leaders serve requests, and a split does not move them.',
      ],
    },
  },
  clock: {
    path: 'rawkv-cdc',
    before: 'jump',
    asks: 'Store 2 is about to become leader, but **its clock** still cannot sync with PD. What timestamp will v2 get?',
    points: 'clock:store-2',
    right: 'above',
    options: {
      own: [
        'The time on its clock',
        'It does use its own clock, but v2 would then look older than v1. So it first advances that clock past v1.',
      ],
      above: [
        'Just above v1',
        'A timestamp does not have to be the true time. It only has to exceed all earlier ones in its Region.',
      ],
      now: [
        'The true time',
        'That would also keep the order. But only PD knows the true time, and store 2 cannot reach it.',
      ],
      refused: [
        'None, without PD',
        'A store that fetches timestamps from PD would stop. With an HLC, it generates them locally.',
      ],
    },
  },
  resolved: {
    path: 'ticdc',
    before: 'stuck',
    asks: 'Region 2 is about to stall. What happens to a write to **Region 1**?',
    points: 'region:1',
    right: 'held',
    options: {
      copied: [
        'It is replicated as usual',
        'Region 1 is healthy. But changes are replicated in timestamp order, and Region 2 may still send an older write.',
      ],
      held: [
        'Its replication is delayed',
        'Region 1 still accepts writes, but replication cannot pass the lowest resolved ts.',
      ],
      unanswered: [
        'It does not complete',
        'The client does not wait. Each Region commits independently; only replication depends on all of them.',
      ],
    },
  },
  capture: {
    path: 'ticdc',
    before: 'reassigned',
    asks: 'Capture B crashed while replicating. Where will the other captures resume **its tables**?',
    points: 'spans:orphan',
    right: 'checkpoint',
    options: {
      checkpoint: [
        'At the checkpoint',
        'It is the only progress that was saved. The rest of B’s state was lost in the crash.',
      ],
      arrived: [
        'After the last row that arrived',
        'That would save work, but there is no record of which rows arrived. Only the checkpoint is saved.',
      ],
      received: [
        'After the last row that B received',
        'B received those rows, but only into memory. Any row that it had not sent would be lost.',
      ],
    },
  },
  sink: {
    path: 'ticdc',
    before: 'replayed',
    asks: 'No transfer is split between SQL transactions. Capture A is about to crash. Can **the sum** be wrong?',
    points: 'sink:sum',
    right: 'passing',
    options: {
      atomic: [
        'No: they are atomic',
        'Each one is. But the next capture replays old transfers, which mixes old balances with newer ones.',
      ],
      replay: [
        'No: a replay changes nothing',
        'That is true once the replay finishes. Until then, it overwrites newer balances with old ones.',
      ],
      forever: [
        'Yes, permanently',
        'Old balances do overwrite newer ones. But the replay continues, and writes the newer ones again.',
      ],
      passing: ['Yes, for a while', 'Until the replay is over, a reader can see a state that never existed.'],
    },
  },
  disaster: {
    path: 'undo',
    before: 'torn',
    asks: '**Capture B** is about to be isolated. If the upstream is lost soon after, what will the downstream contain?',
    points: 'process:capture-b',
    right: 'wrong',
    options: {
      same: [
        'Everything',
        'Every transfer was on two disks, but both were in the upstream cluster. Replication is asynchronous.',
      ],
      older: [
        'An older state, with the right sum',
        'That would need both captures to stop at the same transfer. But each writes at its own pace.',
      ],
      wrong: [
        'A wrong sum',
        'A transfer between the two captures’ accounts needs both of them, and only capture A still writes.',
      ],
    },
  },
  views: {
    path: 'partial-checkpoints',
    before: 'log',
    asks: 'The slow view “levels” reads **“accounts”**, and falls further and further behind. What does that cost “accounts”?',
    points: 'card:accounts',
    right: 'log',
    options: {
      stale: [
        'It becomes stale too',
        'It would if all views committed together. Here it continues without waiting for “levels”.',
      ],
      log: [
        'It keeps a growing log',
        'The further “levels” falls behind, the more “accounts” must keep for it.',
      ],
      nothing: [
        'Nothing',
        'It stays fresh, but “levels” still needs every change, so the unread ones must be retained.',
      ],
    },
  },
  zones: {
    path: 'follower-replication',
    before: 'price',
    asks: '**An agent** in each remote zone saves traffic, but adds a hop. How much longer does the client wait for a write?',
    points: 'role:relay',
    right: 'none',
    options: {
      none: ['Not at all', 'Agents only relay to learners here, and writes never wait for a learner.'],
      hop: [
        'One hop longer',
        'The learners do get it a hop later. But they do not vote, so writes never wait for them.',
      ],
      twice: [
        'Twice as long',
        'It is two hops instead of one, but only to the learners. The voters still get it from the leader.',
      ],
    },
  },
} satisfies Record<string, QuizQuestion>;
