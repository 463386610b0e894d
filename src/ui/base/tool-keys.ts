import { TOOL_PANEL_IDS, type ToolId } from '../../scenario/link/viewpoint.ts';

/** The keyboard shortcuts of the tools that have one, as the command palette and the reference show them. */
export const TOOL_SHORTCUT_KEYS: Readonly<Partial<Record<ToolId, string>>> = {
  inspector: 'I',
  log: 'L',
  checks: 'C',
  variant: 'V',
  script: 'E',
};

export const CLUSTER_VIEWS = ['servers', 'timers'] as const;
export const WHAT_IF_CHOICES = ['tries', 'variant', 'range'] as const;

/** Returns the bottom panel's tab that holds a view. The Timeline, Inspector and What if? tabs each have several; the last one's id is `tries`. */
export function tabOf(id: ToolId): ToolId {
  if (id === 'heat') return 'tracks';
  if (CLUSTER_VIEWS.some((view) => view === id)) return 'inspector';
  return WHAT_IF_CHOICES.some((choice) => choice === id) ? 'tries' : id;
}

export const TAB_IDS = TOOL_PANEL_IDS.filter((id) => tabOf(id) === id);

export function isWhatIf(id: ToolId | null): boolean {
  return id !== null && tabOf(id) === 'tries';
}
