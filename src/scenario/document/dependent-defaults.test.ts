import { expect, test } from 'vitest';
import { DEFAULT_CONFIG, FAST_TIMERS_CONFIG } from './defaults.ts';
import { parseScenario } from './parse.ts';
import { omitDefaults } from './omit-defaults.ts';

test.each([
  [{ keepaliveTimeoutUs: 1_300_000 }, FAST_TIMERS_CONFIG.net],
  [{ keepaliveTimeoutUs: 8_000_000 }, DEFAULT_CONFIG.net],
  [{ keepaliveTimeoutUs: 1_300_000, connectTimeoutUs: 5_000_000 }, FAST_TIMERS_CONFIG.net],
])('the handshakes of %j follow its keepalive, and it is saved as it was written', (net, others) => {
  const written = { v: 2, id: 'old', config: { net } };
  const parsed = parseScenario(written);
  expect(parsed.ok && parsed.value.config.net).toEqual({ ...others, ...net });
  expect(parsed.ok && omitDefaults(parsed.value)).toEqual(written);
});

test.each([
  [{ storeDisconnectedUs: 2_000_000 }, 100_000],
  [{ patrolUs: 100_000 }, 10_000],
  [{ storeDisconnectedUs: 2_000_000, scheduleIntervalUs: 10_000 }, 10_000],
])('with %j, PD’s schedulers get a turn every %i µs, and it is saved as it was written', (pd, us) => {
  const written = { v: 2, id: 'old', config: { pd } };
  const parsed = parseScenario(written);
  expect(parsed.ok && parsed.value.config.pd.scheduleIntervalUs).toBe(us);
  expect(parsed.ok && omitDefaults(parsed.value)).toEqual(written);
});
