import { expect, test } from 'vitest';
import { stepDetailsThatFit } from './step-details.ts';

const WIDTHS = Array.from({ length: 4 }, () => ({ dot: 10, name: 50, time: 80 }));

test.each([
  [320, ['time', 'time', 'time', 'time']],
  [319, ['name', 'name', 'time', 'name']],
  [229, ['dot', 'name', 'time', 'name']],
  [150, ['dot', 'name', 'time', 'dot']],
  [149, null],
])('in %i px, the steps around the third show %j', (room, details) => {
  expect(stepDetailsThatFit(WIDTHS, 2, room)).toEqual(details);
});
