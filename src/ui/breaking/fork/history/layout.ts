import { rowsOf } from './rows.ts';
import type { Rows } from './rows.ts';
import type { ToldHistory } from './tell-history.ts';
import { tiesOf } from './ties.ts';
import type { Ties } from './ties.ts';

export type HistoryLayout = Rows & Ties;

/** Lays out a history so that no label covers another. */
export function layoutHistory(told: ToldHistory, width: number, room: number): HistoryLayout {
  const rows = rowsOf(told, width, room);
  return { ...rows, ...tiesOf(told, rows, width) };
}
