import type { RawEvent } from '../../events/raw.ts';
import { formatDuration } from '../../time.ts';
import type { EventOf } from '../../trace.ts';
import { formatBoundary, shortValue } from '../formats.ts';
import type { LogLinesFor } from './lines.ts';

export const rawLogLines: LogLinesFor<RawEvent['kind']> = {
  'client.invoked': (event, n) => `${n.process(event.client)} starts ${operation(event)}`,
  'client.scan-began': ({ client, from, to, limit, reverse }, n) =>
    `${n.process(client)} starts a scan from ${formatBoundary(from, 'start')} to ${formatBoundary(to, 'end')}${reverse ? ', in reverse' : ''}, limited to ${limit} keys`,
  'client.scanned': ({ client, regionCount, keys, latencyUs }, n) =>
    `${n.process(client)}: the scan of ${regionCount} Regions returns ${keys.length} keys after ${formatDuration(latencyUs)}`,
  'client.scan-failed': ({ client, error }, n) => `${n.process(client)}: the scan fails: ${error}`,
  'client.acked': (event, n) =>
    `${n.process(event.client)}${outcome(event)} after ${formatDuration(event.latencyUs)}`,
  'client.failed': ({ client, op, key, error }, n) => `${n.process(client)}: ${op} of ${key} fails: ${error}`,
  'client.unknown': ({ client, op, key, error }, n) =>
    `${n.process(client)}: ${op} of ${key} gets no response, so its outcome is unknown: ${error}`,
  'client.answered': ({ client, typed, answer }, n) => `${n.process(client)}: ${typed} → ${answer}`,
  'client.retried': ({ client, request, attempt, error }, n) =>
    `${n.process(client)} retries request ${request}, attempt ${attempt}: ${error}`,
  'workload.resumed': ({ client, workload }, n) => `${n.process(client)} resumes the workload “${workload}”`,
  'workload.loaded': ({ client, workload }, n) =>
    `${n.process(client)} has loaded the records of the workload “${workload}”`,
  'workload.finished': ({ client, workload, ts }, n) =>
    `${n.process(client)} has finished the workload “${workload}” at ${n.ts(ts)}`,
  'raw.proposed': ({ region, store, value, key, ts, index, term }, n) =>
    `Region ${region}: store ${store} proposes to ${value === null ? 'delete' : 'put'} ${key} at ${n.ts(ts)}, as entry ${index} of term ${term}`,
  'raw.locked': ({ region, store, ts }, n) =>
    `Region ${region}: a write in flight on store ${store} keeps the resolved ts below ${n.ts(ts)}`,
  'raw.stamped': ({ region, store, request, ts }, n) =>
    `Region ${region}: store ${store} assigns timestamp ${n.ts(ts)} to write request ${request}`,
  'raw.unlocked': ({ region, store, ts }, n) =>
    `Region ${region}: store ${store} releases the memory lock of the write at ${n.ts(ts)}`,
  'raw.expired': ({ store, key, ts }, n) =>
    `Store ${store} reads ${key} as absent: its version at ${n.ts(ts)} has expired`,
  'raw.refused': ({ region, store, request, error }) =>
    `Region ${region}: store ${store} rejects request ${request}: ${error}`,
};

const NOTHING = 'nothing';

function operation({ op, key, value, expected }: EventOf<'client.invoked'>): string {
  const writtenValue = shortValue(value, NOTHING);
  if (op === 'cas') return `cas ${key}: ${shortValue(expected ?? null, NOTHING)} → ${writtenValue}`;
  return op === 'put' ? `put ${key} = ${writtenValue}` : `${op} ${key}`;
}

function outcome({ op, key, value, ts }: EventOf<'client.acked'>): string {
  const readValue = shortValue(value, NOTHING);
  if (op === 'get') return ` reads ${key} = ${readValue}`;
  if (op === 'cas' && ts === 0) return `: cas of ${key} writes nothing: it found ${readValue}`;
  return `: ${op} of ${key} is acknowledged`;
}
