import type { ChangefeedId } from '../../model/ids.ts';
import { parseAccountBalance } from '../../model/short-sql.ts';
import type { SimTime } from '../../model/time.ts';
import type { EventOf, TraceRecord } from '../../model/trace.ts';
import { TS_MAX, TS_ZERO, formatShortTs } from '../../model/ts.ts';
import type { Ts } from '../../model/ts.ts';
import { valueEqualityEvidence } from './evidence-data.ts';
import type { KeyComparisonRow, RowComparisonEvidence, ValueComparisonEvidence } from './evidence-data.ts';

/**
 * The grounds for claiming that the downstream cluster has upstream's data: replication has finished, a checkpoint, or a syncpoint or
 * recovery at `ts`.
 */
export type ClustersEqualClaim =
  | { readonly is: 'at-rest' }
  | { readonly is: 'checkpoint'; readonly changefeed: ChangefeedId }
  | { readonly is: 'point'; readonly ts: Ts };

type Write = EventOf<'raw.proposed' | 'txn.commit-proposed'> & { readonly at: SimTime };

/** The writes proposed by `now`, without those that a later leader's writes show to have been overwritten in the log. */
function writesOf(records: readonly TraceRecord[], now: SimTime): Write[] {
  const writes = records.flatMap(({ at, event }) =>
    at <= now && (event.kind === 'raw.proposed' || event.kind === 'txn.commit-proposed')
      ? [{ ...event, at }]
      : [],
  );
  const firstWriteByTerm = new Map<string, Write>();
  for (const write of writes) {
    const id = `${write.cluster} ${write.region} ${write.term}`;
    if (!firstWriteByTerm.has(id)) firstWriteByTerm.set(id, write);
  }
  const termFirstWrites = [...firstWriteByTerm.values()];
  // A write is lost if a later term began at or before its index. A term begins with an empty entry, one index before the leader's first
  // write.
  const isLost = ({ cluster, region, term, index }: Write) =>
    termFirstWrites.some(
      (first) =>
        first.cluster === cluster && first.region === region && first.term > term && first.index - 1 <= index,
    );
  return writes.filter((write) => !isLost(write));
}

function newest(writes: readonly Write[], cluster: Write['cluster'], upTo: Ts): Map<string, Write> {
  const newestWrites = new Map<string, Write>();
  for (const write of writes)
    if (write.cluster === cluster && write.ts <= upTo && write.ts >= (newestWrites.get(write.key)?.ts ?? 0))
      newestWrites.set(write.key, write);
  return newestWrites;
}

/** Returns the timestamps at which to read upstream and downstream in order to check the claim that they are equal. */
function boundsOf(
  claim: ClustersEqualClaim,
  records: readonly TraceRecord[],
  now: SimTime,
): readonly [Ts, Ts] {
  if (claim.is === 'at-rest') return [TS_MAX, TS_MAX];
  let bounds: readonly [Ts, Ts] = [TS_ZERO, TS_MAX];
  for (const { at, event } of records) {
    if (at > now) break;
    if (claim.is === 'checkpoint') {
      if (event.kind === 'changefeed.checkpoint' && event.changefeed === claim.changefeed)
        bounds = [event.checkpoint, TS_MAX];
    } else if (event.kind === 'syncpoint.written' && event.primaryTs <= claim.ts)
      bounds = [event.primaryTs, event.secondaryTs];
    else if (event.kind === 'recovery.ended') bounds = [event.claimedTs, TS_MAX];
  }
  return bounds;
}

/** Returns the latest write that a check has found missing behind the changefeed's checkpoint, and when it did. */
function lackingWriteOf(claim: ClustersEqualClaim, records: readonly TraceRecord[], now: SimTime) {
  return records
    .flatMap(({ at, event }) => {
      if (claim.is !== 'checkpoint' || at > now || event.kind !== 'check.violated') return [];
      const { says } = event;
      return says[0] === 'checkpoint-soundness.lacks' && says[1] === claim.changefeed
        ? { key: says[3], ts: says[4], at }
        : [];
    })
    .at(-1);
}

/** Compares a key by its timestamps instead of its values, for a write that is missing downstream but left the value unchanged. */
function rowOfVersions(
  { key, ts }: Pick<Write, 'key' | 'ts'>,
  copy: Write | undefined,
  value: string | null,
): KeyComparisonRow {
  const promised = formatShortTs(ts);
  if (copy === undefined) return { key, promised, found: null, status: 'missing' };
  return copy.sourceTs < ts
    ? { key, promised, found: formatShortTs(copy.sourceTs), status: 'stale' }
    : { key, promised: value, found: value, status: 'equal' };
}

/**
 * Compares upstream and downstream for every key that `claim` says is replicated, and for replicated keys that only downstream has, in key
 * order.
 */
export function compareReplicatedKeys(
  claim: ClustersEqualClaim,
  records: readonly TraceRecord[],
  now: SimTime,
): KeyComparisonRow[] {
  const lacking = lackingWriteOf(claim, records, now);
  // Ignore the downstream copy of the missing write up to the time of the violation: it may have been proposed by then, but not applied.
  const isOnItsWay = ({ cluster, key, sourceTs }: Write) =>
    cluster === 'recovery' && key === lacking?.key && sourceTs >= lacking.ts && now <= lacking.at;
  const writes = writesOf(records, now).filter((write) => !isOnItsWay(write));
  const [upTo, asOf] = boundsOf(claim, records, now);
  const [upstreamWrites, recoveryWrites] = [
    newest(writes, 'upstream', upTo),
    newest(writes, 'recovery', asOf),
  ];
  return [...new Set([...upstreamWrites.keys(), ...recoveryWrites.keys()])]
    .sort()
    .flatMap((key): KeyComparisonRow[] => {
      const [original, copy] = [upstreamWrites.get(key), recoveryWrites.get(key)];
      const version = original ?? copy;
      // Skip rows that belong to the downstream cluster itself, such as the table of syncpoints.
      if (version === undefined || (original === undefined && version.sourceTs === TS_ZERO)) return [];
      const copiedValue = copy?.value ?? null;
      // The downstream copy may legitimately be newer than the checkpoint.
      const isCopyNewer =
        claim.is === 'checkpoint' && copy !== undefined && copy.sourceTs > (original?.ts ?? 0);
      const expectedValue = isCopyNewer ? copiedValue : (original?.value ?? null);
      if (key === lacking?.key && expectedValue === copiedValue)
        return [rowOfVersions(lacking, copy, copiedValue)];
      const statusIfPresent = expectedValue === null ? 'extra' : 'stale';
      const mismatchStatus = copiedValue === null ? 'missing' : statusIfPresent;
      return [
        {
          key,
          promised: expectedValue,
          found: copiedValue,
          status: expectedValue === copiedValue ? 'equal' : mismatchStatus,
        },
      ];
    });
}

export function replicatedRowsEvidence(
  claim: ClustersEqualClaim,
  all: readonly KeyComparisonRow[],
  keys: readonly string[],
): RowComparisonEvidence {
  const mismatchCount = all.filter(({ status }) => status !== 'equal').length;
  const rows = keys.map((key): KeyComparisonRow => {
    const row = all.find((each) => each.key === key);
    return {
      key,
      promised: row?.promised ?? null,
      found: row?.found ?? null,
      status: row?.status ?? 'equal',
    };
  });
  return {
    form: 'rows',
    claim: claim.is,
    differing: mismatchCount,
    rows,
    holds: all.length === 0 ? null : mismatchCount === 0,
  };
}

/**
 * Compares the bank's correct total with the total furthest from it in any downstream snapshot of all accounts, leaving out the newest
 * snapshots.
 */
export function downstreamBankSumEvidence(records: readonly TraceRecord[]): ValueComparisonEvidence {
  const writes = writesOf(records, Infinity).filter(({ value }) => parseAccountBalance(value) !== null);
  const sumOf = (accounts: Iterable<Write>) =>
    [...accounts].reduce((sum, { value }) => sum + (parseAccountBalance(value) ?? 0), 0);
  const firstWriteByKey = new Map<string, Write>();
  for (const write of writes)
    if (write.cluster === 'upstream' && !firstWriteByKey.has(write.key))
      firstWriteByKey.set(write.key, write);
  const expectedSum = sumOf(firstWriteByKey.values());
  const downstreamWrites = writes.filter(({ cluster }) => cluster === 'recovery').sort((a, b) => a.ts - b.ts);
  const writesByKey = new Map<string, Write>();
  // The keys of the newest transactions may not all be committed yet.
  const settledAt = (records.at(-1)?.at ?? 0) - COMMIT_GRACE_US;
  let worstSum: { readonly at: SimTime; readonly sum: number } | null = null;
  for (const [i, write] of downstreamWrites.entries()) {
    if (write.at > settledAt) break;
    writesByKey.set(write.key, write);
    if (downstreamWrites[i + 1]?.ts === write.ts || writesByKey.size < firstWriteByKey.size) continue;
    const sum = sumOf(writesByKey.values());
    if (worstSum === null || Math.abs(sum - expectedSum) >= Math.abs(worstSum.sum - expectedSum))
      worstSum = { at: write.at, sum };
  }
  return valueEqualityEvidence(
    { label: 'upstreamSum', at: null, value: expectedSum },
    { label: 'copiedSum', at: worstSum?.at ?? null, value: worstSum?.sum ?? null },
  );
}

const COMMIT_GRACE_US = 200_000;
