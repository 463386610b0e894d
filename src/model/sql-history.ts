import type { Table } from './table-row.ts';

/** How much of a SQL database's history the caller has already seen: the number of transactions, and a digest of them. */
export interface SqlHistoryPosition {
  readonly length: number;
  readonly digest: number;
}

export const SQL_HISTORY_START: SqlHistoryPosition = { length: 0, digest: 0 };

/** What a simulated SQL database has executed. */
export interface SqlHistory extends SqlHistoryPosition {
  /** The index of the first of `txns` in the database's whole history; 0 if the caller's position is from another run or from a later time. */
  readonly from: number;
  /** The tables that the database started with; only the accounts table if absent. */
  readonly tables?: readonly Table[];
  /** The statements of each transaction, in order. */
  readonly txns: readonly (readonly string[])[];
}
