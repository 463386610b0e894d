// @module-tag long

import { expect, test } from 'vitest';
import type { Report } from '../../src/model/report.ts';
import { orThrow } from '../../src/model/arguments.ts';
import { buildPointFigures } from '../../src/model/trade-off.ts';
import { vary } from '../../src/package/commands.ts';
import { splitWords } from '../../src/scenario/document/variant.ts';
import { TRADE_OFF_DIAL_IDS } from '../../src/scenario/trade-off/dials.ts';
import { linkNameOfChartPoint } from '../../src/scenario/trade-off/plan.ts';
import type { VaryReport } from '../../src/scenario/trade-off/report.ts';
import { cli } from '../../src/cli/testing.ts';

const run = (line: string) => cli(orThrow(splitWords(line)), { real: true });
const pointsOf = async (line: string) =>
  (JSON.parse((await run(`vary ${line} --json`)).out) as VaryReport).points;
const SMALL = 'fr-vs-leader --until 0.7s --over workload.valueBytes=100,1000';

test('the command and the package give the same points, by value and then by line', async () => {
  const points = await pointsOf(SMALL);
  expect(points.map(linkNameOfChartPoint)).toEqual(['own:100', 'baseline:100', 'own:1000', 'baseline:1000']);
  expect(
    orThrow(await vary('fr-vs-leader', { until: '0.7s', over: ['workload.valueBytes=100,1000'] })).points,
  ).toEqual(points);
  const [head, first] = (await run(`vary ${SMALL} --csv`)).out.split('\n');
  expect(head).toMatch(/^value,line,status,opsPerS,.*,wholeAfterMs,why,link$/);
  expect(first).toContain(`,,${points[0]?.figures.crossZoneBytes},`);
});

test.each([
  SMALL,
  "one-write --do 'at=1s continueRun' --until 20s --over config.raft.electionTicks=10,30",
  ...TRADE_OFF_DIAL_IDS.map((id) => `${id} @full`),
])('each link replays to its fingerprint: %s', { timeout: 240_000 }, async (line) => {
  for (const { link, fingerprint } of await pointsOf(line.replace(' @full', '')))
    expect(JSON.parse((await run(`run ${link} --json`)).out)).toMatchObject({ fingerprint });
});

test('a recovery that found no syncpoint has no figures', async () => {
  const [fine, , none] = await pointsOf('dr-undo --over cluster.changefeeds.0.syncpointIntervalUs=2s,5s');
  expect(fine).toMatchObject({ status: 'ok', why: null, figures: { rpoMs: 5_900 - 4_000 } });
  expect(none).toMatchObject({
    status: 'unjudged',
    why: expect.stringContaining('syncpoint'),
    figures: buildPointFigures(() => null),
  });
});

test('a run that ends in an outage has only lower bounds, and the run without the command is beside it', async () => {
  const [, , stuck, without] = await pointsOf(
    "a-store-dies --until 3.7s --do 'at=1s kill process=store-1' --over config.raft.electionTicks=10,200",
  );
  expect(stuck).toMatchObject({
    status: 'unfinished',
    why: expect.stringContaining('store'),
    figures: { writeP99Ms: null },
  });
  expect(stuck?.figures.withoutServiceMs).toBeGreaterThan(2_000);
  expect(without).toMatchObject({ line: 'baseline', status: 'ok', figures: { withoutServiceMs: 0 } });
});

test('a broken point exits with 1, and a flat line is called so', async () => {
  const { code, out } = await run(
    "vary ack-before-disk --over config.ticdc.sessionTtlUs=3s,5s --against '--off R-ACK-AFTER-PERSIST'",
  );
  expect(out).toMatch(/3s +baseline +— +— +broken +An invariant was violated: /);
  expect(out).toContain('line own: These runs are identical');
  expect(code).toBe(1);
});

test.each([
  [
    'sql-sink --set workload.0.endAtUs=1s --set commands=[] --over config.ticdc.sinkWorkers=1,4',
    /These runs are identical/,
  ],
  ['one-write --over config.net.crossAzUs=1ms,2ms', /another metric. \w+P50Ms ranges from/],
  ['one-write --over seed=1,2 --figures rpoMs,worstLagMs', /Neither metric was measured/],
  ['one-write --over config.disk.fsyncUs=500us,520us', /withoutServiceMs .*, but one seed cannot/],
  ['ycsb-a --until 0.1s --over workload.threads=1,2', /targetOpsPerS throttles/],
])('vary %s says why its line is flat', async (line, words) => {
  expect((await run(`vary ${line}`)).out).toMatch(words);
});

test.each([
  ['dr-redo --over cluster.changefeeds.0.redo.flushUs=2s,60s', 'The recovery point'],
  ['a-store-dies --until 3s --over config.cdc.minTsIntervalUs=0.2s,60s', 'The checkpoint of cf-1'],
  ['ckpt-whole-way --until 5s --over cluster.streaming.barrierIntervalUs=1s,60s', 'The checkpoint of'],
])('a period that is longer than the run is not measured: %s', async (line, subject) => {
  const [short, long] = (await pointsOf(line)).filter((point) => point.line === 'own');
  expect(short?.status).toBe('ok');
  expect(long).toMatchObject({
    status: 'unfinished',
    why: expect.stringMatching(`^${subject}.* did not complete one period`),
    figures: { medianAtRiskMs: null, medianLagMs: null, rpoMs: null, writeP50Ms: expect.any(Number) },
  });
});

test('a point whose check gave up stays unjudged, and keeps its figures', async () => {
  const [few, many] = await pointsOf(
    'ycsb-a --until 0.7s --over workload.threads=16,200 --over workload.targetOpsPerS=0 --over stopWhenDrained=false --over cluster.changefeeds=[]',
  );
  expect(many).toMatchObject({ status: 'unjudged', why: expect.stringContaining('linearizability gave up') });
  expect(many?.figures.opsPerS).toBeGreaterThan(5 * (few?.figures.opsPerS ?? Infinity));
});

test.each([
  ['config.net.crossAzUs=1,2,5ms', '1us | 2us | 5ms'],
  ['config.net.crossAzUs=0,5ms, 2ms', '0 | 5ms | 2ms'],
  ['workload.valueBytes=256, 16,384', '256 | 16 | 384'],
])('the list %s gets a warning', async (list, read) => {
  const { err, out } = await run(`vary fr-vs-leader --until 10ms --over '${list}' --json`);
  expect(err).toContain(`read as ${read}.`);
  expect(JSON.parse(out)).toMatchObject({ warnings: [expect.stringContaining(read)] });
});

test('a default that does not apply says so', async () => {
  const points = await pointsOf('sql-sink --until 0.1s --over config.ticdc.safeIntervalUs=2s,3s');
  expect(points.map(({ why }) => why?.includes('is a default') ?? false)).toEqual([false, true]);
});

test('a formula stays text in CSV', async () => {
  expect((await run('vary one-write --until 0.1s --over title==1+1,b --csv')).out).toContain("\n'=1+1,own,");
});

test.each([
  ['one-write', 'one-write has no preset trade-off'],
  ['ycsb-a --timers production', 'no preset trade-off with different timeouts'],
  ['ycsb-a --over workload.thread=1,2', 'did you mean'],
  ['ycsb-a --over workload.threads=1,many', 'workload.threads=many'],
  ['ycsb-a --over workload.threads=1', 'expected 2 to 12 values, got 1'],
  ['ycsb-a --over seed=1,2,3,4,5,6,7,8,9,10,11,12,13', 'got 13'],
  ['ycsb-a --over config.ticdc.sessionTtlUs=1s,1000ms', '1000ms is the same as 1s'],
  ['ycsb-a --over workload.threads=1,2 --over seed=1,2,3', '--over seed: expected 2 values'],
  ['ycsb-a --figures worstLag,rpoMs', 'no metric "worstLag"'],
  ["ycsb-a --against '--off R-NONE'", '--against: --off R-NONE'],
  ['ycsb-a --over cdc.min-ts-interval=1s,2s', 'did you mean config.cdc.minTsIntervalUs?'],
  ['ycsb-a --set seed=2 --set cdc.min-ts-interval=1s', 'did you mean config.cdc.minTsIntervalUs?'],
  ['ycsb-a --over net.crossAzUs=1ms,2ms', 'did you mean config.net.crossAzUs?'],
  ['dr-redo --over consistent.flush-interval=1s,2s', 'did you mean cluster.changefeeds.0.redo.flushUs?'],
  ['sql-sink --over worker-count=1,2', 'did you mean cluster.changefeeds.0.sink.worker-count?'],
  ['sql-sink --over cluster.changefeeds.sink.workers=1,2', 'no parameter "workers"; a mysql sink has'],
  ['sql-sink --over cluster.changefeeds.sink.worker-count=0,2', 'must be greater than 0'],
  ['storage-sink --over cluster.changefeeds.sink.flush-interval=3,4', 'expected a duration'],
  [
    'ycsb-a --over config.raft.electionTicks=5,10 --over config.raft.leaderLeaseUs=0.9s',
    'leaderLeaseUs: expected',
  ],
  ['ycsb-a --json --csv', 'not both'],
])('vary %s is refused in one line', async (line, error) => {
  const { code, err, out } = await run(`vary ${line}`);
  expect({ code, out, lines: err.trimEnd().split('\n') }).toEqual({
    code: 2,
    out: '',
    lines: [expect.stringContaining(error)],
  });
});

test('a point that is behind shows its lag, although the usual figures lack it', async () => {
  const far = {
    v: 1,
    id: 'far',
    seed: 1,
    untilUs: '20s',
    cluster: {
      stores: [{ az: 'az-1' }],
      replicas: 1,
      captures: [{ az: 'az-1' }],
      recovery: { az: 'az-2' },
      changefeeds: [{ id: 'cf-1', sink: 'tikv://r-pd-1:2379/' }],
    },
    config: { net: { crossClusterUs: '100ms' } },
    workload: [{ kind: 'mixed', id: 'app', threads: 1, thinkUs: '50ms', readPercent: 0, deletePercent: 50 }],
  };
  const { out } = await cli(['vary', 'far.json', '--over', 'config.ticdc.sinkWorkers=1,8'], {
    real: true,
    files: { 'far.json': JSON.stringify(far) },
  });
  expect(out).toMatch(/medianLagMs +worstLagMs +status/);
  expect(out).toMatch(/^1 .* ≥ \d+ +unfinished/m);
});

test('a curve over an ignored parameter says so, and does not blame the seed', async () => {
  const over = (name: string) =>
    run(
      `vary sql-sink --until 1.5s --over 'cluster.changefeeds.0.sink=mysql://db/?${name}=1,mysql://db/?${name}=16'`,
    );
  const { out, err } = await over('workers');
  expect(err.match(/not modeled, and so ignored: workers/g)).toHaveLength(1);
  expect(out).toMatch(/on one seed\nThe simulated sink ignores workers/);
  expect((await over('worker-count')).out).not.toContain('ignores');
});

test('a scenario with readers plots their latency by default, without the reads of its bank', async () => {
  const line = 'reads-follower-waits';
  const { reads, latency } = JSON.parse((await run(`run ${line} --json`)).out) as Report;
  const [own] = await pointsOf(`${line} --over seed=1,2`);
  const medians = (reads ?? []).map((reader) => reader.latency?.p50Ms ?? 0);
  expect(own?.figures.readP50Ms).toBeGreaterThanOrEqual(Math.min(...medians));
  expect(own?.figures.readP50Ms).toBeLessThanOrEqual(Math.max(...medians));
  expect(own?.figures.readP50Ms).not.toBe(latency.read?.p50Ms);
  expect((await run(`vary ${line} --over seed=1,2`)).out).toContain('readP50Ms');
});
