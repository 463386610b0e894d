import { grouped } from '../../../model/words/amounts.ts';

const rows = (count: number) => `${grouped(count)} ${count === 1 ? 'row' : 'rows'}`;

/** The designs' paths, and the pictures of their mechanisms. */
export const mechanisms = {
  paths: {
    title: 'How it works',
    length: '3 min',
    of: (design: string) => `${design}: how it works`,
    fromEnding: 'How TiCDC works',
    again: 'Again',
    next: 'Next',
    nextStep: (name: string) => `Next: ${name}`,
    nextDesign: 'Next design',
    steps: {
      'rawkv-cdc': {
        1: {
          name: 'Problem',
          line: 'Change capture orders writes by timestamp, and each store stamps its own. What if the next leader’s clock is behind?',
        },
        2: {
          name: 'Max ts',
          line: 'Every replica keeps its Region’s largest timestamp. A split hands it on, and a new leader starts above it.',
        },
        3: {
          name: 'Break it',
          line: 'A merge gives keys a new leader without an election. That leader must take the larger max ts of the two Regions.',
        },
        4: {
          name: 'The test',
          line: 'Put v, then v + 1, while leaders move: every key must end at v + 1. Here, as in today’s TiKV, a new leader asks PD for fresh timestamps.',
        },
        5: {
          name: 'Result',
          line: 'The prototype aimed to cost writers less than 10 %. This is the same load with and without change capture.',
        },
      },
      ticdc: {
        1: {
          name: 'Problem',
          line: 'There is no single log to read. Each Region has its own, and one of them may be late.',
        },
        2: {
          name: 'Sorter',
          line: 'Each Region sends its own stream. The capture sorts the rows, and releases them up to the lowest resolved ts.',
          tryIt: 'Try Move leader.',
        },
        3: {
          name: 'Break it',
          line: 'The same run without the rule R-SORT-GATE: rows leave the sorter without waiting for the watermark.',
        },
        4: {
          name: 'Sinks',
          line: 'The decoded rows become messages, files or SQL. Each changefeed has its own checkpoint.',
        },
        5: {
          name: 'Result',
          line: 'An owner, elected through etcd, shares the tables among the captures. If one dies, another resumes from the checkpoint.',
        },
      },
      undo: {
        1: {
          name: 'Problem',
          line: 'Two captures write independently. When upstream is lost, downstream may hold a state that never existed.',
        },
        2: {
          name: 'TSO map',
          line: 'At a syncpoint, later changes wait until all earlier ones have arrived. The TSO map records both clusters’ timestamps.',
        },
        3: {
          name: 'Undo',
          line: 'Undo reads the downstream cluster’s own changes since the last syncpoint, and inverts them.',
          tryIt: 'Try Lose upstream.',
        },
        4: {
          name: 'Break it',
          line: 'If a new owner writes the pair again, later changes have already arrived. Undo would return to the wrong state.',
        },
        5: {
          name: 'Result',
          line: 'Undo needs no log, but loses everything since the syncpoint. TiCDC built the redo log instead.',
        },
      },
      'partial-checkpoints': {
        1: {
          name: 'Problem',
          line: 'An epoch commits only when its barrier has passed every view. So one slow view makes all of them stale.',
        },
        2: {
          name: 'Epochs',
          line: 'Each view commits its own epochs, and keeps a log for slower readers. A query must choose an epoch.',
          tryIt: 'Try Query.',
        },
        3: {
          name: 'Break it',
          line: 'This join takes the newest epoch of each view, and so reads a state that never existed.',
        },
        4: {
          name: 'Failure',
          line: 'Views that commit together restart together. With partial checkpoints, only the failed view restarts.',
        },
        5: {
          name: 'Result',
          line: 'The same slow join in both clusters. With a global checkpoint, finished epochs wait for it. With partial ones, they commit, and a log keeps them.',
        },
      },
      'follower-replication': {
        1: {
          name: 'Problem',
          line: 'Traffic between zones is billed, and by default the leader sends the same entry into each zone twice.',
        },
        2: {
          name: 'Agent',
          line: 'The leader tells one agent in a zone which entries its neighbours lack. The agent sends them from its own log.',
        },
        3: {
          name: 'Failure',
          line: 'The leader still tracks every replica. When an agent dies, the leader sends the entries itself.',
        },
        4: {
          name: 'Break it',
          line: 'Each replica must acknowledge for itself. Otherwise the leader counts a copy that does not exist.',
        },
        5: {
          name: 'Result',
          line: 'The same load with and without agents. Compare the bytes between zones, and the replicas’ lag.',
        },
      },
    },
  },
  sorter: {
    name: 'Sorter',
    open: 'Show its sorter',
    inside: (capture: string) => `in ${capture}`,
    nobody: 'no running capture has this span',
    described: (depth: number, watermark: string) =>
      `The sorter holds ${rows(depth)}. Its watermark is at ${watermark}.`,
    wait: (count: number): string => (count === 1 ? 'row waits' : 'rows wait'),
    rows,
    newer: (count: number) => `+ ${grouped(count)} newer`,
    watermark: 'Watermark',
    complete: 'complete below',
    resolved: (ts: string) => `resolved ${ts}`,
    lowest: (ts: string) => `resolved ${ts}, the lowest`,
    scanning: 'scanning',
    states: { waiting: '', coming: 'on its way', early: 'left early' },
    sentAsSql: 'Sent as SQL',
    sent: 'Sent',
    sum: 'the sum is',
    missing: (key: string) => `${key} is missing`,
    more: (count: number) => `+ ${rows(count)}`,
    held: (count: number, why: string) => `${rows(count)} below it cannot leave: ${why}`,
  },
  histories: {
    described: (torn: number, missing: number) =>
      `Both clusters’ commits since the syncpoint: ${torn} transactions are incomplete downstream, and ${missing} missing.`,
    lost: 'Upstream is lost',
    upstream: 'Upstream',
    txns: 'commits, a box per row',
    downstream: 'Downstream',
    sums: 'sum after each commit',
    sizes: 'the rows of each commit',
    map: 'TSO map',
    syncpoint: 'Syncpoint',
    none: 'no syncpoint yet',
    equal: 'both are equal here',
    due: 'next',
    cross: (count: number) => `${rows(count)} ${count === 1 ? 'crosses' : 'cross'} the line`,
    counts: { whole: 'whole', torn: 'incomplete', missing: 'missing', coming: 'not there yet' },
    now: 'now',
    undone: 'undone',
    sum: 'Sum downstream',
    shouldBe: (sum: number) => `should be ${sum}`,
    isRight: 'as upstream',
    rows,
    ways: {
      reverse: ['Undo', 'writes the old values back,', 'the newest commit first'],
      collapse: ['Undo', 'writes each row’s oldest', 'value back, all at once'],
      flashback: ['Flashback', 'makes the syncpoint’s', 'versions the newest'],
      redo: ['Redo', 'adds the commits', 'that its log has'],
    },
    reads: 'It reads the changes since the syncpoint …',
    waits: 'No recovery has begun.',
    card: (number: number) => `Undo ${number}`,
    states: { next: 'next', running: 'running', done: '✓ done' },
  },
  epochs: {
    name: 'Epochs',
    query: 'query',
    states: {
      committed: 'committed',
      logged: 'committed, in the log',
      ready: 'finished, not committed',
      waits: 'barrier waits',
      none: '',
    },
  },
  maxTs: {
    tag: (ts: string) => `max ts ${ts}`,
    none: 'no max ts',
    plusOne: 'max ts + 1',
    jumped: (age: string) => `jumped ${age} ahead`,
    from: {
      log: 'from its log',
      snapshot: 'from a snapshot',
      split: 'inherited in the split',
      merge: 'taken in the merge',
    },
    holding: (holding: number, keys: number) => `${grouped(holding)} of ${grouped(keys)} hold v + 1`,
  },
} as const;
