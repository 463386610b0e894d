import { layoutLaneRows } from './rows.ts';
import type { LaneRowsLayout } from './rows.ts';
import type { LabelledRaceHistory } from './labels.ts';
import { layoutLaneConnectors } from './connectors.ts';
import type { LaneConnectors } from './connectors.ts';

export type HistoryLayout = LaneRowsLayout & LaneConnectors;

/** Lays out the diagram of a race so that no label covers another. */
export function layoutHistory(history: LabelledRaceHistory, width: number, room: number): HistoryLayout {
  const rows = layoutLaneRows(history, width, room);
  return { ...rows, ...layoutLaneConnectors(history, rows, width) };
}
