import type { LayoutWorkload } from '../../model/layouts.ts';
import type { PlacementRule } from '../../model/placement/rules.ts';
import { REDO_DEFAULTS } from '../../model/recovery.ts';
import { US_PER_MS } from '../../model/time.ts';
import { DEFAULT_CHANGEFEED, DEFAULT_CLUSTER, DEFAULT_CONFIG, DEFAULT_RUN } from '../document/defaults.ts';
import type { ClusterSpec, ScenarioDoc } from '../document/document.ts';
import { DOCUMENT_VERSION } from '../document/upgrades.ts';

/** Common layouts over zones and cities (docs/guides/layouts.md). The first letter of a zone is its city. */

export const PRESET_IDS = [
  'three-zones',
  'two-cities-2-1',
  'two-cities-2-2-1',
  'three-cities',
  'standby',
  'standby-redo',
] as const;
export type PresetId = (typeof PRESET_IDS)[number];

/** The layout presets that are compared by default. */
export const DEFAULT_PRESETS: readonly PresetId[] = [
  'three-zones',
  'two-cities-2-2-1',
  'three-cities',
  'standby-redo',
];

/** A request to compare layouts. Each is a preset, or a document whose cluster is used. */
export interface LayoutsRequest {
  readonly of: readonly (PresetId | ScenarioDoc)[];
  readonly load: LayoutWorkload;
}

export const DEFAULT_LAYOUTS_REQUEST: LayoutsRequest = { of: DEFAULT_PRESETS, load: 'txn' };

const ROUND_TRIPS_MS: Readonly<Record<string, number>> = { ab: 30, ac: 60, bc: 60 };
const PD_PRIORITIES: Readonly<Record<string, number>> = { a: 3, b: 2, c: 1 };

const cityOf = (zone: string): string => zone.charAt(0);

/** Builds a cluster with one store and one PD member for each zone listed in `stores`. */
function cluster(stores: readonly [string, ...string[]], others: readonly string[] = []): ClusterSpec {
  const zones = [...new Set([...stores, ...others])];
  const distances = zones.flatMap((a, i) =>
    zones.slice(i + 1).flatMap((b) => {
      const roundTripMs = ROUND_TRIPS_MS[cityOf(a) + cityOf(b)];
      return roundTripMs === undefined ? [] : [{ between: [a, b], roundTripUs: roundTripMs * US_PER_MS }];
    }),
  );
  const [az, ...otherAzs] = stores;
  const spansCities = stores.some((zone) => cityOf(zone) !== 'a');
  return {
    ...DEFAULT_CLUSTER,
    azs: zones.map((id) => ({ id, name: id.toUpperCase(), city: cityOf(id) })),
    ...(distances.length > 0 && { distances }),
    stores: stores.map((zone) => ({ az: zone })),
    replicas: stores.length,
    pd: {
      az,
      otherAzs,
      ...(spansCities && { priorities: stores.map((zone) => PD_PRIORITIES[cityOf(zone)] ?? 0) }),
    },
    etcd: null,
    clientAz: az,
  };
}

export function cityPlacementRule(city: string, role: PlacementRule['role'], count: number): PlacementRule {
  const constraints = [{ key: 'city', op: 'in', values: [city] }] as const;
  return { id: `${city}-${role}`, role, count, constraints, locationLabels: ['zone'] };
}

function standby(hasRedo: boolean): ClusterSpec {
  return {
    ...cluster(['a1', 'a2', 'a3'], ['b1']),
    captures: [{ az: 'a1' }, { az: 'a2' }],
    recovery: { stores: 3, replicas: 3, az: 'b1' },
    changefeeds: [{ ...DEFAULT_CHANGEFEED, id: 'cf-1', spans: 2, ...(hasRedo && { redo: REDO_DEFAULTS }) }],
  };
}

const PRESETS: Readonly<Record<PresetId, readonly [title: string, ClusterSpec]>> = {
  'three-zones': ['Three zones', cluster(['a1', 'a2', 'a3'])],
  'two-cities-2-1': [
    'Two cities, 2-1',
    {
      ...cluster(['a1', 'a2', 'b1']),
      placement: { rules: [cityPlacementRule('a', 'voter', 2), cityPlacementRule('b', 'follower', 1)] },
    },
  ],
  'two-cities-2-2-1': [
    'Two cities, 2-2-1',
    {
      ...cluster(['a1', 'a1', 'a2', 'a2', 'b1']),
      placement: { rules: [cityPlacementRule('a', 'voter', 4), cityPlacementRule('b', 'follower', 1)] },
    },
  ],
  'three-cities': [
    'Three cities, 2-2-1',
    {
      ...cluster(['a1', 'a2', 'b1', 'b2', 'c1']),
      placement: {
        rules: [
          cityPlacementRule('a', 'leader', 1),
          cityPlacementRule('a', 'voter', 1),
          cityPlacementRule('b', 'voter', 2),
          cityPlacementRule('c', 'follower', 1),
        ],
      },
    },
  ],
  standby: ['Three zones and a standby', standby(false)],
  'standby-redo': ['A standby with a redo log', standby(true)],
};

export function isPreset(id: string): id is PresetId {
  return PRESET_IDS.some((each) => each === id);
}

export function presetLayout(id: PresetId): ScenarioDoc {
  const [title, spec] = PRESETS[id];
  return {
    ...DEFAULT_RUN,
    v: DOCUMENT_VERSION,
    id,
    title,
    cluster: spec,
    config: DEFAULT_CONFIG,
    rules: { off: [] },
    workload: [],
    commands: [],
    churn: [],
    beats: [],
  };
}
