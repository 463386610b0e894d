import { US_PER_MS } from '../../../model/time.ts';
import {
  EXERCISE_SETUP_COMMANDS,
  TIMESTAMP_FEEDBACK,
  TIMESTAMP_BUTTONS,
  EXERCISE_SETUP,
} from './rawkv-turn.ts';
import { triggerAtSeconds, type LearningPathStep } from './step.ts';

export const RAWKV_CDC_LESSONS: readonly LearningPathStep[] = [
  {
    rule: 'R-RMT-LEADER',
    stops: [
      {
        id: 'stores',
        on: triggerAtSeconds(0.45),
        caption:
          'TiKV keeps keys on servers called **stores**. Their clocks timestamp raw (non-transactional) writes, so change data capture (CDC) can replicate them in order.',
        points: 'clocks:stores',
        picture: { show: 'clocks', conceals: ['max-ts'] },
        button: 'Disconnect store 2',
      },
      {
        id: 'clocks',
        on: triggerAtSeconds(2.99),
        caption:
          'Each is a hybrid logical clock (HLC): milliseconds from the time service, PD, plus a counter. Without PD, **store 2’s clock** stops.',
        points: 'clock:store-2',
        button: 'Write v1',
      },
      {
        id: 'first-write',
        on: triggerAtSeconds(3.04),
        caption:
          'One store, the leader, handles all writes to key a. That is store 1, which has timestamped **v1** with its own clock.',
        points: 'version:v1',
        button: 'Transfer leader',
      },
      {
        id: 'new-leader',
        on: triggerAtSeconds(3.29),
        caption: 'Now store 2 is the leader. Its clock is **3.0 s behind** the timestamp of v1.',
        points: 'clock:store-2',
        button: 'Write v2',
      },
      {
        id: 'second-write',
        on: triggerAtSeconds(3.49),
        caption:
          'A read returns the version with the largest timestamp. But **the newer write** got its timestamp from store 2’s stopped clock.',
        points: 'version:v2',
        button: 'Read key a',
      },
      {
        id: 'lost',
        on: triggerAtSeconds(3.6),
        caption:
          '**The read returns v1**: the newer write is lost. So the design has a rule: a new leader’s clock jumps forward.',
        points: 'clocks:read',
        picture: { show: 'rule', rule: 'R-RMT-LEADER', conceals: ['max-ts'] },
      },
    ],
  },
  {
    story: 'hlc-split',
    stops: [
      {
        id: 'regions',
        on: triggerAtSeconds(2.99),
        caption:
          'How far must it jump? Keys are divided into ranges called Regions, each with its own leader. Key a is in **Region 1**.',
        points: 'region:1',
        picture: { show: 'clocks', with: ['region-list'] },
        button: 'Write v1',
      },
      {
        id: 'max-ts',
        on: triggerAtSeconds(3.09),
        caption:
          'The leader replicates each write to every store’s log. So store 2 also knows the Region’s largest timestamp: its **max ts**.',
        points: 'clocks:max-ts',
        button: 'Split the Region',
      },
      {
        id: 'split-entry',
        on: triggerAtSeconds(3.3),
        caption:
          'The Raft protocol keeps the followers’ logs identical to the leader’s. The split is **one log entry**, so every store sees v1 first.',
        points: 'entry:split',
        picture: { show: 'log', conceals: ['terms'] },
      },
      {
        id: 'inherited',
        on: triggerAtSeconds(3.69),
        caption: 'Key a is now in the new Region 3, which **inherits the max ts** of Region 1.',
        points: 'clocks:max-ts',
        picture: { show: 'clocks', with: ['region-list'] },
        button: 'Transfer leader',
      },
      {
        id: 'jump',
        on: triggerAtSeconds(3.74),
        caption: 'Store 2 becomes leader, and **its clock jumps** past the max ts without contacting PD.',
        points: 'clock:store-2',
        button: 'Write v2, and read',
      },
      {
        id: 'ordered',
        on: triggerAtSeconds(4.4),
        caption: 'This time v2 has a later timestamp than v1, so **the read returns v2**.',
        points: 'clocks:read',
      },
    ],
  },
  {
    story: 'hlc-merge',
    off: 'R-RMT-MERGE',
    sets: EXERCISE_SETUP,
    adds: EXERCISE_SETUP_COMMANDS,
    stops: [
      {
        id: 'two-regions',
        on: triggerAtSeconds(3.04),
        caption:
          'Store 1, Region 1’s leader, has timestamped v1. Store 2, whose clock is behind, is the leader of the adjacent **Region 2**.',
        points: 'region:2',
        picture: { show: 'clocks', with: ['region-list'] },
        button: 'Merge the Regions',
      },
      {
        id: 'merge-entry',
        on: triggerAtSeconds(3.154),
        caption:
          'A merge starts with **one entry** in Region 1’s log. No write can follow it, so the Region’s max ts is final.',
        points: 'entry:prepare-merge',
        picture: { show: 'log', conceals: ['terms'] },
      },
      {
        id: 'merged',
        on: triggerAtSeconds(3.44),
        caption:
          'They are **one Region** now, with its leader on store 2. It should inherit the max ts, but we have disabled that rule.',
        points: 'region:2',
        picture: {
          show: 'tracks',
          from: 3_145 * US_PER_MS,
          to: 3_165 * US_PER_MS,
          tracks: ['region:1', 'region:2'],
        },
        button: 'Write v2',
      },
      {
        id: 'inverted',
        on: triggerAtSeconds(3.49),
        caption: 'Store 2’s clock has not jumped, so **v2** again gets an earlier timestamp than v1.',
        points: 'version:v2',
        picture: { show: 'clocks', with: ['region-list'] },
        button: 'Read key a',
      },
      {
        id: 'lost-again',
        on: triggerAtSeconds(4.6),
        caption:
          'Without the rule, **the read returns v1**. With it, a merged Region keeps the larger max ts of the two.',
        points: 'clocks:read',
        picture: { show: 'rule', rule: 'R-RMT-MERGE' },
        button: 'Split it again',
      },
      {
        id: 'your-turn',
        on: triggerAtSeconds(9.6),
        caption:
          'Your turn: only the merge rule is disabled, and disconnecting stops **store 2’s clock**. Can you make a write’s timestamp move backward?',
        points: 'clock:store-2',
        picture: { show: 'clocks', with: ['region-list'] },
        switches: TIMESTAMP_BUTTONS,
        answers: TIMESTAMP_FEEDBACK,
      },
    ],
  },
  {
    story: 'rawkv-case-3-3-transfer',
    stops: [
      {
        id: 'test',
        on: triggerAtSeconds(1.1),
        caption:
          'In released TiKV, a new leader simply fetches new timestamps from PD. The test writes v, then v + 1, while **leaders keep moving**.',
        points: 'region:5',
        picture: {
          show: 'tracks',
          from: 600 * US_PER_MS,
          to: 1_300 * US_PER_MS,
          tracks: ['region:2', 'region:4', 'region:5', 'region:6'],
        },
      },
      {
        id: 'capture',
        on: triggerAtSeconds(1.6),
        caption:
          'Each square is a key. A process called **a capture** replicates them from this cluster (upstream) to another (downstream). It is still catching up.',
        points: 'copies:capture',
        picture: { show: 'copies', with: ['region-list'] },
      },
      {
        id: 'passed',
        on: { kind: 'run.drained', nth: 1 },
        caption:
          '**96 of 96** keys have the value v + 1, so no second write got an earlier timestamp than the first.',
        points: 'copies:upstream-figure',
      },
      {
        id: 'shipped',
        on: { kind: 'run.drained', nth: 1 },
        caption:
          '**The downstream matches** too, because the capture sent each key’s writes in timestamp order.',
        points: 'copies:downstream-figure',
      },
    ],
  },
  {
    story: 'ycsb-a',
    stops: [
      {
        id: 'tide',
        on: triggerAtSeconds(1.6),
        caption:
          'Dots are writes. The water level is the **resolved ts**: no older write can still arrive. Replication trails it, and has reached the checkpoint.',
        points: 'tide:resolved-ts',
        picture: { show: 'tide', conceals: ['timestamps'] },
      },
      {
        id: 'cost',
        on: triggerAtSeconds(1.6),
        caption:
          'The cost is more traffic between zones, and **replication lag**: the downstream is about a second behind.',
        points: 'stage:lag',
      },
      {
        id: 'overhead',
        on: triggerAtSeconds(1.6),
        caption:
          'The design allowed ten percent slower writes. But **the dots**, writes with CDC, still center on the lower line: the median without CDC.',
        points: 'stage:chart',
        button: 'Run the load',
      },
    ],
  },
];
