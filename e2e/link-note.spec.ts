import { RELEASE_NAME } from '../src/model/release.ts';
import { encodeLink } from '../src/scenario/link/codec.ts';
import { fingerprintSteps } from '../src/scenario/link/fingerprint.ts';
import { systemTourStory } from '../src/scenario/library/first-light.ts';
import { expect, freshTest, open, seek, test } from './helpers.ts';
import { say } from './strings.ts';

const SAID =
  /^This link was made with another version of the model\. The run differs from the original starting at about 0\.\d s/;

test('a link that another model was made with says so in one line, until it is closed', async ({ page }) => {
  const fingerprint = { steps: 30, digits: fingerprintSteps(30).map(() => 0) };
  const link = await encodeLink(systemTourStory, { at: 3_000_000, selection: null }, fingerprint);
  if (!link.ok) throw new Error(link.error);
  await open(page, link.value);
  const note = page.getByRole('status').filter({ hasText: SAID });
  await expect(note).toBeVisible();
  await page.evaluate(() => window.raftide.idle());
  await note.getByRole('button', { name: say.errors.close }).click();
  await expect(note).toHaveCount(0);
  await seek(page, '4s');
  await expect(note).toHaveCount(0);
});

freshTest(
  'a link of this page says nothing of the kind, and neither does one of a story @full',
  async ({ page }) => {
    await open(page, '#/first-light');
    const link = await page.evaluate(async () => {
      await window.raftide.seek('3s');
      await window.raftide.do('kill process=store-2');
      const made = await window.raftide.link();
      return made.ok ? made.value : made.error;
    });
    for (const address of [link, '#/first-light?t=2s']) {
      // Another address behind the `#` alone would not load the page anew.
      await page.goto('about:blank');
      await open(page, address);
      await seek(page, '3.5s');
      await expect(page.getByText(/version of the model/)).toHaveCount(0);
    }
  },
);

freshTest('a link says that it is on its way to its moment', async ({ page }) => {
  await page.goto('./#/first-light?t=119s');
  await expect(page.getByRole('progressbar', { name: /^Running to 119/ })).toBeVisible();
});

freshTest('every screen tells the reader that its link is of another release @full', async ({ page }) => {
  const screens = {
    'first-light': 'story',
    'course/2': 'story',
    layouts: 'layouts',
    hunt: 'hunt',
    new: 'builder',
  };
  for (const [i, [path, view]] of Object.entries(screens).entries()) {
    await page.goto(`./#/${path}?r=99.0.${i}`);
    await expect(page.locator(`[data-view=${view}]`)).toBeVisible();
    await expect(
      page.getByText(`made with Raftide 99.0.${i}. In ${RELEASE_NAME} the run may differ.`),
    ).toBeVisible();
  }
  await open(page, `#/first-light?r=${RELEASE_NAME}`);
  await expect(page.getByText('made with Raftide')).toHaveCount(0);
  await page.getByRole('button', { name: say.header.menu }).click();
  await expect(page.locator('.header-menu')).toContainText(`Release${RELEASE_NAME}`);
});
