import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { cli } from './testing.ts';

test('run --json has the fields that the manual names, and no others', async () => {
  const { out } = await cli(['run', 'first-light', '--until', '1s', '--json'], { real: true });
  const [, section = ''] =
    /# The report(.*?)(?:\n## |$)/s.exec(readFileSync('docs/reference/report.md', 'utf8')) ?? [];
  const named = section
    .match(/^\|.*?\|/gm)
    ?.join('')
    .match(/(?<=`)\w+(?=`)/g);
  expect(Object.keys(JSON.parse(out) as object).toSorted()).toEqual(named?.toSorted());
});
