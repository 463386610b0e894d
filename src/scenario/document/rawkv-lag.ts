import type { RawKvCdcDelaySources } from '../../model/config.ts';
import { CAUSAL_TS_SETTINGS } from '../../model/settings/causal-ts.ts';
import type { Setting } from '../../model/settings/setting.ts';
import { TICDC_SETTINGS } from '../../model/settings/ticdc.ts';
import { writesRawKeys } from '../workloads/traits.ts';
import type { ScenarioDoc } from './document.ts';

/**
 * Returns which of RawKV's two sources of changefeed lag, cached timestamps and the safe interval, apply to a scenario
 * (docs/protocols/timestamps.md#extra-lag-of-rawkv). Commands are ignored, because adding one to a run must not change its past.
 */
export function rawKvLagSourcesOf(scenario: ScenarioDoc): RawKvCdcDelaySources {
  const hasRawKeys = usesRawKeys(scenario);
  const { causalTs, cdc, ticdc } = scenario.config;
  const wantsCache =
    hasRawKeys ||
    Object.entries(causalTs).some(([name, value]) =>
      isOwn(value, CAUSAL_TS_SETTINGS[name as keyof typeof CAUSAL_TS_SETTINGS]),
    );
  // `checkLeader: 'beforeMinTs'` needs the timestamp cache, since only a cache has a timestamp ready when the quorum answers.
  const cachesTimestamps =
    causalTs.generation === 'hlc' || (causalTs.cache && (wantsCache || cdc.checkLeader === 'beforeMinTs'));
  if (isOwn(ticdc.safeIntervalUs, TICDC_SETTINGS.safeIntervalUs))
    return { cachesTimestamps, safeIntervalFor: 'all' };
  return { cachesTimestamps, safeIntervalFor: hasRawKeys ? 'raw' : 'none' };
}

/**
 * Returns RawKV's two extra sources of changefeed lag: how much older than PD's clock a store's cached timestamps may be, and the safe
 * interval by which a capture lowers a resolved ts.
 */
export function rawKvExtraLagUs(scenario: ScenarioDoc): { cachedUs: number; safeIntervalUs: number } {
  const { cachesTimestamps, safeIntervalFor } = rawKvLagSourcesOf(scenario);
  const { causalTs, ticdc } = scenario.config;
  const aheadUs = causalTs.generation === 'hlc' ? causalTs.hlcRefreshUs : causalTs.allocAheadUs;
  return {
    cachedUs: cachesTimestamps ? aheadUs : 0,
    safeIntervalUs: safeIntervalFor === 'none' ? 0 : ticdc.safeIntervalUs,
  };
}

export function usesRawKeys({ workload, cluster }: ScenarioDoc): boolean {
  return workload.length === 0 ? cluster.tables === undefined : workload.some(writesRawKeys);
}

/** True if the document has set its own value, which is that of neither production nor fast timers. */
function isOwn(value: unknown, { real, watchable }: Setting<unknown>): boolean {
  return value !== real && value !== watchable;
}
