import { US_PER_MS, US_PER_S } from '../../model/time.ts';
import type { ClusterSpec, WorkloadSpec } from '../document/document.ts';
import { FOUR_ZONES, STORY_CONFIG } from './story.ts';

/** The cluster for stories about change data capture: a capture, a changefeed, and a downstream cluster in a fourth zone. */
export const CDC_CLUSTER: Partial<ClusterSpec> = {
  azs: FOUR_ZONES,
  etcd: { az: 'az-1' },
  captures: [{ az: 'az-1' }],
  recovery: { stores: 1, replicas: 1, az: 'dr' },
  changefeeds: [{ id: 'cf-1', atUs: 0, startKey: '', endKey: '', spans: 1 }],
};

/** Fast timers without the safe interval, so that captures do not mask a store's timestamp errors (migration#196). */
export const CONFIG_WITHOUT_SAFE_INTERVAL = {
  ...STORY_CONFIG,
  ticdc: { ...STORY_CONFIG.ticdc, safeIntervalUs: 0 },
};

/** Returns a workload of puts and deletes over the whole key space, from the start until `endAtUs`. */
export function mixedTraffic(more: Partial<Extract<WorkloadSpec, { kind: 'mixed' }>> = {}): WorkloadSpec {
  return {
    kind: 'mixed',
    id: 'traffic',
    threads: 4,
    keys: 48,
    startAtUs: 0,
    endAtUs: 4 * US_PER_S,
    thinkUs: 40 * US_PER_MS,
    readPercent: 0,
    deletePercent: 30,
    valueBytes: 32,
    ...more,
  };
}
