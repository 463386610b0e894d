import { describe, expect, it } from 'vitest';
import { spread } from './labels.ts';

describe('spread', () => {
  it('keeps the gap and the order while there is room', () => {
    expect(spread([50, 52, 10], 20, 0, 100)).toEqual([50, 70, 10]);
    expect(spread([95, 99], 20, 0, 100)).toEqual([80, 100]);
  });
});
