import type { ToolId } from '../../scenario/link/viewpoint.ts';
import { isWhatIf, tabOf } from '../base/tool-keys.ts';
import type { Controller } from '../state/controller.ts';
import { showTool, showWhatIf } from '../state/tools.ts';
import { say } from '../strings/index.ts';

/** Returns the name of the tab under which a view is shown. */
export function tabNameOf(id: ToolId): string {
  return isWhatIf(id) ? say.dock.whatIf : say.dock.tools[tabOf(id)];
}

export function showTab(controller: Controller, id: ToolId | null): void {
  if (isWhatIf(id)) showWhatIf(controller);
  else showTool(controller, id);
}
