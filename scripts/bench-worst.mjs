import { execFileSync, spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import process from 'node:process';
import { chromium } from '@playwright/test';
import { preview } from 'vite';
import { browserPath } from '../src/playwright/chromium.mjs';
import { root } from './sources.mjs';

/**
 * `npm run bench:worst [FILE…]`: the documents that `bench memory` finds, or these, with the whole memory budget. Each runs towards its
 * tenth second headless in a heap of 1 GB, and in the page. It fails where either dies. Build first.
 */

const RAFTIDE = path.join(root, 'scripts/raftide.mjs');
const OUTPUT = /** @type {const} */ ({ encoding: 'utf8', maxBuffer: 1 << 28 });

/** @param {string} folder @returns {string[]} */
function search(folder) {
  const { worst } = JSON.parse(
    execFileSync(process.execPath, [RAFTIDE, 'bench', 'memory', '--json'], OUTPUT),
  );
  return worst.map((/** @type {{ doc: { id: string } }} */ { doc }) => {
    const file = path.join(folder, `${doc.id}.json`);
    writeFileSync(file, JSON.stringify(doc));
    return file;
  });
}

/** Where it stopped; null when the process died. @param {string} file */
function headless(file) {
  const { stdout } = spawnSync(process.execPath, [RAFTIDE, 'run', file, '--until', '10s', '--json'], {
    ...OUTPUT,
    env: { ...process.env, NODE_OPTIONS: '--max-old-space-size=1024' },
  });
  return stdout === '' ? null : `${(JSON.parse(stdout).simMs / 1_000).toFixed(3)} s`;
}

/** Where and how it stopped; null when the page or its worker died. @param {import('@playwright/test').Page} page @param {string} file */
async function inPage(page, file) {
  await page.waitForFunction(() => 'raftide' in window);
  return page
    .evaluate(
      async (text) => {
        await window.raftide.ready;
        if (!(await window.raftide.load(JSON.parse(text))).ok) return null;
        await window.raftide.pause();
        await window.raftide.seek('10s');
        const frame = await window.raftide.frame();
        return frame === null || (frame.run === 'running' && frame.at < 1e7)
          ? null
          : `${(frame.at / 1e6).toFixed(3)} s (${frame.run})`;
      },
      readFileSync(file, 'utf8'),
    )
    .catch(() => null);
}

const folder = mkdtempSync(path.join(tmpdir(), 'raftide-worst-'));
const files = process.argv.length > 2 ? process.argv.slice(2) : search(folder);
const port = Number(process.env.BENCH_PORT ?? 4188);
const server = await preview({ root, logLevel: 'warn', preview: { port } });
const executablePath = browserPath(chromium.executablePath());
const browser = await chromium.launch(executablePath === undefined ? {} : { executablePath });
try {
  for (const file of files) {
    const alone = headless(file);
    const page = await browser.newPage();
    await page.goto(`http://localhost:${port}/`);
    const shown = await inPage(page, file);
    await page.close();
    if (alone === null || shown === null) process.exitCode = 1;
    process.stdout.write(`${path.basename(file)}: headless ${alone ?? 'DIED'}, page ${shown ?? 'DIED'}\n`);
  }
} finally {
  await browser.close();
  await server.close();
  rmSync(folder, { recursive: true });
}
