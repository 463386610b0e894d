import { lastIndexWhere } from '../../base/bisect.ts';
import type { ChangefeedId, RegionId } from '../../model/ids.ts';
import { rangesOverlap } from '../../model/region.ts';
import type { KeyRange } from '../../model/region.ts';
import type { SimTime } from '../../model/time.ts';
import { physicalMs, TS_MAX } from '../../model/ts.ts';
import type { World } from '../../sim/world.ts';
import type { Table } from '../../systems/ticdc/index.ts';
import { captureActor } from '../servers/captures.ts';
import { changefeedRowAtOwner } from '../servers/changefeeds.ts';
import type { RegionRange } from './region-log.ts';

/** The key range of each span of a changefeed, by the span's id. */
export type SpanRanges = ReadonlyMap<string, KeyRange>;

export interface ResolvedTsReading {
  readonly spans: SpanRanges;
  /** For each Region, the physical part of its resolved ts; Infinity if the changefeed has none for it. */
  readonly resolvedMs: readonly number[];
  /** When a subscription to each Region last advanced. */
  readonly advancedAt: ReadonlyMap<RegionId, SimTime>;
}

/**
 * Reads each Region's resolved ts as a changefeed sees it: the lowest that its captures have for any key of the Region. Keys whose span runs
 * on no capture stay at their previous value, `previousMs`, whatever the store publishes to others.
 */
export function readResolvedTs(
  changefeed: ChangefeedId,
  world: World,
  regions: readonly RegionRange[],
  knownSpans: SpanRanges,
  previousMs: (index: number) => number,
): ResolvedTsReading {
  const tablesBySpan = Map.groupBy(runningTables(changefeed, world), ({ span }) => span.id);
  const spans = currentSpans(changefeed, world, knownSpans, tablesBySpan);
  const resolvedMs = regions.map(() => Infinity);
  const advancedAt = new Map<RegionId, SimTime>();
  for (const [id, range] of spans) {
    const tables = tablesBySpan.get(id) ?? [];
    for (const { client } of tables)
      for (const { lock, advancedAtUs } of client.subscriptions)
        advancedAt.set(lock.region, Math.max(advancedAtUs, advancedAt.get(lock.region) ?? 0));
    for (let i = indexOfKey(regions, range.startKey); i < regions.length; i++) {
      const region = regions[i] as RegionRange;
      if (!rangesOverlap(region, range)) break;
      const ms = highestResolvedMs(tables, region);
      resolvedMs[i] = Math.min(resolvedMs[i] as number, ms === 0 ? previousMs(i) : ms);
    }
  }
  return { spans, resolvedMs, advancedAt };
}

/** While a span moves, two captures pull it, and the changefeed needs only one of them. Returns 0 if none has a resolved ts yet. */
function highestResolvedMs(tables: readonly Table[], range: KeyRange): number {
  let ms = 0;
  for (const { client } of tables) {
    const ts = client.frontier.minIn(range);
    if (ts !== TS_MAX) ms = Math.max(ms, physicalMs(ts));
  }
  return ms;
}

/** Returns the index of the Region that contains `key`. */
export function indexOfKey(regions: readonly KeyRange[], key: string): number {
  return Math.max(
    0,
    lastIndexWhere(regions, ({ startKey }) => startKey <= key),
  );
}

function runningTables(changefeed: ChangefeedId, world: World): Table[] {
  return [...world.allProcesses()]
    .filter(({ kind, cluster, health }) => kind === 'capture' && cluster === 'upstream' && health !== 'down')
    .flatMap((process) => [...captureActor(process).tables()])
    .filter((table) => table.changefeed === changefeed && table.state !== 'Stopped');
}

/** Returns the spans that run on a capture, and the known ones that do not but that the owner still wants to replicate. */
function currentSpans(
  changefeed: ChangefeedId,
  world: World,
  known: SpanRanges,
  running: ReadonlyMap<string, readonly Table[]>,
): SpanRanges {
  const orphans = [...known].filter(([id]) => !running.has(id));
  const wanted = orphans.length === 0 ? [] : (changefeedRowAtOwner(changefeed, world)?.spans ?? []);
  const kept = orphans.filter(([id]) => wanted.length === 0 || wanted.some(({ span }) => span === id));
  if (kept.length === orphans.length && running.size + orphans.length === known.size) return known;
  return new Map([
    ...kept,
    ...[...running].map(([id, [table]]) => [id, (table as Table).client.range] as const),
  ]);
}
