import { expect, test } from 'vitest';
import { rect } from '../base/geometry.ts';
import type { Rect } from '../base/geometry.ts';
import type { Pen } from '../base/pen.ts';
import { linearScale } from '../chart/scales.ts';
import { fitLabels } from './chart-notes.ts';

function sideAt(at: number, ...notes: Rect[]) {
  const box = rect(0, 0, 400, 100);
  const label = {
    is: 'label',
    words: '2.7 ms',
    colour: '',
    align: 'right',
    offset: { x: -4, y: 0 },
  } as const;
  const plot = { box, scale: linearScale(2), layers: [{ ...label, sample: { at, value: 1 } }] };
  const [fitted] = fitLabels({ unit: 1 } as Pen, plot, { box, window: { from: 0, to: 400 } }, notes).layers;
  return fitted?.is === 'label' ? fitted.align : null;
}

test('a label changes sides or is left out, and is neither clipped nor on a title', () => {
  expect([200, 10, -20].map((at) => sideAt(at))).toEqual(['right', 'left', null]);
  expect([300, 200, 150].map((at) => sideAt(at, rect(100, 45, 95, 10)))).toEqual(['right', 'left', null]);
});
