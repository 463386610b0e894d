// @module-tag long

import { expect, test } from 'vitest';
import type { LayoutsReport } from '../headless/layouts.ts';
import { cli } from './testing.ts';

const SMALL = ['layouts', 'three-zones', '--seeds', '1', '--load', 'raw', '--only', 'city:a'];

test('an outage is an answer', async () => {
  const { code, out } = await cli([...SMALL, '--json']);
  const report = JSON.parse(out) as LayoutsReport;
  expect(code).toBe(0);
  expect(report.layouts).toMatchObject([
    {
      id: 'three-zones',
      copies: 3,
      failures: [{ id: 'city:a', needsPerson: true, withoutServiceMs: null, writeMsAfter: null, step: null }],
    },
  ]);
  expect(Object.keys(report.layouts[0]?.atRest.writeMs ?? {})).toEqual(['a1', 'a2', 'a3']);
});

test('the text says that a stop has no end', async () => {
  expect((await cli(SMALL)).out).toMatch(
    /^city:a +a1 +not recovered +\d+ +- +6 of 6 +an operator must rebuild the cluster/m,
  );
});

test.each([
  [['three-zone'], 'did you mean three-zones'],
  [['three-zones', '--only', 'capture'], '--only: no failure "capture" in these topologies'],
  [['--load', 'sql'], '--load: expected txn or raw'],
  [['--seeds', '1..999'], '--seeds: expected at most 200'],
  [['both-directions'], 'both-directions cannot be run: both of its clusters accept writes'],
])('bad input gets one line: %j', async (words, line) => {
  const { code, err } = await cli(['layouts', ...words]);
  expect([code, err]).toEqual([2, expect.stringContaining(line)]);
});
