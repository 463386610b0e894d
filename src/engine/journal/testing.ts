import type { Cause } from '../../model/cause.ts';
import type { RegionId } from '../../model/ids.ts';
import { US_PER_MS } from '../../model/time.ts';
import type { SimTime } from '../../model/time.ts';
import type { EventOf, TraceEvent, TraceKind, TraceRecord } from '../../model/trace.ts';
import type { Ts } from '../../model/ts.ts';
import type { CauseStatement } from '../../model/words/causes.ts';
import type { Message as RaftMessage } from '../../raft/index.ts';
import type { Delivery } from '../../sim/item.ts';
import type { Process } from '../../sim/process.ts';
import { StoreActor } from '../../systems/tikv/index.ts';
import { CheckpointAgeLog } from '../figures/age-log.ts';
import { WaitCauseTrack } from './cause-log.ts';

/** Test helpers that build records, messages and lags. */

type Stub<T> = { readonly [K in keyof T]?: Stub<T[K]> };

/** Builds a value with only the fields that the code under test reads. Their names and types are still checked. */
export function stub<T>(fields: Stub<NoInfer<T>>): T {
  return fields as T;
}

/** An event with only the fields that a test is about. */
export type PartialEvent = { [K in TraceKind]: { readonly kind: K } & Partial<EventOf<K>> }[TraceKind];

/** Builds a trace record. Its number equals its time, unless `more` overrides it. */
export function fakeTraceRecord(
  at: SimTime,
  event: PartialEvent,
  more: Partial<TraceRecord> = {},
): TraceRecord {
  return { n: at, at, by: '', item: 0, cause: 0, event: event as TraceEvent, ...more };
}

/** A Raft message of term 1 that carries nothing but `fields`. */
export function raftMessageOf(type: RaftMessage['type'], fields: object = {}): RaftMessage {
  const emptyMessage = { term: 1, index: 0, commit: 0, entries: [], snapshot: null, reject: false };
  return stub<RaftMessage>({ type, ...emptyMessage, ...fields });
}

/** Builds Raft batch `seq`, which is sent at `seq` × 10 µs along a route such as `store-1>store-2`, and takes 5 µs. */
export function fakeRaftBatch(
  seq: number,
  way: string,
  ...parts: (readonly [region: RegionId, message: RaftMessage])[]
): Delivery {
  const [from = '', to = ''] = way.split('>');
  const message = { kind: 'raft.batch', items: parts.map(([region, raft]) => ({ region, message: raft })) };
  return stub<Delivery>({ seq, from, to, sentAt: 10 * seq, dueAt: 10 * seq + 5, message });
}

/** Builds a stub store process whose actor has only these methods. */
export function stubStoreProcess(methods: object): Process {
  const actor: Process['actor'] = Object.assign(Object.create(StoreActor.prototype) as StoreActor, methods);
  return { actor } as Process;
}

export function fakeWaitCause(sinceMs: number, says: CauseStatement, more: Partial<Cause> = {}): Cause {
  return { says, who: [], fault: null, sinceMs, end: 'step', endsAtMs: null, chain: [], ...more };
}

/** A fake cause of a wait, which every sample between the times `from` and `to` (in ms) reports. */
export type FakeWaitCausePeriod = readonly [
  from: number,
  to: number,
  says: CauseStatement,
  more?: Partial<Cause>,
];
/** The time at which the checkpoint advances, and its age afterwards, in ms. */
export type CheckpointStep = readonly [at: number, age: number];

const [BOUND_US, STEP_US] = [4_000 * US_PER_MS, 1_000 * US_PER_MS];
const FIRST_CHECKPOINT: CheckpointStep = [100, 100];

/** Checkpoint steps with which the lag peaks at 1.5 s every second. That is known as the normal lag from 3 s on. */
export const HEALTHY_CHECKPOINT_STEPS = [1_000, 2_000, 3_000, 4_000].map((at): CheckpointStep => [at, 500]);

/** Builds a lag that is sampled every 100 ms up to `untilMs`. In a healthy cluster it steps every second, and stays below 4 s. */
export function fakeLagHistory(
  untilMs: number,
  steps: readonly CheckpointStep[],
  ...holds: FakeWaitCausePeriod[]
) {
  const [track, log] = [new WaitCauseTrack('view', 'v'), new CheckpointAgeLog()];
  for (let at = 100; at <= untilMs; at += 100) {
    const [previous, now] = [(at - 100) * US_PER_MS, at * US_PER_MS];
    const step = [FIRST_CHECKPOINT, ...steps].find(([when]) => when === at);
    if (step !== undefined) log.note(now, { ts: at as Ts, ageUs: step[1] * US_PER_MS });
    for (const [from, to, says, more] of holds)
      if (from < at && at <= to) track.note(fakeWaitCause(from, says, more), previous, now, previous);
    track.notePeaks(log, previous, now, BOUND_US, STEP_US);
  }
  return { track, log };
}
