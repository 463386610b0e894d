import { sharing } from '../src/ui/strings/en/sharing.ts';
import { writeUpWordsEn } from '../src/model/words/write-up.ts';
import { axeOn } from './axe.ts';
import { expect, freshTest, openAt, save, seek, test } from './helpers.ts';
import { say, zh } from './strings.ts';

const { html: AS_HTML, markdown: AS_MARKDOWN } = sharing.reportFormats;

freshTest('Share saves the report of the run up to the playhead, without a search', async ({ page }) => {
  await openAt(page, 'wrong-remedy', '1.5s');
  const share = page.getByRole('button', { name: sharing.title, exact: true });
  await share.click();
  await page.getByRole('button', { name: AS_HTML, exact: true }).click();
  await expect(page.locator('[data-report]').getByRole('alert')).toHaveText(writeUpWordsEn.noIncident);
  await page.keyboard.press('Escape');

  await seek(page, '14.8s');
  await share.click();
  const markdown = (await save(page, AS_MARKDOWN)).toString();
  expect(markdown).toMatch(
    /ended the impact: evict leaders from store 3.*\| T\+12\.800 s \| The run ends\. \|/s,
  );
  const html = (await save(page, AS_HTML)).toString();

  await page.goto('about:blank');
  await page.setContent(html);
  for (const width of [1_200, 390]) {
    await page.setViewportSize({ width, height: 800 });
    await expect(page.getByRole('img')).toHaveCount(1);
    await expect(page.getByRole('img')).toContainText('T+10 s');
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(width);
  }
  expect((await axeOn(page).analyze()).violations).toEqual([]);
});

test('Cancel ends the work on a report, and the next one is saved', async ({ page }) => {
  await openAt(page, 'a-store-dies', '9s');
  await page.getByRole('button', { name: sharing.title, exact: true }).click();
  const section = page.locator('[data-report]');
  await section.getByRole('button', { name: AS_HTML }).click();
  await section.getByRole('button', { name: say.timeline.edit.cancel }).click();
  await expect(section.getByRole('progressbar')).toBeHidden();
  expect((await save(page, AS_MARKDOWN)).toString()).toMatch(/^# Postmortem: writes unavailable/);
});

freshTest.describe('in Chinese', () => {
  freshTest.use({ locale: 'zh-CN' });
  freshTest('the report is in the page’s language', async ({ page }) => {
    await page.goto('./#/a-store-dies?t=9s');
    await page.waitForFunction(() => 'raftide' in window);
    await page.evaluate(() => window.raftide.ready);
    await page.getByRole('button', { name: zh.header.share, exact: true }).click();
    const html = (await save(page, zh.sharing.reportFormats.html)).toString();
    expect(html).toMatch(
      /<html lang="zh-Hans">.*<h1[^>]*>故障复盘：写入不可用.*store 3 崩溃.*<svg.*写入延迟/s,
    );
    expect(html).not.toMatch(/\b(the|was|were)\b/);
  });
});
