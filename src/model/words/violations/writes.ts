import type { ClientOp } from '../../events/raw.ts';
import type { ProcessId, RegionId, StoreId } from '../../ids.ts';
import type { Names } from '../../names.ts';
import { formatDuration } from '../../time.ts';
import type { Ts } from '../../ts.ts';
import { quoted } from '../formats.ts';
import type { StatementOf, TranslationsFor } from '../statement.ts';

/** Messages for the violations that the checks of timestamps and key operations find. Values are truncated, and null means no value. */
export type WriteViolations = {
  'tso-monotonic.granted-again': [pd: ProcessId, to: ProcessId, from: Ts, before: ProcessId, last: Ts];
  'tso-single-issuer.deposed': [pd: ProcessId, to: ProcessId, elected: ProcessId];
  'tso-window.bound-fell': [pd: ProcessId, savedMs: number, before: ProcessId, beforeMs: number];
  'tso-window.not-saved': [pd: ProcessId, last: Ts, savedMs: number];
  'provider-order.went-back': [store: StoreId, ts: Ts, floor: TsFloorStatement];
  'write-availability.refused': [store: StoreId, sinceUs: number];

  'stamped-under-leadership.not-leader': StampedWrite;
  'stamped-under-leadership.not-synced': StampedWrite;
  'stamped-under-leadership.earlier-term': [...StampedWrite, stampedIn: number];
  'region-max-ts.clock-behind': [region: RegionId, store: StoreId, clock: Ts, key: string, written: Ts];

  /**
   * The violation that a write's timestamp is not above that of an acknowledged one. `store` is 0 if the timestamp is the one that was
   * returned to the client.
   */
  'causality.earlier': [key: string, ts: Ts, store: StoreId, acknowledged: Ts];
  'read-your-writes.never-written': [key: string, client: ProcessId, value: string | null];
  'read-your-writes.older': [
    key: string,
    client: ProcessId,
    value: string | null,
    written: string | null,
    ts: Ts,
  ];
  'scan-sees-writes.too-many': [client: ProcessId, keys: number, limit: number];
  'scan-sees-writes.outside': [client: ProcessId, key: string];
  'scan-sees-writes.out-of-order': [client: ProcessId, key: string];
  'scan-sees-writes.never-held': [client: ProcessId, key: string];
  'scan-sees-writes.left-out': [client: ProcessId, key: string];

  /** The violation that a read is not linearizable. `others` is the number of operations that were open at the same time. */
  'linearizability.read': [key: string, client: ProcessId, value: string | null, others: number];
  'linearizability.swapped': [key: string, value: string | null, others: number];
  'linearizability.not-swapped': [key: string, value: string | null, seen: string | null, others: number];
  'linearizability.acknowledged': [key: string, op: ClientOp, others: number];

  /** The violation that two log entries write a key at the same timestamp. `same` is 1 if both write the same value. */
  'version-uniqueness.twice': [
    key: string,
    ts: Ts,
    entry: number,
    region: RegionId,
    otherEntry: number,
    otherRegion: RegionId,
    same: number,
  ];
  'cas-chain.earlier': [key: string, value: string | null, before: string | null, ts: Ts, beforeTs: Ts];
  'cas-chain.broken': [
    key: string,
    value: string | null,
    ts: Ts,
    expected: string | null,
    before: string | null,
  ];

  'key-guard.no-lock': [region: RegionId, request: number, store: StoreId, ts: Ts];
  'key-guard.lock-not-earlier': [region: RegionId, request: number, store: StoreId, ts: Ts];
  'key-guard.dropped-early': [region: RegionId, store: StoreId, request: number, ts: Ts];
};

type StampedWrite = [region: RegionId, key: string, ts: Ts, store: StoreId, term: number];

/** Messages that describe a timestamp which a store's next timestamp must exceed. */
export type TsFloorSentences = {
  'floor.handed-out': [ts: Ts];
  'floor.flushed': [ts: Ts];
  'floor.flush-failed': [cached: Ts];
};

export type TsFloorStatement = StatementOf<TsFloorSentences>;

export const writeViolations: TranslationsFor<WriteViolations & TsFloorSentences> = {
  'tso-monotonic.granted-again': (pd, to, from, before, last) => (n) =>
    `${n.process(pd)} allocated timestamps to ${n.process(to)} starting at ${n.ts(from)}, although ${n.process(before)} had already allocated ${n.ts(last)}`,
  'tso-single-issuer.deposed': (pd, to, elected) => (n) =>
    `${n.process(pd)} allocated timestamps to ${n.process(to)}, although ${n.process(elected)} had been elected after it and is allocating them too`,
  'tso-window.bound-fell': (pd, savedMs, before, beforeMs) => (n) =>
    `${n.process(pd)} saved ${savedMs} ms as the timestamp upper bound, although ${n.process(before)} had already saved ${beforeMs} ms`,
  'tso-window.not-saved': (pd, last, savedMs) => (n) =>
    `${n.process(pd)} allocated ${n.ts(last)}, but only timestamps below ${savedMs} ms were covered by a saved bound`,
  'provider-order.went-back': (store, ts, floor) => (n) =>
    `Store ${store} issued ${n.ts(ts)}, although ${floor}`,
  'floor.handed-out': (ts) => (n) => `it had already issued ${n.ts(ts)}`,
  'floor.flushed': (ts) => (n) => `its flush had fetched timestamps starting at ${n.ts(ts)}`,
  'floor.flush-failed': (cached) => (n) =>
    `a flush had failed, and all timestamps up to ${n.ts(cached)} were cached before it`,
  'write-availability.refused': (store, sinceUs) =>
    `Store ${store} rejected a write ${formatDuration(sinceUs)} after PD became unavailable: it had no timestamps left, though nothing else is wrong`,

  'stamped-under-leadership.not-leader':
    (...write) =>
    (n) =>
      `${stamped(n, ...write)} that store was not the Region’s leader`,
  'stamped-under-leadership.not-synced':
    (...write) =>
    (n) =>
      `${stamped(n, ...write)} its timestamps were not synced`,
  'stamped-under-leadership.earlier-term': (region, key, ts, store, term, stampedIn) => (n) =>
    `${stamped(n, region, key, ts, store, term)} it was the leader in term ${stampedIn}, and other stores may have been leader since`,
  'region-max-ts.clock-behind': (region, store, clock, key, written) => (n) =>
    `Region ${region}: store ${store} became leader with its clock at ${n.ts(clock)}, although key ${key} had been written at ${n.ts(written)}`,

  'causality.earlier': (key, ts, store, acknowledged) => (n) =>
    `Key ${key}: a write got timestamp ${n.ts(ts)}${store === 0 ? '' : ` on store ${store}`}, although it started after the write at ${n.ts(acknowledged)} had been acknowledged`,
  'read-your-writes.never-written': (key, client, value) => (n) =>
    `Key ${key}: ${n.process(client)} read ${show(value)}, although no client wrote that`,
  'read-your-writes.older': (key, client, value, written, ts) => (n) =>
    `Key ${key}: ${n.process(client)} read ${show(value)}, although ${show(written)} at ${n.ts(ts)} was acknowledged before the read started`,
  'scan-sees-writes.too-many': (client, keys, limit) => (n) =>
    `A scan by ${n.process(client)} returned ${keys} keys, but its limit was ${limit}`,
  'scan-sees-writes.outside': (client, key) => (n) =>
    `A scan by ${n.process(client)} returned key ${key}, which is outside its range`,
  'scan-sees-writes.out-of-order': (client, key) => (n) =>
    `A scan by ${n.process(client)} returned key ${key} out of order, or twice`,
  'scan-sees-writes.never-held': (client, key) => (n) =>
    `A scan by ${n.process(client)} returned key ${key} with a value that it never had during the scan`,
  'scan-sees-writes.left-out': (client, key) => (n) =>
    `A scan by ${n.process(client)} omitted key ${key}, which existed throughout the scan`,

  'linearizability.read': (key, client, value, others) => (n) =>
    `Key ${key}: ${n.process(client)} read ${show(value)}, ${unexplained(others)}`,
  'linearizability.swapped': (key, value, others) =>
    `Key ${key}: a compare-and-swap to ${show(value)} reported success, ${unexplained(others)}`,
  'linearizability.not-swapped': (key, value, seen, others) =>
    `Key ${key}: a compare-and-swap to ${show(value)} reported the current value as ${show(seen)}, ${unexplained(others)}`,
  'linearizability.acknowledged': (key, op, others) =>
    `Key ${key}: a ${op} was acknowledged, ${unexplained(others)}`,

  'version-uniqueness.twice': (key, ts, entry, region, otherEntry, otherRegion, same) => (n) =>
    `Key ${key}: two proposals took effect at ${n.ts(ts)}, entry ${otherEntry} of Region ${otherRegion} and entry ${entry} of Region ${region}` +
    (same === 1 ? ', with one value' : ': its value depends on the replica'),
  'cas-chain.earlier': (key, value, before, ts, beforeTs) => (n) =>
    `Key ${key}: the swap to ${show(value)} took effect after the one to ${show(before)}, but at ${n.ts(ts)}, which is before ${n.ts(beforeTs)}: no client will read it`,
  'cas-chain.broken': (key, value, ts, expected, before) => (n) =>
    `Key ${key}: the swap to ${show(value)} at ${n.ts(ts)} expected ${show(expected)}, although the swap before it had written ${show(before)}`,

  'key-guard.no-lock': (region, request, store, ts) => (n) =>
    `Region ${region}: request ${request} on store ${store} got ${n.ts(ts)} for its data, while its store holds no memory lock for it`,
  'key-guard.lock-not-earlier': (region, request, store, ts) => (n) =>
    `Region ${region}: request ${request} on store ${store} got ${n.ts(ts)} for its data, while its memory lock has the same timestamp: a resolved ts could reach it`,
  'key-guard.dropped-early': (region, store, request, ts) => (n) =>
    `Region ${region}: store ${store} released the memory lock of request ${request} before its write at ${n.ts(ts)} was applied or rejected`,
};

function show(value: string | null): string {
  return quoted(value, 'nothing');
}

function stamped(n: Names, ...[region, key, ts, store, term]: StampedWrite): string {
  return `Region ${region}: the write to key ${key} at ${n.ts(ts)} entered the log of store ${store} in term ${term}, but when its timestamp was assigned,`;
}

function unexplained(others: number): string {
  return `and no ordering of this and ${others} other concurrent operations explains it`;
}
