import type { ZoneId } from './ids.ts';
import type { Delivery } from './outcome.ts';
import { US_PER_S } from './time.ts';

/** What the runs of a layout come to (docs/guides/layouts.md). Times are in ms. */

export const LAYOUT_LOADS = ['txn', 'raw'] as const;
export type LayoutLoad = (typeof LAYOUT_LOADS)[number];

export const LAYOUTS_MAX = 4;

/** A run rests until its failure, and is then watched until a person would act. */
export const FAILS_AT = 10 * US_PER_S;
export const WATCHED_UNTIL = 70 * US_PER_S;

/** What a person has to do, when writes do not come back by themselves. */
export type Remedy =
  /** No copy of the data is left. */
  | 'start-over'
  /** Move the application to the second cluster. */
  | 'switch'
  /** PD has lost its majority (pd-recover). */
  | 'rebuild-pd'
  /** Regions have lost their majority (online unsafe recovery). */
  | 'remove-failed-stores'
  /** Every server is well, but writes need the link that is cut. */
  | 'mend-link'
  | 'investigate';

/** One run with a failure. */
export interface FailureRun {
  readonly is: 'failure';
  /** The failure, and the person's step if one was played, as for `--do`. */
  readonly commands: readonly string[];
  readonly untilMs: number;
  /** The checks that were violated. */
  readonly violated: readonly string[];
  /** Null if nobody has to act. */
  readonly remedy: Remedy | null;
  /** Null if a person has to act: a stop without an end has no length. */
  readonly withoutServiceMs: number | null;
  /** How many Regions were without service, and how many there are. If a person has to act, those that still are at the end. */
  readonly stoppedRegions: number;
  readonly regions: number;
  /** The median before the failure, and that of the last 10 s. Null without answers, and afterwards if a person has to act. */
  readonly writeMsBefore: number | null;
  readonly writeMsAfter: number | null;
  /** The same for the Region that is slowest. Slow threads write less, so a median of all hardly shows a few slow Regions. */
  readonly slowestMsBefore: number | null;
  readonly slowestMsAfter: number | null;
  /** Acknowledged writes; null if only a step that was not played could tell. */
  readonly lostWrites: number | null;
  /** How much of the newest data the second cluster lacks; null without a disaster. */
  readonly lostMs: number | null;
  /** The step that was played, and how long after it writes were answered again; null if they were not. */
  readonly step: { readonly commands: readonly string[]; readonly writesAfterMs: number | null } | null;
  /** The changefeed that is worst off at the end, and the greatest lag of any; null without one. */
  readonly standby: { readonly state: Delivery['state']; readonly peakLagMs: number } | null;
  /** Where PD's leader is at the end, and the zones that lead Regions. */
  readonly pdZone: ZoneId | null;
  readonly leaderZones: readonly ZoneId[];
  /** The median of the writes that ended in each second, in the Region where that is longest; null for one without any. */
  readonly curve: readonly (number | null)[];
  /** The times without service. One without an end has none. */
  readonly gaps: readonly (readonly [from: number, until: number | null])[];
}

/** One run without a failure, from one zone. Its figures are null if no write was answered. */
export interface RestRun {
  readonly is: 'rest';
  readonly violated: readonly string[];
  readonly writeMs: number | null;
  readonly crossZoneBytesPerWrite: number | null;
  readonly crossCityBytesPerWrite: number | null;
}

/** The medians of a leader read and of a stale read; null for a reader that got no answer. */
export interface CityReads {
  readonly leaderMs: number | null;
  readonly staleMs: number | null;
}

/** One run with two readers in each city. */
export interface ReadsRun {
  readonly is: 'reads';
  readonly violated: readonly string[];
  readonly cities: Readonly<Record<string, CityReads>>;
}

export type LayoutRun = FailureRun | RestRun | ReadsRun;

/** Over the seeds. */
export interface Range {
  readonly min: number;
  readonly max: number;
}
