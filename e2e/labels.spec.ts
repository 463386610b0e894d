import { partOf } from '../tests/matrix.ts';
import { expect, open, freshTest, painted } from './helpers.ts';
import { badLabels, expectWholeLabels, fetched, watchCanvases } from './labels.ts';

/** A story of every picture. */
const ALONE = [
  'three-streams?t=5.35s',
  'hlc-transfer?t=3.6s',
  'mq-consumer?t=7.5s',
  'dr-nothing?t=7.2s',
  'dr-syncpoint?t=5.75s',
  'dr-undo?t=8.5s',
  'fr-agent-crash?t=4s',
  'ckpt-view-fails?t=8s',
  'ckpt-query-epoch?t=7.7s',
  'ddl-every-kind?t=6s',
  'capture-joins?t=9s',
  'rawkv-case-1?t=2s',
  'resolved-ts?t=7s',
  'alerts-fire?t=8s',
  'incomplete-log?t=3.2s',
];

for (const link of partOf(ALONE, 8))
  freshTest(`the picture of ${link} can stand alone`, async ({ page }) => {
    await watchCanvases(page);
    await page.goto(`./?embed=v1&view=picture#/${link}`);
    await expect(page.locator('[data-view=map], .streams')).toBeVisible();
    await fetched(page);
    await expect(page.locator('[data-chart]')).toHaveCount(0);
    for (const [width, height] of [
      [1920, 1080],
      [1366, 650],
      [390, 844],
    ] as const) {
      await page.setViewportSize({ width, height });
      await expectWholeLabels(page, `${width} × ${height}`);
    }
  });

freshTest('a label that is cut or lies on another is found', async ({ page }) => {
  await watchCanvases(page);
  await open(page, '#/a-store-dies?t=4.6s');
  await page.addStyleTag({
    content: '.stage-head { overflow: hidden; width: 20px !important } .chart-title { translate: 280px }',
  });
  await painted(page);
  const faults = await badLabels(page);
  expect(faults).toContain('cut off: "Region 1"');
  expect(faults.join()).toMatch(/"Write latency" on "dot: a write/);
});

freshTest(
  'a label under an element, an SVG shape or paint on a canvas, or on a control, is found',
  async ({ page }) => {
    await page.setContent(`
    <style>p { position: relative } p > * { position: absolute; inset: 0; width: 30px; height: 20px; pointer-events: none }</style>
    <p>first<i style="background: red"></i></p>
    <p>second<svg><rect width="30" height="20" /></svg></p>
    <p>third<canvas></canvas></p>
    <svg><text y="20">fourth</text><circle cx="15" cy="15" r="9" /></svg>
    <p>fifth<button class="btn" aria-label="Go" style="opacity: 0.2; pointer-events: auto"></button></p>
    <p>tinted<i style="background: red; opacity: 0.2"></i></p>
    <p>on top<i style="background: red; z-index: -1"></i></p>
    <p>unpainted<canvas></canvas></p>
    <script>document.querySelector('canvas').getContext('2d').fillRect(0, 0, 300, 150)</script>`);
    expect(await badLabels(page)).toEqual([
      '"first" under i',
      '"second" under rect',
      '"third" under canvas',
      '"fourth" under circle',
      '"fifth" on the control "Go"',
    ]);
  },
);
