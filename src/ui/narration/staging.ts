import type { Staging } from '../../scenario/library/catalogue.ts';
import { rowOf } from '../../scenario/library/catalogue.ts';

const PLAIN: Staging = { opensAt: 0, isToldFromTrace: false, followsWriteFrom: null };

export function stagingOf(story: string): Staging {
  return rowOf(story)?.staging ?? PLAIN;
}
