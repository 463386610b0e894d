import type { Page } from '@playwright/test';
import { expect } from './helpers.ts';

export const goButton = (page: Page) => page.locator('[data-lesson-go]');

export const question = (page: Page) => page.locator('[data-lesson][data-question]');

/** Waits until the lesson rests at a stop, counted from 1, with its picture. */
export async function expectStop(page: Page, stop: number): Promise<void> {
  await expect(page.locator('[data-lesson]')).toHaveAttribute('data-stop', String(stop));
  await expect(page.locator('[data-lesson] progress')).toHaveCount(0);
}
