import { at, PICTURE_ALONE, WITH_REGIONS, type PathStep } from './step.ts';

export const RAWKV_CDC: readonly PathStep[] = [
  {
    rule: 'R-RMT-LEADER',
    panes: { hides: PICTURE_ALONE, conceals: ['max-ts'] },
    stops: [
      {
        id: 'stores',
        on: at(0.45),
        caption:
          'TiKV keeps keys on servers called **stores**. To copy writes to another cluster in order, RawKV CDC gives each write a timestamp.',
        points: 'clocks:stores',
        button: 'Cut off store 2',
      },
      {
        id: 'clocks',
        on: at(2.99),
        caption:
          'Each store’s clock is set by PD, the cluster’s time service. Store 2 cannot reach PD, so **its clock** stands still.',
        points: 'clock:store-2',
        button: 'Write v1',
      },
      {
        id: 'first-write',
        on: at(3.04),
        caption:
          'One store, the leader, takes all writes of key a. That is store 1, and it has stamped **v1** with its own clock.',
        points: 'version:v1',
        button: 'Move the leader',
      },
      {
        id: 'new-leader',
        on: at(3.29),
        caption: 'Now store 2 is the leader. Its clock is **3.0 s behind** the timestamp of v1.',
        points: 'clock:store-2',
        button: 'Write v2',
      },
      {
        id: 'second-write',
        on: at(3.49),
        caption:
          'A read returns the version with the largest timestamp. But **the newer write** was stamped by store 2’s stopped clock.',
        points: 'version:v2',
        button: 'Read key a',
      },
      {
        id: 'lost',
        on: at(3.6),
        caption:
          '**The read returns v1**: the newer write is lost. So the design has a rule: a new leader’s clock jumps forward.',
        points: 'clocks:read',
        pairOf: 'R-RMT-LEADER',
        panes: { conceals: [] },
      },
    ],
  },
  {
    story: 'hlc-split',
    panes: { hides: WITH_REGIONS },
    stops: [
      {
        id: 'regions',
        on: at(2.99),
        caption:
          'How far must it jump? Keys are divided into ranges called Regions, each with its own leader. Key a is in **Region 1**.',
        points: 'region:1',
        button: 'Write v1',
        panes: { conceals: ['max-ts'] },
      },
      {
        id: 'max-ts',
        on: at(3.09),
        caption:
          'The leader copies each write to every store. So store 2 also knows the Region’s largest timestamp: its **max ts**.',
        points: 'clocks:max-ts',
        button: 'Split the Region',
      },
      {
        id: 'split-entry',
        on: at(3.3),
        caption:
          'The split is **one entry** in the Region’s log, after v1. So every store has seen v1 by the time it splits.',
        points: 'entry:split',
        panes: { hides: PICTURE_ALONE, showsLog: true },
      },
      {
        id: 'inherited',
        on: at(3.69),
        caption: 'Key a is now in the new Region 3, which **inherits the max ts** of Region 1.',
        points: 'clocks:max-ts',
        button: 'Move the leader',
      },
      {
        id: 'jump',
        on: at(3.74),
        caption: 'Store 2 takes over, and **its clock jumps** past the max ts. It need not ask PD.',
        points: 'clock:store-2',
        button: 'Write v2, and read',
      },
      {
        id: 'ordered',
        on: at(4.4),
        caption: 'This time v2 is stamped after v1, so **the read returns v2**.',
        points: 'clocks:read',
      },
    ],
  },
  {
    rule: 'R-RMT-MERGE',
    panes: { hides: WITH_REGIONS },
    stops: [
      {
        id: 'two-regions',
        on: at(3.04),
        caption:
          'Store 1 leads Region 1, and has stamped v1. Store 2, whose clock runs late, leads the neighbour, **Region 2**.',
        points: 'region:2',
        button: 'Merge the Regions',
      },
      {
        id: 'merge-entry',
        on: at(3.154),
        caption:
          'A merge begins with **one entry** in the log of Region 1. No write may follow it, so its max ts is final.',
        points: 'entry:prepare-merge',
        panes: { hides: PICTURE_ALONE, showsLog: true },
      },
      {
        id: 'merged',
        on: at(3.44),
        caption:
          'They are **one Region** now, led by store 2. It should inherit the max ts, but we break that rule.',
        points: 'region:2',
        button: 'Write v2',
      },
      {
        id: 'inverted',
        on: at(3.6),
        caption: 'Store 2’s clock has not jumped, so **v2** is stamped before v1 again.',
        points: 'version:v2',
        button: 'Read key a',
      },
      {
        id: 'lost-again',
        on: at(4.6),
        caption:
          'Without the rule, **the read returns v1**. With it, a merged Region keeps the larger max ts of the two.',
        points: 'clocks:read',
        pairOf: 'R-RMT-MERGE',
      },
    ],
  },
  {
    story: 'rawkv-case-3-3-transfer',
    panes: { hides: ['sink', 'chart'] },
    stops: [
      {
        id: 'test',
        on: at(1.1),
        caption:
          'RawKV CDC shipped with a simpler rule: a new leader waits for fresh timestamps from PD. Its test moves leaders among **the stores**.',
        points: 'stage:zones',
        button: 'Move the leaders',
      },
      {
        id: 'capture',
        on: at(1.6),
        caption:
          'Each square is a key, set to v and then v + 1. A process called a capture copies them to another cluster, **downstream**.',
        points: 'copies:downstream',
      },
      {
        id: 'passed',
        on: { kind: 'run.drained', nth: 1 },
        caption: '**96 of 96** keys hold v + 1. So no second write got an earlier timestamp than the first.',
        points: 'copies:upstream-figure',
      },
      {
        id: 'shipped',
        on: { kind: 'run.drained', nth: 1 },
        caption:
          '**The copy is equal** too, because the capture sent each key’s writes in the order of their timestamps.',
        points: 'copies:downstream-figure',
      },
    ],
  },
  {
    story: 'ycsb-a',
    stops: [
      {
        id: 'tide',
        on: at(1.6),
        caption:
          'Dots are writes. Below **the water’s surface**, called the resolved ts, none is missing, so the capture can copy them.',
        points: 'stage:tide',
      },
      {
        id: 'cost',
        on: at(1.6),
        caption:
          'The price is more traffic, and a copy about a second behind. **Writes** are hardly slower; the prototype’s limit was a tenth.',
        points: 'stage:chart',
        button: 'Run the load',
      },
    ],
  },
];
