import { US_PER_MS, US_PER_S } from '../../model/time.ts';
import type { ClusterSpec, ScenarioCommand, WorkloadSpec } from '../document/document.ts';
import { FOUR_ZONES, OPTIMISTIC_BANK } from './story.ts';

/** Returns the cluster for stories of queues and files: one changefeed carries a bank to `sink`, and there is no downstream cluster. */
export function bankClusterWithSink(sink: string): Partial<ClusterSpec> {
  return {
    azs: FOUR_ZONES,
    splitKeys: ['t1_r5'],
    captures: [{ az: 'az-1' }, { az: 'az-2' }],
    recovery: null,
    changefeeds: [{ id: 'cf-1', atUs: 0, startKey: '', endKey: '', spans: 1, sink }],
  };
}

/** Moves the span to capture A, so that A writes from then on, whichever capture a seed gave the span to. */
export const MOVE_SPAN_TO_CAPTURE_A: ScenarioCommand = {
  at: 3 * US_PER_S,
  do: 'moveSpan',
  changefeed: 'cf-1',
  key: '',
  to: 'capture-a',
};

export const TRANSFER_WORKLOAD: Extract<WorkloadSpec, { kind: 'bank' }> = {
  ...OPTIMISTIC_BANK,
  kind: 'bank',
  id: 'bank',
  threads: 4,
  endAtUs: 7 * US_PER_S,
  thinkUs: 40 * US_PER_MS,
  lockTtlMs: 500,
};
