import { expect, test } from 'vitest';
import { ARROWS_MAX, thinArrows } from './thin-arrows.ts';

const COLUMNS = Array.from({ length: 100 }, (_, i) => i);
const LIFE_US = 1_000;

/** The columns that keep an arrow, if each has two and the last is chosen. */
function keptAt(sentAt: number, columns = COLUMNS): number[] {
  const arrows = [...columns, ...columns].map((column) => ({
    arrow: { sentAt },
    column,
    isChosen: column === 99,
  }));
  return thinArrows(arrows, COLUMNS, LIFE_US).map(({ column }) => column);
}

test('arrows that fit are all kept', () => {
  expect(keptAt(0, COLUMNS.slice(0, 30))).toHaveLength(60);
});

test.each([0, 7_000, 123_456])(
  'at %i µs every tenth of the key space keeps its share, and the chosen Region all',
  (at) => {
    const kept = keptAt(at);
    expect(kept).toHaveLength(ARROWS_MAX);
    expect(kept.filter((column) => column === 99)).toHaveLength(2);
    for (let tenth = 0; tenth < 10; tenth++)
      expect(kept.filter((column) => Math.floor(column / 10) === tenth).length).toBeGreaterThanOrEqual(4);
  },
);

test('every column has its turn', () => {
  const kept = Array.from({ length: 40 }, (_, life) => keptAt(life * LIFE_US)).flat();
  expect(new Set(kept).size).toBe(100);
});
