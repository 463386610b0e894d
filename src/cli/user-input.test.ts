// @module-tag long

import { expect, test } from 'vitest';
import { RELEASE_NAME } from '../model/release.ts';
import { cli } from './testing.ts';

/** Tests of what users bring to the command line: other people's files, pasted links, and typed actions. */

const STEERS = /(?![\n\t])[\p{Cc}\u202e]/u;
const value = '\u001b[2J\u009b31m\u202e';
const commands = [
  { at: '3s', do: 'put', key: 'a', value },
  { at: '3.5s', do: 'get', key: 'a' },
];
const files = { 'x.json': JSON.stringify({ v: 1, id: 'x', title: value, untilUs: '4s', commands }) };

test.each(['run', 'run --json', 'show', 'trace', 'trace --format shiviz', 'trace --format perfetto'])(
  '%s lets no value steer the terminal',
  async (command) => {
    const { out } = await cli([...command.split(' '), 'x.json'], { files, real: true });
    expect(out).toContain('\\u009b31m');
    expect(out).not.toMatch(STEERS);
  },
);

test('nor does the line about a bad link', async () => {
  const { code, err } = await cli(['open', `x#/${value}`]);
  expect(code).toBe(2);
  expect(err).not.toMatch(STEERS);
});

test('a mistake in a file is told by line and column', async () => {
  const { err } = await cli(['run', 'x.json'], { files: { 'x.json': '{\n  "v": 1,\n  }' } });
  expect(err).toMatch(/x\.json: not valid JSON: .* at line 3, column 3\n$/);
});

test.each([
  'at=5s kill process = store-1',
  'at=5 s kill process=store-1',
  "at=5s kill process='store-1'",
  'at=0m5s kill process=“store-1”',
])('%s is understood', async (text) => {
  const { scenarios } = await cli(['run', 'ycsb-a', '--do', text]);
  expect(scenarios[0]?.commands).toEqual([{ at: 5_000_000, do: 'kill', process: 'store-1' }]);
});

test('a link made from a link keeps its comparison, and may select what the page may', async () => {
  const { out } = await cli(['url', '#/first-light?vs=--off%20R-SORT', '--sel', 'link:az-1/az-2']);
  expect(out).toContain('sel=link:az-1/az-2&vs=--off%20R-SORT');
});

test('a moment behind the end of the run is mentioned', async () => {
  const { code, err } = await cli(['url', 'resolved-ts', '--at', '64s']);
  expect(code).toBe(0);
  expect(err).toContain('the run ends at 12.000 s');
});

test('url adds a look only when asked, and keeps the look of a link', async () => {
  const link = async (...args: string[]) => (await cli(['url', ...args])).out.trim().replace(/^.*#/, '#');
  expect(await link('first-light')).toBe(`#/first-light?r=${RELEASE_NAME}`);
  expect(await link('first-light', '--look', 'story')).toBe(`#/first-light?look=story&r=${RELEASE_NAME}`);
  expect(await link('#/first-light?look=instruments')).toBe(
    `#/first-light?look=instruments&r=${RELEASE_NAME}`,
  );
  const { code, err } = await cli(['url', 'first-light', '--look', 'dark']);
  expect([code, err]).toEqual([2, expect.stringContaining('--look: expected story, instruments or lesson')]);
});

test('a link can open at the very start', async () => {
  expect(await cli(['url', 'resolved-ts', '--at', '0s'])).toMatchObject({
    code: 0,
    out: expect.stringContaining('t=0'),
  });
});
