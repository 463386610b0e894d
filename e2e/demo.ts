import type { Page } from '@playwright/test';
import { openDemo } from '../src/playwright/index.ts';
import type { Demo, DemoOptions } from '../src/playwright/index.ts';
import { open } from './helpers.ts';

/** Starts the driver on the shared page, without pauses. With a `url` the driver would load the page again. */
export async function demoOn(page: Page, run: string | object, options: DemoOptions = {}): Promise<Demo> {
  await open(page, '#/one-write?t=0s');
  return openDemo(run, { page, pace: 0, ...options });
}
