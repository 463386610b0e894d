// @module-tag long

import { spawnSync } from 'node:child_process';
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { env } from 'node:process';
import { afterAll, describe, expect, test } from 'vitest';
import { ALERT_RULES } from './alert-rules.ts';
import { AlertEvaluator, SCRAPE_INTERVAL_S } from './alerts.ts';
import { METRIC_FAMILIES, labelsText, type FamilyName, type Sample, type Scrape } from './families.ts';
import { openMetrics } from './openmetrics.ts';

/** True if `promtool` is missing. `.ci/run` installs it, and sets `NEEDS_PROGRAMS` so that nothing is skipped. */
const absent = spawnSync('promtool', ['--version']).error !== undefined;
const skipped = absent && env['NEEDS_PROGRAMS'] === undefined;

const SCRAPES = 400;
const CAPTURE = { instance: 'capture-a' };
const OTHER_CAPTURE = { instance: 'capture-b' };
const CHANGEFEED = { ...CAPTURE, namespace: 'default', changefeed: 'cf-1' };
const STORE = { instance: 'store-1' };
const OTHER_STORE = { instance: 'store-2' };

/** The values that each series may take. A value stays for minutes, so that rules hold for long enough, and now and then a scrape has none. */
const SERIES: readonly (readonly [FamilyName, Sample['labels'], readonly (number | 'rises')[]])[] = [
  ['ticdc_owner_ownership_counter', CAPTURE, ['rises', 0]],
  ['ticdc_owner_ownership_counter', OTHER_CAPTURE, ['rises', 0, 0]],
  ['ticdc_owner_status', CHANGEFEED, [0, 1, 2]],
  ['ticdc_owner_checkpoint_ts_lag', CHANGEFEED, [3, 700, 600]],
  ['ticdc_owner_resolved_ts_lag', CHANGEFEED, [3, 301]],
  ['ticdc_sink_execution_error', CHANGEFEED, [0, 'rises']],
  ['ticdc_processor_exit_with_error_count', CHANGEFEED, [0, 'rises']],
  ['tikv_cdc_min_resolved_ts', STORE, ['rises', 7]],
  ['tikv_cdc_min_resolved_ts', OTHER_STORE, ['rises', 7]],
  ['tikv_cdc_region_resolve_status', { ...STORE, status: 'resolved' }, [2]],
  ['tikv_cdc_captured_region_total', STORE, [2, 2, 0]],
  ['tikv_cdc_region_resolve_status', { ...OTHER_STORE, status: 'resolved' }, [2, 0]],
  ['tikv_cdc_region_resolve_status', { ...OTHER_STORE, status: 'unresolved' }, [1]],
  ['tikv_cdc_captured_region_total', OTHER_STORE, [2]],
];

/** A seeded random generator (mulberry32). */
function randomFrom(seed: number): (below: number) => number {
  let state = seed;
  return (below) => {
    state = (state + 0x6d2b79f5) | 0;
    let mixed = Math.imul(state ^ (state >>> 15), 1 | state);
    mixed = (mixed + Math.imul(mixed ^ (mixed >>> 7), 61 | mixed)) ^ mixed;
    return ((mixed ^ (mixed >>> 14)) >>> 0) % below;
  };
}

function walk(seed: number): readonly Scrape[] {
  const random = randomFrom(seed);
  const kinds = SERIES.map(() => 0);
  const values = SERIES.map(() => 0);
  return Array.from({ length: SCRAPES }, (_, i) => {
    const samples = SERIES.flatMap(([name, labels, allowed], k): Sample[] => {
      if (random(25) === 0) kinds[k] = random(allowed.length + 1);
      const wanted = allowed[kinds[k] ?? 0];
      if (wanted === undefined) return [];
      const value = wanted === 'rises' ? (values[k] ?? 0) + SCRAPE_INTERVAL_S : wanted;
      values[k] = value;
      return [{ name, labels, value }];
    });
    return { at: i * SCRAPE_INTERVAL_S * 1_000_000, samples };
  });
}

/** Formats the series as input for `promtool test rules`. A missing series ends at once, as with a server that does not answer. */
function inputSeries(scrapes: readonly Scrape[]) {
  return SERIES.map(([name, labels]) => {
    const series = labelsText(labels);
    let there = false;
    const values = scrapes.map(({ samples }) => {
      const sample = samples.find((one) => one.name === name && labelsText(one.labels) === series);
      const gap = there ? 'stale' : '_';
      const word = sample === undefined ? gap : String(sample.value);
      there = sample !== undefined;
      return word;
    });
    return { series: `${name}${series}`, values: values.join(' ') };
  });
}

describe.skipIf(skipped)('Prometheus (skipped without Debian’s prometheus)', () => {
  const folder = mkdtempSync(join(tmpdir(), 'raftide-alerts-'));
  afterAll(() => rmSync(folder, { recursive: true }));

  function promtool(...args: readonly string[]): void {
    const { status, stdout, stderr } = spawnSync('promtool', args, { cwd: folder, encoding: 'utf8' });
    expect(`${stdout}${stderr}`.slice(0, 2_000), args.join(' ')).not.toMatch(/FAILED|error/i);
    expect(status).toBe(0);
  }

  test.each([1, 2, 3])('fires the same alerts at the same times, values %i', (seed) => {
    const scrapes = walk(seed);
    const alerts = new AlertEvaluator(1);
    const fired = new Set<string>();
    const expected = scrapes.flatMap((scrape, i) => {
      alerts.read(scrape);
      for (const { alert } of alerts.firing) fired.add(alert);
      return ALERT_RULES.map(({ alert }) => ({
        eval_time: `${i * SCRAPE_INTERVAL_S}s`,
        alertname: alert,
        exp_alerts: alerts.firing
          .filter((row) => row.alert === alert)
          .map(({ series }) => ({
            exp_labels: Object.fromEntries(
              [...series.matchAll(/(\w+)="([^"]*)"/g)].map(([, name, value]) => [name, value]),
            ),
          })),
      }));
    });
    expect(fired.size).toBeGreaterThan(6);
    const rules = ALERT_RULES.map(({ alert, expr, forS }) => ({ alert, expr, for: `${forS}s` }));
    // Write JSON, which is valid YAML.
    writeFileSync(join(folder, 'rules.yml'), JSON.stringify({ groups: [{ name: 'ticdc', rules }] }));
    const interval = `${SCRAPE_INTERVAL_S}s`;
    const one = { interval, input_series: inputSeries(scrapes), alert_rule_test: expected };
    writeFileSync(
      join(folder, 'test.yml'),
      JSON.stringify({ rule_files: ['rules.yml'], evaluation_interval: interval, tests: [one] }),
    );
    promtool('test', 'rules', 'test.yml');
  });

  test('understands every query of the dashboard, and each asks for something there is', () => {
    const dashboard = readFileSync('docs/grafana-dashboard.json', 'utf8');
    const queries = [...dashboard.matchAll(/"expr": "(.*)"/g)].map(([, expr]) => expr ?? '');
    expect(queries.length).toBeGreaterThan(8);
    for (const query of queries)
      for (const [name] of query.matchAll(/(pd|ticdc|tikv)_\w+/g))
        expect(METRIC_FAMILIES).toHaveProperty(name);
    const rules = queries.map((expr, i) => ({ record: `query:${i}`, expr }));
    writeFileSync(join(folder, 'queries.yml'), JSON.stringify({ groups: [{ name: 'panels', rules }] }));
    promtool('check', 'rules', 'queries.yml');
  });

  test('takes the metrics of a run, each with its time', () => {
    writeFileSync(join(folder, 'metrics'), openMetrics(walk(4), true));
    promtool('tsdb', 'create-blocks-from', 'openmetrics', 'metrics', 'blocks');
    expect(readdirSync(join(folder, 'blocks')).length).toBeGreaterThan(0);
  });
});
