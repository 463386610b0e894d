import { extraRuleOn } from '../../model/config.ts';
import type { CaptureId, ProcessId } from '../../model/ids.ts';
import type { ResolvedTsHoldReason } from '../../model/words/held.ts';
import { R_FENCE } from './sinks/tikv/sink-host.ts';
import type { CaptureRecord } from './keys.ts';
import type { CaptureContext } from './capture-context.ts';
import type { HeartbeatResponse, TableStatus } from './msg.ts';

/** A capture that has not answered for this long is said to be silent: several heartbeats. */
const SILENT_US = 1_000_000;

/** A capture as the coordinator knows it. `epoch` 0: it has not answered yet. */
export interface Member {
  readonly process: ProcessId;
  readonly epoch: number;
  readonly tables: readonly TableStatus[];
  /** When it last answered, or was first seen (monotonic µs of the owner). */
  readonly heardAtUs: number;
}

/**
 * The captures as the coordinator of one changefeed knows them: which there are, what they last reported, and which may be given spans
 * (tiflow: cdc/scheduler/internal/v3/member).
 */
export class CaptureManager {
  private known = new Map<CaptureId, Member>();
  private drained = new Set<CaptureId>();
  /** Captures whose lease is over and whose writes may still be on the way, and since when. */
  private lost = new Map<CaptureId, number>();

  get members(): ReadonlyMap<CaptureId, Member> {
    return this.known;
  }

  get draining(): ReadonlySet<CaptureId> {
    return this.drained;
  }

  /** There are captures, and each has said what it runs. */
  get haveReported(): boolean {
    return this.known.size > 0 && [...this.known.values()].every(({ epoch }) => epoch !== 0);
  }

  /** Follows the captures that etcd lists, and returns the new ones. */
  follow(alive: readonly CaptureRecord[], nowUs: number, context: CaptureContext): readonly CaptureId[] {
    const newcomers: CaptureId[] = [];
    for (const { capture, process } of alive) {
      if (this.known.has(capture)) continue;
      this.known.set(capture, { process, epoch: 0, tables: [], heardAtUs: nowUs });
      newcomers.push(capture);
    }
    for (const capture of [...this.known.keys()]) {
      if (alive.some((record) => record.capture === capture)) continue;
      if (this.mustOutwait(capture, nowUs, context)) continue;
      this.known.delete(capture);
      this.lost.delete(capture);
      this.drained.delete(capture);
    }
    return newcomers;
  }

  onHeartbeatResponse({ capture, processorEpoch, tables, drained }: HeartbeatResponse, nowUs: number): void {
    const member = this.known.get(capture);
    if (member === undefined) return;
    this.known.set(capture, { ...member, epoch: processorEpoch, tables, heardAtUs: nowUs });
    if (drained === true) this.drained.add(capture);
  }

  /** The captures that may be given spans. */
  ready(): readonly CaptureId[] {
    const able = [...this.known]
      .filter(([capture, member]) => member.epoch !== 0 && !this.lost.has(capture))
      .map(([capture]) => capture);
    const staying = able.filter((capture) => !this.drained.has(capture));
    // Spans must be somewhere: an owner that a document has drained keeps them when nobody else is left.
    return staying.length === 0 ? able : staying;
  }

  /** What each capture last said of a span. */
  reportsOf(span: string): readonly { readonly capture: CaptureId; readonly report: TableStatus }[] {
    return [...this.known].flatMap(([capture, { tables }]) =>
      tables.filter((table) => table.span === span).map((report) => ({ capture, report })),
    );
  }

  /** Why nobody knows what a capture does; null while it answers. */
  whyUnheard(capture: CaptureId, nowUs: number): ResolvedTsHoldReason | null {
    if (this.lost.has(capture)) return ['held.capture-gone', capture];
    const silentUs = nowUs - (this.known.get(capture)?.heardAtUs ?? nowUs);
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
   * The spans of a capture whose lease has ended stay with it for `captureRemoveTtlUs`. With R-FENCE leaseWait for a whole lease time: a
   * capture that stopped writing when its own clock said so has had all its writes answered or lost by then.
   */
  private mustOutwait(capture: CaptureId, nowUs: number, context: CaptureContext): boolean {
    const { sessionTtlUs, captureRemoveTtlUs, fence } = context.env.config.ticdc;
    const fenced = extraRuleOn(context.env.rules, R_FENCE) && fence === 'leaseWait';
    const since = this.lost.get(capture) ?? nowUs;
    this.lost.set(capture, since);
    return nowUs - since < Math.max(captureRemoveTtlUs, fenced ? sessionTtlUs : 0);
  }
}
