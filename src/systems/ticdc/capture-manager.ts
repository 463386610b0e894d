import type { CaptureId, ProcessId } from '../../model/ids.ts';
import type { ResolvedTsHoldReason } from '../../model/words/held.ts';
import type { HeartbeatResponse, TableStatus } from './msg.ts';
import { EMPTY_ROSTER, type Roster } from './roster.ts';

/** A capture is reported as silent after this long without a response, which is several heartbeats. */
const SILENCE_THRESHOLD_US = 1_000_000;

/** The coordinator's record of a capture. `epoch` is the capture's processor epoch, or 0 until it first answers a heartbeat. */
export interface Member {
  readonly process: ProcessId;
  readonly epoch: number;
  readonly tables: readonly TableStatus[];
  /** The time of the capture's last response, or of its discovery (µs on the owner's monotonic clock). */
  readonly lastResponseAtUs: number;
}

/**
 * Tracks the captures for one changefeed's coordinator: which exist, what each last reported, and which may be assigned spans
 * (tiflow: cdc/scheduler/internal/v3/member).
 */
export class CaptureManager {
  private knownMembers = new Map<CaptureId, Member>();
  private drained = new Set<CaptureId>();
  departed: Roster['departed'] = EMPTY_ROSTER.departed;

  get members(): ReadonlyMap<CaptureId, Member> {
    return this.knownMembers;
  }

  get draining(): ReadonlySet<CaptureId> {
    return this.drained;
  }

  /** True if there is at least one capture, and every capture has reported its tables. */
  get haveReported(): boolean {
    return this.knownMembers.size > 0 && [...this.knownMembers.values()].every(({ epoch }) => epoch !== 0);
  }

  /** Adds the captures of the owner's roster that are not members yet, and returns their ids. */
  follow({ captures: alive, departed }: Roster, nowUs: number): readonly CaptureId[] {
    this.departed = departed;
    const newcomers: CaptureId[] = [];
    for (const { capture, process } of alive) {
      if (this.knownMembers.has(capture)) continue;
      this.knownMembers.set(capture, { process, epoch: 0, tables: [], lastResponseAtUs: nowUs });
      newcomers.push(capture);
    }
    for (const capture of [...this.knownMembers.keys()]) {
      if (alive.some((record) => record.capture === capture)) continue;
      this.knownMembers.delete(capture);
      this.drained.delete(capture);
    }
    return newcomers;
  }

  onHeartbeatResponse({ capture, processorEpoch, tables, drained }: HeartbeatResponse, nowUs: number): void {
    const member = this.knownMembers.get(capture);
    if (member === undefined) return;
    this.knownMembers.set(capture, { ...member, epoch: processorEpoch, tables, lastResponseAtUs: nowUs });
    if (drained === true) this.drained.add(capture);
  }

  /** Returns the captures that may be assigned spans. */
  ready(): readonly CaptureId[] {
    const usableCaptures = [...this.knownMembers]
      .filter(([capture, member]) => member.epoch !== 0 && !this.departed.has(capture))
      .map(([capture]) => capture);
    const undrainedCaptures = usableCaptures.filter((capture) => !this.drained.has(capture));
    // If a scenario drains every capture, the drained ones keep taking spans, because the spans must run somewhere.
    return undrainedCaptures.length === 0 ? usableCaptures : undrainedCaptures;
  }

  /** Returns each capture's last report of a span. */
  reportsOf(span: string): readonly { readonly capture: CaptureId; readonly report: TableStatus }[] {
    return [...this.knownMembers].flatMap(([capture, { tables }]) =>
      tables.filter((table) => table.span === span).map((report) => ({ capture, report })),
    );
  }

  /** Returns why a capture's state is unknown (it is gone or silent), or null while it responds. */
  whyUnresponsive(capture: CaptureId, nowUs: number): ResolvedTsHoldReason | null {
    if (this.departed.has(capture)) return ['held.capture-gone', capture];
    const silentUs = nowUs - (this.knownMembers.get(capture)?.lastResponseAtUs ?? nowUs);
    return silentUs > SILENCE_THRESHOLD_US ? ['held.capture-silent', capture, silentUs] : null;
  }

  clone(): CaptureManager {
    const copy = new CaptureManager();
    copy.knownMembers = new Map(this.knownMembers);
    copy.drained = new Set(this.drained);
    copy.departed = this.departed;
    return copy;
  }
}
