import type { CaptureId, ChangefeedId, ProcessId, RegionId, StoreId } from '../../ids.ts';
import type { SimTime } from '../../time.ts';
import { formatDuration, formatTimeToMs } from '../../time.ts';
import type { Ts } from '../../ts.ts';
import { formatTs } from '../../ts.ts';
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
  'resolved-ts-safety.late-write': (region, key, ts, store, publisher, resolved, published, at) =>
    `Region ${region}: the write to key ${key} at ${formatTs(ts)} took effect on store ${store} after store ${publisher} had published resolved ts ${formatTs(resolved)} for Region ${published} at ${formatTimeToMs(at)}`,
  'resolved-ts-safety.initialized': (region, store, request, state) =>
    `Region ${region}: store ${store} sent INITIALIZED for request ${request} ${state}`,
  'resolved-ts-safety.published': (region, store, ts, request, state) =>
    `Region ${region}: store ${store} published resolved ts ${formatTs(ts)} for request ${request} ${state}`,
  'resolved-ts-safety.sent': (region, store, key, ts, request, state) =>
    `Region ${region}: store ${store} sent key ${key} at ${formatTs(ts)} for request ${request} ${state}`,
  'subscription.unknown': 'without a subscription',
  'subscription.scanning': 'before its scan was complete',
  'subscription.initialized': 'a second time',
  'subscription.ended': 'after it had ended',
  'subscription.resolved': (ts) => `after resolved ts ${formatTs(ts)}`,

  'resolved-ts-quorum.no-majority': (region, store, ts, grantedAt, agreedAt) =>
    `Region ${region}: store ${store} published resolved ts ${formatTs(ts)}, allocated at ${formatTimeToMs(grantedAt)}, ` +
    `but a majority ${agreedAt < 0 ? 'never confirmed it as leader at this epoch' : `last confirmed it as leader at this epoch at ${formatTimeToMs(agreedAt)}`}`,

  'resolved-ts-progress.never-told': (region, store, sinceUs, request) =>
    `Region ${region} left store ${store} ${formatDuration(sinceUs)} ago, but the subscriber of request ${request} was never notified`,
  'resolved-ts-progress.stands-still': (region, store, sinceUs) =>
    `Region ${region}: its resolved ts on store ${store} has not advanced for ${formatDuration(sinceUs)}, though its leader is committing writes and getting timestamps`,
  'resolved-ts-progress.dead-lock': (region, startTs, key, store, sinceUs) =>
    `Region ${region}: the lock of transaction ${formatTs(startTs)} on ${key} is blocking its resolved ts on store ${store}, though it expired ${formatDuration(sinceUs)} ago`,

  'snapshot-cut.out-of-order': (region, request, store, key, ts, skipped, skippedTs) =>
    `${sent(region, request, store, key, ts)} before key ${skipped} at ${formatTs(skippedTs)}, which precedes it in the log`,
  'snapshot-cut.before-snapshot': (...row) => `${sent(...row)} from the stream before its snapshot was taken`,
  'snapshot-cut.sent-again': (...row) =>
    `${sent(...row)} from the stream, though it is in its snapshot or was sent before`,
  'snapshot-cut.not-sent': (region, request, store, resolved, key, ts) =>
    `Region ${region}: for request ${request} store ${store} published resolved ts ${formatTs(resolved)} without having sent key ${key} at ${formatTs(ts)}`,

  'sink-memory.over-quota': (store, used, quota) =>
    `Store ${store} buffers ${used} bytes for captures that are not receiving them, with a quota of ${quota}`,
  'sink-memory.of-target': (capture, changefeed, used, quota) =>
    `${capture} buffers ${used} bytes for the sink of ${changefeed}, with a quota of ${quota}`,
  'downstream-equality.not-restored': (backupTs, key, ts) =>
    `The backup is reported as complete up to ${formatTs(backupTs)}, but after its restore the downstream cluster is missing ${key} at ${formatTs(ts)}`,
  'store-id.outdated': (region, capture, gone, store) =>
    `After a second of rejections, ${capture} is still requesting Region ${region} from ${gone}, although store ${store} has that address now.`,
  'no-loop.came-back': (key, copiedTs, ts) =>
    `A changefeed wrote ${key} at ${formatTs(copiedTs)}, and the other one replicated it back at ${formatTs(ts)}.`,
  'redo-coverage.outrun': (changefeed, key, ts, durable) =>
    `${key} at ${formatTs(ts)} is downstream, but the redo log of ${changefeed} is flushed only up to ${formatTs(durable)}`,
  'redo-coverage.lacks': (changefeed, key, ts, durable) =>
    `The redo log of ${changefeed} is reported as flushed up to ${formatTs(durable)}, but no file contains ${key} at ${formatTs(ts)}`,
  'redo-coverage.ddl-early': (changefeed, verb, table, ts, checkpoint) =>
    `${verb} on ${table} at ${formatTs(ts)} is sent downstream, but the redo log of ${changefeed} has the checkpoint ${formatTs(checkpoint)}`,
  'redo-coverage.deleted': (path, ts, checkpoint) =>
    `${path} was deleted although it contained a row at ${formatTs(ts)}, which is later than the checkpoint ${formatTs(checkpoint)}`,
  'watermark-order.ahead': (changefeed, checkpoint, resolved) =>
    `Changefeed ${changefeed}: the checkpoint ${formatTs(checkpoint)} is ahead of its resolved ts ${formatTs(resolved)}`,
  'watermark-order.went-back': (changefeed, watermark, before, now) =>
    `Changefeed ${changefeed}: its ${watermark} regressed from ${formatTs(before)} to ${formatTs(now)}`,
  'point-in-time.schema': (upstreamTs, verb, table, ts) =>
    `The downstream should match upstream at ${formatTs(upstreamTs)}, but it ${ts > upstreamTs ? 'has' : 'is missing'} ${verb} on ${table} at ${formatTs(ts)}`,
  'point-in-time.differs': (upstreamTs, key, more) =>
    `The downstream cluster should match upstream at ${formatTs(upstreamTs)}, but ${key}${more === 0 ? '' : ` and ${more} more`} ${more === 0 ? 'differs' : 'differ'}`,
  'sink-order.beyond-resolved': (capture, key, ts, span, resolved) =>
    `${capture} wrote the change to key ${key} at ${formatTs(ts)} in span ${span} while its resolved ts was ${formatTs(resolved)}`,
  'sink-order.older': (capture, key, ts, span, newest) =>
    `${capture} wrote the change to key ${key} at ${formatTs(ts)} in span ${span} after the one at ${formatTs(newest)}`,
  'single-writer.former-holder': (capture, key, sourceTs, span, holder, since) =>
    `${capture} wrote key ${key}, changed upstream at ${formatTs(sourceTs)}, in ${span}, which ${holder} has been writing since ${formatTimeToMs(since)}`,

  'owner-writes.former-owner': (process, checkpoint, changefeed, owner) =>
    `${process} wrote checkpoint ${formatTs(checkpoint)} of ${changefeed} to etcd, although ${owner} became owner after it and is already writing to etcd`,
  'owner-writes.went-back': (changefeed, before, checkpoint, process) =>
    `The checkpoint of ${changefeed} in etcd regressed from ${formatTs(before)} to ${formatTs(checkpoint)}, which ${process} wrote`,
  'gc-safe-point.value-gone': (store, key, ts, safePoint) =>
    `Store ${store} has garbage collected ${key} at ${formatTs(ts)}, which a read at the safe point ${formatTs(safePoint)} still needs`,
  'gc-safe-point.collected': (region, changefeed, store, checkpoint, safePoint) =>
    `Region ${region}: ${changefeed} subscribes on store ${store} from ${formatTs(checkpoint)}, but versions up to ${formatTs(safePoint)} may have been garbage collected`,

  'target-completeness.lacks': (changefeed, checkpoint, key, ts, more) =>
    `Changefeed ${changefeed} published checkpoint ${formatTs(checkpoint)}, but its downstream is missing the change to ${key} at ${formatTs(ts)}${more === 0 ? '' : `, and ${more} more`}`,
  'checkpoint-soundness.lacks': (changefeed, checkpoint, key, ts, instead, more) =>
    `Changefeed ${changefeed} published checkpoint ${formatTs(checkpoint)}, but the downstream cluster is missing key ${key} written at ${formatTs(ts)}: it ${instead}${more === 0 ? '' : `, and ${more} more`}`,
  'instead.nothing': 'has nothing there',
  'instead.unknown-value': 'has a value there that was never written upstream',
  'instead.version': (ts) => `shows the version at ${formatTs(ts)}`,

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
  'difference.missing': (key, ts) => `key ${key}, written upstream at ${formatTs(ts)}, is missing`,
  'difference.extra': (key) => `key ${key} should not be there`,
  'difference.stale': (key, ts, shown) =>
    `key ${key}, written upstream at ${formatTs(ts)}, shows the version at ${formatTs(shown)}`,
};

function sent(...[region, request, store, key, ts]: SentRow): string {
  return `Region ${region}: for request ${request} store ${store} sent key ${key} at ${formatTs(ts)}`;
}
