import { textWidth } from '../../base/text-width.ts';
import { LANE_NAMES_WIDTH_PX } from '../../lanes/diagram-layout.ts';
import type { FlowColumn, FlowDiagram } from './columns.ts';

export const LABEL_FONT = { px: 11.5, weight: 600 };
export const DOT_PX = 8;
/** The distance in pixels from an arrow to its label, and from the start of a bar to its text. */
export const INSET_PX = { label: 7, bar: 12 };
/** The most extra space, in pixels, that is put between columns to fill the width. */
const EXTRA_GAP_MAX_PX = 48;

export const labelWidth = (words: string) => textWidth(words, LABEL_FONT);

/** A column of the flow diagram with its position. An arrow's label is drawn in the space below lane number `gap`. */
export interface PlacedColumn {
  readonly column: FlowColumn;
  readonly x: number;
  readonly w: number;
  readonly gap: number;
}

interface Placement {
  readonly placed: PlacedColumn[];
  readonly width: number;
}

/**
 * Places the columns from left to right, as far apart as `width` and `EXTRA_GAP_MAX_PX` allow. The returned width is larger if the labels need more
 * room. Waits lose the names of their timers if that brings the last arrow into view.
 */
export function placeColumns(diagram: FlowDiagram, width: number): Placement {
  const fullPlacement = placeWithAir(diagram, width);
  if (fullPlacement.width <= width) return fullPlacement;
  const columns = diagram.columns.map((column) =>
    column.is === 'wait' ? { ...column, lines: column.lines.slice(0, 1) } : column,
  );
  const shortPlacement = placeWithAir({ ...diagram, columns }, width);
  const overflowsWidth = ({ placed }: Placement) =>
    placed.some(({ column, x }) => column.is === 'arrows' && x > width);
  return overflowsWidth(shortPlacement) ? fullPlacement : shortPlacement;
}

function placeWithAir(diagram: FlowDiagram, width: number): Placement {
  for (let extraGapPx = EXTRA_GAP_MAX_PX; ; extraGapPx--) {
    const row = new Row(diagram, extraGapPx);
    if (row.right <= width || extraGapPx === 0)
      return { placed: row.placed, width: Math.max(width, Math.ceil(row.right)) };
  }
}

/** Returns the gaps between lanes that a column's arrows cross, each as the index of the lane above it. */
export function laneGapsCrossed(column: FlowColumn): number[] {
  if (column.is !== 'arrows') return [];
  const endLanes = column.arrows.flatMap(({ from, to }) => [from, to]);
  const top = Math.min(...endLanes);
  return Array.from({ length: Math.max(...endLanes) - top }, (_, i) => top + i);
}

/** Assigns each column its x. A label extends to the right of its column, and a later column that would cross the label is moved past it. */
class Row {
  readonly placed: PlacedColumn[] = [];
  private x = LANE_NAMES_WIDTH_PX;
  /** The x from which the row of step labels is free. `laneFree` and `gapFree` hold the same for each lane, and for the gap below it. */
  private headFree = 0;
  private readonly laneFree = new Map<number | null, number>();
  private readonly gapFree = new Map<number, number>();

  constructor(
    private readonly diagram: FlowDiagram,
    private readonly air: number,
  ) {
    for (const [i, column] of diagram.columns.entries())
      this.placed.push({ column, w: 0, gap: 0, ...this.place(column, i) });
  }

  get right(): number {
    return Math.max(this.x + 16, this.headFree, ...this.laneFree.values(), ...this.gapFree.values()) + 12;
  }

  private place(column: FlowColumn, i: number): Partial<PlacedColumn> & { x: number } {
    const { air } = this;
    switch (column.is) {
      case 'wait': {
        const x = Math.max(this.x + 12, ...this.gapFree.values());
        const w = Math.max(...column.lines.map(labelWidth)) + 10 + air;
        this.x = x + w;
        return { x, w };
      }
      case 'step': {
        const x = Math.max(this.x + 14 + air / 2, this.headFree, this.laneFree.get(column.lane) ?? 0);
        this.headFree = x + INSET_PX.bar + labelWidth(column.words) + 2 * DOT_PX;
        this.x = x + 4;
        return { x };
      }
      case 'role':
        return { x: this.placeRole(column) };
      case 'arrows': {
        const gaps = laneGapsCrossed(column);
        const x = Math.max(this.x + 11 + air, ...gaps.map((gap) => (this.gapFree.get(gap) ?? 0) + air / 2));
        const gap = this.quietest(gaps, i, column.arrows[0]?.to ?? 0);
        this.gapFree.set(gap, x + INSET_PX.label + labelWidth(column.words) + 7);
        this.x = x;
        return { x, gap };
      }
    }
  }

  /**
   * Returns the x at which the bar for a process's role begins: at the protocol step with the same time, if there is one, but after the
   * label of the lane's previous bar.
   */
  private placeRole({ at, lane, words }: FlowColumn & { is: 'role' }): number {
    const step = this.placed.findLast(({ column }) => column.is === 'step' && column.at === at);
    const start = at < this.diagram.from ? LANE_NAMES_WIDTH_PX : (step?.x ?? this.x + 4);
    const x = Math.max(start, this.laneFree.get(lane) ?? 0);
    this.laneFree.set(lane, words === '' ? x : x + INSET_PX.bar + labelWidth(words) + DOT_PX + 4);
    this.x = Math.max(this.x, x);
    return x;
  }

  /**
   * Picks the gap between lanes in which to put an arrow's label: the gap that the next three columns of arrows leave free for longest.
   * Ties go to the gap nearest to the receiver.
   */
  private quietest(gaps: readonly number[], i: number, receiver: number): number {
    const next = this.diagram.columns
      .slice(i + 1)
      .filter(({ is }) => is === 'arrows')
      .slice(0, 3)
      .map(laneGapsCrossed);
    const freeFor = (gap: number) => [...next, [gap]].findIndex((crossed) => crossed.includes(gap));
    const distance = (gap: number) => Math.abs(gap + 0.5 - receiver);
    return gaps.toSorted((a, b) => freeFor(b) - freeFor(a) || distance(a) - distance(b))[0] ?? 0;
  }
}
