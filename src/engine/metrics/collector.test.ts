// @module-tag long

import { expect, test } from 'vitest';
import { US_PER_S } from '../../model/time.ts';
import type { Engine } from '../api.ts';
import { engineOf, storyOf } from '../testing.ts';
import { labelsText } from './families.ts';

function played(story: string, seconds: number): Engine {
  const engine = engineOf(storyOf(story, { commands: [] }), false);
  engine.advance(seconds * US_PER_S);
  return engine;
}

function seriesOf(engine: Engine): Map<string, number> {
  return new Map(
    engine.scrape().samples.map(({ name, labels, value }) => [name + labelsText(labels), value]),
  );
}

test('a changefeed of raw keys has the names of TiKV-CDC beside those of TiCDC', () => {
  const series = seriesOf(played('first-light', 2));
  const lag = series.get('tikv_cdc_owner_checkpoint_ts_lag{instance="capture-a",changefeed="cf-1"}');
  expect(lag).toBeGreaterThan(0);
  expect(
    series.get('ticdc_owner_checkpoint_ts_lag{instance="capture-a",namespace="default",changefeed="cf-1"}'),
  ).toBe(lag);
  const labels = 'instance="capture-a",changefeed="cf-1",capture="capture-a"';
  expect(series.get(`tikv_cdc_processor_checkpoint_ts_lag{${labels}}`)).toBeLessThanOrEqual(lag ?? 0);
  expect(series.get(`tikv_cdc_sink_txn_batch_size_sum{${labels},type="TiKV"}`)).toBeGreaterThan(0);
});

test('a changefeed of tables has only those of TiCDC', () => {
  const names = [...seriesOf(played('sql-sink', 2)).keys()];
  expect(names.filter((name) => /^tikv_cdc_(owner|processor|sink)/.test(name))).toEqual([]);
  expect(names).toContainEqual(expect.stringMatching(/^ticdc_sink_batch_row_count_sum.*type="TxnSink"/));
});

test('a Region is unresolved from its subscription until its first resolved ts', () => {
  const engine = played('first-light', 0);
  const count = (status: string) =>
    engine
      .scrape()
      .samples.reduce((sum, each) => sum + (each.labels['status'] === status ? each.value : 0), 0);
  while (count('unresolved') === 0 && engine.at < US_PER_S) engine.advance(engine.at + 1_000);
  expect([count('resolved'), count('unresolved') > 0]).toEqual([0, true]);
  engine.advance(2 * US_PER_S);
  expect([count('resolved') > 0, count('unresolved')]).toEqual([true, 0]);
});
