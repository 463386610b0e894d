import type { ChapterId } from '../chapters.ts';
import type { Panes } from '../staging.ts';
import { at, type Stop } from './step.ts';

const DOWNSTREAM: Panes = { conceals: ['histories', 'upstream'] };

/** The stops of each chapter's Watch. They lead up to its question, and must not give the answer away. */
export const CHAPTER_STOPS: Readonly<Record<ChapterId, readonly Stop[]>> = {
  write: [
    {
      id: 'leader',
      on: at(0.5003),
      caption:
        'Three servers, called stores, keep the same log. One of them, **the leader**, takes the client’s writes. The first is on its way.',
      points: 'write:leader',
    },
    {
      id: 'memory',
      on: at(0.5013),
      caption:
        'The leader has put a=1 in its log, but **only in memory**. A power failure would lose it, so the client must wait.',
      points: 'write:memory',
    },
    {
      id: 'saved',
      on: at(0.506),
      caption:
        'The leader has sent it to its followers, and it is on disk. The client has **its answer**: the write is committed.',
      points: 'write:request',
      button: 'Stall a disk, and write',
    },
    {
      id: 'stalled',
      on: at(1.106),
      caption:
        'A follower’s disk has stalled, so store 3 has **a=2** only in memory. The client did not have to wait for it.',
      points: 'write:memory',
    },
  ],
  leader: [
    {
      id: 'regions',
      on: at(2),
      caption:
        'The keys are cut into six ranges. Each column is one range, called **a Region**, with a replica on every store.',
      points: 'region:6',
    },
    {
      id: 'raft',
      on: at(2.4),
      caption:
        'Each Region has its own **leader**. Under the Raft protocol, it sends writes and regular heartbeats to its followers, and they reply.',
      points: 'peer:6@3',
    },
    {
      id: 'spread',
      on: at(3),
      caption:
        'The leaders are spread evenly, two on each store. **Store 3** takes all writes for Region 3 and Region 6.',
      points: 'store:3',
    },
  ],
  split: [
    {
      id: 'one',
      on: at(1),
      caption: 'Here **one Region** holds all keys. The dots above it are the client’s requests.',
      points: 'region:1',
    },
    {
      id: 'hot',
      on: at(1.8),
      caption:
        '**The bar** shows its requests per second. A Region that stays this busy is hot, and will be split into two ranges of keys.',
      points: 'peer:1@1',
    },
  ],
  clock: [
    {
      id: 'hlc',
      on: at(0.45),
      caption:
        '**Each store** stamps writes with its own hybrid logical clock (HLC): milliseconds from PD, the time service, and a counter.',
      points: 'clocks:stores',
      button: 'Cut off store 2',
    },
    {
      id: 'stopped',
      on: at(2.99),
      caption: 'Store 2 cannot reach PD, so **its clock** stands still while the others move on.',
      points: 'clock:store-2',
      button: 'Write v1',
    },
    {
      id: 'version',
      on: at(3.04),
      caption:
        'The leader has stamped **v1**, the first version of key a. A read returns the version with the largest timestamp.',
      points: 'version:v1',
    },
  ],
  resolved: [
    {
      id: 'changefeed',
      on: at(2.7),
      caption:
        'A changefeed copies the writes of three Regions to another cluster, **downstream**. Each dot is a write, and sinks as it ages.',
      points: 'changefeed:cf-1',
    },
    {
      id: 'surface',
      on: at(3.9),
      caption:
        'The water’s surface is a Region’s **resolved ts**: a timestamp below which no new write can appear.',
      points: 'tide:resolved-ts',
    },
    {
      id: 'checkpoint',
      on: at(4.6),
      caption:
        'A process called a capture does the copying. Every write below **the checkpoint** has arrived downstream.',
      points: 'tide:checkpoint',
    },
  ],
  capture: [
    {
      id: 'spans',
      on: at(1.95),
      caption:
        'Two captures share a changefeed’s work. Each receives the changed rows of **its span**, a range of keys.',
      points: 'spans:held',
    },
    {
      id: 'lag',
      on: at(1.99),
      caption:
        'They send those rows to the target. **The lag** says how far each span’s checkpoint trails the present.',
      points: 'spans:lags',
      button: 'Slow capture B’s link',
    },
    {
      id: 'late',
      on: at(3.49),
      caption:
        'Capture B still receives rows, but its link to the target is slow. Its span is now **2.0 s behind**.',
      points: 'spans:late',
    },
  ],
  sink: [
    {
      id: 'transfers',
      on: at(1.8),
      caption:
        'This changefeed copies a bank’s database to MySQL. **Each tile** is a transaction that has arrived there, with one or more whole transfers.',
      points: 'sink:tapes',
    },
    {
      id: 'sum',
      on: at(3.9),
      caption:
        'The bars are the balances in MySQL. Transfers only move money, so a reader who adds them up gets **4,000**.',
      points: 'sink:sum',
      button: 'Slow MySQL’s disk',
    },
    {
      id: 'waiting',
      on: at(6.4),
      caption:
        'MySQL’s disk has become slow. Rows queue up in **capture A**, and the copy falls further behind.',
      points: 'process:capture-a',
    },
  ],
  disaster: [
    {
      id: 'bank',
      on: at(1.8),
      caption:
        'A bank keeps ten accounts in its main cluster, upstream. Transfers move money between them, so **the total** stays 1000.',
      points: 'accounts:sum',
    },
    {
      id: 'copy',
      on: at(4.6),
      caption:
        'Two captures copy five accounts each to **downstream**. At regular moments, called syncpoints, the copy matches an earlier state of upstream.',
      points: 'accounts:sum',
      button: 'Cut off capture B',
      panes: DOWNSTREAM,
    },
    {
      id: 'cut',
      on: at(5.201),
      caption: '**Capture B** has lost its link to downstream. Upstream, the bank carries on as usual.',
      points: 'process:capture-b',
      panes: DOWNSTREAM,
    },
  ],
  zones: [
    {
      id: 'learners',
      on: at(1.5),
      caption:
        'One Region has six replicas in three zones: the leader, two followers, and three extra copies called **learners**.',
      points: 'role:learner',
      panes: { ribbons: 'direct' },
    },
    {
      id: 'paid',
      on: at(1.6),
      caption:
        'Cloud providers bill every byte between zones. If the leader sends every copy itself, each write **crosses zones four times**.',
      points: 'ribbons:paid',
      button: 'Relay within each zone',
      panes: { ribbons: 'direct' },
    },
    {
      id: 'agents',
      on: at(1.7),
      caption:
        'With follower replication, only two copies are paid for. In each far zone, **an agent** passes the write on for free.',
      points: 'role:relay',
      panes: { ribbons: 'both' },
    },
  ],
  views: [
    {
      id: 'view',
      on: at(2.3),
      caption:
        'Two streaming databases update the same query results as data flows in. Each result is a materialized view: **rich** selects wealthy accounts.',
      points: 'card:rich',
    },
    {
      id: 'age',
      on: at(2.6),
      caption:
        'Readers see a view as of its last commit, called a checkpoint. So even **accounts**, which gets changes first, is a little old.',
      points: 'card:accounts',
    },
    {
      id: 'join',
      on: at(2.9),
      caption:
        'Views can build on each other. The view **alike** is a join: it reads both accounts and levels.',
      points: 'card:alike',
    },
  ],
};
