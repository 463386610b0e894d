import { expect, test } from 'vitest';
import { layoutFlags } from './layout-flags.ts';

const placed = (width: number, ...xs: number[]) =>
  layoutFlags(
    xs.map((x) => ({ x, name: 'kill store 1' })),
    width,
    100,
  ).map(
    ({ row, opens, hasWords, shift }) =>
      `${row} ${opens}${hasWords ? '' : ' bare'}${shift === 0 ? '' : ` +${shift}`}`,
  );

test('flags at the end of the run open to the left, each in its row', () => {
  expect(placed(400, 392, 392)).toEqual(['0 left', '1 left']);
});

test('words that fit on neither side are left out', () => {
  expect(placed(400, 50, 100, 250)).toEqual(['0 right bare', '0 right', '0 right']);
});

test('a flag does not open over the words of the one before it', () => {
  expect(placed(400, 250, 392)).toEqual(['0 right', '0 left bare']);
});

test('more flags at one time than rows stand side by side', () => {
  expect(placed(400, 50, 50, 50, 50, 50)).toEqual([
    '0 right bare',
    '1 right',
    '2 right',
    '3 right',
    '0 right bare +25',
  ]);
});

test('two flags of a row keep their words if there is room on both sides', () => {
  expect(placed(400, 200, 200, 200, 200, 200)).toEqual([
    '0 right',
    '1 right',
    '2 right',
    '3 right',
    '0 left',
  ]);
});
