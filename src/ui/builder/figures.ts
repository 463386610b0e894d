import { type JournalWindow, lagAt } from '../../model/journal.ts';

export interface Figures {
  /** Of the acknowledged writes; null without any. */
  readonly medianUs: number | null;
  readonly slowestUs: number | null;
  /** The largest checkpoint lag of a changefeed at the end; null without one. */
  readonly lagUs: number | null;
}

export function figuresOf({ medianUs, slowest, lags, to }: JournalWindow): Figures {
  const ages = lags.flatMap(({ checkpoint }) => (checkpoint === null ? [] : [lagAt(checkpoint, to)]));
  return { medianUs, slowestUs: largest(slowest.map(({ us }) => us)), lagUs: largest(ages) };
}

function largest(values: readonly number[]): number | null {
  return values.length === 0 ? null : Math.max(...values);
}
