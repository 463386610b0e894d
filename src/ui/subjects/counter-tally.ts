import type { SimTime } from '../../model/time.ts';
import type { TraceRecord } from '../../model/trace.ts';

/** Counts the keys that a counter workload has put, and how many of them were put more than once and then read back with their last value. */
export function counterWorkloadTallyAt(
  records: readonly TraceRecord[],
  now: SimTime,
): { readonly holding: number; readonly keys: number } {
  const puts = new Map<string, (string | null)[]>();
  const reads = new Map<string, string | null>();
  for (const { at, event } of records) {
    if (at > now) break;
    if (event.kind === 'client.invoked' && event.op === 'put')
      puts.set(event.key, [...(puts.get(event.key) ?? []), event.value]);
    if (event.kind === 'client.acked' && event.op === 'get') reads.set(event.key, event.value);
  }
  const counterEntries = [...puts].filter(
    ([key, values]) => values.length > 1 && reads.get(key) === values.at(-1),
  );
  return { holding: counterEntries.length, keys: puts.size };
}
