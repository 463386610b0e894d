import { brief, tenths } from '../format.ts';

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
    toQuestion: 'To the question',
    guess: 'Your guess',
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
    scene: {
      name: 'The client’s writes, and what each store has of them',
      client: 'Client',
      write: (write: string) => `Write ${write}`,
      waits: (time: string) => `waits ${time}`,
      ok: (time: string) => `OK in ${time}`,
      store: (id: number) => `Store ${id}`,
      roles: { leader: 'leader', follower: 'follower', candidate: 'candidate', down: 'down' },
      disk: 'disk',
      stalls: 'disk stalls',
      stall: (id: number) => `Stall the disk of store ${id}`,
      notYet: 'not yet',
      disks: (saved: number, all: number) => `${saved} of ${all} disks`,
      enough: 'a majority: the leader answers',
      tooFew: 'too few: the client waits',
    },
    // `replies` answers each wrong option: why it tempts, and where it fails. `breaks` introduces the run of the last part.
    chapters: {
      write: {
        title: 'One write, three copies',
        teaser: 'When is a write safe?',
        question: 'Now the leader’s own disk stalls. What happens to the next write?',
        options: {
          disk: 'It waits for the leader’s disk',
          election: 'It waits for another leader',
          answered: 'It is answered as usual',
        },
        replies: {
          disk: 'The leader gives the answer, but its disk is just one of three. Any two make a write safe.',
          election:
            'A dead leader is replaced. This one still talks to its followers, so nobody calls an election.',
        },
        task: 'Make a write wait. Click a disk to stall or free it, then write.',
        taskDone: 'With two disks stalled, a write waits. It is answered once a second disk has it.',
        breaks: 'Two disks stall, the client writes a=4, and the power fails.',
      },
      leader: {
        title: 'The leader dies',
        teaser: 'What does a dead store cost?',
        question: 'Store 3 leads Region 6, and is about to die. How long will that Region’s writes wait?',
        options: {
          trip: 'One round trip',
          heartbeat: 'One heartbeat',
          timeout: 'About a second',
          back: 'Until store 3 is back',
        },
        replies: {
          trip: 'The vote is about that quick. But nobody is told of a death: a follower’s timer must run out first.',
          heartbeat:
            'A heartbeat does go missing, but it might only be late. Followers wait for five or more.',
          back: 'A single server would have to come back. Here two replicas are left, and they elect a leader.',
        },
        task: 'Two stores are left. Kill a second one (click it twice), and see whether one replica can elect a leader.',
        breaks: 'Another election, in a new run: store 3 asks for votes, but its log lacks the latest write.',
      },
      split: {
        title: 'Regions split and merge',
        teaser: 'What does a split change?',
        question: 'Store 1 is about to split its hot Region. How much of the load does it have right after?',
        options: { all: 'All of it', half: 'Half', third: 'A third' },
        replies: {
          half: 'There are two Regions now. But a split moves nothing, so the same store leads both.',
          third:
            'Three stores hold the data, but only a leader serves requests, and a split moves no leader.',
        },
        task: 'PD has now moved one leader. Select a Region, press Open log, then split or merge it: each step is an entry in the log.',
        breaks:
          'Another split, in a new run: a read waits on a slow store while its key moves to another Region.',
      },
      clock: {
        title: 'What time is it?',
        teaser: 'Whose clock stamps a write?',
        question: 'Store 2 is about to lead, and its clock stands 3 s behind. What does it stamp on v2?',
        options: {
          own: 'The time on its clock',
          above: 'Just above v1',
          now: 'The true time',
          refused: 'Nothing, without PD',
        },
        replies: {
          own: 'It does use its own clock, but v2 would then hide behind v1. So it first moves that clock past v1.',
          now: 'That would be in order too. But only PD knows the true time, and store 2 cannot reach it.',
          refused: 'A store that fetches timestamps from PD would stop. With an HLC it counts on by itself.',
        },
        task: 'Drag the first flag of the run (in Script on a phone) to cut store 2 off later. Its clock then has less far to jump.',
        breaks: 'The same run, but the new leader leaves its clock where it stands.',
      },
      resolved: {
        title: 'What is complete?',
        teaser: 'One Region stalls. Who waits?',
        question: 'Region 2 is about to stall. What happens to a write to Region 1?',
        options: {
          copied: 'It is copied as usual',
          held: 'It is held back from the copy',
          unanswered: 'It is not answered',
        },
        replies: {
          copied:
            'Region 1 is healthy. But the copy goes in timestamp order, and Region 2 may still bring an older write.',
          unanswered:
            'Something does wait, but not the client. Each Region commits by itself; only the copy needs all.',
        },
        task: 'Region 2’s striped entries wait to be applied. Stall Region 3 too: the checkpoint falls no further behind, as only the slowest counts.',
        breaks:
          'In a new run, a write stalls just after it got its timestamp. Only a lock keeps the resolved ts below it.',
      },
      capture: {
        title: 'A capture dies',
        teaser: 'Where does the next one begin?',
        question: 'Capture B is about to die with rows unsent. Where will capture A begin?',
        options: {
          checkpoint: 'At the checkpoint',
          arrived: 'After the last row that arrived',
          received: 'After the last row that B received',
        },
        replies: {
          arrived:
            'That would save work, but nobody has recorded which rows arrived. Only the checkpoint is saved.',
          received:
            'B had got that far, but only in its memory. The rows that it had not sent would be lost.',
        },
        task: 'Drag a span to the other capture. The new one prepares first, and writes only after the old one has stopped.',
        breaks: 'The same run, but capture A begins after the last row that B received.',
      },
      sink: {
        title: 'A copy in MySQL',
        teaser: 'What does a reader see after a crash?',
        question: 'Each transfer is one SQL transaction. Capture A is about to crash. Can the sum be wrong?',
        options: {
          atomic: 'No: they are atomic',
          replay: 'No: a replay changes nothing',
          forever: 'Yes, for good',
          passing: 'Yes, for a while',
        },
        replies: {
          atomic:
            'Each one is. But the next capture repeats old transfers, and puts old balances beside newer ones.',
          replay: 'That holds once the replay is over. Until then, it writes old balances over newer ones.',
          forever:
            'Old balances do overwrite newer ones. But the replay goes on, and writes the newer ones again.',
        },
        task: 'Drag the flag of the crash to another moment, and watch the sum. Then press Play: it is right once the replay is over.',
        breaks:
          'In a new run, the bank is copied to a downstream cluster, and the sink may write a transfer in pieces.',
      },
      disaster: {
        title: 'The data centre burns',
        teaser: 'What is left?',
        question: 'The upstream cluster is about to be lost. What does the downstream one hold?',
        options: { same: 'Everything', older: 'An older state, with the right sum', wrong: 'A wrong sum' },
        replies: {
          same: 'Every transfer was safe on two disks, but both were in the upstream cluster. The copy follows later.',
          older:
            'That is true of the last syncpoint. Since then each capture wrote at its own pace, and tore transfers.',
        },
        task: 'Drag the flag of the disaster to another moment and watch the sum. Then press Play: the undo returns to the last syncpoint.',
        breaks:
          'A new run uses another remedy: a redo log, which gets each change before the copy does. Its storage fails.',
      },
      zones: {
        title: 'Paying for zones',
        teaser: 'What does a smaller bill cost?',
        question: 'An agent in each zone saves copies, but adds a hop. How much slower is a write?',
        options: { none: 'Not at all', hop: 'By that hop', twice: 'Twice as slow' },
        replies: {
          hop: 'The learners do get it a hop later. But they have no vote, so no write waits for them.',
          twice:
            'It is two hops instead of one, but only to the learners. The voters still get it from the leader.',
        },
        task: 'Kill an agent (click store 2 twice). The leader then sends that zone’s copy straight to the learner.',
        breaks: 'In a new run, all five replicas vote, and an agent cannot reach the replica behind it.',
        leadsTo: 'Reads cross zones too. Go on with:',
      },
      views: {
        title: 'Views that stay fresh',
        teaser: 'Who pays for a slow view?',
        question:
          'In the second database each view commits by itself. The join turns slow. And the views it reads?',
        options: {
          stale: 'They turn stale too',
          log: 'They keep a growing log',
          nothing: 'They notice nothing',
        },
        replies: {
          stale:
            'They do in the first database, where all commit together. In the second, they go on without the join.',
          nothing:
            'They stay fresh, but the join still needs every change. They must keep what it has not read.',
        },
        task: 'Let each view of the first database commit by itself: set its checkpoint scope to “view”.',
        breaks:
          'In a new run with one database, the slow join gets each barrier from two inputs, at different times.',
      },
    },
    answers: {
      noWrite: 'The write was not acknowledged.',
      write: (us: number, disks: number) =>
        `The client was told OK after ${brief(us)}, with the write on ${disks} of 3 disks.`,
      leader: (us: number, heartbeatUs: number, timeoutUs: number) =>
        `Region 6 took no writes for ${tenths(us)}. A heartbeat is due every ${brief(heartbeatUs)}, and an election after ${tenths(timeoutUs)} of silence or more.`,
      split: (led: number, regions: number, percent: number) =>
        `Store 1 leads ${led} of ${regions} Regions, with ${percent} % of the load, until PD moves a leader.`,
      clock: (former: string, later: string) =>
        `v1 has timestamp ${former}, and v2 has ${later}. A new leader must stamp above every earlier write of its Region.`,
      resolved: (answered: number, copied: number) =>
        `Region 1 answered ${answered} writes, and ${copied} of them were copied. A changefeed cannot pass its lowest resolved ts.`,
      capture: (startUs: number, arrivedUs: number, unsentUs: number) =>
        `A begins ${tenths(startUs)} behind. It repeats ${tenths(arrivedUs)} of rows that had arrived, and fetches ${tenths(unsentUs)} more that B had already received.`,
      sink: (sum: string, expected: string, wrongUs: number) =>
        `The replay has made the sum ${sum} instead of ${expected}. It is wrong for ${tenths(wrongUs)} in all.`,
      rightSum: (sum: string) => `The sum was ${sum} throughout.`,
      disaster: (after: string, before: string, lost: number, torn: number) =>
        `The accounts add up to ${after} instead of ${before}: ${lost} transfers are lost, and ${torn} arrived in part.`,
      zones: (relayed: string, direct: string, percent: number) =>
        `A write takes ${relayed} with agents and ${direct} without, and the bill is ${percent} % lower.`,
      views: (fresh: number, logs: readonly string[]) =>
        `${fresh} of its ${logs.length} inputs are fresh, and they keep ${logs.join(' and ')} of log for the join.`,
    },
  },
} as const;
