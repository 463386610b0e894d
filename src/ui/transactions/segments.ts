import type { SimTime } from '../../model/time.ts';
import type { TxnTimeline, TxnStep, TxnStepKind } from '../../model/txn-timeline.ts';
import type { OpenTxn, TxnPhase } from '../../model/txn.ts';
import { say } from '../strings/index.ts';
import { accountNumber } from '../subjects/accounts.ts';

/** The most finished steps that a transaction's strip has room for. Beyond that, the oldest steps are merged into one. */
const STEPS_MAX = 6;

type Kind = TxnStepKind | 'one-phase' | 'commit' | 'tide' | 'sink';

/** One step of a transaction, as the strip of steps shows it. */
export interface TxnSegment {
  readonly is: Kind;
  readonly name: string;
  readonly where: string;
  /** When the step began; null if it has not begun yet. */
  readonly from: SimTime | null;
  /** When the step ended; null if it has not ended yet. */
  readonly to: SimTime | null;
}

const STEP_OF_PHASE: Readonly<Record<TxnPhase, TxnStepKind>> = {
  'start-ts': 'start-ts',
  idle: 'idle',
  read: 'read',
  lock: 'lock',
  'for-update-ts': 'lock',
  release: 'lock',
  'min-commit-ts': 'fresh-ts',
  prewrite: 'prewrite',
  'commit-ts': 'prewrite',
  commit: 'commit-primary',
  secondaries: 'prewrite',
  rollback: 'rollback',
  cleanup: 'rollback',
};

function segment(is: Kind, from: SimTime | null, to: SimTime | null): TxnSegment {
  const [name, where] = say.txn.strip.steps[is];
  return { is, name, where, from, to };
}

/**
 * Returns the steps of a transaction that the application waits for: those finished, the current one, and the prewrite if it is still to
 * come.
 */
export function txnStepsClientWaitsFor(timeline: TxnTimeline, open: OpenTxn | undefined): TxnSegment[] {
  const { steps, end, waits } = timeline;
  const doneSegments = steps.map((step) => ofStep(step, timeline));
  const excessCount = doneSegments.length - STEPS_MAX;
  const shownSegments =
    excessCount <= 0
      ? doneSegments
      : [
          {
            ...segment('earlier', timeline.from, steps[excessCount]?.to ?? null),
            name: say.txn.strip.first(excessCount + 1),
            where: '',
          },
          ...doneSegments.slice(excessCount + 1),
        ];
  const from = steps.at(-1)?.to ?? timeline.from;
  if (end !== null)
    return end.is === 'unknown' || end.is === 'abandoned'
      ? [...shownSegments, segment('abandoned', from, null)]
      : shownSegments;
  const phase = STEP_OF_PHASE[open?.phase ?? 'start-ts'];
  const runningStep = waits.at(-1)?.to === null && phase === 'lock' ? 'wait' : phase;
  const isFinalPhase = ['prewrite', 'commit-primary', 'rollback'].includes(runningStep);
  return [
    ...shownSegments,
    segment(runningStep, from, null),
    ...(isFinalPhase ? [] : [segment('prewrite', null, null)]),
  ];
}

function ofStep({ is, from, to, locked }: TxnStep, { end }: TxnTimeline): TxnSegment {
  const words = say.txn.strip;
  const isOnePhase = is === 'prewrite' && end?.is === 'committed' && end.protocol === 'onePc';
  const baseSegment = segment(isOnePhase ? 'one-phase' : is, from, to);
  if (locked === undefined) return baseSegment;
  const rows = locked.count === 1 ? accountNumber(locked.key) : say.txn.rows(locked.count);
  return is === 'wait'
    ? { ...baseSegment, name: words.waitFor(rows) }
    : { ...baseSegment, name: words.lock(rows), where: words.kept[locked.kept] };
}

/**
 * Returns the steps after a commit, for which the application does not wait: committing the remaining locks, the resolved ts passing, and
 * the sink's write.
 */
export function segmentsAfterCommit(
  { end, hold, passedAt, copies, rows }: TxnTimeline,
  changefeeds: number,
): TxnSegment[] {
  if (end !== null && (end.is === 'aborted' || end.is === 'abandoned' || rows === 0)) return [];
  const done = copies.flatMap(({ doneAt }) => doneAt ?? []);
  const isOnePhase = end?.is === 'committed' && hold === null;
  const segmentEnds: readonly (readonly [Kind, SimTime | null])[] = [
    ...(isOnePhase ? [] : [['commit', hold?.to ?? null] as const]),
    ...(changefeeds === 0
      ? []
      : [
          ['tide', passedAt] as const,
          ['sink', done.length > 0 && done.length === copies.length ? Math.max(...done) : null] as const,
        ]),
  ];
  let from = end?.is === 'committed' ? end.at : null;
  return segmentEnds.map(([is, at]) => {
    const nextSegment = segment(is, from, from === null || at === null ? null : Math.max(from, at));
    from = nextSegment.to;
    return nextSegment;
  });
}
