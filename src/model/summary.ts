import type { Scope, ViewName } from './streaming/spec.ts';
import type { SimTime } from './time.ts';

/** What was measured over a stretch of a run. Endings and the table of a design print it. A figure without data is null. */
export interface Summary {
  readonly from: SimTime;
  readonly to: SimTime;
  /** Answered reads and writes, from the first answer to the last. */
  readonly opsPerS: number | null;
  readonly writeP50Us: number | null;
  readonly writeP99Us: number | null;
  /** From a write upstream until the downstream cluster has it. */
  readonly cdcP99Us: number | null;
  /** Of the changefeed that was furthest behind. */
  readonly lag: LagSummary | null;
  /** The age of the newest state that a recovery could reach, at the end of the stretch or at a disaster. */
  readonly atRiskUs: number | null;
  /** All traffic between zones while writes were answered, for each of them. */
  readonly crossZoneBytes: number | null;
  /** From a leader's append to the disk of a replica in another zone. */
  readonly replicaLagP99Us: number | null;
  readonly streams: readonly StreamSummary[];
  /** The alert rules that fired for the first time in the stretch, in that order. */
  readonly alerts: readonly { readonly alert: string; readonly at: SimTime }[];
  /** Each reader's median latency. Unlike the rest, it covers the whole run so far. */
  readonly readers: readonly { readonly id: string; readonly medianUs: number }[];
}

export interface LagSummary {
  /** The median. */
  readonly usualUs: number;
  readonly worstUs: number;
  /** The worst lag stands out from the usual one. */
  readonly hasPeak: boolean;
  /** How long the lag stayed above the usual one around that peak; null without a peak, and while it lasts. */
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
  }[];
  /** Each view that was restarted, once. */
  readonly restarted: readonly ViewName[];
  /** How many of them the first failure restarted. */
  readonly restartedFirst: number;
  /** The most at any time. */
  readonly logKeptBytes: number;
}
