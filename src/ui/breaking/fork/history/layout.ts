import { rowsOf } from './rows.ts';
import type { Rows } from './rows.ts';
import type { LabelledHistory } from './labels.ts';
import { connectorsOf } from './connectors.ts';
import type { Connectors } from './connectors.ts';

export type HistoryLayout = Rows & Connectors;

/** Lays out the diagram of a race so that no label covers another. */
export function layoutHistory(told: LabelledHistory, width: number, room: number): HistoryLayout {
  const rows = rowsOf(told, width, room);
  return { ...rows, ...connectorsOf(told, rows, width) };
}
