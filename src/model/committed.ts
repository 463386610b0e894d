import type { Table } from './table-row.ts';

/** How far somebody has followed a database: so many transactions, which were these. */
export interface Followed {
  readonly length: number;
  readonly digest: number;
}

export const NOTHING_FOLLOWED: Followed = { length: 0, digest: 0 };

/** What a simulated SQL database has executed. */
export interface Committed extends Followed {
  /** The first of `txns`; 0 where the one who asked has followed another run, or comes from later. */
  readonly from: number;
  /** Those that it began with. Absent: the accounts. */
  readonly tables?: readonly Table[];
  /** The statements of each transaction, in order. */
  readonly txns: readonly (readonly string[])[];
}
