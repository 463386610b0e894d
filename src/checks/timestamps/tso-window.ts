import type { ClusterName, ProcessId } from '../../model/ids.ts';
import type { EventOf, TraceRecord } from '../../model/trace.ts';
import { physicalMs } from '../../model/ts.ts';
import type { CheckInfo, CheckSpec, CheckedRecord, ReportViolation } from '../check.ts';
import { CheckBase } from '../check.ts';

const INFO = {
  id: 'tso-window',
  title: 'TSO stays inside its durable window',
  words:
    'Every timestamp that PD allocates is below the upper bound that it has persisted by then, and that bound never decreases.',
  source: 'pd: pkg/tso/tso.go; pd#9171',
  noticeable: false,
  kinds: ['tso.window-saved', 'tso.granted'],
} as const satisfies CheckInfo;

/** An upper bound of the TSO window, as a PD member saved it in etcd. */
interface Bound {
  readonly revision: number;
  readonly savedMs: number;
  readonly pd: ProcessId;
}

class TsoWindow extends CheckBase {
  /** The newest saved TSO window bounds of each cluster, ascending by etcd revision. Several are kept because a save may be traced late. */
  private bounds = new Map<ClusterName, readonly Bound[]>();

  constructor() {
    super(INFO);
  }

  observe(record: CheckedRecord<typeof INFO>, report: ReportViolation): void {
    const { event } = record;
    if (event.kind === 'tso.window-saved') this.onSaved(event, record, report);
    else if (event.kind === 'tso.granted') this.onGranted(event, record, report);
  }

  clone(): TsoWindow {
    const copy = new TsoWindow();
    copy.evaluations = this.evaluations;
    copy.bounds = new Map(this.bounds);
    return copy;
  }

  /**
   * Checks that the TSO window's upper bound in etcd never decreases. A PD member may learn that its save succeeded only after another
   * member's later save, so saves are ordered by etcd revision, not by time.
   */
  private onSaved(event: EventOf<'tso.window-saved'>, record: TraceRecord, report: ReportViolation): void {
    const bounds = this.bounds.get(event.cluster) ?? [];
    const newBound: Bound = { revision: event.revision, savedMs: event.savedMs, pd: event.pd };
    const index = bounds.findIndex((bound) => bound.revision > newBound.revision);
    const insertIndex = index === -1 ? bounds.length : index;
    const pairs = [
      [bounds[insertIndex - 1], newBound],
      [newBound, bounds[insertIndex]],
    ] as const;
    for (const [before, after] of pairs) {
      if (before === undefined || after === undefined) continue;
      this.evaluations++;
      if (after.savedMs >= before.savedMs) continue;
      const boundDetails = [after.pd, after.savedMs, before.pd, before.savedMs] as const;
      report(this.violation(record, 0, 0, ['tso-window.bound-fell', ...boundDetails]));
    }
    this.bounds.set(
      event.cluster,
      [...bounds.slice(0, insertIndex), newBound, ...bounds.slice(insertIndex)].slice(-BOUNDS_KEPT),
    );
  }

  private onGranted(event: EventOf<'tso.granted'>, record: TraceRecord, report: ReportViolation): void {
    const bounds = this.bounds.get(event.cluster) ?? [];
    let durableBound = 0;
    for (const bound of bounds) durableBound = Math.max(durableBound, bound.savedMs);
    this.evaluations++;
    if (physicalMs(event.last) < durableBound) return;
    report(this.violation(record, 0, 0, ['tso-window.not-saved', event.pd, event.last, durableBound]));
  }
}

/**
 * How many of the TSO window's last saved upper bounds are kept per cluster. A few are enough, since a save appears in the trace at most a
 * few saves late.
 */
const BOUNDS_KEPT = 16;

export const tsoWindowCheck: CheckSpec = { ...INFO, create: () => new TsoWindow() };
