import type { ScenarioDoc } from '../../scenario/document/document.ts';
import { isImported } from '../../scenario/document/imported.ts';

/**
 * Every view of the page, once. `stage`: one of them stands in the large part of a wide page; `column`: beside it, always;
 * `panel`: one of them under the details. A narrow page shows one view at a time, in this order. `embed`: another page
 * can show it alone.
 */
const TABLE = {
  map: { name: 'Cluster', place: 'stage', embed: true },
  stores: { name: 'Stores', place: 'stage', embed: false },
  spacetime: { name: 'Space-time', place: 'stage', embed: true },
  heat: { name: 'Heatmap', place: 'stage', embed: true },
  streams: { name: 'Views', place: 'stage', embed: true },
  recovery: { name: 'Recovery', place: 'stage', embed: true },
  tide: { name: 'Tide', place: 'column', embed: true },
  regions: { name: 'Regions', place: 'column', embed: false },
  latency: { name: 'Latency', place: 'column', embed: true },
  inspector: { name: 'Inspector', place: 'panel', embed: false },
  log: { name: 'Log', place: 'panel', embed: false },
  checks: { name: 'Checks', place: 'panel', embed: false },
  console: { name: 'Console', place: 'panel', embed: false },
} as const satisfies Record<string, { name: string; place: 'stage' | 'column' | 'panel'; embed: boolean }>;

type Table = typeof TABLE;
type With<P> = { [V in keyof Table]: Table[V] extends P ? V : never }[keyof Table];

export type ViewId = keyof Table;
export type StageId = With<{ place: 'stage' }>;
export type PanelId = With<{ place: 'panel' }>;
/** Also the one sentence with the map and one chart. */
export type EmbedView = With<{ embed: true }> | 'story';

export const VIEWS = Object.keys(TABLE) as readonly ViewId[];
export const STAGES = VIEWS.filter(isStage);
export const PANELS = VIEWS.filter(isPanel);
export const EMBED_VIEWS: readonly EmbedView[] = [
  'story',
  ...VIEWS.filter((id): id is With<{ embed: true }> => TABLE[id].embed),
];

/** In English: other languages name them beside their other words of the page. */
export const VIEW_NAMES = Object.fromEntries(VIEWS.map((id) => [id, TABLE[id].name])) as {
  readonly [V in ViewId]: string;
};

/** Those of `views` that have something to show of a document. An imported cluster has a tide only once it has a changefeed. */
export function offeredOf<V extends ViewId>(
  views: readonly V[],
  doc: ScenarioDoc | null,
  hasFeed = false,
): readonly V[] {
  const has: Partial<Record<ViewId, boolean>> = {
    stores: isImported(doc),
    regions: isImported(doc),
    tide: !isImported(doc) || hasFeed,
    streams: doc?.cluster.streaming !== undefined,
    recovery: (doc?.cluster.recovery ?? null) !== null,
  };
  return views.filter((id) => has[id] !== false);
}

export function isStage(id: ViewId | 'story'): id is StageId {
  return id !== 'story' && TABLE[id].place === 'stage';
}

export function isPanel(id: ViewId): id is PanelId {
  return TABLE[id].place === 'panel';
}
