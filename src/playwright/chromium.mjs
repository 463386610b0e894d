import { existsSync } from 'node:fs';
import process from 'node:process';

/** In JavaScript, because the project's scripts load it without a build. */

/**
 * Where distributions put a Chromium that Playwright can drive. The headless shell opens a page with 60 % of the work, but shows no window.
 *
 * @param {boolean} headed
 */
export function systemBrowsers(headed) {
  return [
    ...(headed ? [] : ['/usr/bin/chromium-headless-shell']),
    '/usr/bin/chromium',
    '/usr/bin/chromium-browser',
    '/usr/bin/google-chrome',
  ];
}

/**
 * The browser to use, without trying it: `CHROMIUM_PATH`, else Playwright's own where it is installed (`undefined` stands for it),
 * else the system's.
 *
 * @param {string} own where Playwright would have its own
 * @returns {string | undefined}
 */
export function browserPath(own, headed = process.argv.includes('--headed')) {
  const set = process.env.CHROMIUM_PATH;
  if (set !== undefined && set !== '') return set;
  return existsSync(own) ? undefined : systemBrowsers(headed).find((file) => existsSync(file));
}
