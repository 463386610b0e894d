import { act, expect, frameOf, open, openTool, test } from './helpers.ts';
import { say } from './strings.ts';

// The second test must get the page of the first.
test.describe.configure({ mode: 'default' });

let loadedAt: number | undefined;

// Each finds the page clean and leaves it changed, so each also passes alone.
for (const turn of ['first', 'second'])
  test(`the shared page keeps its document and nothing else: ${turn} test`, async ({ page }) => {
    await open(page, '#/first-light?t=1s');
    const origin = await page.evaluate(() => performance.timeOrigin);
    loadedAt ??= origin;
    expect(origin).toBe(loadedAt);

    await expect(page.locator('html')).toHaveAttribute('data-theme', 'light');
    await expect(page.getByRole('tabpanel')).toHaveCount(0);
    expect(await page.evaluate(() => [innerWidth, localStorage.length])).toEqual([1440, 0]);
    expect((await frameOf(page)).stores.filter(({ health }) => health !== 'up')).toEqual([]);
    const filter = (await openTool(page, say.dock.tools.log)).getByRole('searchbox');
    await expect(filter).toHaveValue('');

    await filter.fill('elected');
    expect(await act(page, 'kill process=store-1')).toBe('');
    await page.evaluate(() => localStorage.setItem('raftide.language', 'zh'));
    await page.emulateMedia({ colorScheme: 'dark' });
    await page.setViewportSize({ width: 390, height: 844 });
    await page.evaluate(() => window.raftide.play());
  });
