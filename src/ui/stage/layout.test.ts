import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { overlaps } from '../base/geometry.ts';
import { testFrame } from '../base/testing.ts';
import { layoutStage } from './layout.ts';

test('the rows of the stage and the plots of its chart lie inside its height and apart, at any size', async () => {
  const parts = fc.record({
    hasChangefeed: fc.boolean(),
    captures: fc.integer({ min: 1, max: 6 }),
    hasPd: fc.boolean(),
    hasSubject: fc.boolean(),
    switchLabels: fc.constantFrom([], ['Picture', 'Sorter', 'Resolved ts']),
    openZone: fc.constant(null),
    only: fc.constant(null),
  });
  await fc.assert(
    fc.property(
      fc.integer({ min: 340, max: 2_400 }),
      fc.integer({ min: 100, max: 1_200 }),
      parts,
      (w, h, given) => {
        const unit = w <= 700 ? 0.8 : Math.max(0.66, Math.min(w / 1_376, h / 640));
        const { azs: zones, stores } = testFrame();
        const layout = layoutStage({ zones, stores }, { w, h }, w <= 700, unit, given);
        expect(layout.height).toBeGreaterThanOrEqual(h);
        // Every row is at least as high as its text.
        expect(
          Math.min(...layout.bands.flatMap(({ lines }) => lines.map((line) => line.h))),
        ).toBeGreaterThanOrEqual(13);
        const {
          client,
          pd,
          header,
          bands,
          tide,
          subject,
          lanes,
          target,
          latency,
          timeline,
          lag,
          belowChart,
        } = layout;
        const boxes = [
          client,
          pd,
          header,
          ...bands.map(({ box }) => box),
          tide,
          subject,
          ...lanes,
          target,
          latency,
          timeline,
          lag,
          belowChart,
        ]
          .filter((box) => box !== null)
          .map((box) => ({ ...box, h: box.h - 0.01 }));
        expect(
          boxes.filter((box) => box.h <= 0 || box.x + box.w > w + 0.5 || box.y + box.h > layout.height + 0.5),
        ).toEqual([]);
        expect(boxes.filter((box, i) => boxes.slice(0, i).some((other) => overlaps(box, other)))).toEqual([]);
        // The checkpoint line of the resolved-ts view lines up with the lag plot only if both have the same position and height.
        if (tide !== null && !layout.isStacked)
          expect([lag?.y, lag?.h]).toEqual([expect.closeTo(tide.y), expect.closeTo(tide.h)]);
      },
    ),
    { numRuns: 60 },
  );
});

test('the view switch is as wide as its labels with their padding', () => {
  const { azs: zones, stores } = testFrame();
  const parts = {
    hasChangefeed: true,
    captures: 1,
    hasPd: false,
    hasSubject: true,
    openZone: null,
    only: null,
  };
  const widthOf = (...switchLabels: string[]) =>
    layoutStage({ zones, stores }, { w: 1_376, h: 640 }, false, 1, { ...parts, switchLabels }).viewSwitchW;
  expect(widthOf()).toBe(0);
  // Without a browser, each of the 18 letters is 0.55 em of 12.5 px. Each button adds 1.3 em of padding and 4 px.
  expect(widthOf('Picture', 'Resolved ts')).toBeCloseTo(164.25);
});
