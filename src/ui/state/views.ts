import type { ScenarioDoc } from '../../scenario/document/document.ts';
import { isImported } from '../../scenario/document/imported.ts';

/**
 * Every view of the page, once. `stage`: one of them stands in the large part of a wide page; `column`: beside it, always;
 * `panel`: one of them under the details. A narrow page shows one view at a time, in this order. `embed`: another page
 * can show it alone.
 */
const TABLE = {
  map: { place: 'stage', embed: true },
  stores: { place: 'stage', embed: false },
  spacetime: { place: 'stage', embed: true },
  heat: { place: 'stage', embed: true },
  streams: { place: 'stage', embed: true },
  recovery: { place: 'stage', embed: true },
  tide: { place: 'column', embed: true },
  regions: { place: 'column', embed: false },
  latency: { place: 'column', embed: true },
  inspector: { place: 'panel', embed: false },
  log: { place: 'panel', embed: false },
  checks: { place: 'panel', embed: false },
  console: { place: 'panel', embed: false },
} as const satisfies Record<string, { place: 'stage' | 'column' | 'panel'; embed: boolean }>;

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
