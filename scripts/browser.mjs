import { existsSync } from 'node:fs';
import process from 'node:process';
import { systemBrowsers } from '../src/playwright/chromium.mjs';
import { run, runNode } from './run.mjs';

const isHeaded = process.argv.includes('--headed');
const SYSTEM = systemBrowsers(isHeaded);

const PLAYWRIGHT = 'node_modules/playwright/cli.js';

/**
 * Finds a browser that starts, installing one when there is none: only the headless shell, unless a window is wanted.
 *
 * @returns {Promise<{ path: string | undefined } | { error: string }>} `undefined`: Playwright's own
 */
export async function ensureBrowser() {
  const set = process.env.CHROMIUM_PATH;
  if (set !== undefined && set !== '') {
    const problem = await whyNot(set);
    return problem === null ? { path: set } : { error: `CHROMIUM_PATH is ${set}: ${problem}` };
  }
  /** @type {string[]} */
  const problems = [];
  /** @param {string | undefined} path */
  const works = async (path) => {
    const problem = await whyNot(path);
    if (problem !== null) problems.push(`${path ?? "Playwright's own"}: ${problem}`);
    return problem === null;
  };
  if (await works(undefined)) return { path: undefined };
  for (const path of SYSTEM) if (existsSync(path) && (await works(path))) return { path };

  process.stdout.write('no browser here: installing Chromium …\n');
  await runNode([PLAYWRIGHT, 'install', 'chromium', ...(isHeaded ? [] : ['--only-shell'])], {
    timeoutMs: 300_000,
  });
  if (await works(undefined)) return { path: undefined };
  if (isRootOnDebian()) {
    const env = { DEBIAN_FRONTEND: 'noninteractive' };
    await run('apt-get', ['update', '-q'], { env, timeoutMs: 120_000 });
    const packages = [isHeaded ? 'chromium' : 'chromium-headless-shell', 'fonts-liberation'];
    await run('apt-get', ['install', '-y', '-q', '--no-install-recommends', ...packages], {
      env,
      timeoutMs: 420_000,
    });
    for (const path of SYSTEM) if (existsSync(path) && (await works(path))) return { path };
  }
  return { error: `no browser could be had\n${problems.join('\n')}` };
}

/**
 * Why the browser at `path` does not start, or null when it does.
 *
 * @param {string | undefined} path
 */
async function whyNot(path) {
  const { chromium } = await import('@playwright/test');
  // That path is the full browser's, which a headless launch does not need.
  if (isHeaded && path === undefined && !existsSync(chromium.executablePath())) return 'not installed';
  try {
    const browser = await chromium.launch({ ...(path === undefined ? {} : { executablePath: path }) });
    await browser.close();
    return null;
  } catch (error) {
    return String(error instanceof Error ? error.message : error).split('\n', 1)[0] ?? 'it does not start';
  }
}

function isRootOnDebian() {
  return process.getuid?.() === 0 && existsSync('/etc/debian_version');
}
