import type { ViewRow } from '../../model/streaming/rows.ts';

export interface ViewGridCell {
  readonly view: ViewRow;
  readonly column: number;
  readonly row: number;
}

/** A graph of views that are published together, with the grid cells that its outline covers. */
export interface GraphBox {
  readonly id: string;
  readonly places: readonly ViewGridCell[];
  readonly column: number;
  readonly row: number;
  readonly columns: number;
  readonly rows: number;
}

/** Assigns the views to grid cells: each view right of the views that it reads, and none inside another graph's outline. */
export function layoutStreams(views: readonly ViewRow[]): readonly GraphBox[] {
  const depths = new Map<string, number>();
  const depthOf = (name: string) => depths.get(name) ?? -1;
  for (const { name, inputs } of views)
    depths.set(name, 1 + Math.max(...inputs.map(({ from }) => depthOf(from))));
  const boxes: GraphBox[] = [];
  for (const id of new Set(views.map(({ graph }) => graph))) {
    const graphViews = views.filter(({ graph }) => graph === id);
    const viewDepths = graphViews.map(({ name }) => depthOf(name));
    const column = Math.min(...viewDepths);
    const columns = Math.max(...viewDepths) - column + 1;
    const boxesAbove = boxes.filter(
      (box) => box.column < column + columns && column < box.column + box.columns,
    );
    const row = Math.max(0, ...boxesAbove.map((box) => box.row + box.rows));
    const viewPositions = graphViews.map((view, i) => ({
      view,
      column: depthOf(view.name),
      row: row + viewDepths.slice(0, i).filter((depth) => depth === viewDepths[i]).length,
    }));
    boxes.push({
      id,
      places: viewPositions,
      column,
      row,
      columns,
      rows: Math.max(...viewPositions.map((place) => place.row)) - row + 1,
    });
  }
  return boxes;
}
