// @module-tag long

import { describe, expect, test } from 'vitest';
import type { CompareReport } from '../model/figures.ts';
import type { SweepReport } from '../headless/sweep-report.ts';
import type { HuntReport } from './hunt/report.ts';
import { cli } from './testing.ts';

const BARE = ['first-light', '--set', 'commands=[]', '--until', '4s'];
const CUT = 'at=1s fault id=f fault=cut-link from=client-1 to=store-2';
const real = (...argv: string[]) => cli(argv, { real: true });
const lastLines = (text: string, count = 1) => text.trimEnd().split('\n').slice(-count).join('\n');
const firstLine = (text: string) => text.split('\n')[0];

describe('run', () => {
  test('ends with safety, service, delivery and the result', async () => {
    const words = ['first-light', '--set', 'commands=[]', '--until', '15s'];
    const cut = 'at=5s fault id=f fault=cut-link from=client-1 to=store-2';
    const { code, out } = await real('run', ...words, '--do', cut);
    expect([code, lastLines(out, 7)]).toEqual([
      0,
      [
        'safety    28 checks applied to this run, all passed',
        'service   135 writes: 131 acknowledged, 0 failed, 4 still waiting (the oldest 9.9 s)',
        '          writes unavailable for 9.9 s of 15 s, from az-1: Region 2 since 5.081 s, Region 5 since 5.560 s',
        'delivery  cf-1 following, 1.2 s behind, nothing missing',
        'waiting   Writes to Regions 2 and 5 are waiting for a fault to be healed: there is a network partition between client-1 and store-2.',
        '            ← a request to Region 2 ← there is a network partition between client-1 and store-2 (since 5.0 s)',
        'degraded: no invariant was violated, but 4 writes are still waiting',
      ].join('\n'),
    ]);
  });

  test.each([
    [BARE, 0, 'ok: 28 checks passed, every write was acknowledged, cf-1 is keeping up'],
    [
      [...BARE, '--do', CUT],
      1,
      'degraded: no invariant was violated, but 3 writes are still waiting, and 1 thread is stuck',
    ],
    [['rawkv-case-1', '--until', '1s'], 1, 'not checked: the run did not quiesce before it ended'],
  ])('--strict %j exits with %i', async (words, code, last) => {
    const strict = await real('run', ...words, '--strict');
    expect([strict.code, lastLines(strict.out), (await real('run', ...words)).code]).toEqual([code, last, 0]);
  });

  test.each([
    [
      [],
      'ok: 17 checks passed, every write was acknowledged, but reader “nearest” had no response for 6.1 s',
    ],
    [['--until', '9s'], 'but 2 reads are still waiting, and reader “nearest” has had no response for 3.0 s'],
    [['--until', '300ms'], 'no read has completed'],
  ])('ends with the longest gap of its readers: %j', async (flags, words) => {
    expect(lastLines((await real('run', 'reads-zone-cut', ...flags)).out)).toContain(words);
  });

  test('does not say that writes were answered before the first one is', async () => {
    const stalled = [1, 2].flatMap((n) => [
      '--do',
      `at=0s fault id=d${n} fault=stall-disk process=store-${n}`,
    ]);
    const { out } = await real('run', 'first-light', '--until', '300ms', ...stalled);
    expect(lastLines(out)).toContain('no write has been acknowledged yet');
  });
});

describe('compare', () => {
  test('calls an outage worse', async () => {
    const words = ['compare', ...BARE, '--a', '', '--b', `--do '${CUT}'`];
    const { code, out } = await real(...words, '--strict');
    expect([code, firstLine(out)]).toEqual([
      1,
      'b is worse in 3 of 3 pairs of runs: writes unavailable for 3.0 s instead of 0 s',
    ]);
    const report = JSON.parse((await real(...words, '--json')).out) as CompareReport;
    expect([Object.keys(report.a), report.effects.map(({ figure }) => figure)]).toEqual([
      ['flags', 'report'],
      ['withoutService'],
    ]);
  });

  test('does not call a change harmless that had no time to show', async () => {
    const late = ['--until', '3s', '--a', '', '--b', "--do 'at=3s kill process=store-1'"];
    expect(firstLine((await real('compare', 'first-light', ...late)).out)).toMatch(/^too soon to tell/);
  });

  test('does not call chance a difference, nor two outages well', async () => {
    const reroll = ['--a', '', '--b', "--do 'at=2s reroll salt=1'"];
    expect(firstLine((await real('compare', ...BARE, ...reroll)).out)).toMatch(
      /^no difference beyond noise in availability, .* cross-AZ traffic$/,
    );
    expect(firstLine((await real('compare', ...BARE, '--do', CUT, ...reroll)).out)).toMatch(
      /^no difference beyond noise in .*: both are degraded$/,
    );
  });

  test.each([
    [
      ['fr-vs-leader', '--until', '1.5s', '--a', '--set config.replication.mode=leader', '--b', ''],
      /^b is better .* bytes across zones per write/,
    ],
    [
      [
        'ckpt-whole-way',
        '--until',
        '7s',
        '--do',
        'at=3.5s failActor view=rich',
        '--a',
        '--set cluster.streaming.scope=global',
        '--b',
        '--set cluster.streaming.scope=view',
      ],
      /^b is better .*: 1 view of mv restarted instead of 4$/,
    ],
  ])('names the effect of a design: %j', async (words, verdict) => {
    expect(firstLine((await real('compare', ...words)).out)).toMatch(verdict);
  });
});

describe('sweep', () => {
  test('says how many seeds it judged', async () => {
    // Some seeds have written their first syncpoint by the time of the disaster.
    const { code, out } = await real('sweep', 'dr-undo', '--seeds', '0..7', '--do', 'at=3.1s disaster');
    expect([code, lastLines(out)]).toEqual([
      0,
      '8 seeds: 5 checked, 0 failures, 8 with damage; 3 not checked (the recovery was abandoned)',
    ]);
  });

  test('fails when memory stopped every seed; a shard does not, and their merge does', async () => {
    const load = {
      kind: 'mixed',
      id: 'load',
      threads: 4,
      keys: 8,
      thinkUs: '20ms',
      readPercent: 0,
      valueBytes: 1_000_000,
    };
    const cluster = { captures: [{ az: 'az-1' }], changefeeds: [{ id: 'cf-1', sink: 'blackhole://' }] };
    const commands = [{ at: '20s', do: 'kill', process: 'store-1' }];
    const files = {
      'large.json': JSON.stringify({
        v: 1,
        id: 'large',
        cluster,
        workload: [load],
        commands,
        untilUs: '60s',
      }),
    };
    const words = ['sweep', 'large.json', '--seeds', '0..1', '--json'];
    const shards = await Promise.all(
      ['0/2', '1/2'].map((shard) => cli([...words, '--shard', shard], { files })),
    );
    const merged = await cli(['sweep', 'merge', 'all', '--json'], {
      files: { all: shards.map(({ out }) => out).join('') },
    });
    expect([...shards, merged].map(({ code }) => code)).toEqual([0, 0, 1]);
    expect(JSON.parse(merged.out) as SweepReport).toMatchObject({
      ok: false,
      seeds: 2,
      judged: 0,
      failures: [],
    });
    expect((JSON.parse(merged.out) as SweepReport).deeds).toEqual({});
  });

  test('a run that was only short fails nothing; --strict fails on a degraded seed', async () => {
    const words = ['sweep', ...BARE, '--seeds', '0', '--do', CUT];
    expect([(await real(...words)).code, (await real(...words, '--strict')).code]).toEqual([0, 1]);
    expect((await real('sweep', 'first-light', '--until', '0.5s', '--seeds', '0..1')).code).toBe(0);
  });
});

test('a hunt says whether anybody could notice its find', async () => {
  const words = ['--budget', '200000', '--jobs', '1'];
  const { out } = await real('hunt', '--off', 'R-FLUSH-LEADER', ...words);
  expect(out).toContain('No client or downstream was affected: only an internal invariant was violated.');
  const seen = JSON.parse((await real('hunt', '--off', 'R-SORT', ...words, '--json')).out) as HuntReport;
  expect(seen.found?.noticed).toContain('sink-order');
});
