import { existsSync } from 'node:fs';
import process from 'node:process';

/** This file is plain JavaScript, because the project's scripts load it without a build. */

/**
 * Returns the paths at which distributions install a Chromium that Playwright can drive. The headless shell opens a page with 60 % of the
 * work, but shows no window.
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
 * Returns the path of the browser to use, without starting it: `CHROMIUM_PATH`, else `undefined` for Playwright's own if that is
 * installed, else the system's.
 *
 * @param {string} own the path at which Playwright installs its own Chromium
 * @returns {string | undefined}
 */
export function browserPath(own, headed = process.argv.includes('--headed')) {
  const set = process.env.CHROMIUM_PATH;
  if (set !== undefined && set !== '') return set;
  return existsSync(own) ? undefined : systemBrowsers(headed).find((file) => existsSync(file));
}
