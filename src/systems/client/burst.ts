import { US_PER_S } from '../../model/time.ts';
import type { ClientBurst } from './msg.ts';
import type { RangesSpec } from './workloads/ranges.ts';

/** The id prefix of a workload that makes a Region hot with a burst of writes. No scenario document can give a workload such an id. */
const ID_PREFIX = 'hot#';
const THREAD_COUNT = 16;

export function isBurst(workload: string): boolean {
  return workload.startsWith(ID_PREFIX);
}

/** Returns the spec of the workload that makes a Region hot. `index` is its position among the client's workloads. */
export function burstSpec(
  { prefix, perSecond, forUs }: ClientBurst,
  index: number,
  nowUs: number,
): RangesSpec {
  return {
    kind: 'ranges',
    id: `${ID_PREFIX}${index}`,
    threads: THREAD_COUNT,
    ranges: [{ from: prefix, puts: 1, gets: 0 }],
    startAtUs: nowUs,
    endAtUs: nowUs + forUs,
    thinkUs: Math.round((THREAD_COUNT * US_PER_S) / perSecond),
    valueBytes: 128,
  };
}
