import type { SimTime } from '../../model/time.ts';
import type { TraceRecord } from '../../model/trace.ts';
import type { Ts } from '../../model/ts.ts';

/** A write that was acknowledged to its client. A null `value` is a delete. */
interface AckedKeyVersion {
  readonly request: number;
  readonly at: SimTime;
  readonly ts: Ts;
  readonly value: string | null;
}

interface ReadResult {
  readonly request: number;
  readonly at: SimTime;
  /** When the client sent the request. */
  readonly since: SimTime;
  readonly value: string | null;
}

/** A key's acknowledged versions in the order of their timestamps, and what reads got, oldest first. */
export interface KeyHistory {
  readonly key: string;
  readonly versions: readonly AckedKeyVersion[];
  readonly reads: readonly ReadResult[];
}

export function keyHistoryAt(records: readonly TraceRecord[], key: string, at: SimTime): KeyHistory {
  const requestsById = new Map<number, { readonly at: SimTime; readonly value: string | null }>();
  const versions: AckedKeyVersion[] = [];
  const reads: ReadResult[] = [];
  for (const record of records) {
    const { event } = record;
    if (record.at > at) break;
    if (event.kind === 'client.invoked' && event.key === key)
      requestsById.set(event.request, { at: record.at, value: event.value });
    if (event.kind !== 'client.acked' || event.key !== key) continue;
    const question = requestsById.get(event.request);
    const requestedAt = question?.at ?? record.at - event.latencyUs;
    const { request } = event;
    if (event.op === 'get') reads.push({ request, at: record.at, since: requestedAt, value: event.value });
    // A compare-and-swap that found another value has written nothing, and counts as a read.
    else if (event.op !== 'cas' || event.ts !== 0)
      versions.push({ request, at: record.at, ts: event.ts, value: question?.value ?? null });
    else reads.push({ request, at: record.at, since: requestedAt, value: event.value });
  }
  return { key, versions: versions.sort((a, b) => a.ts - b.ts), reads };
}
