import { expect, test } from 'vitest';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import type { ChangefeedSpec } from '../../systems/ticdc/msg.ts';
import { checkpointLagLimitUs, regionLagLimitUs, spanLagLimitUs } from './lateness.ts';
import { tinyScenario } from './testing.ts';

const { config, ...TINY } = tinyScenario();
const TICKS = { ownerTickUs: 20, heartbeatUs: 30, processorTickUs: 1, sorterFlushUs: 200, sinkTickUs: 300 };
const ROUND_US = 10_000;
const RAW: ScenarioDoc = {
  ...TINY,
  waitsUs: 1_000,
  config: {
    ...config,
    causalTs: { ...config.causalTs, allocAheadUs: 100_000 },
    ticdc: { ...config.ticdc, ...TICKS, safeIntervalUs: 400_000 },
  },
};
/**
 * A progress report takes a tick of the owner, a heartbeat and a tick of the processor. Writing a row takes a sorter flush, a tick of the
 * sink and a write.
 */
const [REPORT_US, WRITE_US] = [20 + 30 + 1, 200 + 300 + 1_000];

test('a Region may be behind by its cached timestamps, two rounds and two writes, and a span by the safe interval more', () => {
  expect([regionLagLimitUs(RAW, ROUND_US), spanLagLimitUs(RAW, ROUND_US)]).toEqual([122_000, 522_000]);
});

test('a checkpoint also waits for its rows to be written and reported', () => {
  expect(checkpointLagLimitUs(RAW, ROUND_US, null)).toBe(522_000 + WRITE_US + REPORT_US);
});

test('tables, files, a redo log and syncpoints each add their own delay', () => {
  const added = (spec: object, scenario = RAW) =>
    checkpointLagLimitUs(scenario, ROUND_US, spec as ChangefeedSpec) -
    checkpointLagLimitUs(RAW, ROUND_US, null);
  expect(added({}, { ...RAW, cluster: { ...RAW.cluster, tables: [] } })).toBe(REPORT_US);
  expect(added({ sink: 's3://bucket/a?protocol=csv&flush-interval=2s' })).toBe(2_000_000);
  expect(added({ redo: { flushUs: 7_000, metaFlushUs: 600 } })).toBe(7_600 + 2 * REPORT_US);
  expect(added({ syncpointIntervalUs: 9_000_000 })).toBe(WRITE_US + 2 * REPORT_US);
});
