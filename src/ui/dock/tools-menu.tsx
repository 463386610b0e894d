import type { ToolId } from '../../scenario/link/viewpoint.ts';
import { usePage } from '../state/context.ts';
import { say } from '../strings/index.ts';
import { Menu, MenuItem } from '../widgets/menu.tsx';
import { showTab, tabNameOf } from './tab.ts';

/** The menu of the dock's tools that have no room for a tab. */
export function ToolsMenu({
  tools,
  canClose,
  ...menu
}: {
  tools: readonly ToolId[];
  canClose: boolean;
  byKeyboard: boolean;
  onClose: () => void;
}) {
  const { controller } = usePage();
  return (
    <Menu {...menu} label={say.dock.title} place={{ position: 'absolute', inset: 0 }} side="top">
      {tools.map((id) => (
        <MenuItem key={id} className="menu-item" onSelect={() => showTab(controller, id)}>
          {tabNameOf(id)}
        </MenuItem>
      ))}
      {canClose && (
        <MenuItem className="menu-item" onSelect={() => showTab(controller, null)}>
          {say.dock.close}
        </MenuItem>
      )}
    </Menu>
  );
}
