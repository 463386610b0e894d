// @module-tag long

import { expect, test } from 'vitest';
import { layouts } from './index.ts';

test('layouts are run, and each run has a link @full', async () => {
  const report = await layouts(['three-zones'], { seeds: { from: 1, to: 1 }, load: 'raw', only: ['city:a'] });
  const failure = {
    id: 'city:a',
    needsPerson: true,
    runs: [{ seed: 1, ok: true, link: expect.stringContaining('#/run/v2.') }],
  };
  expect(report).toMatchObject({
    ok: true,
    value: { ok: true, layouts: [{ id: 'three-zones', failures: [failure] }] },
  });
});

test('what cannot be run is refused in one line', async () => {
  expect(await layouts([])).toEqual({ ok: false, error: 'layouts: expected a list of 1 to 4' });
  expect(await layouts(['three-zones'], { only: ['capture'] })).toMatchObject({
    error: expect.stringContaining('no failure "capture"'),
  });
  expect(await layouts([{ v: 1, id: 'x', cluster: { replicas: 5 } }])).toMatchObject({
    error: expect.stringContaining('layouts[0]: cluster.replicas'),
  });
});
