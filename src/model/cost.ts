import type { LagPoint } from './journal.ts';
import type { SimTime } from './time.ts';
import type { Obstacle } from './waterfall.ts';

export interface CostCause extends Obstacle {
  /** When it first held. */
  readonly from: SimTime;
  /** Something was broken or stopped. Any other cause is a step of a recovery, or ordinary work. */
  readonly isFailure: boolean;
}

export interface Peak extends LagPoint {
  /** The usual lag at that time. */
  readonly usualUs: number;
}

/** An outage of writes or of a reader, or a spike in the lag of a changefeed or view, with what caused it. */
export interface Cost {
  readonly of: 'writes' | 'reader' | 'changefeed' | 'view';
  /** As in the outcome; '' for writes. */
  readonly id: string;
  readonly from: SimTime;
  readonly to: SimTime;
  /** The highest point of a spike; null for an outage. */
  readonly peak: Peak | null;
  /** One or two, the main one first. */
  readonly causes: readonly CostCause[];
}

/** Spikes by their peaks, and outages by their lengths. */
export function greatestFirst(costs: readonly Cost[]): Cost[] {
  const sizeOf = ({ peak, from, to }: Cost) => peak?.us ?? to - from;
  return costs.toSorted((a, b) => sizeOf(b) - sizeOf(a));
}
