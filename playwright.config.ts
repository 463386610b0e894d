import { chromium, defineConfig } from '@playwright/test';
import { browserPath } from './src/playwright/chromium.mjs';

const port = Number(process.env['E2E_PORT'] ?? 4187);
const executablePath = browserPath(chromium.executablePath());

export default defineConfig({
  testDir: 'e2e',
  testMatch: '*.spec.ts',
  outputDir: 'test-results',
  // No more: every page runs a whole cluster in its worker.
  workers: 2,
  fullyParallel: false,
  // A test that fails once has found something, in the page or in itself.
  retries: 0,

  forbidOnly: process.env['CI'] !== undefined,
  timeout: 90_000,
  // A poll of `frameOf` waits until a click's cost is measured, which can take over 15 s on two busy cores.
  expect: { timeout: 45_000 },
  reporter: 'list',
  use: {
    baseURL: `http://localhost:${port}/`,
    viewport: { width: 1440, height: 900 },
    // Tracing every test is too slow. `--trace on` records a test that is run again.
    screenshot: 'only-on-failure',
    // Only the test of going offline wants one: elsewhere it would answer in the server's place.
    serviceWorkers: 'block',
    permissions: ['clipboard-read', 'clipboard-write'],
    launchOptions: { args: ['--disable-gpu'], ...(executablePath === undefined ? {} : { executablePath }) },
  },
  webServer: {
    command: `node node_modules/vite/bin/vite.js preview --port ${port} --strictPort`,
    url: `http://localhost:${port}/`,
    reuseExistingServer: false,
    timeout: 30_000,
  },
});
