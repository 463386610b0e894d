import { ActionMenuItems } from '../../actions/action-menu-items.tsx';
import type { DropTarget } from '../../offers/drop-targets.ts';
import type { Point } from '../../base/geometry.ts';
import { centre } from '../../base/geometry.ts';
import { say } from '../../strings/index.ts';
import { Menu } from '../../widgets/menu.tsx';
import type { StageLayout } from '../layout.ts';
import { storeRowRect } from './drag-state.ts';

/** The menu that asks which action is meant, when a drop on a store could mean several. */
export function DropActionMenu({
  drop,
  layout,
  onClose,
}: {
  drop: DropTarget;
  layout: StageLayout;
  onClose: () => void;
}) {
  const box = storeRowRect(layout, drop.store);
  const point: Point = box === null ? { x: 0, y: 0 } : centre(box);
  return (
    <Menu
      label={say.menu.title(say.map.storeName(drop.store))}
      place={{ position: 'absolute', left: point.x, top: point.y }}
      className="offer-menu"
      onClose={onClose}
    >
      <ActionMenuItems offers={drop.offers} />
    </Menu>
  );
}
