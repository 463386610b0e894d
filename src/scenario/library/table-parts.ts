import { US_PER_MS, US_PER_S } from '../../model/time.ts';
import type { ClusterSpec, ScenarioCommand, WorkloadSpec } from '../document/document.ts';
import { bankClusterWithSink, TRANSFER_WORKLOAD } from './queue-parts.ts';
import { OPTIMISTIC_JOURNAL } from './story.ts';

/**
 * Returns a cluster with the accounts, the journal and the DDL job table each in its own Region, and a changefeed of all tables into
 * `sink`.
 */
export function tablesClusterWithSink(sink: string, journalRows = 0): Partial<ClusterSpec> {
  return {
    ...bankClusterWithSink(sink),
    splitKeys: ['t3_r0', 't998_r0'],
    tables: [{ name: 'journal', ...(journalRows === 0 ? {} : { rows: journalRows }) }],
    changefeeds: [{ id: 'cf-1', atUs: 0, startKey: 't1_r0', endKey: '', spans: 1, sink }],
  };
}

/** Returns two workloads: transfers between accounts, and inserts, updates and deletes in the journal. */
export function bankAndJournal(endAtS: number, thinkMs = 80): readonly WorkloadSpec[] {
  const endAtUs = endAtS * US_PER_S;
  return [
    { ...TRANSFER_WORKLOAD, threads: 2, thinkUs: thinkMs * US_PER_MS, sumPercent: 5, endAtUs },
    {
      ...OPTIMISTIC_JOURNAL,
      kind: 'journal',
      id: 'journal',
      rows: 12,
      thinkUs: thinkMs * US_PER_MS,
      endAtUs,
    },
  ];
}

/**
 * Commands that make capture-a an owner that writes no rows, so that faults on its links affect only schema changes. capture-b registers
 * first, and so also gets each new table.
 */
export const OWNER_WITHOUT_SPANS: readonly ScenarioCommand[] = [
  { at: 0, do: 'kill', process: 'capture-a' },
  { at: 100 * US_PER_MS, do: 'restart', process: 'capture-a' },
  { at: 200 * US_PER_MS, do: 'resignOwner' },
  ...['t1_r0', 't3_r0'].map(
    (key) => ({ at: 1_500 * US_PER_MS, do: 'moveSpan', changefeed: 'cf-1', key, to: 'capture-b' }) as const,
  ),
];

/** Returns the first fields of a `ddl` command at `ms` milliseconds. */
export function ddlAt(ms: number) {
  return { at: ms * US_PER_MS, do: 'ddl' } as const;
}
