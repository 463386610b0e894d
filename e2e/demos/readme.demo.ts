import { statSync } from 'node:fs';
import { openDemo } from '../../src/playwright/index.ts';
import { expect, test } from '../helpers.ts';

const FILE = 'docs/four-verbs.gif';

test("the README's animation", async ({ page }) => {
  // About as wide as a README is shown. Above the story's own rate there is no slow motion, which would take a minute.
  const size = { width: 1000, height: 640 };
  const demo = await openDemo('first-light', {
    page,
    url: './',
    at: '4s',
    size,
    theme: 'light',
    rate: 1,
    pace: 1.2,
  });
  await demo.caption('Click, and see what it costs.');
  await demo.record(FILE, { length: '16s' });
  await demo.hold('1s');
  await demo.split();
  await demo.merge();
  await demo.moveLeader();
  await demo.killCapture();
  await demo.close();
  expect(statSync(FILE).size).toBeLessThan(2_000_000);
});
