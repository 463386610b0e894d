import type { RawEvent } from '../../events/raw.ts';
import { formatDuration } from '../../time.ts';
import type { EventOf } from '../../trace.ts';
import { formatTs } from '../../ts.ts';
import { formatBoundary, shortValue } from '../formats.ts';
import type { LogLinesFor } from './lines.ts';

export const rawLogLines: LogLinesFor<RawEvent['kind']> = {
  'client.invoked': (event) => `${event.client} starts ${operation(event)}`,
  'client.scan-began': ({ client, from, to, limit, reverse }) =>
    `${client} starts a scan from ${formatBoundary(from, 'start')} to ${formatBoundary(to, 'end')}${reverse ? ', in reverse' : ''}, limited to ${limit} keys`,
  'client.scanned': ({ client, regionCount, keys, latencyUs }) =>
    `${client}: the scan of ${regionCount} Regions returns ${keys.length} keys after ${formatDuration(latencyUs)}`,
  'client.scan-failed': ({ client, error }) => `${client}: the scan fails: ${error}`,
  'client.acked': (event) => `${event.client}${outcome(event)} after ${formatDuration(event.latencyUs)}`,
  'client.failed': ({ client, op, key, error }) => `${client}: ${op} of ${key} fails: ${error}`,
  'client.unknown': ({ client, op, key, error }) =>
    `${client}: ${op} of ${key} gets no response, so its outcome is unknown: ${error}`,
  'client.answered': ({ client, typed, answer }) => `${client}: ${typed} → ${answer}`,
  'client.retried': ({ client, request, attempt, error }) =>
    `${client} retries request ${request}, attempt ${attempt}: ${error}`,
  'workload.resumed': ({ client, workload }) => `${client} resumes the workload “${workload}”`,
  'workload.loaded': ({ client, workload }) =>
    `${client} has loaded the records of the workload “${workload}”`,
  'workload.finished': ({ client, workload, ts }) =>
    `${client} has finished the workload “${workload}” at ${formatTs(ts)}`,
  'raw.proposed': ({ region, store, value, key, ts, index, term }) =>
    `Region ${region}: store ${store} proposes to ${value === null ? 'delete' : 'put'} ${key} at ${formatTs(ts)}, as entry ${index} of term ${term}`,
  'raw.locked': ({ region, store, ts }) =>
    `Region ${region}: a write in flight on store ${store} keeps the resolved ts below ${formatTs(ts)}`,
  'raw.stamped': ({ region, store, request, ts }) =>
    `Region ${region}: store ${store} assigns timestamp ${formatTs(ts)} to write request ${request}`,
  'raw.unlocked': ({ region, store, ts }) =>
    `Region ${region}: store ${store} releases the memory lock of the write at ${formatTs(ts)}`,
  'raw.expired': ({ store, key, ts }) =>
    `Store ${store} reads ${key} as absent: its version at ${formatTs(ts)} has expired`,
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
