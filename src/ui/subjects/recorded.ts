import type { PointAnswer } from '../../model/trade-off.ts';
import type { DesignId } from '../../scenario/library/designs.ts';
import type { DialId } from '../../scenario/trade-off/dials.ts';
import text from './recorded.json?raw';

/** The cards and the dials as they were measured, so that they appear at once. `tests/figures/recording.ts` records them. */
export interface Recording {
  /** Each design's headline figure and its alternative's. */
  readonly cards: Readonly<Record<DesignId, Readonly<Record<'own' | 'baseline', number>>>>;
  /** `of` is a hash of the dial's documents and its story's golden run. */
  readonly dials: Readonly<Record<DialId, { readonly of: number; readonly answers: readonly PointAnswer[] }>>;
}

export const RECORDING = JSON.parse(text) as Recording;
