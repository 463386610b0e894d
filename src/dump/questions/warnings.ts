import type { ImportedCluster } from '../cluster.ts';
import { sortedUnique, maxByPerKey, groupBy, sum, unique } from '../lists.ts';
import type { LogWarning } from '../read/warnings.ts';
import { makeFact } from './fact.ts';
import type { ClusterFact } from './fact.ts';

/**
 * Returns facts on the logs' other warnings (as notes) and errors (as risks), the most frequent first. These are counts, and no verdict on
 * the cluster.
 */
export function logWarningFacts({ readings }: ImportedCluster): ClusterFact[] {
  // The same log may have been pasted twice.
  const allWarnings = maxByPerKey(
    readings.flatMap((reading) => [...reading.warnings.values()]),
    ({ isError, message, count, firstMs, lastMs }) => [isError, message, count, firstMs, lastMs].join(),
    () => 0,
  );
  return [...groupBy(allWarnings, ({ isError, message }) => `${isError} ${message}`).values()]
    .map((group) => ({ group, count: sum(group, ({ count }) => count) }))
    .sort((a, b) => b.count - a.count)
    .map(({ group, count }) => {
      const [{ isError, message }] = group;
      const collect = <T>(pick: (each: LogWarning) => Iterable<T>): T[] =>
        unique(group.flatMap((each) => [...pick(each)]));
      const times = sortedUnique(
        collect(({ firstMs, lastMs }) => (firstMs === null ? [] : [firstMs, lastMs ?? firstMs])),
      );
      const [regions, stores] = [
        sortedUnique(collect((each) => each.regions)),
        sortedUnique(collect((each) => each.stores)),
      ];
      const [changefeeds, codes] = [collect((each) => each.changefeeds), collect((each) => each.codes)];
      return makeFact(
        isError ? 'risk' : 'note',
        ['log.count', count, isError, message],
        [
          times[0] !== undefined && ['log.between', times[0], times.at(-1) ?? 0],
          regions.length > 0 && ['log.regions', regions],
          stores.length > 0 && ['log.stores', stores],
          changefeeds.length > 0 && ['log.changefeeds', changefeeds.join(', ')],
          codes.length > 0 && ['log.codes', codes.join(', ')],
        ],
        { regions, stores },
      );
    });
}
