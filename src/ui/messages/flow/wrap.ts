import type { Size } from '../../base/geometry.ts';
import type { FlowDiagram } from './columns.ts';
import { minFlowHeight } from './layout.ts';
import { placeColumns } from './place.ts';

const SCALE_MAX = 2.4;
const ROWS_MAX = 3;
/** A further row is worth reading only if it enlarges the diagram by this factor. */
const ROW_GAIN = 1.2;
/** The gap between two rows, before scaling. */
export const ROW_GAP_PX = 8;

/**
 * Fits a sequence diagram to a screen, and returns its rows with the factor by which to enlarge them. A wide diagram is wrapped like a
 * score. One that fits in no way stays a single row at its own size, and has to be scrolled.
 */
export function wrapFlow(diagram: FlowDiagram, { w, h }: Size): { rows: FlowDiagram[]; scale: number } {
  let best = { rows: [diagram], scale: 0 };
  for (let count = 1; count <= ROWS_MAX; count++) {
    const rows = cutIntoRows(diagram, count);
    const widest = Math.max(...rows.map((row) => placeColumns(row, 0).width));
    const height = rows.length * (minFlowHeight(diagram.lanes.length) + ROW_GAP_PX) - ROW_GAP_PX;
    const scale = Math.min(SCALE_MAX, w / widest, h / height);
    if (scale >= 1 && (best.scale < 1 || scale > ROW_GAIN * best.scale)) best = { rows, scale };
  }
  return { rows: best.rows, scale: Math.max(1, best.scale) };
}

/** Cuts a diagram into rows of about equal width. Each row starts with the roles that its lanes have by then. */
function cutIntoRows(diagram: FlowDiagram, count: number): FlowDiagram[] {
  const { placed, width } = placeColumns(diagram, 0);
  const parts = Map.groupBy(placed, ({ x }) => Math.floor((x * count) / (width + 1)));
  const roles = new Map<number, FlowDiagram['columns'][number]>();
  return [...parts.values()].map((part) => {
    const own = part.map(({ column }) => column);
    const columns = [...roles.values(), ...own];
    for (const column of own)
      if (column.is === 'role') roles.set(column.lane, { ...column, at: diagram.from - 1 });
    return { ...diagram, columns };
  });
}
