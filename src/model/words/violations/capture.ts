import type { CaptureId, ChangefeedId, ProcessId, RegionId, StoreId } from '../../ids.ts';
import type { Names } from '../../names.ts';
import type { SimTime } from '../../time.ts';
import { formatDuration, formatTimeToMs } from '../../time.ts';
import type { Ts } from '../../ts.ts';
import type { StatementOf, TranslationsFor } from '../statement.ts';

/** Messages for the violations that the checks of change data capture find. `request` identifies a subscription. */
export type CaptureViolations = {
  'resolved-ts-safety.late-write': [
    region: RegionId,
    key: string,
    ts: Ts,
    store: StoreId,
    publisher: StoreId,
    resolved: Ts,
    published: RegionId,
    at: SimTime,
  ];
  'resolved-ts-safety.initialized': [
    region: RegionId,
    store: StoreId,
    request: number,
    state: SubscriptionState,
  ];
  'resolved-ts-safety.published': [
    region: RegionId,
    store: StoreId,
    ts: Ts,
    request: number,
    state: SubscriptionState,
  ];
  'resolved-ts-safety.sent': [
    region: RegionId,
    store: StoreId,
    key: string,
    ts: Ts,
    request: number,
    state: SubscriptionState,
  ];

  /** The violation that a resolved ts was published without a majority confirming the leader. `agreedAt` is −1 if a majority never agreed. */
  'resolved-ts-quorum.no-majority': [
    region: RegionId,
    store: StoreId,
    ts: Ts,
    grantedAt: SimTime,
    agreedAt: SimTime,
  ];

  'resolved-ts-progress.never-told': [region: RegionId, store: StoreId, sinceUs: number, request: number];
  'resolved-ts-progress.stands-still': [region: RegionId, store: StoreId, sinceUs: number];
  'resolved-ts-progress.dead-lock': [
    region: RegionId,
    startTs: Ts,
    key: string,
    store: StoreId,
    sinceUs: number,
  ];

  'snapshot-cut.out-of-order': [...SentRow, skipped: string, skippedTs: Ts];
  'snapshot-cut.before-snapshot': SentRow;
  'snapshot-cut.sent-again': SentRow;
  'snapshot-cut.not-sent': [
    region: RegionId,
    request: number,
    store: StoreId,
    resolved: Ts,
    key: string,
    ts: Ts,
  ];

  'sink-memory.over-quota': [store: StoreId, used: number, quota: number];
  'sink-memory.of-target': [capture: CaptureId, changefeed: ChangefeedId, used: number, quota: number];
  'sink-order.beyond-resolved': [capture: CaptureId, key: string, ts: Ts, span: string, resolved: Ts];
  'sink-order.older': [capture: CaptureId, key: string, ts: Ts, span: string, newest: Ts];
  'single-writer.former-holder': [
    capture: CaptureId,
    key: string,
    sourceTs: Ts,
    span: string,
    holder: CaptureId,
    since: SimTime,
  ];

  'owner-writes.former-owner': [
    process: ProcessId,
    checkpoint: Ts,
    changefeed: ChangefeedId,
    owner: ProcessId,
  ];
  'owner-writes.went-back': [changefeed: ChangefeedId, before: Ts, checkpoint: Ts, process: ProcessId];
  'gc-safe-point.value-gone': [store: StoreId, key: string, ts: Ts, safePoint: Ts];
  'gc-safe-point.collected': [
    region: RegionId,
    changefeed: ChangefeedId,
    store: StoreId,
    checkpoint: Ts,
    safePoint: Ts,
  ];

  /** The violation that a restored backup lacks a key's version downstream. */
  'downstream-equality.not-restored': [backupTs: Ts, key: string, ts: Ts];
  'store-id.outdated': [region: RegionId, capture: ProcessId, gone: ProcessId, store: StoreId];
  'no-loop.came-back': [key: string, copiedTs: Ts, ts: Ts];
  'redo-coverage.outrun': [changefeed: ChangefeedId, key: string, ts: Ts, durable: Ts];
  'redo-coverage.lacks': [changefeed: ChangefeedId, key: string, ts: Ts, durable: Ts];
  'redo-coverage.ddl-early': [changefeed: ChangefeedId, verb: string, table: string, ts: Ts, checkpoint: Ts];
  'redo-coverage.deleted': [path: string, ts: Ts, checkpoint: Ts];
  'watermark-order.ahead': [changefeed: ChangefeedId, checkpoint: Ts, resolved: Ts];
  'watermark-order.went-back': [changefeed: ChangefeedId, watermark: string, before: Ts, now: Ts];
  'point-in-time.schema': [upstreamTs: Ts, verb: string, table: string, ts: Ts];
  'point-in-time.differs': [upstreamTs: Ts, key: string, more: number];
  /** The violation that a target lacks a change below the checkpoint. `more` is the number of other keys that are also missing. */
  'target-completeness.lacks': [changefeed: ChangefeedId, checkpoint: Ts, key: string, ts: Ts, more: number];
  'checkpoint-soundness.lacks': [
    changefeed: ChangefeedId,
    checkpoint: Ts,
    key: string,
    ts: Ts,
    instead: DownstreamFinding,
    more: number,
  ];
  'downstream-equality.spoiled': [changefeed: ChangefeedId, difference: KeyDifference];
  'downstream-equality.differs': [
    different: number,
    keys: number,
    missing: number,
    stale: number,
    extra: number,
    example: KeyDifference,
  ];
};

type SentRow = [region: RegionId, request: number, store: StoreId, key: string, ts: Ts];

export type SubscriptionStates = {
  'subscription.unknown': [];
  'subscription.scanning': [];
  'subscription.initialized': [];
  'subscription.ended': [];
  'subscription.resolved': [ts: Ts];
};

/** Messages for what the downstream cluster has instead of an expected change. */
export type DownstreamFindingSentences = {
  'instead.nothing': [];
  'instead.unknown-value': [];
  'instead.version': [ts: Ts];
};

export type DifferenceSentences = {
  'difference.missing': [key: string, ts: Ts];
  'difference.extra': [key: string];
  'difference.stale': [key: string, ts: Ts, shown: Ts];
};

export type SubscriptionState = StatementOf<SubscriptionStates>;
export type DownstreamFinding = StatementOf<DownstreamFindingSentences>;
export type KeyDifference = StatementOf<DifferenceSentences>;

export const captureViolations: TranslationsFor<
  CaptureViolations & SubscriptionStates & DownstreamFindingSentences & DifferenceSentences
> = {
  'resolved-ts-safety.late-write': (region, key, ts, store, publisher, resolved, published, at) => (n) =>
    `Region ${region}: the write to key ${key} at ${n.ts(ts)} took effect on store ${store} after store ${publisher} had published resolved ts ${n.ts(resolved)} for Region ${published} at ${formatTimeToMs(at)}`,
  'resolved-ts-safety.initialized': (region, store, request, state) =>
    `Region ${region}: store ${store} sent INITIALIZED for request ${request} ${state}`,
  'resolved-ts-safety.published': (region, store, ts, request, state) => (n) =>
    `Region ${region}: store ${store} published resolved ts ${n.ts(ts)} for request ${request} ${state}`,
  'resolved-ts-safety.sent': (region, store, key, ts, request, state) => (n) =>
    `Region ${region}: store ${store} sent key ${key} at ${n.ts(ts)} for request ${request} ${state}`,
  'subscription.unknown': 'without a subscription',
  'subscription.scanning': 'before its scan was complete',
  'subscription.initialized': 'a second time',
  'subscription.ended': 'after it had ended',
  'subscription.resolved': (ts) => (n) => `after resolved ts ${n.ts(ts)}`,

  'resolved-ts-quorum.no-majority': (region, store, ts, grantedAt, agreedAt) => (n) =>
    `Region ${region}: store ${store} published resolved ts ${n.ts(ts)}, allocated at ${formatTimeToMs(grantedAt)}, ` +
    `but a majority ${agreedAt < 0 ? 'never confirmed it as leader at this epoch' : `last confirmed it as leader at this epoch at ${formatTimeToMs(agreedAt)}`}`,

  'resolved-ts-progress.never-told': (region, store, sinceUs, request) =>
    `Region ${region} left store ${store} ${formatDuration(sinceUs)} ago, but the subscriber of request ${request} was never notified`,
  'resolved-ts-progress.stands-still': (region, store, sinceUs) =>
    `Region ${region}: its resolved ts on store ${store} has not advanced for ${formatDuration(sinceUs)}, though its leader is committing writes and getting timestamps`,
  'resolved-ts-progress.dead-lock': (region, startTs, key, store, sinceUs) => (n) =>
    `Region ${region}: the lock of transaction ${n.ts(startTs)} on ${key} is blocking its resolved ts on store ${store}, though it expired ${formatDuration(sinceUs)} ago`,

  'snapshot-cut.out-of-order': (region, request, store, key, ts, skipped, skippedTs) => (n) =>
    `${sent(n, region, request, store, key, ts)} before key ${skipped} at ${n.ts(skippedTs)}, which precedes it in the log`,
  'snapshot-cut.before-snapshot':
    (...row) =>
    (n) =>
      `${sent(n, ...row)} from the stream before its snapshot was taken`,
  'snapshot-cut.sent-again':
    (...row) =>
    (n) =>
      `${sent(n, ...row)} from the stream, though it is in its snapshot or was sent before`,
  'snapshot-cut.not-sent': (region, request, store, resolved, key, ts) => (n) =>
    `Region ${region}: for request ${request} store ${store} published resolved ts ${n.ts(resolved)} without having sent key ${key} at ${n.ts(ts)}`,

  'sink-memory.over-quota': (store, used, quota) =>
    `Store ${store} buffers ${used} bytes for captures that are not receiving them, with a quota of ${quota}`,
  'sink-memory.of-target': (capture, changefeed, used, quota) => (n) =>
    `${n.process(capture)} buffers ${used} bytes for the sink of ${changefeed}, with a quota of ${quota}`,
  'downstream-equality.not-restored': (backupTs, key, ts) => (n) =>
    `The backup is reported as complete up to ${n.ts(backupTs)}, but after its restore the downstream cluster is missing ${key} at ${n.ts(ts)}`,
  'store-id.outdated': (region, capture, gone, store) => (n) =>
    `After a second of rejections, ${n.process(capture)} is still requesting Region ${region} from ${n.process(gone)}, although store ${store} has that address now.`,
  'no-loop.came-back': (key, copiedTs, ts) => (n) =>
    `A changefeed wrote ${key} at ${n.ts(copiedTs)}, and the other one replicated it back at ${n.ts(ts)}.`,
  'redo-coverage.outrun': (changefeed, key, ts, durable) => (n) =>
    `${key} at ${n.ts(ts)} is downstream, but the redo log of ${changefeed} is flushed only up to ${n.ts(durable)}`,
  'redo-coverage.lacks': (changefeed, key, ts, durable) => (n) =>
    `The redo log of ${changefeed} is reported as flushed up to ${n.ts(durable)}, but no file contains ${key} at ${n.ts(ts)}`,
  'redo-coverage.ddl-early': (changefeed, verb, table, ts, checkpoint) => (n) =>
    `${verb} on ${table} at ${n.ts(ts)} is sent downstream, but the redo log of ${changefeed} has the checkpoint ${n.ts(checkpoint)}`,
  'redo-coverage.deleted': (path, ts, checkpoint) => (n) =>
    `${path} was deleted although it contained a row at ${n.ts(ts)}, which is later than the checkpoint ${n.ts(checkpoint)}`,
  'watermark-order.ahead': (changefeed, checkpoint, resolved) => (n) =>
    `Changefeed ${changefeed}: the checkpoint ${n.ts(checkpoint)} is ahead of its resolved ts ${n.ts(resolved)}`,
  'watermark-order.went-back': (changefeed, watermark, before, now) => (n) =>
    `Changefeed ${changefeed}: its ${watermark} regressed from ${n.ts(before)} to ${n.ts(now)}`,
  'point-in-time.schema': (upstreamTs, verb, table, ts) => (n) =>
    `The downstream should match upstream at ${n.ts(upstreamTs)}, but it ${ts > upstreamTs ? 'has' : 'is missing'} ${verb} on ${table} at ${n.ts(ts)}`,
  'point-in-time.differs': (upstreamTs, key, more) => (n) =>
    `The downstream cluster should match upstream at ${n.ts(upstreamTs)}, but ${key}${more === 0 ? '' : ` and ${more} more`} ${more === 0 ? 'differs' : 'differ'}`,
  'sink-order.beyond-resolved': (capture, key, ts, span, resolved) => (n) =>
    `${n.process(capture)} wrote the change to key ${key} at ${n.ts(ts)} in span ${span} while its resolved ts was ${n.ts(resolved)}`,
  'sink-order.older': (capture, key, ts, span, newest) => (n) =>
    `${n.process(capture)} wrote the change to key ${key} at ${n.ts(ts)} in span ${span} after the one at ${n.ts(newest)}`,
  'single-writer.former-holder': (capture, key, sourceTs, span, holder, since) => (n) =>
    `${n.process(capture)} wrote key ${key}, changed upstream at ${n.ts(sourceTs)}, in ${span}, which ${n.process(holder)} has been writing since ${formatTimeToMs(since)}`,

  'owner-writes.former-owner': (process, checkpoint, changefeed, owner) => (n) =>
    `${n.process(process)} wrote checkpoint ${n.ts(checkpoint)} of ${changefeed} to etcd, although ${n.process(owner)} became owner after it and is already writing to etcd`,
  'owner-writes.went-back': (changefeed, before, checkpoint, process) => (n) =>
    `The checkpoint of ${changefeed} in etcd regressed from ${n.ts(before)} to ${n.ts(checkpoint)}, which ${n.process(process)} wrote`,
  'gc-safe-point.value-gone': (store, key, ts, safePoint) => (n) =>
    `Store ${store} has garbage collected ${key} at ${n.ts(ts)}, which a read at the safe point ${n.ts(safePoint)} still needs`,
  'gc-safe-point.collected': (region, changefeed, store, checkpoint, safePoint) => (n) =>
    `Region ${region}: ${changefeed} subscribes on store ${store} from ${n.ts(checkpoint)}, but versions up to ${n.ts(safePoint)} may have been garbage collected`,

  'target-completeness.lacks': (changefeed, checkpoint, key, ts, more) => (n) =>
    `Changefeed ${changefeed} published checkpoint ${n.ts(checkpoint)}, but its downstream is missing the change to ${key} at ${n.ts(ts)}${more === 0 ? '' : `, and ${more} more`}`,
  'checkpoint-soundness.lacks': (changefeed, checkpoint, key, ts, instead, more) => (n) =>
    `Changefeed ${changefeed} published checkpoint ${n.ts(checkpoint)}, but the downstream cluster is missing key ${key} written at ${n.ts(ts)}: it ${instead}${more === 0 ? '' : `, and ${more} more`}`,
  'instead.nothing': 'has nothing there',
  'instead.unknown-value': 'has a value there that was never written upstream',
  'instead.version': (ts) => (n) => `shows the version at ${n.ts(ts)}`,

  'downstream-equality.spoiled': (changefeed, difference) =>
    `A write to the downstream cluster left an incorrect key behind the checkpoint of ${changefeed}: ${difference}`,
  'downstream-equality.differs': (different, keys, missing, stale, extra, example) => {
    const parts = [
      ...(missing > 0 ? [`${missing} missing`] : []),
      ...(stale > 0 ? [`${stale} stale`] : []),
      ...(extra > 0 ? [`${extra} extra`] : []),
    ];
    return `The downstream cluster differs in ${different} of ${keys} keys with nothing left in flight: ${parts.join(', ')}; ${example}`;
  },
  'difference.missing': (key, ts) => (n) => `key ${key}, written upstream at ${n.ts(ts)}, is missing`,
  'difference.extra': (key) => `key ${key} should not be there`,
  'difference.stale': (key, ts, shown) => (n) =>
    `key ${key}, written upstream at ${n.ts(ts)}, shows the version at ${n.ts(shown)}`,
};

function sent(n: Names, ...[region, request, store, key, ts]: SentRow): string {
  return `Region ${region}: for request ${request} store ${store} sent key ${key} at ${n.ts(ts)}`;
}
