import process from 'node:process';
import type { Page } from '@playwright/test';
import type { Section } from '../bench-page.mjs';
import { frameLines, line } from './table.mjs';
import { traced } from './trace.mjs';

const TRACE_MS = 3_000;
const WAIT_MAX_MS = 900_000;

/** Each run has a changefeed, and loses a store several times. The hour has production timeouts, which keep it quick to simulate. */
const RUNS = [
  { id: '6', name: '6 Regions', regions: 6, stores: 3, seconds: 20, everyS: 8, timers: 'fast' },
  { id: '200', name: '200 Regions', regions: 200, stores: 9, seconds: 20, everyS: 8, timers: 'fast' },
  { id: '1000', name: '1,000 Regions', regions: 1_000, stores: 9, seconds: 20, everyS: 8, timers: 'fast' },
  { id: 'hour', name: 'an hour', regions: 6, stores: 3, seconds: 3_590, everyS: 600, timers: 'production' },
].filter(({ id }) => (process.env['BENCH_RUNS'] ?? id).split(',').includes(id));

function documentOf({ regions, stores, seconds, everyS, timers }: (typeof RUNS)[number]): object {
  const letterOf = (place: number) => String.fromCharCode(97 + (Math.floor(place) % 26));
  const keyAt = (share: number) => [26, 26 ** 2, 26 ** 3].map((scale) => letterOf(share * scale)).join('');
  return {
    v: 2,
    id: 'timeline-bench',
    ...(timers === 'fast' && { timers }),
    untilUs: `${seconds + 10}s`,
    cluster: {
      stores: Array.from({ length: stores }, (_, i) => ({ az: `az-${1 + (i % 3)}` })),
      splitKeys: Array.from({ length: regions - 1 }, (_, i) => keyAt((i + 1) / regions)),
      captures: [{ az: 'az-1' }, { az: 'az-2' }],
      changefeeds: [{ id: 'cf-1', sink: 'blackhole://' }],
    },
    workload: [{ kind: 'mixed', id: 'load', threads: 4, thinkUs: timers === 'fast' ? '100ms' : '1s' }],
    commands: Array.from({ length: Math.floor(seconds / everyS) }, (_, i) => [
      { at: `${(i + 0.5) * everyS}s`, do: 'kill', process: `store-${1 + (i % 3)}` },
      { at: `${(i + 0.9) * everyS}s`, do: 'restart', process: `store-${1 + (i % 3)}` },
    ]).flat(),
  };
}

/** Times the Timeline at several cluster sizes and on an hour's run: to draw the whole run, to zoom in and out, and during playback. */
export const measureTracks: Section = async (newPage) => {
  for (const run of RUNS) {
    const page = await newPage({ width: 1366, height: 650 });
    page.setDefaultTimeout(WAIT_MAX_MS);
    await page.goto('/#/first-light?t=0s');
    await page.waitForFunction(() => 'raftide' in window);
    await page.evaluate(
      async ([scenario, seconds]) => {
        const loaded = await window.raftide.load(scenario);
        if (!loaded.ok) throw new Error(loaded.error);
        await window.raftide.pause();
        await window.raftide.seek(seconds);
        await window.raftide.show({ view: 'tracks' });
        await window.raftide.idle();
      },
      [documentOf(run), run.seconds] as const,
    );
    await page.locator('.tracks-tool[aria-busy=false]').waitFor();
    await measure(page, `${run.name}, zooming`, () => turnWheel(page));
    line(`${run.name}: from a zoom to the whole run`, await timeToShowWholeRun(page), 'ms');
    await measure(page, `${run.name}, playing`, async () => {
      await page.evaluate(() => void window.raftide.play(0.5));
      await page.waitForTimeout(TRACE_MS);
    });
    await page.close();
  }
};

async function measure(page: Page, name: string, work: () => Promise<void>): Promise<void> {
  const found = await traced(page, work);
  line(`${name}: frames per second`, (1_000 * found.frames) / TRACE_MS, '');
  frameLines(name, found);
}

/** Turns the wheel in every animation frame: inward for two thirds of the time, and then outward. */
function turnWheel(page: Page): Promise<void> {
  return page.locator('.tracks-pane').evaluate(async (pane, ms) => {
    const { x, y, width } = pane.getBoundingClientRect();
    const from = performance.now();
    while (performance.now() < from + ms) {
      const deltaY = performance.now() < from + (2 * ms) / 3 ? -15 : 15;
      pane.dispatchEvent(new WheelEvent('wheel', { deltaY, clientX: x + 0.27 * width, clientY: y + 100 }));
      await new Promise(requestAnimationFrame);
    }
  }, TRACE_MS);
}

function timeToShowWholeRun(page: Page): Promise<number> {
  return page.locator('.tracks-tool').evaluate(async (tool) => {
    const from = performance.now();
    tool
      .querySelector('.tracks-plot')
      ?.dispatchEvent(new KeyboardEvent('keydown', { key: '0', bubbles: true }));
    do await new Promise(requestAnimationFrame);
    while (tool.ariaBusy === 'true');
    return performance.now() - from;
  });
}
