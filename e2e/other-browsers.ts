import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdirSync } from 'node:fs';
import { createServer } from 'node:net';
import type { AddressInfo } from 'node:net';
import process from 'node:process';
import { expect, firefox } from '@playwright/test';

/** One window of a browser, with the little that Playwright and WebDriver have in common. */
export interface Tab {
  goto(url: string): Promise<void>;
  /** `script` runs in the page, so it can use nothing from its surroundings but `argument`. */
  evaluate<R>(script: (argument: string) => R | Promise<R>, argument?: string): Promise<R>;
  /** Clicks the button with this text, with the mouse. */
  click(button: string): Promise<void>;
  close(): Promise<void>;
}

interface Browser {
  readonly name: string;
  readonly installed: boolean;
  /** The Debian packages that have it. */
  readonly packages: string;
  /** `home` is a folder for whatever the browser writes. */
  open(home: string): Promise<Tab>;
}

const FIREFOX = process.env['FIREFOX_PATH'] ?? ['/usr/bin/firefox-esr', '/usr/bin/firefox'].find(existsSync);
const WEBKIT_DRIVER = '/usr/bin/WebKitWebDriver';
const XVFB = '/usr/bin/xvfb-run';

/** The system's own builds: they are what people use, and Playwright's cannot be downloaded everywhere. */
export const BROWSERS: readonly Browser[] = [
  { name: 'Firefox', installed: FIREFOX !== undefined, packages: 'firefox-esr', open: openFirefox },
  {
    name: 'WebKit',
    installed: existsSync(WEBKIT_DRIVER) && existsSync(XVFB),
    packages: 'webkit2gtk-driver, xvfb, xauth',
    open: openWebKit,
  },
];

const buttonPath = (text: string): string => `//button[normalize-space()="${text}"]`;

/** Started by root, Firefox refuses a home folder that belongs to another user. */
function environment(home: string): NodeJS.ProcessEnv {
  mkdirSync(home, { recursive: true });
  return { ...process.env, HOME: home };
}

async function openFirefox(home: string): Promise<Tab> {
  // On this channel Playwright speaks WebDriver BiDi, which an unpatched Firefox understands.
  const browser = await firefox.launch({
    channel: 'moz-firefox',
    executablePath: FIREFOX ?? 'firefox',
    args: [],
    env: environment(home),
  });
  const page = await browser.newPage({ permissions: [], serviceWorkers: 'allow' });
  return {
    goto: async (url) => {
      await page.goto(url);
    },
    evaluate: (script, argument = '') => page.evaluate(script, argument),
    click: (button) => page.locator(buttonPath(button)).click(),
    close: () => browser.close(),
  };
}

async function openWebKit(home: string): Promise<Tab> {
  const port = await freePort();
  // In a process group of its own, so that the display, the driver and the browser end together.
  const driver = spawn(XVFB, ['-a', '-s', '-screen 0 1440x900x24', WEBKIT_DRIVER, `--port=${port}`], {
    stdio: 'ignore',
    detached: true,
    env: { ...environment(home), WEBKIT_DISABLE_COMPOSITING_MODE: '1' },
  });
  const close = async (): Promise<void> => {
    if (driver.pid === undefined || driver.exitCode !== null) return;
    process.kill(-driver.pid);
    await once(driver, 'exit');
  };
  const post = async <T>(path: string, body: object): Promise<T> => {
    const response = await fetch(`http://127.0.0.1:${port}${path}`, {
      method: 'POST',
      body: JSON.stringify(body),
    });
    const { value } = (await response.json()) as { value: T };
    if (!response.ok) throw new Error(`WebKit: ${JSON.stringify(value)}`);
    return value;
  };
  try {
    await expect(() => fetch(`http://127.0.0.1:${port}/status`)).toPass({ timeout: 30_000 });
    const { sessionId } = await post<{ sessionId: string }>('/session', {
      capabilities: { alwaysMatch: { timeouts: { script: 120_000 } } },
    });
    const session = `/session/${sessionId}`;
    return {
      goto: (url) => post(`${session}/url`, { url }),
      evaluate: (script, argument = '') =>
        post(`${session}/execute/sync`, {
          script: `return (${String(script)})(arguments[0])`,
          args: [argument],
        }),
      async click(button) {
        const found = await post<Record<string, string>>(`${session}/element`, {
          using: 'xpath',
          value: buttonPath(button),
        });
        await post(`${session}/element/${Object.values(found).join()}/click`, {});
      },
      close,
    };
  } catch (error) {
    await close();
    throw error;
  }
}

async function freePort(): Promise<number> {
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = server.address() as AddressInfo;
  await once(server.close(), 'close');
  return port;
}
