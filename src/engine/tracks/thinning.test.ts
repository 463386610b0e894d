import { expect, test } from 'vitest';
import { columnWidthUs, LagLineBuilder } from './thinning.ts';

const S = 1_000_000;

test('columns are a power of two times their unit', () => {
  expect(columnWidthUs({ from: 0, to: 1_000, columns: 100 })).toBe(16);
  expect(columnWidthUs({ from: 0, to: 60 * S, columns: 200 }, 100_000)).toBe(400_000);
});

test('a steadily growing lag needs only its ends, and an unknown lag breaks the line', () => {
  const lines = new LagLineBuilder({ from: 0, to: 9 * S, columns: 100 });
  for (const second of [0, 1, 2, 3]) lines.add(second * S, second * S);
  lines.interrupt();
  lines.add(5 * S, 7);
  expect(lines.build()).toEqual([
    [
      { at: 0, us: 0 },
      { at: 3 * S, us: 3 * S },
    ],
    [{ at: 5 * S, us: 7 }],
  ]);
});

test('an hour’s sawtooth is thinned to its peaks, and a stall keeps its exact height and time', () => {
  const lines = new LagLineBuilder({ from: 0, to: 3_600 * S, columns: 500 });
  for (let second = 0; second < 3_600; second++) {
    const length = second === 1_234 ? 3 : 1;
    lines.add(second * S, S);
    lines.add((second + length) * S, (1 + length) * S);
    second += length - 1;
  }
  const [line = []] = lines.build();
  expect(line.length).toBeLessThanOrEqual(500);
  expect(line.slice(1).filter(({ us }) => us !== 2 * S)).toEqual([{ at: 1_237 * S, us: 4 * S }]);
});
