import { describe, expect, it } from 'vitest';

describe('layoutTimeline', () => {
  const line = layoutTimeline({
    width: 616,
    horizonUs: 60_000_000,
    marks: [{ at: 1_000_000, kind: 'caption', says: 'a caption', command: null }],
    flags: [
      { at: 1_000_000, kind: 'command', words: 'split Region 1', command: 0, pending: false },
      { at: 1_100_000, kind: 'fault', words: 'kill store-1', command: 1, pending: false },
    ],
    branches: [
      { fork: 10_000_000, newest: 20_000_000, words: 'kill store-2 at 10 s' },
      { fork: 29_000_000, newest: 59_000_000, words: 'put at 29 s' },
      { fork: 2_000_000, newest: 59_900_000, words: 'no room for these' },
    ],
    measure: () => 80,
  });

  it('puts moments on the track and finds them again', () => {
    expect([line.track.w, placeOf(line, 30_000_000), placeOf(line, 15_000_000)]).toEqual([600, 308, 158]);
    expect(placeOf(line, 99_000_000)).toBe(608);
    expect(momentAt(line, 158)).toBe(15_000_000);
    expect(momentAt(line, -5)).toBe(0);
    expect(momentAt(line, 9_999)).toBe(60_000_000);
  });

  it('shows a short run whole and lets a long one grow in steps', () => {
    expect(horizonOf(120_000_000, 1_000_000)).toBe(120_000_000);
    expect([1, 17, 300, 1_100].map((s) => horizonOf(1_200_000_000, s * 1_000_000) / 1_000_000)).toEqual([
      20, 40, 480, 1_200,
    ]);
  });

  it('labels the newest of two flags that stand too close', () => {
    expect(line.flags.map((flag) => flag.label === null)).toEqual([true, false]);
    expect(line.height).toBeGreaterThan(TRACK_HEIGHT);
    expect(line.ticks.map((tick) => tick.mark.kind)).toEqual(['caption']);
  });

  it('draws former futures one under another, with their words where there is room', () => {
    expect(line.lanes.map((lane) => [lane.forkX, lane.endX])).toEqual([
      [108, 208],
      [298, 598],
      [28, 607],
    ]);
    const [behind, before, none] = line.lanes;
    expect(behind?.textX).toBeGreaterThan(behind?.endX ?? NaN);
    expect(before?.textX).toBe(line.track.x);
    expect((before?.textX ?? NaN) + (before?.textW ?? NaN)).toBeLessThan(before?.forkX ?? NaN);
    expect(none?.textX).toBeNull();
    const rows = line.lanes.map((lane) => lane.y);
    expect(rows).toEqual(rows.toSorted((a, b) => a - b));
    expect(rows[0]).toBeGreaterThan(TRACK_HEIGHT);
  });
});
