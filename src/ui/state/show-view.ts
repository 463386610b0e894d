import type { Controller } from './controller.ts';
import { isPanel, isStage } from './views.ts';
import type { ViewId } from './views.ts';

/**
 * Brings a view up wherever it has its place: as the large one, as the panel, and as the only one of a narrow page. The story view opens
 * a panel in its drawer, and gives way to the instruments for any other view.
 */
export function showView(controller: Controller, id: ViewId): void {
  controller.store.setState(({ look }) => ({
    narrowView: id,
    ...(isStage(id) ? { stage: id } : {}),
    ...(isPanel(id) ? { panel: id, drawerOpen: look === 'story' } : { look: 'instruments' }),
  }));
  controller.refresh();
}
