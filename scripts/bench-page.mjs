import { spawn } from 'node:child_process';
import { existsSync, readdirSync } from 'node:fs';
import path from 'node:path';
import process from 'node:process';
import { chromium } from '@playwright/test';
import { measureLoad, measureVerbs, measureVisit } from './bench-page/first-visit.mjs';
import { measureNext } from './bench-page/next.mjs';
import { measureLink, measureStart, measureSwitch } from './bench-page/opening.mjs';
import { measureStories } from './bench-page/playing.mjs';
import { measureSizes } from './bench-page/sizes.ts';
import { line } from './bench-page/table.mjs';
import { measureTracks } from './bench-page/tracks.ts';
import { measureWhy } from './bench-page/why.mjs';
import { browserPath } from '../src/playwright/chromium.mjs';
import { root } from './sources.mjs';

/**
 * `npm run bench:page`: what the page costs its main thread, in headless Chromium with software rendering, from a local server. Build
 * first. Script is measured in CPU time, and the calibration says how fast the processor is. `BENCH_SECTIONS=visit,link` chooses
 * the sections, and `BENCH_STORIES=large,huge` limits the last two to these stories. `BENCH_RUNS=6,hour` limits `tracks` to these runs.
 *
 * Use an idle machine: on a busy one there are fewer frames, and each has more to do. Use `chromium-headless-shell`, too: the full
 * browser starts its own interface beside each page, which adds about 0.5 s to the first message.
 */

/** @typedef {(newPage: (viewport?: { width: number, height: number }) => Promise<import('@playwright/test').Page>) => Promise<void>} Section */

/** @type {Record<string, Section>} */
const SECTIONS = {
  start: measureStart,
  next: measureNext,
  why: measureWhy,
  link: measureLink,
  sizes: measureSizes,
  tracks: measureTracks,
  switch: measureSwitch,
  visit: measureVisit,
  load: measureLoad,
  verbs: measureVerbs,
  story: measureStories('story', 'look=story'),
  dock: measureStories('dock', 'tool=messages'),
};
const BY_DEFAULT = ['start', 'next', 'visit', 'load', 'verbs', 'story'];
const PORT = Number(process.env.BENCH_PORT ?? 4188);
const baseURL = `http://localhost:${PORT}`;

/** Milliseconds of processor time for a fixed piece of work: to compare figures of two machines. */
function calibrate() {
  const before = process.cpuUsage();
  let hash = 0;
  for (let i = 0; i < 50_000_000; i++) hash = Math.imul(hash ^ i, 0x01000193);
  const { user } = process.cpuUsage(before);
  return hash === 1 ? 0 : user / 1_000;
}

async function waitForServer() {
  for (let tries = 0; tries < 50; tries++) {
    if ((await fetch(baseURL).catch(() => null)) !== null) return;
    await new Promise((resolve) => setTimeout(resolve, 200));
  }
}

/** @param {string} why @returns {never} */
function refuse(why) {
  process.stderr.write(`${why}\n`);
  process.exit(2);
}

const known = Object.keys(SECTIONS);
const sections = (process.env.BENCH_SECTIONS?.split(',') ?? BY_DEFAULT).map(
  (name) =>
    (known.includes(name) ? SECTIONS[name] : undefined) ??
    refuse(`BENCH_SECTIONS: no section ${JSON.stringify(name)}; there are ${known.join(', ')}`),
);
if (!existsSync(path.join(root, 'dist')) || readdirSync(path.join(root, 'dist')).length === 0)
  refuse('nothing is built: npm run build');
const executablePath = browserPath(chromium.executablePath());
const browser = await chromium.launch({
  ...(executablePath === undefined ? {} : { executablePath }),
  args: ['--disable-gpu'],
});
const server = spawn(
  process.execPath,
  [
    path.join(root, 'node_modules/vite/bin/vite.js'),
    'preview',
    '--port',
    String(PORT),
    '--strictPort',
    '--bypass-lock',
  ],
  { cwd: root, stdio: 'ignore' },
);
try {
  line('calibration: 50 M multiplications', calibrate(), 'ms');
  await waitForServer();
  for (const section of sections)
    await section((viewport = { width: 1280, height: 800 }) =>
      browser.newPage({ viewport, baseURL, locale: 'en-US' }),
    );
} finally {
  await browser.close();
  server.kill();
}
