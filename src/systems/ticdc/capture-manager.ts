import { extraRuleOn } from '../../model/config.ts';
import type { CaptureId, ProcessId } from '../../model/ids.ts';
import type { ResolvedTsHoldReason } from '../../model/words/held.ts';
import { R_FENCE } from './sinks/tikv/sink-host.ts';
import type { CaptureRecord } from './keys.ts';
import type { CaptureContext } from './capture-context.ts';
import type { HeartbeatResponse, TableStatus } from './msg.ts';

/** A capture is reported as silent after this long without a response, which is several heartbeats. */
const SILENT_US = 1_000_000;

/** The coordinator's record of a capture. `epoch` is 0 until the capture first responds. */
export interface Member {
  readonly process: ProcessId;
  readonly epoch: number;
  readonly tables: readonly TableStatus[];
  /** The time of the capture's last response, or of its discovery (µs on the owner's monotonic clock). */
  readonly lastResponseAtUs: number;
}

/**
 * Tracks the captures for one changefeed's coordinator: which exist, what each last reported, and which may be assigned spans (tiflow:
 * cdc/scheduler/internal/v3/member).
 */
export class CaptureManager {
  private known = new Map<CaptureId, Member>();
  private drained = new Set<CaptureId>();
  /** The captures whose lease has ended but whose writes may still be in flight, with the time at which the owner noticed. */
  private lost = new Map<CaptureId, number>();

  get members(): ReadonlyMap<CaptureId, Member> {
    return this.known;
  }

  get draining(): ReadonlySet<CaptureId> {
    return this.drained;
  }

  /** True if there is at least one capture, and every capture has reported its tables. */
  get haveReported(): boolean {
    return this.known.size > 0 && [...this.known.values()].every(({ epoch }) => epoch !== 0);
  }

  /** Updates the members from the captures that etcd lists, and returns the new ones. */
  follow(alive: readonly CaptureRecord[], nowUs: number, context: CaptureContext): readonly CaptureId[] {
    const newcomers: CaptureId[] = [];
    for (const { capture, process } of alive) {
      if (this.known.has(capture)) continue;
      this.known.set(capture, { process, epoch: 0, tables: [], lastResponseAtUs: nowUs });
      newcomers.push(capture);
    }
    for (const capture of [...this.known.keys()]) {
      if (alive.some((record) => record.capture === capture)) continue;
      if (this.isInGracePeriod(capture, nowUs, context)) continue;
      this.known.delete(capture);
      this.lost.delete(capture);
      this.drained.delete(capture);
    }
    return newcomers;
  }

  onHeartbeatResponse({ capture, processorEpoch, tables, drained }: HeartbeatResponse, nowUs: number): void {
    const member = this.known.get(capture);
    if (member === undefined) return;
    this.known.set(capture, { ...member, epoch: processorEpoch, tables, lastResponseAtUs: nowUs });
    if (drained === true) this.drained.add(capture);
  }

  /** Returns the captures that may be assigned spans. */
  ready(): readonly CaptureId[] {
    const able = [...this.known]
      .filter(([capture, member]) => member.epoch !== 0 && !this.lost.has(capture))
      .map(([capture]) => capture);
    const staying = able.filter((capture) => !this.drained.has(capture));
    // If a scenario drains every capture, the drained ones keep taking spans, because the spans must run somewhere.
    return staying.length === 0 ? able : staying;
  }

  /** Returns each capture's last report of a span. */
  reportsOf(span: string): readonly { readonly capture: CaptureId; readonly report: TableStatus }[] {
    return [...this.known].flatMap(([capture, { tables }]) =>
      tables.filter((table) => table.span === span).map((report) => ({ capture, report })),
    );
  }

  /** Returns why a capture's state is unknown (it is gone or silent), or null while it responds. */
  whyUnresponsive(capture: CaptureId, nowUs: number): ResolvedTsHoldReason | null {
    if (this.lost.has(capture)) return ['held.capture-gone', capture];
    const silentUs = nowUs - (this.known.get(capture)?.lastResponseAtUs ?? nowUs);
    return silentUs > SILENT_US ? ['held.capture-silent', capture, silentUs] : null;
  }

  clone(): CaptureManager {
    const copy = new CaptureManager();
    copy.known = new Map(this.known);
    copy.drained = new Set(this.drained);
    copy.lost = new Map(this.lost);
    return copy;
  }

  /**
   * True while a capture whose lease has ended must keep its spans, which is for `captureRemoveTtlUs`. With R-FENCE in `leaseWait` mode it
   * is at least one lease TTL. The capture stops writing by its own clock, so by then all its writes are answered or lost.
   */
  private isInGracePeriod(capture: CaptureId, nowUs: number, context: CaptureContext): boolean {
    const { sessionTtlUs, captureRemoveTtlUs, fence } = context.env.config.ticdc;
    const fenced = extraRuleOn(context.env.rules, R_FENCE) && fence === 'leaseWait';
    const since = this.lost.get(capture) ?? nowUs;
    this.lost.set(capture, since);
    return nowUs - since < Math.max(captureRemoveTtlUs, fenced ? sessionTtlUs : 0);
  }
}
