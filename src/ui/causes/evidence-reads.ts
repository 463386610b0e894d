import type { ProcessId } from '../../model/ids.ts';
import type { SimTime } from '../../model/time.ts';
import type { ClientOp, TraceRecord } from '../../model/trace.ts';
import { valueEqualityEvidence, inconclusiveEvidence } from './evidence-data.ts';
import type { EvidenceValue, ValueComparisonEvidence } from './evidence-data.ts';

/** Identifies a client's read of a key by its start time `since`. `written` is the last value acknowledged before that read. */
export interface ReadEvidenceQuery {
  readonly key: string;
  readonly client: ProcessId;
  readonly since: SimTime;
  readonly written: string | null;
}

interface ClientOperation {
  readonly client: ProcessId;
  readonly op: ClientOp;
  readonly since: SimTime;
  /** The value that the operation writes. */
  readonly value: string | null;
  readonly expected: string | null;
  /** When the operation was acknowledged; Infinity if never. */
  at: SimTime;
  /** The value that a read or a compare-and-swap found. */
  got: string | null;
  /** True if the operation writes: false for a read, and for a compare-and-swap that found another value. */
  writes: boolean;
}

/** The operations on a key, in the order in which they began. */
function clientOperationsOnKey(records: readonly TraceRecord[], key: string): ClientOperation[] {
  const operationsById = new Map<number, ClientOperation>();
  for (const { at, event } of records) {
    if (event.kind === 'client.invoked' && event.key === key) {
      const { client, op, value, expected = null } = event;
      operationsById.set(event.request, {
        client,
        op,
        since: at,
        value,
        expected,
        at: Infinity,
        got: null,
        writes: op !== 'get',
      });
    } else if (event.kind === 'client.acked' && event.key === key) {
      const operation = operationsById.get(event.request);
      if (operation === undefined) continue;
      operation.at = at;
      operation.got = event.value;
      if (event.op === 'cas' && event.ts === 0) operation.writes = false;
    }
  }
  return [...operationsById.values()];
}

function ackedBefore(operations: readonly ClientOperation[], moment: SimTime): ClientOperation | undefined {
  return operations
    .filter(({ writes, at }) => writes && at <= moment)
    .sort((a, b) => a.at - b.at)
    .at(-1);
}

export function readEvidenceQueryFromTrace(
  records: readonly TraceRecord[],
  key: string,
  client: ProcessId,
  at: SimTime,
): ReadEvidenceQuery {
  const operations = clientOperationsOnKey(records, key);
  const readStartedAt =
    operations.findLast((each) => each.op === 'get' && each.client === client && each.at <= at)?.since ?? at;
  return {
    key,
    client,
    since: readStartedAt,
    written: ackedBefore(operations, readStartedAt)?.value ?? null,
  };
}

/**
 * Returns the client's read that began nearest to `since`. The match is not exact, because a workload's timing differs once two runs have
 * diverged.
 */
function readNearestInTime(
  { client, since }: ReadEvidenceQuery,
  operations: readonly ClientOperation[],
): ClientOperation | undefined {
  return operations
    .filter((each) => each.op === 'get' && each.client === client)
    .sort((a, b) => Math.abs(a.since - since) - Math.abs(b.since - since))[0];
}

export function readVersusWriteEvidence(
  asked: ReadEvidenceQuery,
  records: readonly TraceRecord[],
): ValueComparisonEvidence {
  const { key } = asked;
  const operations = clientOperationsOnKey(records, key);
  const read = readNearestInTime(asked, operations);
  const expectedValueOf = (write: ClientOperation | undefined, deadline: SimTime): EvidenceValue =>
    write === undefined || write.at > deadline
      ? { label: 'unacked', of: key, at: write?.since ?? null, value: write?.value ?? null }
      : { label: 'acked', of: key, at: write.at, value: write.value };
  const writes = operations.filter((each) => each.writes);
  const matchingWrite = writes.findLast(({ value }) => value === asked.written);
  if (read === undefined || read.at === Infinity) {
    const unansweredValue: EvidenceValue = {
      label: 'unanswered',
      of: key,
      at: read?.since ?? null,
      value: '…',
    };
    return inconclusiveEvidence(expectedValueOf(matchingWrite, Number.MAX_VALUE), unansweredValue);
  }
  const readValue: EvidenceValue = { label: 'read', of: key, at: read.at, value: read.got };
  const last = ackedBefore(operations, read.since);
  // A write that was under way may have taken effect, whether or not its client heard of it.
  const seenWrite =
    read.got === (last?.value ?? null)
      ? last
      : (writes.findLast(
          ({ value, since, at }) => value === read.got && since <= read.at && at > (last?.since ?? 0),
        ) ?? last);
  const comparison = valueEqualityEvidence(expectedValueOf(seenWrite, read.at), readValue);
  return comparison.holds === true &&
    matchingWrite !== undefined &&
    matchingWrite !== seenWrite &&
    matchingWrite.since <= read.at &&
    matchingWrite.at > read.at
    ? { ...comparison, promised: expectedValueOf(matchingWrite, read.at), sign: null }
    : comparison;
}

/**
 * Compares the last compare-and-swap that succeeded by `at` with the write acknowledged before it: the swap must have found that write's
 * value.
 */
export function compareAndSwapEvidence(
  key: string,
  at: SimTime,
  records: readonly TraceRecord[],
): ValueComparisonEvidence {
  const ackedWrites = clientOperationsOnKey(records, key)
    .filter((each) => each.writes && each.at < Infinity)
    .sort((a, b) => a.at - b.at);
  const swap = ackedWrites.findLast((each) => each.op === 'cas' && each.at <= at);
  const previousWrite = swap === undefined ? undefined : ackedWrites[ackedWrites.indexOf(swap) - 1];
  return valueEqualityEvidence(
    { label: 'swapped', of: key, at: previousWrite?.at ?? null, value: previousWrite?.value ?? null },
    { label: 'swapFound', of: key, at: swap?.at ?? null, value: swap?.expected ?? null },
  );
}
