import { tenths } from '../format.ts';

const and = (parts: readonly (string | number)[]) =>
  parts.length < 2 ? parts.join('') : `${parts.slice(0, -1).join(', ')} and ${parts.at(-1)}`;

export const course = {
  course: {
    title: 'The course: from one write to a lost data centre',
    about: 'Ten chapters, about 25 minutes. In each you watch, predict, act, and break a rule.',
    finished: 'You have finished all ten chapters. The stories below go deeper.',
    begin: 'Begin the course',
    resume: (chapter: number) => `Continue with chapter ${chapter}`,
    done: 'finished',
    chapter: (number: number, all: number, title: string) => `${number}/${all} ${title}`,
    parts: 'Parts of the chapter',
    names: { watch: 'Watch', predict: 'Predict', do: 'Do', break: 'Break' },
    toQuestion: 'Skip to the question',
    guess: 'Your guess',
    see: 'Run it and see',
    toAnswer: 'Skip to the answer',
    right: 'Right.',
    wrong: 'Not quite.',
    isRight: 'right answer:',
    isWrong: 'wrong guess:',
    toTask: 'Your turn',
    doIt: 'Do it for me',
    toBreak: 'Now break a rule',
    next: 'Next chapter',
    finish: 'Finish the course',
    chapters: {
      write: {
        title: 'One write, three copies',
        teaser: 'When is a write safe?',
        intro:
          'Each Region is a Raft group: its leader appends a write to a log and sends it to two followers. The table shows that log on each store.',
        question: 'The disks of stores 2 and 3 are about to stall. What happens to new writes?',
        options: {
          one: 'One disk is enough',
          wait: 'They wait for a second disk',
          fail: 'They fail at once',
        },
        task: 'Two disks are still stalled. Free one of them, and watch the waiting writes commit.',
      },
      leader: {
        title: 'The leader dies',
        teaser: 'Which Regions stop?',
        intro:
          'Six Regions share three stores. Each column is a Region, and the dark cell is its leader, which takes all its writes.',
        question: 'Store 3 is about to die. Which Regions stop taking writes?',
        options: {},
        task: 'Two stores are left. Kill a second one (click it twice), and see whether one replica can elect a leader.',
      },
      split: {
        title: 'Regions split and merge',
        teaser: 'Where is a hot Region split?',
        intro:
          'All requests go to one Region, so one store does all the work. That store samples the keys that are read.',
        question: 'This Region is too busy. Where will its store split it?',
        options: {
          edge: 'Next to its hottest key',
          reads: 'Where the reads divide in half',
          never: 'Nowhere: it is small',
        },
        task: 'Use the buttons below: split a Region, move a leader, then merge two Regions. The chart shows what each costs.',
      },
      clock: {
        title: 'What time is it?',
        teaser: 'Can a write land in the past?',
        intro:
          'A read returns the version with the largest timestamp. Each store stamps writes with its own hybrid logical clock (HLC).',
        question:
          'Store 2 is about to lead, and its clock is 3 s behind. Which timestamp does its next write get?',
        options: { before: 'One before v1', after: 'One after v1', refused: 'None: it is refused' },
        task: 'Drag the first flag of the run (in Script on a phone) to cut store 2 off later. Its clock then has less far to jump.',
      },
      resolved: {
        title: 'What is complete?',
        teaser: 'One Region stalls. Who waits?',
        intro:
          'A changefeed copies all writes to a second cluster in timestamp order. It may copy only what is final.',
        question:
          'Region 2 is about to stop applying writes. Whose changes stop reaching the second cluster?',
        options: { nobody: 'Nobody’s', region: 'Only those of Region 2', all: 'Those of all Regions' },
        task: 'Stall Region 3 as well. The checkpoint does not fall further behind: only the slowest Region counts.',
      },
      capture: {
        title: 'A capture dies',
        teaser: 'Where does the next one begin?',
        intro:
          'Captures divide the keys into spans. One of them, the owner, assigns the spans and saves the checkpoint.',
        question: 'Capture B is about to die with rows unsent. Where will capture A resume its span?',
        options: {
          beginning: 'At the beginning',
          checkpoint: 'At the checkpoint',
          resolved: 'After the last row that B received',
        },
        task: 'Drag a span to the other capture. The new one prepares first, and writes only after the old one has stopped.',
      },
      sink: {
        title: 'Kafka, S3, MySQL',
        teaser: 'Lost, twice, or exactly once?',
        intro:
          'This changefeed writes a bank’s transfers to a Kafka topic. All changes of one account go to one partition.',
        question: 'Capture A is about to crash. How often do its latest changes reach Kafka?',
        options: { lost: 'Some never do', once: 'Exactly once', twice: 'Some arrive twice' },
        task: 'Drag the flag of the crash along the run. The further it is from the last checkpoint, the more is sent twice.',
      },
      disaster: {
        title: 'The data centre burns',
        teaser: 'Does the money still add up?',
        intro:
          'Transfers move money between ten accounts, so their sum never changes. A changefeed copies them to a second cluster.',
        question: 'The first cluster is about to be lost. What does the second one hold?',
        options: { same: 'Everything', older: 'An older state, with the right sum', wrong: 'A wrong sum' },
        task: 'Drag the flag of the disaster to another moment and watch the sum. Then press Play: the undo returns to the last syncpoint.',
      },
      zones: {
        title: 'Paying for zones',
        teaser: 'Can the bill be halved?',
        intro:
          'Cloud providers bill every byte between zones. Here each zone holds two replicas of one Region.',
        question:
          'The leader sends one copy to each zone, and a replica there relays it. How much of the bill does that save?',
        options: { little: 'Almost nothing', half: 'About half', most: 'Nearly all' },
        task: 'Kill a relay (click store 2 twice). The leader then sends that zone’s copy straight to the learner.',
      },
      views: {
        title: 'Views that stay fresh',
        teaser: 'Who waits for the slow one?',
        intro:
          'Two streaming databases compute the same materialized views. A query sees a view as of its last checkpoint.',
        question: 'One view is about to become slow. With a global checkpoint, which views fall behind?',
        options: { none: 'None', one: 'Only the slow one', all: 'All of them' },
        task: 'Let each view of the first cluster commit by itself: set its checkpoint scope to “view”.',
      },
    },
    answers: {
      write: (during: number, before: number, us: number) =>
        `In ${tenths(us)} with one working disk, ${during} writes were acknowledged, against ${before} just before. A write is safe on two disks of three.`,
      leader: (stopped: readonly { readonly id: number; readonly us: number }[]) =>
        stopped.length === 0
          ? 'No Region lost its leader.'
          : `Only what store 3 led stopped: ${and(stopped.map(({ id, us }) => `Region ${id} for ${tenths(us)}`))}, until an election ended.`,
      split: (key: string | null, percent: number) =>
        key === null
          ? 'The Region was not split.'
          : `It was split at key ${key}, which has ${percent} % of the reads on its left.`,
      noWrite: 'The second write was not acknowledged.',
      clock: (former: string, later: string) =>
        `v1 has timestamp ${former}, and v2 has ${later}. A new leader must stamp above every earlier write of its Region.`,
      resolved: (stuck: number, regions: number, us: number) =>
        `${stuck} of ${regions} Regions is stuck, and the whole checkpoint is ${tenths(us)} behind: it cannot pass the lowest resolved ts.`,
      capture: (start: string, resolved: string) =>
        `A resumes at timestamp ${start}, although B had received everything up to ${resolved}. Only the checkpoint is known to be written.`,
      sink: (twice: number, lost: number) =>
        `${twice} changes arrived twice, and ${lost === 0 ? 'no account is out of date' : `${lost} accounts are not up to date yet`}. Delivery is at least once.`,
      disaster: (after: string, before: string, lost: number, torn: number) =>
        `The accounts add up to ${after}, and did to ${before}: ${lost} transfers are lost, and ${torn} arrived in part.`,
      zones: (direct: string, relayed: string, percent: number) =>
        `The bill falls from $${direct} to $${relayed} a month, by ${percent} %. Acknowledgements still cross zones.`,
      views: (global: number, partial: number, all: number) =>
        `With a global checkpoint ${global} of ${all} views fell behind. With a checkpoint for each view, ${partial} did.`,
    },
  },
} as const;
