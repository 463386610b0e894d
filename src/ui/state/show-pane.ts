import type { Controller } from './controller.ts';
import { isPanel, isStage } from './panes.ts';
import type { PaneId } from './panes.ts';

/**
 * Brings a pane up wherever it has its place: as the large one, as the panel, and as the only one of a narrow page. The story view opens
 * a panel in its drawer, and gives way to the instruments for any other view.
 */
export function showPane(controller: Controller, id: PaneId): void {
  controller.store.setState(({ look }) => ({
    narrowPane: id,
    ...(isStage(id) ? { stage: id } : {}),
    ...(isPanel(id) ? { panel: id, drawerOpen: look === 'story' } : { look: 'instruments' }),
  }));
  controller.refresh();
}
