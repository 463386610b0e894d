import { deepCopyState } from '../../base/copy.ts';
import type { EventOf, TraceKind, TraceRecord } from '../../model/trace.ts';
import type { ViolationStatement } from '../../model/words/violations/index.ts';
import type { SharedCheckState } from '../shared/shared-state.ts';
import type { CheckInfo, CheckSpec, ReportViolation } from '../check.ts';
import { CheckBase } from '../check.ts';
import { AppliedWriteTracker } from '../shared/applied-writes.ts';
import type { UpstreamRowHistory } from './oracle.ts';

export const CHECKPOINT_DESIGN_CITATION = 'risingwave: docs/dev/src/design/checkpoint.md';
export const PARTIAL_CHECKPOINT_CITATION = 'risingwave#14041';

/** Counts one evaluation of a check, and reports the violation `statement` if `holds` is false. */
export type CheckAssertion = (holds: boolean, statement: ViolationStatement) => void;
export type EventOfKinds<Kinds extends readonly TraceKind[]> = EventOf<Kinds[number]>;

/** The state and logic of a streaming check. It must be data that `deepCopyState` can copy. */
interface Fold<K extends TraceKind> {
  /** The history of upstream rows, if the check needs it. It is given every write that takes effect. */
  readonly upstream?: UpstreamRowHistory;
  observe(event: EventOf<K>, assertHolds: CheckAssertion, at: number): void;
}

class StreamCheck<K extends TraceKind> extends CheckBase {
  constructor(
    private readonly info: CheckInfo,
    private readonly fold: Fold<K>,
    private readonly writes: AppliedWriteTracker | null,
  ) {
    super(
      { ...info, kinds: writes === null ? info.kinds : [...info.kinds, ...AppliedWriteTracker.kinds] },
      writes,
    );
  }

  observe(record: TraceRecord, report: ReportViolation): void {
    const { upstream } = this.fold;
    if (this.writes !== null && upstream !== undefined) {
      this.writes.observe(record, (write) => upstream.write(write));
      upstream.catalogue = this.writes.catalogue;
    }
    if (!this.info.kinds.includes(record.event.kind)) return;
    const assertHolds: CheckAssertion = (holds, statement) => {
      this.evaluations++;
      if (!holds) report(this.violation(record, 0, 0, statement));
    };
    this.fold.observe(record.event as EventOf<K>, assertHolds, record.at);
  }

  clone(shared: SharedCheckState): StreamCheck<K> {
    const copy = new StreamCheck(
      this.info,
      deepCopyState(this.fold),
      this.writes === null ? null : shared.writes,
    );
    copy.evaluations = this.evaluations;
    return copy;
  }
}

export function defineStreamCheck<K extends TraceKind>(
  kinds: readonly K[],
  State: new () => Fold<NoInfer<K>>,
  about: Omit<CheckInfo, 'kinds'>,
): CheckSpec {
  const info = { only: 'a streaming cluster', ...about, kinds };
  return {
    ...info,
    create: ({ writes }) => {
      const fold = new State();
      return new StreamCheck(info, fold, fold.upstream === undefined ? null : writes);
    },
  };
}
