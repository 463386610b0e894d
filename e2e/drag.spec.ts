import type { Locator, Page } from '@playwright/test';
import { expect, frameOf, freshTest, leaderName, openAt, test, thing, until, upstream } from './helpers.ts';
import { say } from './strings.ts';

const leaderOf = async (page: Page, region: number): Promise<number> =>
  upstream(await frameOf(page)).find((row) => row.id === region)?.leader ?? 0;

/** Presses on `from`, moves in steps as a hand does, and lets go at the point; `held` looks at what is shown meanwhile. */
async function drag(
  page: Page,
  from: { x: number; y: number },
  to: { x: number; y: number },
  held: () => Promise<void> = async () => {},
): Promise<void> {
  await page.mouse.move(from.x, from.y);
  await page.mouse.down();
  await page.mouse.move((from.x + to.x) / 2, (from.y + to.y) / 2, { steps: 4 });
  await page.mouse.move(to.x, to.y, { steps: 4 });
  await held();
  await page.mouse.up();
  await page.evaluate(() => window.raftide.idle());
}

async function middle(target: Locator): Promise<{ x: number; y: number }> {
  const box = await target.boundingBox();
  if (box === null) throw new Error('not on the page');
  return { x: box.x + box.width / 2, y: box.y + box.height / 2 };
}

const grabbed = (page: Page) => page.locator('[data-grab]');

test('a leader dragged onto another store leads there', async ({ page }) => {
  await openAt(page, 'first-light', '3s', 'log');
  const from = await leaderOf(page, 1);
  const to = from === 3 ? 2 : 3;
  await drag(
    page,
    await middle(thing(page, leaderName(1, from))),
    await middle(thing(page, new RegExp(`^Region 1, store ${to}, `))),
    async () => {
      await expect(page.locator(`[data-drop="${to}"]`)).toContainText(`store ${to}`);
      await expect(page.locator('[data-possible="true"]')).toHaveCount(2);
    },
  );
  await until(page, 'the other store leads', (frame) => upstream(frame)[0]?.leader === to);
  await expect(grabbed(page)).toHaveCount(0);
});

test('a leader is carried to another store by keys alone, and put back with Escape', async ({ page }) => {
  await openAt(page, 'first-light', '3s', 'log');
  const from = await leaderOf(page, 1);
  const replica = thing(page, leaderName(1, from));
  await replica.focus();
  await page.keyboard.press('p');
  await expect(page.locator('[data-possible="true"]')).toHaveCount(2);
  await page.keyboard.press('Escape');
  await expect(grabbed(page)).toHaveCount(0);
  await page.keyboard.press('p');
  await page.keyboard.press('ArrowRight');
  const words = await page.locator('[data-grab] output').textContent();
  const to = Number(/store (\d+):/.exec(words ?? '')?.[1]);
  expect(to).not.toBe(from);
  await page.keyboard.press('Enter');
  await page.evaluate(() => window.raftide.idle());
  await until(page, 'the other store leads', (frame) => upstream(frame)[0]?.leader === to);
});

test('a follower has nowhere to go where every store has a replica, and says why', async ({ page }) => {
  await openAt(page, 'first-light', '3s', 'log');
  const from = await leaderOf(page, 1);
  const [a, b] = [1, 2, 3].filter((store) => store !== from);
  await drag(
    page,
    await middle(thing(page, new RegExp(`^Region 1, store ${a}, follower`))),
    await middle(thing(page, new RegExp(`^Region 1, store ${b}, `))),
    async () => {
      await expect(page.locator('[data-possible="false"]')).toHaveCount(2);
    },
  );
  await expect(page.getByText(say.drag.hasReplica).first()).toBeVisible();
});

test('a stroke from zone to zone cuts their link, and a zone pulled down by its name goes down', async ({
  page,
}) => {
  await openAt(page, 'first-light', '3s', 'log');
  // A band is free of cells at its left edge.
  const edgeOf = async (zone: number) => {
    const box = await page
      .locator('.stage-band')
      .nth(zone - 1)
      .boundingBox();
    if (box === null) throw new Error(`no AZ ${zone}`);
    return { x: box.x + 3, y: box.y + box.height / 2 };
  };
  await drag(page, await edgeOf(1), await edgeOf(2));
  await expect
    .poll(async () => (await frameOf(page)).faults.map((fault) => fault.id))
    .toEqual(['cut-az-1-az-2']);
  const header = await middle(thing(page, /^AZ 2/));
  await drag(page, header, { x: header.x, y: header.y + 20 });
  const health = async () =>
    (await frameOf(page)).processes.filter((row) => row.az === 'az-2').map((row) => row.health);
  expect(await health()).not.toContain('down');
  await drag(page, header, { x: header.x, y: header.y + 60 });
  await expect.poll(async () => [...new Set(await health())]).toEqual(['down']);
  // With a member of PD down the stage has a row more.
  await expect(thing(page, /^pd-2, down/)).toBeVisible();
  const moved = await middle(thing(page, /^AZ 2/));
  await drag(page, moved, { x: moved.x, y: moved.y - 60 });
  await expect.poll(health).not.toContain('down');
});

test.describe('with a finger', () => {
  freshTest.use({ hasTouch: true, viewport: { width: 390, height: 844 } });

  freshTest('a leader that was tapped can be dragged onto another store', async ({ page }) => {
    await openAt(page, 'first-light', '3s', 'log');
    const from = await leaderOf(page, 1);
    const to = from === 3 ? 1 : 3;
    const replica = thing(page, leaderName(1, from));
    await replica.tap();
    await expect(replica).toHaveAttribute('aria-pressed', 'true');
    const start = await middle(replica);
    const end = await middle(thing(page, new RegExp(`^Region 1, store ${to}, `)));
    const touch = await page.context().newCDPSession(page);
    const send = (type: 'touchStart' | 'touchMove' | 'touchEnd', y: number) =>
      touch.send('Input.dispatchTouchEvent', {
        type,
        touchPoints: type === 'touchEnd' ? [] : [{ x: start.x, y }],
      });
    await send('touchStart', start.y);
    for (let step = 1; step <= 10; step++) await send('touchMove', start.y + ((end.y - start.y) * step) / 10);
    await expect(page.locator(`[data-drop="${to}"]`)).toContainText(`store ${to}`);
    await send('touchEnd', end.y);
    await expect(grabbed(page)).toHaveCount(0);
    await until(page, 'the other store leads', (frame) => upstream(frame)[0]?.leader === to);
  });
});
