import type { StatementOf, TranslationsFor } from './statement.ts';

/** Messages that describe a workload. Shares are in percent. */
export type WorkloadSentences = {
  'workload.append': [threads: number, lists: number];
  'workload.bank': [threads: number, accounts: number, transfers: number, sums: number];
  /** Describes a counter workload. `readBack` is 1 if it also reads the written values back. */
  'workload.counter': [threads: number, keys: number, readBack: number];
  'workload.mixed': [threads: number, keys: number, puts: number, deletes: number, gets: number];
  'workload.journal': [threads: number, rows: number];
  'workload.journal-of': [threads: number, rows: number, tables: string];
  'workload.reads': [threads: number, keys: number, accounts: number];
  'workload.ranges': [threads: number, ranges: number];
  'workload.locks': [threads: number, locks: number];
  /** Describes a YCSB workload. `opsPerS` is 0 if operations are sent as fast as they are answered. */
  'workload.ycsb': [mix: YcsbMix, threads: number, records: number, opsPerS: number];
};

export type YcsbMix = 'a' | 'b' | 'c' | 'd' | 'f';
export type WorkloadStatement = StatementOf<WorkloadSentences>;

export const workloadWords: TranslationsFor<WorkloadSentences> = {
  'workload.append': (threads, lists) =>
    `${threads} threads read and append to ${lists} lists in transactions`,
  'workload.bank': (threads, accounts, transfers, sums) =>
    `${threads} threads over ${accounts} accounts: ${transfers}% transfer, ${sums}% sum all accounts`,
  'workload.counter': (threads, keys, readBack) =>
    `${threads} threads × ${keys} keys: put v, put v+1${readBack === 1 ? ', read back' : ''}`,
  'workload.mixed': (threads, keys, puts, deletes, gets) =>
    `${threads} threads over ${keys} keys: ${puts}% put, ${deletes}% delete, ${gets}% get`,
  'workload.journal': (threads, rows) =>
    `${threads} threads insert, update and delete among ${rows} rows of each table`,
  'workload.journal-of': (threads, rows, tables) =>
    `${threads} threads insert, update and delete among ${rows} rows of ${tables}`,
  'workload.reads': (threads, keys, accounts) =>
    `${threads} threads read ${keys} of ${accounts} accounts at a time`,
  'workload.ranges': (threads, ranges) => `${threads} threads put and get in weighted key ranges: ${ranges}`,
  'workload.locks': (threads, locks) =>
    `${threads} threads acquire and release ${locks} ${locks === 1 ? 'lock' : 'locks'} by compare-and-swap`,
  'workload.ycsb': (mix, threads, records, opsPerS) =>
    `YCSB ${mix.toUpperCase()}: ${threads} threads over ${records} records: ${YCSB_MIX_LABELS[mix]}, ${opsPerS === 0 ? 'unthrottled' : `${opsPerS} operations/s`}`,
};

const YCSB_MIX_LABELS: Readonly<Record<YcsbMix, string>> = {
  a: '50% read, 50% update, zipfian',
  b: '95% read, 5% update, zipfian',
  c: '100% read, zipfian',
  d: '95% read, 5% insert, latest',
  f: '50% read, 50% read-modify-write, zipfian',
};
