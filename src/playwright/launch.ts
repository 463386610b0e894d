import { existsSync } from 'node:fs';
import { createRequire } from 'node:module';
import path from 'node:path';
import type * as Playwright from 'playwright-core';
import { startPageServer } from '../cli/page-server.ts';
import { browserPath } from './chromium.mjs';
import { DemoError, firstLineOfError } from './errors.ts';

/**
 * Loads Playwright with `require`, not `import`: a missing package must give our message, and a top-level `await` would shut out CommonJS
 * projects.
 */
function requirePlaywright(): typeof Playwright {
  const require = createRequire(import.meta.url);
  try {
    require.resolve('playwright-core');
  } catch {
    const error = new DemoError(
      'raftide/playwright needs Playwright: npm install --save-dev playwright-core',
    );
    // Drop the error's stack, which would only show Node's loader.
    error.stack = String(error);
    throw error;
  }
  return require('playwright-core') as typeof Playwright;
}

const { chromium } = requirePlaywright();

export interface LaunchOptions {
  /** Where Raftide is served. Default: what `page` shows, if that is Raftide; else the package's own page, on a free port. */
  readonly url?: string;
  /** Your own Playwright page, which stays open after the demo. Default: a page in a new Chromium. */
  readonly page?: Playwright.Page;
  /** Shows the browser's window. */
  readonly headed?: boolean;
}

/** A browser page that shows Raftide. `close` ends only the browser and server that were started for it. */
export interface LaunchedPage {
  readonly page: Playwright.Page;
  close(): Promise<void>;
}

export async function launchPage(
  options: LaunchOptions,
  size: Playwright.ViewportSize,
): Promise<LaunchedPage> {
  const openResources: { close(): void | Promise<void> }[] = [];
  const close = async () => {
    for (const each of openResources.splice(0)) await each.close();
  };
  try {
    let { page, url } = options;
    if (page === undefined) {
      const browser = await launchChromium(options.headed ?? false);
      openResources.push(browser);
      // Block the service worker, which would fetch every file of the page during the demo.
      page = await browser.newPage({ viewport: size, locale: 'en-US', serviceWorkers: 'block' });
    }
    if (url === undefined && !(await hasRaftide(page))) {
      const pageServer = await serveOwnPage();
      openResources.push(pageServer);
      url = `http://127.0.0.1:${pageServer.port}/`;
    }
    if (url !== undefined) await visit(page, url);
    return { page, close };
  } catch (error) {
    await close();
    throw error;
  }
}

async function launchChromium(headed: boolean): Promise<Playwright.Browser> {
  const executablePath = browserPath(chromium.executablePath(), headed);
  try {
    return await chromium.launch({
      headless: !headed,
      // Headless Chromium emulates a GPU, which is slower than using none.
      args: headed ? [] : ['--disable-gpu'],
      ...(executablePath === undefined ? {} : { executablePath }),
    });
  } catch (error) {
    throw new DemoError(
      `Chromium does not start (${firstLineOfError(error)}): set CHROMIUM_PATH, or run npx playwright-core install chromium`,
    );
  }
}

async function serveOwnPage(): Promise<{ readonly port: number; close(): void }> {
  const folder = path.join(import.meta.dirname, 'page');
  if (!existsSync(folder)) throw new DemoError('url: required, since only an installed package has the page');
  const pageServer = await startPageServer(folder, 0);
  if ('problem' in pageServer)
    throw new DemoError(`the page cannot be served: its port ${pageServer.problem}`);
  return pageServer;
}

const hasRaftide = (page: Playwright.Page) => page.evaluate(() => typeof window.raftide?.load === 'function');

async function visit(page: Playwright.Page, url: string): Promise<void> {
  try {
    await page.goto(url, { timeout: 120_000 });
  } catch (error) {
    throw new DemoError(`url: ${url} does not open (${firstLineOfError(error)})`);
  }
  if (!(await hasRaftide(page))) throw new DemoError(`url: ${url} is not Raftide's page`);
}
