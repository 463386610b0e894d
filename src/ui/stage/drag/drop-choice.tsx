import type { Drop } from '../../offers/drops.ts';
import type { Point } from '../../base/geometry.ts';
import { centre } from '../../base/geometry.ts';
import { actAlone } from '../../state/act-alone.ts';
import { usePage } from '../../state/context.ts';
import { say } from '../../strings/index.ts';
import { Menu, MenuItem } from '../../widgets/menu.tsx';
import type { StageLayout } from '../layout.ts';
import { rowOf } from './grab.ts';

/** Several things could be meant by letting go there: the person says which. */
export function DropChoice({
  drop,
  layout,
  onClose,
}: {
  drop: Drop;
  layout: StageLayout;
  onClose: () => void;
}) {
  const { controller } = usePage();
  const box = rowOf(layout, drop.store);
  const point: Point = box === null ? { x: 0, y: 0 } : centre(box);
  return (
    <Menu
      label={say.menu.title(say.map.storeName(drop.store))}
      place={{ position: 'absolute', left: point.x, top: point.y }}
      onClose={onClose}
    >
      {drop.offers.map((offer) => (
        <MenuItem
          key={offer.action.do}
          className="menu-item"
          onSelect={() => void actAlone(controller, offer.action)}
        >
          {offer.words}
        </MenuItem>
      ))}
    </Menu>
  );
}
