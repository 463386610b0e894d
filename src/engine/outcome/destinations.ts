import { initialTables } from '../../model/catalogue.ts';
import type { ChangefeedId } from '../../model/ids.ts';
import { rangeCovers, type KeyRange } from '../../model/region.ts';
import { DEFAULT_SINK, parseSinkUri } from '../../model/sink-uri.ts';
import { tablesPassingFilter } from '../../model/table-filter.ts';
import type { Run } from '../run/run.ts';
import { infoOfChangefeed } from '../servers/changefeeds.ts';

/**
 * What a changefeed replicates, and where to. A changefeed's name does not identify either: an operator can point it at another sink, or
 * create it again with fewer keys. Its lag then falls although the original downstream gets nothing.
 */
export interface Destination extends KeyRange {
  /** The downstream, without parameters that only tune the sink: `mysql://mysql-1`, `kafka://kafka-1/topic` or `blackhole://`. */
  readonly downstream: string;
  readonly tables: readonly string[];
}

export type Destinations = ReadonlyMap<ChangefeedId, Destination>;

export function destinationsOf({ schedule, scenario, world }: Run): Destinations {
  return new Map(
    [...schedule.changefeeds].flatMap((id) => {
      const spec = infoOfChangefeed(id, world);
      if (spec === null) return [];
      const { startKey, endKey, sink = DEFAULT_SINK, filter } = spec;
      const tables = tablesPassingFilter(filter, initialTables(scenario.cluster.tables)).map(
        ({ name }) => name,
      );
      return [[id, { startKey, endKey, tables, downstream: downstreamOf(sink) }] as const];
    }),
  );
}

export function downstreamOf(uri: string): string {
  const parsed = parseSinkUri(uri);
  if (!parsed.ok) return '';
  const sink = parsed.value;
  if (sink.kind === 'kafka') return `kafka://${sink.server}/${sink.topic}`;
  if (sink.kind === 's3') return `s3://${sink.root}`;
  return sink.kind === 'mysql' ? `mysql://${sink.server}` : `${sink.kind}://`;
}

/** True if `own` still sends everything that `original` does to the same downstream. */
function coversDestination(own: Destination, original: Destination): boolean {
  return (
    own.downstream === original.downstream &&
    rangeCovers(own, original) &&
    original.tables.every((table) => own.tables.includes(table))
  );
}

/** Returns the changefeeds of `own` that cover their destination in none of the `baselines` that have them. */
export function divertedChangefeeds(
  own: Destinations,
  ...baselines: readonly Destinations[]
): ChangefeedId[] {
  return [...own].flatMap(([id, destination]) => {
    const originals = baselines.flatMap((baseline) => baseline.get(id) ?? []);
    return originals.length === 0 || originals.some((each) => coversDestination(destination, each)) ? [] : id;
  });
}
