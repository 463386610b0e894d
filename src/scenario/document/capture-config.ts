import type { SystemConfig } from '../../model/config.ts';
import { US_PER_S } from '../../model/time.ts';
import { FAST_TIMERS_SPEEDUP } from '../../model/timers.ts';
import type { ScenarioDoc } from './document.ts';
import { usesRawKeys } from './rawkv-lag.ts';
import { timersInUseOf } from './timers.ts';

/** TiCDC's minimum wait after a capture's lease has ended (tiflow: pkg/orchestrator/reactor_state.go, defaultCaptureRemoveTTL). */
const REMOVE_TTL_MIN_US = 5 * US_PER_S;

/**
 * Returns the settings for a scenario's captures. Captures that replicate tables model TiCDC, which waits some extra time after a lost
 * capture's lease has expired.
 */
export function captureConfig(scenario: ScenarioDoc): SystemConfig {
  const { config } = scenario;
  const { ticdc } = config;
  if (ticdc.captureRemoveTtlUs !== 0 || usesRawKeys(scenario)) return config;
  const timerSpeedup = timersInUseOf(scenario).timers === 'real' ? 1 : FAST_TIMERS_SPEEDUP;
  const captureRemoveTtlUs = Math.ceil(Math.max(ticdc.sessionTtlUs / 2, REMOVE_TTL_MIN_US) / timerSpeedup);
  return { ...config, ticdc: { ...ticdc, captureRemoveTtlUs } };
}
