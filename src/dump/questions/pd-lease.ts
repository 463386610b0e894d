import { logLinesOf } from '../cluster.ts';
import type { ImportedCluster } from '../cluster.ts';
import { maxBy, sortedUnique } from '../lists.ts';
import { parseDurationMs } from '../time.ts';
import { makeFact } from './fact.ts';
import type { ClusterFact } from './fact.ts';

/** A slow fsync is taken as the cause of a lost lease if it ended within this time of the loss. */
const CAUSE_WINDOW_MS = 10_000;

/** Returns facts on a PD leader that lost its lease, and on the slow fsyncs of PD's etcd, which keep it from renewing the lease. */
export function pdLeaseFacts(imported: ImportedCluster): ClusterFact[] {
  const losses = logLinesOf('pd-lease', imported);
  const fsyncs = logLinesOf('pd-fsync', imported).map(({ fields, atMs }) => ({
    ms: parseDurationMs(fields['took']) ?? 0,
    atMs,
  }));
  const slowestOf = (some: typeof fsyncs) => maxBy(some, ({ ms }) => ms)?.ms;
  // The same log may have been pasted twice.
  const times = sortedUnique(losses.flatMap(({ atMs }) => atMs ?? []));
  const cause = slowestOf(
    fsyncs.filter(({ atMs }) => atMs !== null && times.some((at) => Math.abs(at - atMs) <= CAUSE_WINDOW_MS)),
  );
  const slowest = slowestOf(fsyncs);
  return [
    ...(losses.length === 0
      ? []
      : [
          makeFact(
            'risk',
            ['pd.lease-lost', times.length || losses.length],
            [
              times[0] !== undefined && ['log.between', times[0], times.at(-1) ?? 0],
              cause !== undefined && ['pd.lease-fsync', cause],
            ],
          ),
        ]),
    ...(slowest === undefined || cause !== undefined
      ? []
      : [makeFact('note', ['pd.slow-fsync', slowest], [])]),
  ];
}
