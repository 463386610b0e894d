import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import type { RegionRow } from '../../model/frame.ts';
import type { RaftMessageRow } from '../../model/journal.ts';
import { encodeRawKey } from '../../model/key.ts';
import { overlaps } from '../base/geometry.ts';
import { testFrame } from '../base/testing.ts';
import { playOn, slowMotionOf, STEP_US } from '../narration/pace.ts';
import { Exchanges } from '../state/exchanges.ts';
import { keyAxisOf } from '../stage/key-axis.ts';
import { layoutStage } from '../stage/layout.ts';

const RUNS = { numRuns: 60 };
const BOX = { x: 100, w: 720 };

function regionsAt(keys: readonly string[]): RegionRow[] {
  const [template] = testFrame().regions;
  const starts = ['', ...keys.toSorted().map(encodeRawKey)];
  return starts.map((startKey, i) => ({
    ...(template as RegionRow),
    id: i + 1,
    startKey,
    endKey: starts[i + 1] ?? '',
  }));
}

function edgesOf(first: readonly string[], splits: readonly string[], now: readonly string[]): number[] {
  const history = { firstKeys: first.map(encodeRawKey), splitKeys: splits.map(encodeRawKey) };
  return keyAxisOf(regionsAt(now), history, BOX, 1).columns.map(({ x }) => Math.round(x));
}

describe('the key axis', () => {
  test('cuts a column in place and closes a seam, and nothing else moves', () => {
    expect(edgesOf(['g', 'p'], [], ['g', 'p'])).toEqual([100, 340, 580]);
    expect(edgesOf(['g', 'p'], ['h'], ['g', 'h', 'p'])).toEqual([100, 340, 460, 580]);
    expect(edgesOf(['g', 'p'], ['h', 'k'], ['g', 'h', 'k', 'p'])).toEqual([100, 340, 460, 520, 580]);
    expect(edgesOf(['g', 'p'], ['h', 'k'], ['h', 'k'])).toEqual([100, 460, 520]);
  });

  test('shares a Region’s column among its tables', () => {
    const keys = ['t3_r0', 't998_r0'];
    const history = { firstKeys: keys.map(encodeRawKey), splitKeys: [], tables: [1, 3, 4, 5] };
    const axis = keyAxisOf(regionsAt(keys), history, BOX, 1);
    const starts = [1, 2, 3, 4, 5, 6].map((id) => Math.round(axis.xOf(encodeRawKey(`t${id}_r0`))));
    expect(starts).toEqual([100, 340, 340, 420, 500, 580]);
  });

  test('widens the column of an open log, and keeps the others wide enough to click', () => {
    const widthsOf = (count: number) => {
      const keys = Array.from({ length: count - 1 }, (_, i) => `k${String(i).padStart(2, '0')}`);
      const history = { firstKeys: keys.map(encodeRawKey), splitKeys: [] };
      return keyAxisOf(regionsAt(keys), history, BOX, 1, 1).columns.map(({ w }) => Math.round(w));
    };
    expect(widthsOf(1)).toEqual([720]);
    expect(widthsOf(3)).toEqual([461, 130, 130]);
    expect(widthsOf(40).slice(0, 2)).toEqual([369, 9]);
  });

  test('has every Region once and in order, and puts a key into its Region’s column', () => {
    const keys = fc.uniqueArray(fc.stringMatching(/^[a-z]{1,4}$/), { maxLength: 300, size: 'max' });
    fc.assert(
      fc.property(keys, fc.nat(300), fc.stringMatching(/^[a-z]{1,5}$/), (splits, chosen, key) => {
        const regions = regionsAt(splits);
        const axis = keyAxisOf(regions, { firstKeys: [], splitKeys: splits.map(encodeRawKey) }, BOX, chosen);
        expect(axis.columns.flatMap((column) => column.regions)).toEqual(regions.map(({ id }) => id));
        expect(axis.columns.reduce((sum, { w }) => sum + w, 0)).toBeCloseTo(BOX.w);
        expect(axis.columns.filter(({ isBin, w }) => !isBin && w < 6)).toEqual([]);
        expect(axis.columnOf(chosen)?.isBin ?? false).toBe(false);
        const column = axis.columnOf(
          regions.findLast(({ startKey }) => startKey <= encodeRawKey(key))?.id ?? 0,
        );
        const x = axis.xOf(encodeRawKey(key));
        expect([x >= (column?.x ?? NaN), x <= (column?.x ?? NaN) + (column?.w ?? NaN) + 1e-6]).toEqual([
          true,
          true,
        ]);
      }),
      RUNS,
    );
  });
});

test('the rows of the stage and the plots of its chart lie inside its height and apart, at any size', () => {
  const parts = fc.record({
    hasChangefeed: fc.boolean(),
    captures: fc.integer({ min: 1, max: 6 }),
    hasPd: fc.boolean(),
    hasSubject: fc.boolean(),
    hasSwitch: fc.boolean(),
    openZone: fc.constant(null),
    only: fc.constant(null),
  });
  fc.assert(
    fc.property(
      fc.integer({ min: 340, max: 2_400 }),
      fc.integer({ min: 100, max: 1_200 }),
      parts,
      (w, h, given) => {
        const unit = w <= 700 ? 0.8 : Math.max(0.66, Math.min(w / 1_376, h / 640));
        const { azs: zones, stores } = testFrame();
        const layout = layoutStage({ zones, stores }, { w, h }, w <= 700, unit, given);
        expect(layout.height).toBeGreaterThanOrEqual(h);
        // No row is thinner than its words.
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
        // The checkpoint line can draw the lag curve only if both have one scale.
        if (tide !== null && !layout.isStacked)
          expect([lag?.y, lag?.h]).toEqual([expect.closeTo(tide.y), expect.closeTo(tide.h)]);
      },
    ),
    RUNS,
  );
});

describe('a column’s messages', () => {
  const LIFE_US = 100_000;
  const sent = (label: string, from: string, to: string, sentAt: number): RaftMessageRow => ({
    seq: sentAt,
    region: 1,
    from,
    to,
    label,
    sentAt,
    dueAt: sentAt + 800,
    doomed: false,
  });
  const append = [
    sent('append', 'a', 'b', 10_000),
    sent('append', 'a', 'c', 10_000),
    sent('append reply', 'b', 'a', 11_500),
  ];
  const labelsAt = (rows: readonly RaftMessageRow[], now: number) =>
    new Exchanges()
      .update(rows, now, LIFE_US)
      .flatMap(({ label, to, progress }) => (progress < 1 ? [`${label} ${to}`] : []));

  test('show the requests together, and then only the replies that were sent', () => {
    expect(labelsAt(append, 9_000)).toEqual([]);
    expect(labelsAt(append, 60_000)).toEqual(['append b', 'append c']);
    expect(labelsAt(append, 160_000)).toEqual(['append reply a']);
    expect(labelsAt(append, 260_000)).toEqual([]);
  });

  test('prefer an append to a heartbeat, and let a vote interrupt both', () => {
    const waiting = [...append, sent('append', 'a', 'b', 50_000), sent('heartbeat', 'a', 'b', 90_000)];
    expect(labelsAt(waiting, 250_000)).toEqual(['append b']);
    expect(labelsAt([...append, sent('vote', 'b', 'c', 30_000)], 60_000)).toEqual(['vote c']);
  });
});

test('slow motion gives each step its time, and no long frame skips one', () => {
  const steps = [900, 3_100, 1_000_000].map((at) => ({ words: '', at }));
  const pace = slowMotionOf(0, steps, 0.25);
  const reached: number[] = [];
  for (let [at, viewerUs] = [0, 0]; at < 1_000_000; viewerUs += 100_000) {
    at = playOn(pace, at, 100_000, 0.25);
    if (at === 900 || at === 3_100) reached.push(viewerUs + 100_000);
  }
  expect(reached.map((us) => Math.round(us / STEP_US))).toEqual([1, 2]);
});
