import type { LagPoint } from './journal.ts';
import type { SimTime } from './time.ts';
import type { BlockingCause } from './waterfall.ts';

export interface DisruptionCause extends BlockingCause {
  /** When this cause of an outage or lag spike first applied. */
  readonly from: SimTime;
  /** When this cause last applied; absent if it lasted to the end of the outage or lag spike. */
  readonly until?: SimTime;
  /** True if the cause of the outage or lag spike is something broken or stopped, rather than a recovery step or ordinary work. */
  readonly isFailure: boolean;
}

export interface SpikePeak extends LagPoint {
  /** The normal lag at the time of the peak, for comparison. */
  readonly usualUs: number;
}

/** An outage of writes or of a read client, or a spike in the lag of a changefeed or view, with what caused it. */
export interface Disruption {
  readonly of: 'writes' | 'reader' | 'changefeed' | 'view';
  /** The id of the reader, changefeed or view, as in the outcome; '' for writes. */
  readonly id: string;
  readonly from: SimTime;
  readonly to: SimTime;
  /** The highest point of a lag spike; null for an outage. */
  readonly peak: SpikePeak | null;
  /** The one or two causes of the outage or lag spike, the main one first. */
  readonly causes: readonly DisruptionCause[];
}

/** Sorts disruptions in descending order: lag spikes by their peak, and outages by their length. */
export function worstDisruptionsFirst(costs: readonly Disruption[]): Disruption[] {
  const sizeOf = ({ peak, from, to }: Disruption) => peak?.us ?? to - from;
  return costs.toSorted((a, b) => sizeOf(b) - sizeOf(a));
}
