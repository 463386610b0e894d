import { US_PER_MS, US_PER_S } from '../../model/time.ts';
import type { ClusterSpec, ScenarioCommand, WorkloadSpec } from '../document/document.ts';
import { DEFAULT_BANK } from '../workloads/bank.ts';
import { FOUR_ZONES } from './story.ts';

/** What the stories of queues and files have in common: a bank whose changes leave for one other system, and no second cluster. */
export function bankInto(sink: string): Partial<ClusterSpec> {
  return {
    azs: FOUR_ZONES,
    splitKeys: ['t1_r5'],
    captures: [{ az: 'az-1' }, { az: 'az-2' }],
    recovery: null,
    changefeeds: [{ id: 'cf-1', atUs: 0, startKey: '', endKey: '', spans: 1, sink }],
  };
}

/** Whichever capture a seed gives the span to, the first one writes from now on. */
export const A_WRITES: ScenarioCommand = {
  at: 3 * US_PER_S,
  do: 'moveSpan',
  changefeed: 'cf-1',
  key: '',
  to: 'capture-a',
};

export const TRANSFERS: Extract<WorkloadSpec, { kind: 'bank' }> = {
  ...DEFAULT_BANK,
  kind: 'bank',
  id: 'bank',
  threads: 4,
  endAtUs: 7 * US_PER_S,
  thinkUs: 40 * US_PER_MS,
  lockTtlMs: 500,
};
