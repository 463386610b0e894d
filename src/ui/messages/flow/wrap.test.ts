import { expect, test } from 'vitest';
import { makeArrowColumn, makeRoleColumn, testDiagram } from './testing.ts';
import { wrapFlow } from './wrap.ts';

const arrows = Array.from({ length: 24 }, (_, i) => makeArrowColumn(i, 0, 1, `message ${i}`));
const diagram = testDiagram(makeRoleColumn(-1, 1, 'leader'), ...arrows);

test('a wide diagram is wrapped into larger rows that keep every message, and repeat the roles', () => {
  const { rows, scale } = wrapFlow(diagram, { w: 1800, h: 450 });
  expect(rows).toHaveLength(2);
  expect(scale).toBeGreaterThan(1.4);
  expect(rows.flatMap(({ columns }) => columns.filter(({ is }) => is === 'arrows'))).toEqual(arrows);
  expect(rows.map(({ columns }) => columns[0])).toMatchObject([{ words: 'leader' }, { words: 'leader' }]);
});

test.each([
  { w: 360, h: 200 },
  { w: 0, h: 0 },
])('a diagram that cannot fit in $w × $h stays one row at its own size', (size) => {
  expect(wrapFlow(diagram, size)).toEqual({ rows: [diagram], scale: 1 });
});
