import type { Scope, ViewName } from './streaming/spec.ts';
import type { SimTime } from './time.ts';
import type { FigureValues } from './figure-table.ts';

/** What was measured over a stretch of a run. Endings and the table of a design print it. */
export interface Summary {
  readonly from: SimTime;
  readonly to: SimTime;
  /** With several streaming clusters, those of views are the first one's. */
  readonly figures: FigureValues;
  /** Null unless the worst lag stands out from the usual one. */
  readonly lagPeak: LagPeak | null;
  readonly streams: readonly StreamSummary[];
  /** The alert rules that fired for the first time in the stretch, in that order. */
  readonly alerts: readonly { readonly alert: string; readonly at: SimTime }[];
  /** Each reader's median latency. Unlike the rest, it covers the whole run so far. */
  readonly readers: readonly { readonly id: string; readonly medianUs: number }[];
}

export interface LagPeak {
  /** How long the lag stayed above the usual one; null while it does. */
  readonly recoveredInUs: number | null;
}

export interface StreamSummary {
  readonly id: string;
  readonly scope: Scope;
  /** `fellBehind`: it grew older than its barriers and its changefeed explain. */
  readonly views: readonly {
    readonly name: ViewName;
    readonly worstUs: number;
    readonly fellBehind: boolean;
    /** A command has slowed or failed it, or stopped its node. */
    readonly isTroubled: boolean;
  }[];
  /** Each view that was restarted, once. */
  readonly restarted: readonly ViewName[];
  /** How many of them the first failure restarted. */
  readonly restartedFirst: number;
  readonly figures: FigureValues;
}
