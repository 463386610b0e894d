import { rowsOf } from './rows.ts';
import type { Rows } from './rows.ts';
import type { LabelledHistory } from './tell-history.ts';
import { connectorsOf } from './ties.ts';
import type { Connectors } from './ties.ts';

export type HistoryLayout = Rows & Connectors;

/** Lays out a history so that no label covers another. */
export function layoutHistory(told: LabelledHistory, width: number, room: number): HistoryLayout {
  const rows = rowsOf(told, width, room);
  return { ...rows, ...connectorsOf(told, rows, width) };
}
