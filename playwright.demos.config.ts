import process from 'node:process';
import base, { ORDINARY_BROWSER } from './playwright.config.ts';

/** Every story of the library, played by its captions, or the pictures of the docs. Run by `npm run demos`; `npm test` plays three stories. */
export default {
  ...base,
  testDir: 'e2e/demos',
  testMatch: process.env['DEMO_DOCS'] === undefined ? 'all.demo.ts' : 'pictures.demo.ts',
  outputDir: 'test-results/demos/films',
  // The longest story has minutes of simulated time in it; a film waits for its readers.
  timeout: 300_000,
  retries: 0,
  // A film, or a window that somebody watches, gets the machine to itself.
  workers: (process.env['DEMO_VIDEO'] ?? process.env['DEMO_HEADED']) === undefined ? 2 : 1,
  use: {
    ...base.use,
    launchOptions: ORDINARY_BROWSER,
    trace: 'off',
    headless: process.env['DEMO_HEADED'] === undefined,
  },
} satisfies typeof base;
