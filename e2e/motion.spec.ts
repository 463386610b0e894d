import type { Page } from '@playwright/test';
import { expect, freshTest as test, momentOf, open, openAt, painted } from './helpers.ts';
import { expectStop } from './lessons.ts';

declare global {
  interface Window {
    /** What the page has done so far. `unanswered` are its calls to workers. */
    counts: {
      paints: number;
      renders: number;
      unanswered: number;
      frames: number;
      loadedAt: number;
      prepared: number;
    };
    /** While it is set, animation frames wait here for the test. */
    heldFrames: Map<number, FrameRequestCallback> | null;
  }
}

/** Runs in the page, before its scripts. */
function count(): void {
  const counts = { paints: 0, renders: 0, unanswered: 0, frames: 0, loadedAt: 0, prepared: 0 };
  const { requestAnimationFrame: request, cancelAnimationFrame: cancel, setTimeout: later } = window;
  const clear = Reflect.get(CanvasRenderingContext2D.prototype, 'clearRect');
  const post = Reflect.get(Worker.prototype, 'postMessage');
  Object.assign(window, {
    counts,
    heldFrames: null,
    __REACT_DEVTOOLS_GLOBAL_HOOK__: {
      supportsFiber: true,
      inject: () => 1,
      onCommitFiberRoot: () => counts.renders++,
    },
    requestAnimationFrame(callback: FrameRequestCallback) {
      const id = -++counts.frames;
      return window.heldFrames?.set(id, callback) ? id : request(callback);
    },
    cancelAnimationFrame: (id: number) => (id < 0 ? window.heldFrames?.delete(id) : cancel(id)),
    // Long timers, such as the pause between two announcements to a screen reader, count real time. The machine's speed would decide
    // in which frame they render, so they do not fire while the test holds the frames.
    setTimeout: (callback: () => void, ms = 0) =>
      later(() => {
        if (ms < 400 || window.heldFrames === null) callback();
      }, ms),
  });
  CanvasRenderingContext2D.prototype.clearRect = function (...box) {
    if (this.canvas.matches('.stage-canvas')) counts.paints++;
    clear.apply(this, box);
  };
  Worker.prototype.postMessage = function (call: { id: string; path: string[] }) {
    const onAnswer = ({ data }: MessageEvent) => {
      if (data.id !== call.id) return;
      this.removeEventListener('message', onAnswer);
      counts.unanswered--;
      if (call.path[0] === 'load') counts.loadedAt = data.value.value.frame.head.at;
      if (call.path[0] === 'prepare' && data.value.done === true) counts.prepared++;
    };
    counts.unanswered++;
    this.addEventListener('message', onAnswer);
    post.call(this, call);
  };
}

/** Clicks, and plays at 60 Hz as on a machine whose workers always keep up. Says what happened in each frame after the click's own. */
function film(page: Page, selector: string, length: number) {
  return page.locator(selector).evaluate(async (button: HTMLElement, frames) => {
    const { counts } = window;
    const held = new Map<number, FrameRequestCallback>();
    const picture = () => document.querySelector('.stage-subject, .streams')?.innerHTML;
    let now = performance.now();
    performance.now = () => now;
    window.heldFrames = held;
    button.click();
    const all = [];
    for (let i = -10; i < frames; i++) {
      const before = { ...counts, picture: picture() };
      now += 1_000 / 60;
      for (const [id, callback] of new Map(held)) if (held.delete(id)) callback(now);
      do await new Promise((resolve) => setTimeout(resolve, 5));
      while (counts.unanswered > 0);
      if (i >= 0)
        all.push({
          paints: counts.paints > before.paints,
          renders: counts.renders > before.renders,
          moves: picture() !== before.picture,
        });
    }
    return all;
  }, length);
}

function expectSmooth(frames: Awaited<ReturnType<typeof film>>): void {
  const rendersFrom = (i: number) => frames.slice(i, i + 30).filter(({ renders }) => renders).length;
  expect(frames.filter(({ paints }) => paints).length / frames.length).toBeGreaterThanOrEqual(0.95);
  const most = Math.max(...frames.map((_, i) => rendersFrom(i)));
  expect(most).toBeGreaterThan(0);
  expect(most).toBeLessThanOrEqual(10);
}

test.beforeEach(({ page }) => page.addInitScript(count));
test.use({ hasPixels: true, viewport: { width: 1100, height: 650 } });

for (const verb of ['split', 'merge', 'move', 'kill'])
  test(`after ${verb}, frames paint and few render${verb === 'split' ? '' : ' @full'}`, async ({ page }) => {
    await openAt(page, 'a-store-dies', '2s');
    expectSmooth(await film(page, `[data-verb=${verb}]`, 150));
  });

for (const step of ['ticdc/3', 'undo/2'])
  test(`the picture of ${step} moves smoothly between two stops @full`, async ({ page }) => {
    await open(page, `#/design/${step}`);
    await expectStop(page, 1);
    const frames = await film(page, '[data-lesson-go]', 72);
    expectSmooth(frames);
    expect(frames.filter(({ renders }) => renders).length).toBeGreaterThan(frames.length / 5);
    expect(frames.some(({ moves }) => moves)).toBe(true);
  });

test('a resting lesson asks for no frame, and Next finds its run computed', async ({ page }) => {
  const counts = () => page.evaluate(() => window.counts);
  await open(page, '#/design/rawkv-cdc/1');
  await expect.poll(counts).toMatchObject({ prepared: 1, unanswered: 0 });
  await painted(page);
  const { frames } = await counts();
  await page.waitForTimeout(500);
  expect(await counts()).toMatchObject({ frames });

  await page.locator('[data-path-next]').click();
  await expect(page.locator('[data-path]')).toHaveAttribute('data-path-step', '2');
  await expectStop(page, 1);
  const prepared = await momentOf(page);
  expect(await counts()).toMatchObject({ loadedAt: prepared.at });
  await page.reload();
  await expectStop(page, 1);
  expect(await counts()).toMatchObject({ loadedAt: 0 });
  expect(await momentOf(page)).toEqual(prepared);
});

test('stories with baselines share one spare worker', async ({ page }) => {
  const workers = new Set();
  page.on('worker', (worker) => workers.add(worker));
  await open(page, '#/first-light?t=0.1s');
  const tables = [];
  for (const story of ['dr-undo', 'fr-vs-leader', 'dr-undo']) {
    await page.evaluate((link) => window.raftide.load(link), `#/${story}?t=0.8s`);
    await painted(page);
    tables.push(await page.locator('.stage-table').textContent());
  }
  expect(workers.size).toBe(2);
  expect(tables[2]).toBe(tables[0]);
});
