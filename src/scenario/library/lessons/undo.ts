import { at, PICTURE_ALONE, type PathStep } from './step.ts';

export const UNDO: readonly PathStep[] = [
  {
    story: 'dr-nothing',
    panes: { hides: ['cluster', 'regions', 'chart'], conceals: ['upstream'] },
    stops: [
      {
        id: 'standby',
        on: at(4.6),
        caption:
          'To survive a disaster, a bank keeps a copy of its database, downstream. Money only moves between accounts, so **the sum** must stay 1000.',
        points: 'accounts:sum',
      },
      {
        id: 'captures',
        on: at(5.1),
        caption:
          'Two processes, called captures, each copy half of the accounts. Capture A does not wait for **capture B**.',
        points: 'process:capture-b',
        button: 'Cut off capture B',
      },
      {
        id: 'torn',
        on: at(5.89),
        caption:
          'Capture B is cut off, so transfers arrive in halves, and **the sum is wrong**. It would heal once B caught up.',
        points: 'accounts:sum',
        button: 'Lose upstream',
      },
      {
        id: 'lost',
        on: at(7.2),
        caption:
          'But the original database, upstream, is gone for good. The copy is left with **969**, and cannot tell which transfers are incomplete.',
        points: 'accounts:sum',
      },
    ],
  },
  {
    story: 'dr-syncpoint',
    panes: { hides: PICTURE_ALONE },
    stops: [
      {
        id: 'threads',
        on: at(3.6),
        caption:
          'Each pair of boxes is a transfer upstream. Curves lead its rows to **downstream’s commits**, and each commit shows the resulting sum.',
        points: 'histories:commits',
      },
      {
        id: 'due',
        on: at(4.5),
        caption:
          'The cure is a regular syncpoint. Changes after **this line** are held back until all earlier ones have arrived.',
        points: 'histories:due',
        button: 'Write the syncpoint',
      },
      {
        id: 'pair',
        on: { kind: 'syncpoint.written', nth: 2 },
        caption:
          'At the line, both databases hold the same data. Their clocks differ, so a table, the TSO map, pairs **their timestamps**.',
        points: 'histories:syncpoint',
        button: 'Cut off capture B',
      },
      {
        id: 'safe',
        on: at(5.75),
        caption:
          'Again transfers arrive in halves. But no curve crosses the syncpoint, so there is **a right state** to go back to.',
        points: 'histories:safe',
      },
    ],
  },
  {
    story: 'dr-syncpoint',
    adds: [{ at: 7_000_000, do: 'recover', way: 'undo', mode: 'reverse' }],
    panes: { hides: PICTURE_ALONE },
    stops: [
      {
        id: 'disaster',
        on: at(6.99),
        caption:
          'Upstream is lost, and the sum is **967**. Undo will take downstream back to the syncpoint, using only downstream’s own history.',
        points: 'histories:now',
        button: 'Read the changes',
      },
      {
        id: 'read',
        on: { kind: 'recovery.phase', nth: 2 },
        caption:
          'It has found four commits since the syncpoint. For each it prepares **the inverse**, which writes the old balances back.',
        points: 'inverse:1',
        button: 'Undo this commit',
      },
      {
        id: 'one',
        on: at(7.207),
        caption:
          'The newest commit is undone first. The sum is back at **985**, as it was before that commit.',
        points: 'histories:now',
        button: 'Undo this commit',
      },
      {
        id: 'two',
        on: at(7.211),
        caption:
          'The order matters, because commits can change the same account. Two are undone, and the sum is **995**.',
        points: 'histories:now',
        button: 'Undo this commit',
      },
      {
        id: 'three',
        on: at(7.2155),
        caption: 'The sum is **998**, and one commit is left.',
        points: 'histories:now',
        button: 'Undo this commit',
      },
      {
        id: 'undone',
        on: { kind: 'recovery.ended', nth: 1 },
        caption:
          'The sum is **1000** again. The price is every transfer after the syncpoint, even those that had arrived whole.',
        points: 'histories:safe',
      },
    ],
  },
  {
    rule: 'R-SYNCPOINT-KEEP',
    panes: { hides: PICTURE_ALONE },
    stops: [
      {
        id: 'owner',
        on: at(3.14),
        caption:
          'One capture, the owner, records the syncpoints. It has just written **this one**, but has not saved its progress yet.',
        points: 'histories:syncpoint',
        button: 'Kill the owner',
      },
      {
        id: 'later',
        on: at(4),
        caption:
          'The owner is dead. Its successor will resume from older progress and repeat this syncpoint, although **later changes** have arrived.',
        points: 'histories:now',
        button: 'Overwrite the syncpoint',
      },
      {
        id: 'crossed',
        on: { kind: 'syncpoint.written', nth: 2 },
        caption:
          'We let it record the syncpoint anew. Now **later rows cross the line**, and undo would keep them.',
        points: 'histories:crossing',
      },
      {
        id: 'kept',
        on: { kind: 'syncpoint.written', nth: 2 },
        caption:
          'Undo returns to the solid line: 1000 with the rule, **1036** without it. So a syncpoint must never be overwritten.',
        points: 'histories:safe',
        pairOf: 'R-SYNCPOINT-KEEP',
      },
    ],
  },
  {
    story: 'dr-undo',
    stops: [
      {
        id: 'risk',
        on: at(5),
        caption:
          'Undo needs no log of its own, but risks everything since the last syncpoint. **The chart** shows how many seconds that is.',
        points: 'stage:chart',
      },
      {
        id: 'redo',
        on: at(5),
        caption:
          'Undo was never built. The copying tool, TiCDC, chose a redo log, **the lower line**: it saves changes elsewhere, to replay after a disaster.',
        points: 'stage:chart',
        button: 'Run the disaster',
      },
    ],
  },
];
