import type { SimTime } from '../../model/time.ts';
import { US_PER_S } from '../../model/time.ts';
import type { StoryId } from '../../scenario/library/catalogue.ts';
import type { Stretch } from './pace.ts';

/** How a story of named transactions is shown. A test holds the moments against its run. */
interface TxnStaging {
  /** The transaction that has the accent colour. */
  readonly main: string;
  /** From each moment on, the strip shows the steps of this transaction. Without any, it is a time line. */
  readonly follows?: readonly (readonly [from: SimTime, txn: string])[];
  /** Each takes so many of the viewer's seconds. */
  readonly slow: readonly (readonly [from: SimTime, to: SimTime, seconds: number])[];
}

const STAGINGS: Readonly<Record<string, TxnStaging | undefined>> = {
  'txn-follow': {
    main: 'pay',
    follows: [
      [0, 'pay'],
      [2_210_000, 'rent'],
      [2_230_000, 'pay'],
      [4_000_000, 'tip'],
    ],
    slow: [
      [2_200_000, 2_205_600, 7],
      [2_205_600, 2_206_200, 4.5],
      [2_206_200, 2_210_000, 6],
      [2_210_000, 2_218_000, 6],
      [2_218_000, 2_230_000, 3],
      [2_400_000, 2_425_000, 2],
      [4_000_000, 4_008_000, 4],
    ],
  },
  'txn-long-or-large': {
    main: 'large',
    slow: [
      [0, 7_000_000, 11],
      [7_000_000, 11_500_000, 13],
    ],
  },
  'txn-deadlock': {
    main: 'west',
    slow: [
      [1_500_000, 2_500_000, 8],
      [2_500_000, 2_504_000, 5],
      [2_504_000, 2_510_000, 1.5],
      [3_200_000, 3_209_000, 2],
    ],
  },
  'txn-locks-move': {
    main: 'holder',
    slow: [
      [1_803_000, 1_812_000, 2],
      [3_201_000, 3_210_000, 4],
      [4_631_000, 4_640_000, 4],
      [6_600_000, 6_616_000, 3],
    ],
  },
  'txn-lock-lost': {
    main: 'late',
    slow: [
      [4_510_000, 4_520_000, 1.5],
      [5_300_000, 5_308_000, 2],
      [6_000_000, 6_010_000, 2],
    ],
  },
  'txn-large-sink': {
    main: 'large',
    follows: [[0, 'large']],
    slow: [
      [2_000_000, 2_025_000, 5],
      [2_220_000, 2_238_000, 8],
    ],
  },
} satisfies Partial<Record<StoryId, TxnStaging>>;

export function slowStretchesOf(story: string): Stretch[] {
  return (STAGINGS[story]?.slow ?? []).map(([from, to, seconds]) => ({
    from,
    to,
    rate: (to - from) / (seconds * US_PER_S),
  }));
}

export function mainTxnOf(story: string): string | null {
  return STAGINGS[story]?.main ?? null;
}

export function followedByStory(story: string, now: SimTime): string | null {
  return STAGINGS[story]?.follows?.findLast(([from]) => from <= now)?.[1] ?? null;
}
