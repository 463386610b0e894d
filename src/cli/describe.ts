import { describe } from '../model/describe.ts';
import type { TraceRecord } from '../model/trace.ts';

/** Formats a trace record as one line: its kind, then the event's text from the log. */
export function describeRecord({ event }: TraceRecord): string {
  return `${event.kind.padEnd(24)} ${describe(event)}`;
}
