import { expect, test } from 'vitest';
import { shiftsToAvoidLabelOverlap } from './header-labels.ts';

test('two narrow neighbours that the sentence names both get their number, and others give way', () => {
  const named = [100, 112].map((x) => ({ x, w: 20, isNamed: true }));
  const others = [88, 136, 148].map((x) => ({ x, w: 20, isNamed: false }));
  expect(shiftsToAvoidLabelOverlap([...named, ...others])).toEqual([0, 10, null, null, 0]);
});
