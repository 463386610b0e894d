import type { Result } from '../../base/result.ts';
import { fail, ok } from '../../base/result.ts';
import { regionIdAfter } from '../../model/ids.ts';
import type { RegionId } from '../../model/ids.ts';
import { US_PER_S } from '../../model/time.ts';
import type { ScenarioCommand, ScenarioDoc } from '../../scenario/document/document.ts';
import { keyAtFraction } from '../../scenario/library/many-regions.ts';
import { scenarioFromDefinition, STORY_PRODUCTION_CONFIG } from '../../scenario/library/story.ts';
import type { Io } from '../io.ts';
import type { HeadlessEngine, CliDependencies } from '../dependencies.ts';
import { formatTable } from '../table.ts';

/**
 * `bench zones`: compares two proposed places for a store's knowledge of zones, one table per store or one in each peer. Measures what each
 * costs and how long it is out of date, with the real system's settings.
 */

type Home = ScenarioDoc['config']['replication']['zonesIn'];
const HOMES: readonly Home[] = ['store', 'peer'];
const REGION_COUNTS: readonly number[] = [100, 1_000];

/**
 * The time by which the cluster is at rest. Stores ask PD for zones at their start and then every minute: the first refresh is over by this
 * time, and the second comes after it.
 */
const CALM_US = 3 * US_PER_S;
const SPLIT_AT_US = 5 * US_PER_S;
const MERGE_AT_US = 75 * US_PER_S;
const UNTIL_US = 140 * US_PER_S;
const LOOK_EVERY_US = US_PER_S / 4;
/** The size of an entry in a table of zones: two 64-bit numbers, a store and its zone. */
const ENTRY_BYTES = 16;

interface Row {
  readonly home: Home;
  readonly regions: number;
  /** How many messages all stores together send to their peers for each refresh from PD. */
  readonly messages: number;
  readonly bytesPerRegion: number;
  /** For how many seconds after a split a Region's leader does not know its peers' zones. `afterMergeS` is the same after a merge. */
  readonly afterSplitS: number;
  readonly afterMergeS: number;
}

/** A scenario with five replicas of each Region, all on the same stores, so that PD moves nothing before it merges. */
function zonesScenario(home: Home, regions: number): ScenarioDoc {
  const zones = ['az-1', 'az-1', 'az-2', 'az-2', 'az-3'];
  return scenarioFromDefinition({
    id: 'bench-zones',
    title: `${regions} Regions`,
    shows: '',
    seed: 1,
    cluster: {
      stores: zones.map((zone) => ({ az: zone })),
      splitKeys: Array.from({ length: regions - 1 }, (_, i) => keyAtFraction((i + 1) / regions)),
      replicas: zones.length,
    },
    config: {
      ...STORY_PRODUCTION_CONFIG,
      replication: { ...STORY_PRODUCTION_CONFIG.replication, mode: 'broadcast', zonesIn: home },
    },
    workload: [],
    commands: [
      ...writes(SPLIT_AT_US, MERGE_AT_US, [0.2, 0.8], regions),
      ...writes(MERGE_AT_US, UNTIL_US, [3.5, 4.5, 5.5], regions),
      { at: SPLIT_AT_US, do: 'splitRegion', region: 1, key: keyAtFraction(0.5 / regions) },
      { at: MERGE_AT_US, do: 'mergeRegion', region: 5 },
    ],
    untilUs: UNTIL_US,
  });
}

/**
 * Returns commands that write once a second at each of `places`, so that the Regions there do not hibernate. A place is a position in the
 * key space, measured in Regions: a whole number is the start of one.
 */
function writes(
  fromUs: number,
  untilUs: number,
  places: readonly number[],
  regions: number,
): readonly ScenarioCommand[] {
  const seconds = Array.from({ length: (untilUs - fromUs) / US_PER_S - 1 }, (_, i) => i + 1);
  return seconds.flatMap((second) =>
    places.map((place): ScenarioCommand => {
      const key = keyAtFraction(place / regions);
      return { at: fromUs + second * US_PER_S, do: 'put', key, value: String(second) };
    }),
  );
}

/**
 * Advances the run to `untilUs`, and returns how long the leaders of these Regions lacked some peer's zone. That is the time to the last
 * sample in which one of them replicated to a peer directly for that reason.
 */
function blindUs(engine: HeadlessEngine, regions: readonly RegionId[], untilUs: number): number {
  const from = engine.at;
  let blind = 0;
  while (engine.at < untilUs) {
    engine.advance(engine.at + LOOK_EVERY_US);
    const isZoneUnknown = regions.some((id) =>
      (engine.inspect(`region:${id}`)?.facts ?? []).some(({ value }) => value.endsWith('zone unknown')),
    );
    if (isZoneUnknown) blind = engine.at - from;
  }
  return blind;
}

/** Measures the cost of keeping the table of zones in each store or in each peer (`home`), in a cluster of this many Regions. */
export function measureZoneTableCost(
  home: Home,
  regions: number,
  deps: Pick<CliDependencies, 'createEngine'>,
): Result<Row> {
  const engineResult = deps.createEngine(zonesScenario(home, regions), { history: false, checks: [] });
  if (!engineResult.ok) return engineResult;
  const engine = engineResult.value;
  engine.advance(CALM_US);
  const zoneNewsBefore = engine.report().replication.zoneNews;
  engine.advance(SPLIT_AT_US);
  // The Region created by the split has the next free id.
  const afterSplit = blindUs(
    engine,
    [1, regionIdAfter(1, regions), regionIdAfter(1, regions + 1)],
    MERGE_AT_US,
  );
  const { zoneNews, zonesKept } = engine.report().replication;
  const afterMerge = blindUs(engine, [4, 5, 6], UNTIL_US);
  const { operations } = engine.report();
  if (operations.splits !== 1 || operations.merges !== 1)
    return fail(
      `bench zones: expected a split and a merge, got ${operations.splits} and ${operations.merges}`,
    );
  return ok({
    home,
    regions,
    messages: zoneNews - zoneNewsBefore,
    bytesPerRegion: (zonesKept * ENTRY_BYTES) / regions,
    afterSplitS: afterSplit / US_PER_S,
    afterMergeS: afterMerge / US_PER_S,
  });
}

export async function benchZones(json: boolean, io: Io, deps: CliDependencies): Promise<Result<number>> {
  const rows: Row[] = [];
  for (const regions of REGION_COUNTS)
    for (const zoneHolder of HOMES) {
      io.err(`measuring ${regions} Regions, zones in each ${zoneHolder} …\n`);
      const row = measureZoneTableCost(zoneHolder, regions, deps);
      if (!row.ok) return row;
      rows.push(row.value);
    }
  if (json) {
    await io.out(`${JSON.stringify({ rows })}\n`);
    return ok(0);
  }
  const headings = [
    'Regions',
    'zones in each',
    'messages per refresh',
    'memory per Region',
    'blind after split',
    'after merge',
  ];
  const lines = rows.map((row) => [
    String(row.regions),
    row.home,
    String(row.messages),
    `${row.bytesPerRegion.toFixed(1)} B`,
    `${row.afterSplitS.toFixed(1)} s`,
    `${row.afterMergeS.toFixed(1)} s`,
  ]);
  await io.out(`${formatTable([headings, ...lines], [0, 2, 3, 4, 5])}\n\n${NOTES}\n`);
  return ok(0);
}

const NOTES =
  'Five stores with a replica of every Region. A refresh is every minute. Memory: 16 bytes for each store that a table knows.\n' +
  'Blind: the leader of the new or the merged Region does not know which zone each peer is in, and replicates to all of them directly.';
