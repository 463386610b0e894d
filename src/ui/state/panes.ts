import type { ScenarioDoc } from '../../scenario/document/document.ts';
import { isImported } from '../../scenario/document/imported.ts';

/**
 * Every pane of the page, once. `stage`: one of them stands in the large part of a wide page; `column`: beside it, always;
 * `panel`: one of them under the details. A narrow page shows one pane at a time, in this order. `embed`: another page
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

export type PaneId = keyof Table;
export type StageId = With<{ place: 'stage' }>;
export type PanelId = With<{ place: 'panel' }>;
/** Also the one sentence with the map and one chart. */
export type EmbedPane = With<{ embed: true }> | 'story';

export const PANES = Object.keys(TABLE) as readonly PaneId[];
export const STAGES = PANES.filter(isStage);
export const PANELS = PANES.filter(isPanel);
export const EMBED_PANES: readonly EmbedPane[] = [
  'story',
  ...PANES.filter((id): id is With<{ embed: true }> => TABLE[id].embed),
];

/** Those of `views` that have something to show of a document. An imported cluster has a tide only once it has a changefeed. */
export function offeredOf<V extends PaneId>(
  panes: readonly V[],
  scenario: ScenarioDoc | null,
  hasChangefeed = false,
): readonly V[] {
  const has: Partial<Record<PaneId, boolean>> = {
    stores: isImported(scenario),
    regions: isImported(scenario),
    tide: !isImported(scenario) || hasChangefeed,
    streams: scenario?.cluster.streaming !== undefined,
    recovery: (scenario?.cluster.recovery ?? null) !== null,
  };
  return panes.filter((id) => has[id] !== false);
}

export function isStage(id: PaneId | 'story'): id is StageId {
  return id !== 'story' && TABLE[id].place === 'stage';
}

export function isPanel(id: PaneId): id is PanelId {
  return TABLE[id].place === 'panel';
}
