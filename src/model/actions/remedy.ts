import type { ChangefeedId, ProcessId, StoreId, ZoneId } from '../ids.ts';
import type { StoreOption } from '../settings/store-options.ts';
import type { RootCauseStatement } from '../words/causes.ts';

/** One root cause of a wait, with one of the processes that it names. An action's `remedies` decide from this alone. */
export interface Trouble {
  readonly cause: RootCauseStatement[0];
  /** Null if the cause names no process. */
  readonly suspect: Suspect | null;
  /** The servers that are down and can be started, also those that the cause does not name yet. */
  readonly down: readonly ProcessId[];
  /** The changefeed that waits; null if something else does. */
  readonly changefeed: ChangefeedId | null;
  /** The changefeeds that were created after the one that waits. */
  readonly newerChangefeeds: readonly ChangefeedId[];
}

export interface Suspect {
  readonly process: ProcessId;
  readonly kind: 'store' | 'capture' | 'pd' | 'other';
  readonly zone: ZoneId;
  readonly health: 'up' | 'paused' | 'down';
  /** Null unless it is an upstream store. */
  readonly store: StoreId | null;
  /** Returns the value that a store has now for one of its settings. */
  readonly settingOf: (option: StoreOption) => number;
  /** True for the captures' owner, and for PD's leader. */
  readonly leads: boolean;
}

/** Actions as a user would type them. A number between them is a wait, in election timeouts. */
export type Remedy = readonly (string | number)[];
