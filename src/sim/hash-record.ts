import { assert } from '../base/assert.ts';
import type { Fingerprint } from '../base/hash.ts';
import { UNHASHED_TRACE_PARTS } from '../model/unhashed-trace.ts';
import type { ProcessId } from '../model/ids.ts';
import type { SimTime } from '../model/time.ts';
import type { TraceEvent } from '../model/trace.ts';

const UNHASHED = new Map<string, 'record' | readonly string[]>(Object.entries(UNHASHED_TRACE_PARTS));

/**
 * Hashes a trace record into the run's fingerprint: its time, its process, and its fields in the order in which they were written. The
 * records and fields in `UNHASHED_TRACE_PARTS` are left out.
 */
export function hashTraceRecord(
  fingerprint: Fingerprint,
  at: SimTime,
  by: ProcessId,
  event: TraceEvent,
): void {
  const unhashedFields = UNHASHED.get(event.kind);
  if (unhashedFields === 'record') return;
  fingerprint.number(at);
  fingerprint.string(by);
  const fields: Readonly<Record<string, unknown>> = event;
  for (const name in fields) if (unhashedFields?.includes(name) !== true) mixValue(fingerprint, fields[name]);
}

function mixValue(fingerprint: Fingerprint, value: unknown): void {
  if (typeof value === 'number') fingerprint.number(value);
  else if (typeof value === 'string') fingerprint.string(value);
  else if (value === null) fingerprint.word(0x6e756c6c);
  else if (typeof value === 'boolean') fingerprint.word(value ? 1 : 2);
  else if (Array.isArray(value)) {
    fingerprint.word(value.length);
    for (const element of value) mixValue(fingerprint, element);
  } else assert(false, `trace field of type ${typeof value}`);
}
