import type { CaptureId, ProcessId, RegionId, StoreId } from '../ids.ts';
import { formatDuration } from '../time.ts';
import type { Ts } from '../ts.ts';
import type { SinkError } from './servers.ts';
import type { StatementOf, TranslationsFor } from './statement.ts';

/**
 * Messages for what holds a resolved ts or a checkpoint back. A `…Us` parameter is how long that has lasted; `stillUs` is how long the
 * resolved ts has not risen, or 0 if that is not long.
 */
export type ResolvedTsHoldSentences = {
  'held.no-leader': [];
  'held.waits-for-snapshot': [sinceUs: number];
  'held.scan-queued': [scansAhead: number, sinceUs: number];
  'held.scan-running': [sinceUs: number];
  'held.no-timestamp': [stillUs: number];
  'held.no-quorum': [stillUs: number];
  'held.memory-lock': [key: string, region: RegionId, store: StoreId, sinceUs: number];
  'held.unapplied-write': [key: string, region: RegionId, store: StoreId, sinceUs: number];
  'held.transaction-lock': [startTs: Ts, key: string, sinceUs: number];
  'held.feed-congested': [messages: number, capture: CaptureId, stillUs: number];
  'held.endpoint-busy': [tasks: number, stillUs: number];

  // Reasons that apply only to a safe ts.
  'held.index-not-applied': [index: number, applied: number];
  'held.no-word-from-leader': [];
  'held.merge-source': [];

  // Reasons that hold a changefeed's checkpoint back, from the outermost inward.
  'held.no-owner': [];
  'held.changefeed-stands-still': [state: string];
  'held.captures-have-not-reported': [];
  'held.no-span': [];
  'held.span': [span: string];
  'held.on-no-capture': [];
  'held.capture': [capture: CaptureId];
  'held.capture-gone': [capture: CaptureId];
  'held.capture-silent': [capture: CaptureId, sinceUs: number];
  'held.table-preparing': [];
  'held.table-prepared': [];
  'held.table-stopping': [rowsInFlight: number];
  'held.table-without-sink': [state: string];
  'held.rows-not-acknowledged': [rows: number];
  'held.sink-rebuilt': [error: SinkError];
  'held.rows-wait-for-tick': [rows: number];
  'held.syncpoint': [primaryTs: Ts];
  'held.redo': [durableTs: Ts];
  'held.ddl-jobs': [resolvedTs: Ts];

  'held.ddl-waits': [verb: string, table: string, ts: Ts];
  'held.ddl-redo': [verb: string, table: string];
  'held.ddl-running': [verb: string, table: string, sinceUs: number];
  'held.ddl-index': [verb: string, table: string, sinceUs: number];
  'held.ddl-error': [verb: string, table: string, error: SinkError];
  'held.oldest-region': [region: RegionId, process: ProcessId];
  'held.region-not-initialized': [region: RegionId, process: ProcessId];
  'held.subscribed': [agoUs: number];
  'held.region-waits-for-range': [region: RegionId];
  'held.asks-pd-for-regions': [];
  'held.subscribes-again': [];
  'held.region-without-leader': [region: RegionId];
};

export type ResolvedTsHoldReason = StatementOf<ResolvedTsHoldSentences>;

export const resolvedTsHoldWords: TranslationsFor<ResolvedTsHoldSentences> = {
  'held.no-leader': 'no leader',
  'held.index-not-applied': (index, applied) => `the next one needs entry ${index}; applied up to ${applied}`,
  'held.no-word-from-leader': 'no newer safe ts has arrived from the leader',
  'held.merge-source': 'the Region is being merged into another',
  'held.waits-for-snapshot': (sinceUs) => `waiting for its snapshot for ${formatDuration(sinceUs)}`,
  'held.scan-queued': (scansAhead, sinceUs) =>
    `incremental scan queued behind ${scansAhead} others for ${formatDuration(sinceUs)}`,
  'held.scan-running': (sinceUs) => `incremental scan running for ${formatDuration(sinceUs)}`,
  'held.no-timestamp': (stillUs) => `no timestamp from PD${unchanged(stillUs)}`,
  'held.no-quorum': (stillUs) =>
    `CheckLeader: no quorum has confirmed this store as leader${unchanged(stillUs)}`,
  'held.memory-lock': (key, region, store, sinceUs) =>
    `memory lock on key "${key}" in Region ${region} on store ${store}, in flight for ${formatDuration(sinceUs)}`,
  'held.unapplied-write': (key, region, store, sinceUs) =>
    `write to key "${key}" in Region ${region} on store ${store}, not applied after ${formatDuration(sinceUs)}`,
  'held.transaction-lock': (startTs, key, sinceUs) => (n) =>
    `transaction lock with start ts ${n.ts(startTs)} on "${key}", held for ${formatDuration(sinceUs)}`,
  'held.feed-congested': (messages, capture, stillUs) => (n) =>
    `sink congested: ${messages} messages are waiting for ${n.process(capture)} to receive them${unchanged(stillUs)}`,
  'held.endpoint-busy': (tasks, stillUs) =>
    `endpoint: ${tasks} tasks are queued for the Region${unchanged(stillUs)}`,

  'held.no-owner': 'the changefeed has no owner, so its checkpoint is not advancing',
  'held.changefeed-stands-still': (state) => `the changefeed is ${state}: its captures are not replicating`,
  'held.captures-have-not-reported': 'the owner is waiting for every capture to report',
  'held.no-span': 'no span is known',
  'held.span': (span) => `span ${span}`,
  'held.on-no-capture': 'not assigned to a capture',
  'held.capture': (capture) => (n) => n.process(capture),
  'held.capture-gone': (capture) => (n) => `${n.process(capture)} is down; its writes may still be in flight`,
  'held.capture-silent': (capture, sinceUs) => (n) =>
    `${n.process(capture)} has not reported for ${formatDuration(sinceUs)}`,
  'held.table-preparing': 'preparing',
  'held.table-prepared': 'prepared, not yet promoted',
  'held.table-stopping': (rows) =>
    `stopping with ${rows} ${rows === 1 ? 'row' : 'rows'} in flight to the downstream`,
  'held.table-without-sink': (state) => state.toLowerCase(),
  'held.rows-not-acknowledged': (rows) =>
    `sink: ${rows} ${rows === 1 ? 'row' : 'rows'} not acknowledged downstream`,
  'held.redo': (durableTs) => (n) =>
    `the redo log, which is flushed up to ${n.ts(durableTs)}: later changes cannot be written downstream yet`,
  'held.syncpoint': (primaryTs) => (n) =>
    `the syncpoint at ${n.ts(primaryTs)}: later changes must wait until it is written`,
  'held.ddl-jobs': (resolvedTs) => (n) =>
    `the DDL job table, which is resolved up to ${n.ts(resolvedTs)}: tables cannot advance past a schema change that may still arrive`,
  'held.ddl-waits': (verb, table, ts) => (n) =>
    `${verb} on ${table}: the owner is saving its barrier at ${n.ts(ts)}`,
  'held.ddl-redo': (verb, table) =>
    `${verb} on ${table}: waiting until it is in the redo log and the redo checkpoint has reached it`,
  'held.ddl-running': (verb, table, sinceUs) =>
    `${verb} on ${table}, running downstream for ${formatDuration(sinceUs)}`,
  'held.ddl-index': (verb, table, sinceUs) =>
    `${verb} on ${table}, waiting for ${formatDuration(sinceUs)} until TiDB has built an index on that table`,
  'held.ddl-error': (verb, table, error) => `${verb} on ${table}, retrying after an error: ${error}`,
  'held.sink-rebuilt': (error) => `sink: retrying after an error: ${error}`,
  'held.rows-wait-for-tick': (rows) =>
    `sink: ${rows} ${rows === 1 ? 'row is' : 'rows are'} waiting for the next tick`,
  'held.oldest-region': (region, process) => (n) =>
    `Region ${region} on ${n.process(process)} has the oldest resolved ts`,
  'held.region-not-initialized': (region, process) => (n) =>
    `Region ${region} on ${n.process(process)} not initialized`,
  'held.subscribed': (agoUs) => `subscribed ${(agoUs / 1_000_000).toFixed(1)} s ago`,
  'held.region-waits-for-range': (region) => `Region ${region} is waiting for its range lock`,
  'held.asks-pd-for-regions': 'requesting Regions from PD',
  'held.subscribes-again': 'a Region is about to be resubscribed',
  'held.region-without-leader': (region) => `Region ${region} has no leader`,
};

function unchanged(stillUs: number): string {
  return stillUs === 0 ? '' : `, unchanged for ${formatDuration(stillUs)}`;
}
