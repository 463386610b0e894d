import { US_PER_MS, US_PER_S } from '../../../model/time.ts';
import { defineFeedback } from './answer.ts';
import { triggerAtSeconds, type LearningPathStep } from './step.ts';
import type { ExerciseButton } from './switches.ts';

/** The delay from the disaster to the undo: long enough to see the damage before it is repaired. */
const UNDO_AFTER_US = 800 * US_PER_MS;

function disasterAt(seconds: number): ExerciseButton {
  const lostAt = Math.round(seconds * US_PER_S);
  return {
    label: `Lose it at ${seconds} s`,
    replays: [
      { at: lostAt, do: 'disaster' },
      { at: lostAt + UNDO_AFTER_US, do: 'recover', way: 'undo' },
    ],
  };
}

const SYNCPOINT_EVERY_S = 2;

const LOSS_FEEDBACK = defineFeedback(
  {
    lost: 'The upstream is lost at {at} s. Undo will roll back **everything since the last syncpoint**.',
    undone:
      'The disaster at {at} s cost **{lost} transfers**: all since the syncpoint at {since} s. Does a later one cost more?',
    unrecorded:
      'The disaster at {at} s cost **{lost} transfers**, all since {since} s: the syncpoint at {next} s was not yet recorded downstream.',
    renewed:
      'No: the disaster at {at} s cost only **{lost} transfers**. The syncpoint at {since} s was recorded by then, so undo stopped there.',
  },
  ({ recovery }) => {
    if (recovery === null) return null;
    const lostAt = recovery.disasterAtMs / 1_000;
    if (recovery.rtoMs === null)
      return { kind: 'lost', figures: { at: lostAt }, points: 'histories:at-risk', rate: 0.21 };
    const recoveryPointS = (recovery.disasterAtMs - recovery.rpoMs) / 1_000;
    const next = recoveryPointS + SYNCPOINT_EVERY_S;
    const texts = {
      figures: { at: lostAt, lost: recovery.lostTxns, since: recoveryPointS, next },
      points: 'histories:missing',
    };
    if (next < lostAt) return { kind: 'unrecorded', ...texts };
    return { kind: recoveryPointS > SYNCPOINT_EVERY_S ? 'renewed' : 'undone', ...texts };
  },
);

export const UNDO_LESSONS: readonly LearningPathStep[] = [
  {
    story: 'dr-nothing',
    stops: [
      {
        id: 'standby',
        on: triggerAtSeconds(4.6),
        caption:
          'A bank replicates its database (upstream) to a standby (downstream). Money only moves between these ten accounts, so **the sum** must stay 1000.',
        points: 'accounts:sum',
        picture: { show: 'accounts', conceals: ['upstream'] },
      },
      {
        id: 'captures',
        on: triggerAtSeconds(5.1),
        caption:
          'Two processes, called captures, replicate the changes. **Capture B** handles accounts 0 to 4, and capture A does not wait for it.',
        points: 'process:capture-b',
        button: 'Isolate capture B',
      },
      {
        id: 'torn',
        on: triggerAtSeconds(5.89),
        caption:
          'Capture B is isolated, so some transfers only partially arrive, and **the sum is wrong**. It would be correct once B caught up.',
        points: 'accounts:sum',
        button: 'Lose upstream',
      },
      {
        id: 'lost',
        on: triggerAtSeconds(7.2),
        caption:
          'But a disaster destroys the upstream and its captures. The downstream is left with **969**, and cannot tell which transfers are incomplete.',
        points: 'accounts:sum',
      },
    ],
  },
  {
    story: 'dr-syncpoint',
    stops: [
      {
        id: 'threads',
        on: triggerAtSeconds(1.99),
        caption:
          'Each pair of boxes is an upstream transfer. Its rows may land in **different commits downstream**, so even a healthy standby is briefly inconsistent.',
        points: 'histories:commits',
        picture: { show: 'histories', conceals: ['timestamps'] },
      },
      {
        id: 'due',
        on: triggerAtSeconds(2.55),
        caption:
          'The solution is a periodic syncpoint. Changes after **this line** wait until all earlier ones have been replicated.',
        points: 'histories:due',
        button: 'Write the syncpoint',
      },
      {
        id: 'pair',
        on: { kind: 'syncpoint.written', nth: 1 },
        caption:
          'At the line, both databases have the same data. Each has its own timestamp oracle (TSO), so the TSO map pairs **their timestamps**.',
        points: 'histories:syncpoint',
        picture: { show: 'histories' },
        button: 'Isolate capture B',
      },
      {
        id: 'safe',
        on: triggerAtSeconds(5.75),
        caption:
          'One syncpoint later, transfers are incomplete again. But no curve crosses the line, so there is **a consistent state** to return to.',
        points: 'histories:safe',
      },
    ],
  },
  {
    story: 'dr-syncpoint',
    adds: [{ at: 7_000_000, do: 'recover', way: 'undo', mode: 'reverse' }],
    stops: [
      {
        id: 'disaster',
        on: triggerAtSeconds(6.99),
        caption:
          'The upstream is lost, and the sum is **967**. Undo will roll the downstream back to the syncpoint, using only its own history.',
        points: 'histories:now',
        picture: { show: 'histories', conceals: ['timestamps'] },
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
        on: triggerAtSeconds(7.207),
        caption:
          'The latest commit is undone first. The sum is back at **985**, as it was before that commit.',
        points: 'histories:now',
        button: 'Undo this commit',
      },
      {
        id: 'two',
        on: triggerAtSeconds(7.211),
        caption:
          'The order matters, because commits can change the same account. Two are undone, and the sum is **995**.',
        points: 'histories:now',
        button: 'Undo this commit',
      },
      {
        id: 'three',
        on: triggerAtSeconds(7.2155),
        caption: 'The sum is **998**, and one commit is left.',
        points: 'histories:now',
        button: 'Undo this commit',
      },
      {
        id: 'undone',
        on: { kind: 'recovery.ended', nth: 1 },
        caption:
          'The sum is **1000** again. The cost is losing every transfer after the syncpoint, even those that were fully replicated.',
        points: 'histories:safe',
      },
    ],
  },
  {
    rule: 'R-SYNCPOINT-KEEP',
    stops: [
      {
        id: 'owner',
        on: triggerAtSeconds(3.14),
        caption:
          'One capture, **the owner**, records the syncpoints. It has released later changes, but its saved progress is still at this syncpoint.',
        points: 'process:capture-b',
        picture: { show: 'histories', with: ['capture-list'] },
        button: 'Kill the owner',
      },
      {
        id: 'later',
        on: triggerAtSeconds(4),
        caption:
          'The owner is down. Capture A will take over from the saved progress and repeat this syncpoint, although **later changes** have arrived.',
        points: 'histories:now',
        button: 'Overwrite the syncpoint',
      },
      {
        id: 'crossed',
        on: { kind: 'syncpoint.written', nth: 2 },
        caption:
          'We let it overwrite the syncpoint. Now **later rows cross the solid line**, and undo would keep them.',
        points: 'histories:crossing',
      },
      {
        id: 'kept',
        on: { kind: 'syncpoint.written', nth: 2 },
        caption:
          'Both downstreams now total 1036. Undo returns to the solid line: to 1000 if the syncpoint was kept, to **1036** if overwritten.',
        points: 'histories:safe',
        picture: { show: 'rule', rule: 'R-SYNCPOINT-KEEP', conceals: ['timestamps'] },
      },
    ],
  },
  {
    story: 'dr-undo',
    stops: [
      {
        id: 'risk',
        on: triggerAtSeconds(3.6),
        caption:
          'Undo would lose everything since the last syncpoint. **The chart** shows how many seconds that is: the recovery point objective, or RPO.',
        points: 'stage:chart',
        picture: { show: 'histories', with: ['chart'], conceals: ['timestamps'] },
      },
      {
        id: 'redo',
        on: triggerAtSeconds(3.6),
        caption:
          'Undo was never built. The replication tool, TiCDC, uses **a redo log**, which loses less: it saves changes elsewhere, to replay after a disaster.',
        points: 'chart:baseline',
      },
      {
        id: 'your-turn',
        on: triggerAtSeconds(3.6),
        caption:
          'Your turn: choose when the upstream is lost. Undo follows, and the downtime is the RTO. Does a later disaster always lose more **transfers**?',
        points: 'histories:at-risk',
        picture: { show: 'histories', with: ['chart'], conceals: ['timestamps', 'recovery-tool'] },
        switches: [3.8, 4.7, 5.3].map(disasterAt),
        answers: LOSS_FEEDBACK,
      },
    ],
  },
];
