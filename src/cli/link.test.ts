// @module-tag long

import { expect, test } from 'vitest';
import type { LayoutsReport } from '../headless/layouts.ts';
import { orThrow } from '../model/arguments.ts';
import { RELEASE_NAME } from '../model/release.ts';
import { decodeLink } from '../scenario/link/codec.ts';
import { cli } from './testing.ts';

const ONE_CELL = ['--only', 'pd-leader', '--seeds', '1', '--json'];

test.each(['open', 'show', 'url'])('%s names both releases for a link of another one', async (command) => {
  const other = await cli([command, '#/first-light?r=99.1.0', '--seed', '2']);
  expect([other.code, other.err]).toEqual([
    0,
    `note: this link was made with Raftide 99.1.0, and in ${RELEASE_NAME} the run may differ; for the sender's run, use the git tag v99.1.0 or the commit listed in docs/internals/releasing.md\n`,
  ]);
  expect((await cli([command, `#/first-light?r=${RELEASE_NAME}`])).err).toBe('');
});

test('url lists the commands of --do as its sender’s, and keeps those of a link', async () => {
  const first = await cli(['url', 'a-store-dies', '--do', 'at=9s splitRegion region=4']);
  const second = await cli([
    'url',
    first.out.trim(),
    '--timers',
    'production',
    '--do',
    'at=1s kill process=pd-1',
  ]);
  expect(orThrow(await decodeLink(first.out))).toMatchObject({
    view: { clicks: [2] },
    origin: { release: RELEASE_NAME },
  });
  expect(orThrow(await decodeLink(second.out)).view.clicks).toEqual([0, 3]);
});

test('a former chapter runs its step, and the links of other screens lead to their commands', async () => {
  expect((await cli(['open', '#/course/2.'])).scenarios[0]?.id).toBe('basics-election');
  expect(JSON.parse((await cli(['show', '#/new'])).out)).toHaveProperty('cluster');
  for (const screen of ['layouts', 'hunt'])
    expect(await cli(['open', `#/${screen}`])).toMatchObject({
      code: 2,
      err: expect.stringContaining(`raftide ${screen}`),
    });
});

test('hunt takes the rule of its link', async () => {
  const job = async (...args: string[]) =>
    (await cli(['hunt', ...args, '--shards', '2', '--print', 'slurm'])).out;
  const linked = await job('#/hunt/R-VOTE-LOG-CHECK');
  expect(linked).toContain('--off R-VOTE-LOG-CHECK');
  expect(linked).toBe(await job('--off', 'R-VOTE-LOG-CHECK'));
});

test('layouts runs those of the page’s link, under its load', async () => {
  const { out } = await cli(
    ['layouts', 'http://localhost:4173/#/layouts?of=three-zones,two-cities-2-1&load=raw).', ...ONE_CELL],
    { real: true },
  );
  expect(JSON.parse(out)).toMatchObject({
    load: 'raw',
    layouts: [{ id: 'three-zones' }, { id: 'two-cities-2-1' }],
  });
  expect((await cli(['layouts', '#/layouts', 'standby'])).err).toContain('at most 4 topologies, got 5');
});

test('the link of a cell opens, however long the layout’s names are', async () => {
  const cluster = { azs: [{ id: 'az-1', name: 'Hall' }], stores: [{ az: 'az-1' }], replicas: 1 };
  const files = {
    'long.json': JSON.stringify({ v: 1, id: 'i'.repeat(128), title: 't'.repeat(125), cluster }),
  };
  const report: LayoutsReport = JSON.parse(
    (await cli(['layouts', 'long.json', ...ONE_CELL], { files, real: true })).out,
  );
  const { doc, origin } = orThrow(await decodeLink(report.layouts[0]?.failures[0]?.runs[0]?.link ?? ''));
  expect([doc.title, origin.release]).toEqual([expect.stringMatching(/^t+ · pd-leader$/), RELEASE_NAME]);
});
