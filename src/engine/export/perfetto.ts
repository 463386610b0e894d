import { describe } from '../../model/describe.ts';
import type { TraceRecord } from '../../model/trace.ts';
import type { ExportRecording, RecordedStep } from './recording.ts';

/** The Perfetto thread ids of a process's fixed lanes. The lanes of its Regions follow them. */
const LANE_IDS = { sent: 1, message: 2, timer: 3, disk: 4, work: 5, other: 6, seen: 7 } as const;
const LANE_WORDS: Readonly<Record<keyof typeof LANE_IDS, string>> = {
  sent: 'messages out',
  message: 'messages in',
  timer: 'timers',
  disk: 'disk',
  work: 'work',
  other: 'other',
  seen: 'observed',
};
const REGION_LANES = 100;
/** The spacing of process ids. Perfetto shows the id after the process's name, and treats a lane with the same id as the main thread. */
const PID_STEP = 100_000;
/** The width of a Perfetto slice. A step takes no simulated time, but a slice needs some width to be visible and to anchor an arrow. */
const SLICE_WIDTH_US = 1;

/**
 * Formats a recording as trace events for Perfetto and Chrome: lanes as threads of their process, steps as slices, records as instants on
 * their Region's lane, and an arrow for each message. Times are simulated µs.
 */
export function formatPerfettoTrace(
  recording: ExportRecording,
  kinds: ReadonlySet<string> | null,
): readonly string[] {
  const writer = new Writer();
  for (const step of recording.steps) writer.step(step, kinds);
  for (const record of recording.outside) writer.record(record, kinds);
  return writer.lines();
}

/** Returns the Perfetto fields that attach a flow arrow to a slice. A separate flow event would bind to any slice of the same microsecond. */
function arrow(seq: number, end: 'flow_out' | 'flow_in'): object {
  return { bind_id: `0x${seq.toString(16)}`, [end]: true };
}

class Writer {
  private readonly events: string[] = [];
  private readonly pids = new Map<string, number>();
  private readonly lanes = new Set<string>();

  lines(): readonly string[] {
    const last = this.events.length - 1;
    return [
      '{"displayTimeUnit":"ms","traceEvents":[',
      ...this.events.map((event, i) => (i === last ? event : `${event},`)),
      ']}',
    ];
  }

  step({ item, records }: RecordedStep, kinds: ReadonlySet<string> | null): void {
    const { message } = item;
    if (message !== null) this.message(item.seq, message);
    if (message?.dropped !== true) {
      const name = message?.label ?? (item.label === '' ? item.type : item.label);
      this.slice(
        item.process,
        item.type,
        name,
        item.at,
        { item: item.seq, cause: item.cause },
        message === null ? {} : arrow(item.seq, 'flow_in'),
      );
    }
    for (const record of records) this.record(record, kinds);
  }

  record(record: TraceRecord, kinds: ReadonlySet<string> | null): void {
    const { at, by, event, n } = record;
    if (kinds !== null && !kinds.has(event.kind)) return;
    const region = 'region' in event && typeof event.region === 'number' ? event.region : 0;
    const pid = this.pid(by === '' ? 'the run' : by);
    const tid =
      region === 0
        ? this.lane(pid, LANE_IDS.seen, LANE_WORDS.seen)
        : this.lane(pid, REGION_LANES + region, `Region ${region}`);
    this.push({
      ph: 'i',
      s: 't',
      name: event.kind,
      cat: event.kind.slice(0, event.kind.indexOf('.')),
      ts: at,
      pid,
      tid,
      args: { words: describe(event), n },
    });
  }

  private message(seq: number, message: NonNullable<RecordedStep['item']['message']>): void {
    const { from, to, label, sentAt, dropped, bytes, region } = message;
    const name = dropped ? `${label} (lost)` : label;
    const args = { to, bytes, ...(region === 0 ? {} : { region }) };
    this.slice(from, 'sent', name, sentAt, args, dropped ? {} : arrow(seq, 'flow_out'));
  }

  private slice(
    process: string,
    lane: keyof typeof LANE_IDS,
    name: string,
    ts: number,
    args: Readonly<Record<string, unknown>>,
    flow: object,
  ): void {
    const pid = this.pid(process);
    const tid = this.lane(pid, LANE_IDS[lane], LANE_WORDS[lane]);
    this.push({ ph: 'X', name, cat: lane, ts, dur: SLICE_WIDTH_US, pid, tid, args, ...flow });
  }

  private pid(process: string): number {
    const knownPid = this.pids.get(process);
    if (knownPid !== undefined) return knownPid;
    const pid = (this.pids.size + 1) * PID_STEP;
    this.pids.set(process, pid);
    this.push({ ph: 'M', name: 'process_name', pid, tid: 0, args: { name: process } });
    return pid;
  }

  private lane(pid: number, tid: number, name: string): number {
    const laneKey = `${pid}/${tid}`;
    if (!this.lanes.has(laneKey)) {
      this.lanes.add(laneKey);
      this.push({ ph: 'M', name: 'thread_name', pid, tid, args: { name } });
      this.push({ ph: 'M', name: 'thread_sort_index', pid, tid, args: { sort_index: tid } });
    }
    return tid;
  }

  private push(event: Readonly<Record<string, unknown>>): void {
    this.events.push(JSON.stringify(event));
  }
}
