import { US_PER_MS } from '../../model/time.ts';
import type { ScenarioDoc } from '../document/document.ts';
import type { WorkloadSpec } from './index.ts';
import type { ReadsWorkload } from './reads.ts';

/** Chooses the workloads of a run that continues past its end. */

const LIGHT = { id: 'light', threads: 4, startAtUs: 0, endAtUs: 0, thinkUs: 100 * US_PER_MS };

/**
 * Returns the ids of the workloads that go on when a run is continued past its end. A write workload that lasts less than half as long as
 * the longest counts as a one-off burst, and does not go on.
 */
export function steadyWorkloadsOf(scenario: ScenarioDoc): string[] {
  const writers = scenario.workload.filter((spec) => !onlyReads(spec));
  const longestUs = Math.max(...writers.map(lengthUs));
  return [
    ...writers.filter((spec) => 2 * lengthUs(spec) >= longestUs),
    ...scenario.workload.filter(onlyReads),
  ].map(({ id }) => id);
}

function onlyReads(spec: WorkloadSpec): boolean {
  return (
    spec.kind === 'reads' ||
    (spec.kind === 'mixed' && spec.readPercent === 100) ||
    (spec.kind === 'bank' && spec.sumPercent === 100)
  );
}

function lengthUs(spec: WorkloadSpec): number {
  return 'endAtUs' in spec && spec.endAtUs > 0 ? spec.endAtUs - spec.startAtUs : Infinity;
}

/**
 * Returns the light workload for a document without one: rows if it has tables, otherwise raw keys in each initial Region. Null if it has a
 * workload.
 */
export function fallbackWorkloadOf({
  workload,
  cluster,
}: ScenarioDoc): Exclude<WorkloadSpec, ReadsWorkload> | null {
  if (workload.length > 0) return null;
  if (cluster.tables !== undefined)
    return {
      ...LIGHT,
      kind: 'journal',
      rows: 100,
      deletePercent: 10,
      reloadUs: 500 * US_PER_MS,
      lockTtlMs: 3_000,
      asyncCommit: false,
      onePc: false,
      mode: 'optimistic',
    };
  const first = (cluster.splitKeys[0] ?? 'b') >= 'b' ? 'a' : '';
  const ranges = [first, ...cluster.splitKeys].map((from) => ({ from, puts: 1, gets: 0 }));
  return { ...LIGHT, kind: 'ranges', ranges, valueBytes: 32 };
}
