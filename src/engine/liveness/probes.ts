import type { RegionId } from '../../model/ids.ts';
import { decodeRawKey, encodeRawKey, isTableKey } from '../../model/key.ts';
import { recordKey } from '../../model/record-key.ts';
import { rangeContains, type Region } from '../../model/region.ts';
import { ACCOUNTS_TABLE } from '../../model/table-row.ts';
import type { TraceEvent } from '../../model/trace.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import { runsOnUpstreamCluster, writesRawKeys } from '../../scenario/workloads/traits.ts';
import type { OpSpec, SingleSpec, TxnSpec } from '../../systems/client/index.ts';

/** A request that proves that a Region serves. `rewrite` is a transaction that writes a row back unchanged, if it is there. */
export interface LivenessProbe {
  readonly region: RegionId;
  readonly key: string;
  readonly op: 'put' | 'get' | 'rewrite' | 'read';
}

const LOCK_TTL_MS = 300;

/**
 * Returns the requests that test whether one Region serves: a write and a read of a raw key, or else a rewrite of a bank account. If no
 * write is allowed, or none fits the scenario (a raw key does not fit a changefeed of tables), returns only a read, which also needs a
 * leader with a majority.
 */
export function regionProbes(
  region: Region,
  { workload, cluster }: ScenarioDoc,
  mayWrite: boolean,
): LivenessProbe[] {
  const probe = (op: LivenessProbe['op'], key: string): LivenessProbe => ({ region: region.id, key, op });
  const isInRegion = (key: string): boolean => rangeContains(region, encodeRawKey(key));
  const first = region.startKey === '' ? '' : decodeRawKey(region.startKey);
  const hasRawKeys = !isTableKey(region.startKey);
  // No workload has a key that ends in `!`.
  const probeKey = `${first}!`;
  if (
    mayWrite &&
    hasRawKeys &&
    isInRegion(probeKey) &&
    (workload.some(writesRawKeys) || cluster.changefeeds.length === 0)
  )
    return [probe('put', probeKey), probe('get', probeKey)];
  const account = workload
    .flatMap((spec) =>
      spec.kind === 'bank' && runsOnUpstreamCluster(spec)
        ? Array.from({ length: spec.accounts }, (_, i) =>
            recordKey(ACCOUNTS_TABLE.id, (spec.firstAccount ?? 0) + i),
          )
        : [],
    )
    .find(isInRegion);
  if (mayWrite && account !== undefined) return [probe('rewrite', account)];
  return [probe(hasRawKeys ? 'get' : 'read', first === '' ? probeKey : first)];
}

/** Returns a read of each of `keys` in the Region. Otherwise data lost after the workload's last read would go unnoticed. */
export function readProbesOf(region: Region, keys: ReadonlySet<string>): LivenessProbe[] {
  return [...keys]
    .filter((key) => rangeContains(region, encodeRawKey(key)))
    .map((key) => ({ region: region.id, key, op: isTableKey(encodeRawKey(key)) ? 'read' : 'get' }));
}

export function requestOfProbe({ op, key }: LivenessProbe): OpSpec {
  if (op === 'put' || op === 'get') {
    const single: SingleSpec = { op, key, value: op === 'put' ? 'probe' : null };
    return single;
  }
  const txn: TxnSpec = {
    op: 'txn',
    purpose: ['probe.region'],
    reads: [key],
    program: { type: op },
    lockTtlMs: LOCK_TTL_MS,
    asyncCommit: false,
    keepAlive: false,
  };
  return txn;
}

export function answersProbe(event: TraceEvent, { op, key }: LivenessProbe): boolean {
  if (event.kind === 'client.acked') return event.op === op && event.key === key;
  if (event.kind === 'txn.read') {
    const value = event.values[event.keys.indexOf(key)];
    return op === 'read' ? value !== undefined : op === 'rewrite' && value === null;
  }
  return event.kind === 'txn.committed' && op === 'rewrite' && event.keys.includes(key);
}
