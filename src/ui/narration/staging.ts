import type { SimTime } from '../../model/time.ts';
import { US_PER_MS, US_PER_S } from '../../model/time.ts';

/** How the story view presents a story, beyond what its document says. */
export interface Staging {
  /** Where a first visit starts, so that its first picture is alive. */
  readonly opensAt: SimTime;
  /** The trace tells the story throughout. Its written captions are for the instruments. */
  readonly isToldFromTrace: boolean;
  /** One write from this moment on is followed into the second cluster; null: none. */
  readonly followsWriteFrom: SimTime | null;
}

const PLAIN: Staging = { opensAt: 0, isToldFromTrace: false, followsWriteFrom: null };

const STAGED: ReadonlyMap<string, Staging> = new Map([
  ['a-store-dies', { opensAt: 2 * US_PER_S, isToldFromTrace: true, followsWriteFrom: 2_600 * US_PER_MS }],
]);

export function stagingOf(story: string): Staging {
  return STAGED.get(story) ?? PLAIN;
}
