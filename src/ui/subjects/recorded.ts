import type { PointResults } from '../../model/trade-off.ts';
import type { PublishedDesignId } from '../../scenario/library/designs.ts';
import type { TradeOffDialId } from '../../scenario/trade-off/dials.ts';
import text from './recorded.json?raw';

/**
 * Prerecorded measurements for the design cards and the trade-off plots, so that they appear at once. `tests/figures/recording.ts` records
 * them.
 */
export interface RecordedResults {
  /** The headline value of each design, and of its baseline. */
  readonly cards: Readonly<Record<PublishedDesignId, Readonly<Record<'own' | 'baseline', number>>>>;
  /** The prerecorded results of each story's trade-off plot. `of` is a hash of the plot's scenarios and its story's golden run. */
  readonly dials: Readonly<
    Record<TradeOffDialId, { readonly of: number; readonly answers: readonly PointResults[] }>
  >;
}

export const RECORDED_RESULTS = JSON.parse(text) as RecordedResults;
