import type { CommitScope, ViewName } from './streaming/spec.ts';
import type { SimTime } from './time.ts';
import type { FigureValues } from './figure-table.ts';

/** The measurements of a time range of a run, as the page prints them when a scenario ends and when it compares a design with its baseline. */
export interface RunRangeSummary {
  readonly from: SimTime;
  readonly to: SimTime;
  /** The metrics of the range. With several streaming clusters, the view metrics are the first cluster's. */
  readonly figures: FigureValues;
  /** The lag spike in the range; null unless the worst lag is clearly above the normal lag. */
  readonly lagPeak: LagPeak | null;
  readonly streams: readonly StreamSummary[];
  /** The alert rules that fired for the first time in the range, in the order in which they fired. */
  readonly alerts: readonly { readonly alert: string; readonly at: SimTime }[];
  /** Each read client's median latency. Unlike the other fields of the summary, it covers the whole run so far. */
  readonly readers: readonly { readonly id: string; readonly medianUs: number }[];
}

export interface LagPeak {
  /** How long the lag stayed above normal; null while it still is. */
  readonly recoveredInUs: number | null;
}

export interface StreamSummary {
  readonly id: string;
  readonly scope: CommitScope;
  /** Each view's worst age. `fellBehind` is true if that exceeded what its barriers and its changefeed explain. */
  readonly views: readonly {
    readonly name: ViewName;
    readonly worstUs: number;
    readonly fellBehind: boolean;
    /** True if a command has slowed or failed the view, or stopped its node. */
    readonly isTroubled: boolean;
  }[];
  /** The views that were restarted, each listed once. */
  readonly restarted: readonly ViewName[];
  /** The number of views that were restarted within a second of the first failure. */
  readonly restartedFirst: number;
  readonly figures: FigureValues;
}
