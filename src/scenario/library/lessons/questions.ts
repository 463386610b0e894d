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
        'The leader gives the answer, but its disk is just one of three. Any two make a write safe.',
      ],
      election: [
        'It waits for another leader',
        'A dead leader is replaced. This one still talks to its followers, so nobody calls an election.',
      ],
      answered: ['It is answered as usual', 'Both followers have it on disk, and that is enough.'],
    },
  },
  leader: {
    path: 'basics',
    before: 'timer',
    asks: '**The leader**, store 1, is about to die. How long will the client’s next write wait?',
    points: 'write:leader',
    right: 'timeout',
    options: {
      trip: [
        'One round trip',
        'Choosing a new leader is almost that quick. But a follower’s timer must run out first.',
      ],
      heartbeat: [
        'One heartbeat',
        'A heartbeat does go missing, but it might only be late. Followers wait for five or more.',
      ],
      timeout: [
        'About a second',
        'The write that waits here will be answered after 1.1 s. Most of that is the timer.',
      ],
      back: [
        'Until store 1 is back',
        'A single server would have to come back. Here two copies are left, and they elect a leader.',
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
      all: ['All of it', 'Only a leader serves requests, and a split moves no leader.'],
      half: ['Half', 'There are two Regions now. But a split moves nothing, so the same store leads both.'],
      third: [
        'A third',
        'Three stores hold the data, but only a leader serves requests, and a split moves no leader.',
      ],
    },
  },
  clock: {
    path: 'rawkv-cdc',
    before: 'jump',
    asks: 'Store 2 is about to lead, but **its clock** is still cut off from PD. What will it stamp on v2?',
    points: 'clock:store-2',
    right: 'above',
    options: {
      own: [
        'The time on its clock',
        'It does use its own clock, but v2 would then hide behind v1. So it first moves that clock past v1.',
      ],
      above: [
        'Just above v1',
        'A timestamp need not be the true time. It must only exceed every earlier one of its Region.',
      ],
      now: [
        'The true time',
        'That would be in order too. But only PD knows the true time, and store 2 cannot reach it.',
      ],
      refused: [
        'Nothing, without PD',
        'A store that fetches timestamps from PD would stop. With an HLC it counts on by itself.',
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
        'It is copied as usual',
        'Region 1 is healthy. But the copy goes in timestamp order, and Region 2 may still bring an older write.',
      ],
      held: [
        'It is held back from the copy',
        'Region 1 still answers its writes, but the copy cannot pass the lowest resolved ts.',
      ],
      unanswered: [
        'It is not answered',
        'Something does wait, but not the client. Each Region commits by itself; only the copy needs all.',
      ],
    },
  },
  capture: {
    path: 'ticdc',
    before: 'reassigned',
    asks: 'Capture B died in the middle of its work. Where will the others resume **its tables**?',
    points: 'spans:orphan',
    right: 'checkpoint',
    options: {
      checkpoint: [
        'At the checkpoint',
        'It is the only progress that was saved. Whatever else B knew died with it.',
      ],
      arrived: [
        'After the last row that arrived',
        'That would save work, but nobody has recorded which rows arrived. Only the checkpoint is saved.',
      ],
      received: [
        'After the last row that B received',
        'B had got that far, but only in its memory. Any row that it had not sent would be lost.',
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
        'Each one is. But the next capture repeats old transfers, and puts old balances beside newer ones.',
      ],
      replay: [
        'No: a replay changes nothing',
        'That holds once the replay is over. Until then, it writes old balances over newer ones.',
      ],
      forever: [
        'Yes, for good',
        'Old balances do overwrite newer ones. But the replay goes on, and writes the newer ones again.',
      ],
      passing: ['Yes, for a while', 'Until the replay is over, a reader can see a state that never existed.'],
    },
  },
  disaster: {
    path: 'undo',
    before: 'torn',
    asks: '**Capture B** is about to be cut off. If upstream is lost soon after, what does downstream hold?',
    points: 'process:capture-b',
    right: 'wrong',
    options: {
      same: [
        'Everything',
        'Every transfer was safe on two disks, but both were in the upstream cluster. The copy follows later.',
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
        'It will turn stale too',
        'It would if all views committed together. Here it goes on without “levels”.',
      ],
      log: [
        'It keeps a growing log',
        'The further “levels” falls behind, the more “accounts” must keep for it.',
      ],
      nothing: [
        'Nothing',
        'It stays fresh, but “levels” still needs every change. Somebody must keep what it has not read.',
      ],
    },
  },
  zones: {
    path: 'follower-replication',
    before: 'price',
    asks: '**An agent** in each far zone saves copies, but adds a hop. How much longer does the client wait for a write?',
    points: 'role:relay',
    right: 'none',
    options: {
      none: ['Not at all', 'Only learners stand behind an agent here, and no write waits for a learner.'],
      hop: [
        'By that hop',
        'The learners do get it a hop later. But they have no vote, so no write waits for them.',
      ],
      twice: [
        'Twice as long',
        'It is two hops instead of one, but only to the learners. The voters still get it from the leader.',
      ],
    },
  },
} satisfies Record<string, QuizQuestion>;
