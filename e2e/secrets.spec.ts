import { decodeLink } from '../src/scenario/link/codec.ts';
import { linkWithPayload } from '../src/scenario/testing.ts';
import { act, expect, open, test } from './helpers.ts';
import { say } from './strings.ts';

const SINK = 'mysql://root:hunter2@mysql-1:3306/';
const SAVED = {
  v: 1,
  id: 'saved',
  cluster: { captures: [{ az: 'az-1' }] },
  commands: [{ at: '5s', do: 'createChangefeed', changefeed: 's', sink: SINK }],
};

test('a saved run loses its secret with a warning, and no new one gets in', async ({ page }) => {
  await open(page, `${await linkWithPayload(JSON.stringify({ fp: '', doc: SAVED }))}?t=1s`);
  const warning = page.getByRole('alert');
  await expect(warning).toContainText('was removed from commands[0].sink');
  // The address bar no longer holds the link with the secret.
  await expect.poll(() => decodeLink(page.url())).not.toHaveProperty('value.droppedSecrets');
  expect(await decodeLink(page.url())).toHaveProperty('value.doc.id', 'saved');

  const action = `createChangefeed changefeed=t sink=${SINK}`;
  expect(await act(page, action)).toContain('because links can be shared');
  const edited = await page.evaluate((text) => window.raftide.edit(0, { at: 5, action: text }), action);
  expect(edited.ok).toBe(false);

  await warning.getByRole('button', { name: say.errors.close }).click();
  expect(await page.evaluate((scenario) => window.raftide.load(scenario), SAVED)).toHaveProperty('ok', true);
  await expect(warning).toContainText('was removed from commands[0].sink');
  expect(JSON.stringify(await page.evaluate(() => window.raftide.commands()))).not.toContain('hunter2');
});
