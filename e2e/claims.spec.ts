import { PUBLISHED_DESIGN_IDS } from '../src/scenario/library/designs.ts';
import { claimsHref } from '../src/scenario/library/paths.ts';
import { CLAIM_LINKS, claimLinksOf } from '../src/scenario/claims/links.ts';
import { claimRowOf } from '../src/scenario/claims/verdicts.ts';
import { expect, freshTest } from './helpers.ts';
import { expectStop } from './lessons.ts';
import { claimsEn, say } from './strings.ts';

freshTest(
  'a design ends with its claims, and Back returns to them from a claim’s moment',
  async ({ page }) => {
    await page.goto('./#/design/undo/5?stop=3');
    await page.getByRole('button', { name: say.paths.toClaims }).click();
    const row = page.locator('[data-claim=rollBack]');
    await expect(row.locator('[data-verdict]')).toHaveText(claimsEn.verdicts.holds);
    await expect(page.locator('[data-claim=rto] [data-verdict]')).toHaveText(claimsEn.verdicts.unknown);
    await row.getByRole('link').click();
    await expectStop(page, 6);
    await page.goBack();
    await expect(row).toBeVisible();
    await page.reload();
    await page.getByRole('main').getByRole('button', { name: /^Next/ }).click();
    await expect(page.locator('[data-path]')).toHaveAttribute('data-path', 'partial-checkpoints');
  },
);

freshTest(
  'on a phone, which has no table under the chart, the link of undo’s RTO shows that figure',
  async ({ page }) => {
    await page.setViewportSize({ width: 390, height: 844 });
    await page.goto(`./${CLAIM_LINKS.undo.rto}`);
    await expect(page.getByText(/\(RTO\)/).filter({ visible: true })).toContainText('2.3');
  },
);

/** Returns each number in a text, with its unit if it has one. `1,000` equals `1000`, and `2.0 s` equals `2 s`. */
function numbersIn(text: string): string[] {
  return [...text.matchAll(/(\d[\d,]*(?:\.\d+)?)(?:[ \u00A0]?(%|(?:m?s|kB)\b))?/g)].map(
    ([, digits = '', unit = '']) => `${Number(digits.replaceAll(',', ''))}${unit}`,
  );
}

for (const [id, link] of PUBLISHED_DESIGN_IDS.flatMap(claimLinksOf))
  freshTest(`the link of the claim ${id} shows every number that precedes it`, async ({ page }) => {
    await page.setViewportSize({ width: 1366, height: 650 });
    await page.goto(`./${link}`);
    const claimed = numbersIn(claimRowOf(id, claimsEn.claims).figure.replaceAll('p99', ''));
    expect(claimed).not.toEqual([]);
    const missing = async () => {
      const shown = numbersIn(await page.locator('body').innerText());
      return claimed.filter((number) => !shown.includes(number));
    };
    await expect.poll(missing, { timeout: 45_000 }).toEqual([]);
  });

for (const design of PUBLISHED_DESIGN_IDS)
  freshTest(`in a narrow embed, each claim of ${design} opens its run @full`, async ({ context }) => {
    for (const [id] of claimLinksOf(design)) {
      // Use a fresh page for each link, since an embedded page has no Back, and keeps its run across a reload.
      const page = await context.newPage();
      await page.addInitScript(() => localStorage.setItem('raftide.language', 'zh'));
      await page.setViewportSize({ width: 390, height: 844 });
      await page.goto(`./?embed=v1&view=story${claimsHref(design)}`);
      await expect(page.locator('[data-claim]')).toHaveCount(claimLinksOf(design).length);
      expect(await page.getByRole('main').evaluate((main) => main.scrollWidth)).toBe(390);
      await page.locator(`[data-claim=${id}] a`).click();
      await expect(page.locator('[data-view=story], [data-view=trade-off]').first()).toBeVisible();
      await page.close();
    }
  });
