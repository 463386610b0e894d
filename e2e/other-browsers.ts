import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdirSync } from 'node:fs';
import { createServer } from 'node:net';
import type { AddressInfo } from 'node:net';
import process from 'node:process';
import { expect } from '@playwright/test';

/** One window of a browser, driven by WebDriver. */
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
  /** The packages that provide the browser: Debian's, unless another source is named. */
  readonly packages: string;
  /** `home` is a folder for whatever the browser writes. */
  open(home: string): Promise<Tab>;
}

const FIREFOX = process.env['FIREFOX_PATH'] ?? ['/usr/bin/firefox-esr', '/usr/bin/firefox'].find(existsSync);
const GECKODRIVER = 'geckodriver';
const WEBKIT_DRIVER = '/usr/bin/WebKitWebDriver';
const XVFB = '/usr/bin/xvfb-run';

/**
 * The browsers besides Chromium, as the system installs them, since Playwright's builds cannot be downloaded everywhere. They are driven by
 * WebDriver, because Firefox ESR lacks a command that Playwright needs.
 */
export const BROWSERS: readonly Browser[] = [
  {
    name: 'Firefox',
    installed: FIREFOX !== undefined && spawnSync(GECKODRIVER, ['--version']).status === 0,
    packages: 'firefox-esr, and geckodriver from conda-forge',
    open: openFirefox,
  },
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

function openFirefox(home: string): Promise<Tab> {
  const options = { binary: FIREFOX, args: ['--headless', '--width=1440', '--height=900'] };
  return openWith([GECKODRIVER], environment(home), { 'moz:firefoxOptions': options });
}

function openWebKit(home: string): Promise<Tab> {
  const env = { ...environment(home), WEBKIT_DISABLE_COMPOSITING_MODE: '1' };
  return openWith([XVFB, '-a', '-s', '-screen 0 1440x900x24', WEBKIT_DRIVER], env, {});
}

/** Starts a WebDriver server by its command line, and opens a window with it. */
async function openWith(
  [program, ...args]: readonly [string, ...string[]],
  env: NodeJS.ProcessEnv,
  capabilities: object,
): Promise<Tab> {
  const port = await freePort();
  // In a process group of its own, so that the display, the driver and the browser end together.
  const driver = spawn(program, [...args, `--port=${port}`], { stdio: 'ignore', detached: true, env });
  const close = async (): Promise<void> => {
    if (driver.pid === undefined || driver.exitCode !== null) return;
    process.kill(-driver.pid);
    await once(driver, 'exit');
  };
  const post = async <T>(path: string, body: object): Promise<T> => {
    const response = await fetch(`http://127.0.0.1:${port}${path}`, {
      method: 'POST',
      headers: { 'Content-Type': 'application/json' },
      body: JSON.stringify(body),
    });
    const { value } = (await response.json()) as { value: T };
    if (!response.ok) throw new Error(`WebDriver: ${JSON.stringify(value)}`);
    return value;
  };
  try {
    await expect(() => fetch(`http://127.0.0.1:${port}/status`)).toPass({ timeout: 30_000 });
    const { sessionId } = await post<{ sessionId: string }>('/session', {
      capabilities: { alwaysMatch: { ...capabilities, timeouts: { script: 120_000 } } },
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
