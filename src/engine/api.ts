import type { Result } from '../base/result.ts';
import type { Violation } from '../checks/check.ts';
import type { Action } from '../model/command.ts';
import type { Committed, Followed } from '../model/committed.ts';
import type { RunCondition } from '../model/condition.ts';
import type { EntityRef, Frame, Inspection, MarkRow, RunState, SeriesWindow } from '../model/frame.ts';
import type { HeatWindow } from '../model/heat.ts';
import type { ProcessId, RegionId } from '../model/ids.ts';
import type { Report } from '../model/report.ts';
import type { SpaceTime } from '../model/spacetime.ts';
import type { SimTime } from '../model/time.ts';
import type { TraceKind, TraceRecord } from '../model/trace.ts';
import type { RefusalStatement } from '../model/words/refusals.ts';
import type { ScenarioCommand, ScenarioDoc } from '../scenario/document/document.ts';
import type { Scrape } from './metrics/families.ts';
import type { RunPrint } from '../scenario/link/run-print.ts';

export interface EngineOptions {
  /** Keeps keyframes and the trace, so that `seek` can go back. Headless runs say false and stay small. */
  readonly history: boolean;
  /** Trace records kept at once; older ones are made again by a replay. */
  readonly recordsMax?: number;
  /** The run stops when it holds so much; 1 GB when absent. */
  readonly memoryBytes?: number;
  /** Ids of the checks that judge the run; all of them when absent. */
  readonly checks?: readonly string[] | undefined;
}

/** A command that could not be carried out: it was traced, and nothing else happened. */
export interface Refusal {
  readonly id: string;
  readonly at: SimTime;
  readonly action: Action;
  readonly reason: RefusalStatement;
}

export interface Advanced {
  readonly at: SimTime;
  readonly ended: boolean;
  /** Queue items handled now. */
  readonly handled: number;
}

export interface Caption {
  /** '' before the first beat. */
  readonly caption: string;
  /** Text of an action worth trying now; '' when the beat offers none. */
  readonly tryNext: string;
}

/** A file below a folder for each server. */
export interface WrittenFile {
  readonly path: string;
  readonly text: string;
}

/** Which records are wanted: those up to a moment that pass every filter; null and '' let everything pass. */
export interface TraceFilter {
  /** Nothing later than this. */
  readonly before: SimTime;
  /** At most so many, the newest. */
  readonly limit: number;
  readonly kinds: readonly TraceKind[] | null;
  readonly region: RegionId | null;
  readonly process: ProcessId | null;
  /** Part of the line in English, or of the kind. */
  readonly text: string;
}

export interface TraceWindow {
  /** Oldest first. */
  readonly records: readonly TraceRecord[];
  /** Records that matched in all; the older ones were cut. */
  readonly matched: number;
  /** Oldest ordinal still kept; 0 when nothing was dropped. */
  readonly oldestKept: number;
}

/**
 * One run of one scenario. Whatever is asked, in whatever portions, the same document gives the same trace;
 * looking changes nothing. Methods throw `AssertionError` only for a bug of ours (a replay that differs).
 */
export interface Engine {
  /** The document as it now stands: live commands are part of it. A link of this document replays everything. */
  readonly doc: ScenarioDoc;
  /** The cursor. */
  readonly at: SimTime;
  /** Newest moment computed so far; more than `at` after a seek back. */
  readonly newest: SimTime;
  /** Moment of the newest keyframe at or before the cursor; 0 without history. */
  readonly keyframeAt: SimTime;
  /** How many keyframes there are and the bytes they take; null without history. */
  readonly keyframes: { readonly count: number; readonly bytes: number } | null;
  readonly state: RunState;
  /** `state` is not `running`: nothing more will happen. */
  readonly ended: boolean;
  /** What the run holds at most, by its own count. */
  readonly memoryBytes: number;
  readonly drained: boolean;
  /** No load goes on, every operation has ended and every changefeed has caught up; also in a run without a workload. */
  readonly atRest: boolean;
  /** Upstream Regions whose replicas do not all hold the same log and data at the cursor. */
  readonly unequalRegions: readonly RegionId[];
  /** Queue items handled up to the cursor. */
  readonly events: number;
  readonly traceLength: number;
  /** Sixteen hex digits over the whole trace up to the cursor. */
  readonly fingerprint: string;
  readonly refusals: readonly Refusal[];
  readonly violations: readonly Violation[];
  /**
   * Told of each new record in order (not of replayed ones), e.g. to write the trace to a file. Null: nobody.
   * It must not touch the engine.
   */
  onRecord: ((record: TraceRecord) => void) | null;

  /**
   * Runs to `until` (or the end of the run), at most `itemsMax` items (default: no bound). It got there when
   * `at` is `until` or `ended`; otherwise call again. How it is cut into portions changes nothing.
   * With `sparse` it keeps fewer keyframes: it gets there sooner, and seeks into this stretch replay more.
   */
  advance(until: SimTime, itemsMax?: number, sparse?: boolean): Advanced;
  /** Exactly one queue item or command; or up to and with the next message delivery; or the next raft tick. */
  step(what: 'event' | 'message' | 'tick'): void;
  /** The cursor goes anywhere in [0, newest]; beyond, it computes. Going back needs `history`. */
  seek(at: SimTime): void;
  /**
   * Runs to `until`, but stops behind the item (or sample) that makes `condition` true; what has happened already does
   * not count. At most `itemsMax` items: call again when neither `met` nor there.
   */
  runUntil(
    condition: RunCondition,
    until: SimTime,
    itemsMax?: number,
  ): Advanced & { readonly met: string | null };
  /**
   * Another list of commands instead of the document's: what was computed stays up to the first difference, and the
   * cursor stays where it is or goes there. In any order; moments outside of the run are refused.
   */
  rewrite(commands: readonly ScenarioCommand[]): Result<null, RefusalStatement>;
  /** Carries `action` out at the cursor, or says why that is impossible. In the past: a new future begins. */
  act(action: Action): Result<null, RefusalStatement>;
  /** Why `action` is impossible now, null when it is possible. */
  impossible(action: Action): RefusalStatement | null;

  frame(): Frame;
  /** Up to `newest`, also while the cursor is behind it. */
  marks(): readonly MarkRow[];
  caption(): Caption;
  /** Up to `newest`, also while the cursor is behind it. */
  series(from: SimTime, to: SimTime, points: number): SeriesWindow;
  /** Key space × time, up to `newest`; empty without `history`. */
  heat(from: SimTime, to: SimTime, columnsMax: number, bandsMax: number): HeatWindow;
  trace(filter: TraceFilter): TraceWindow;
  /** Everything handled in `[from, to]` with its causes; needs `history`. It replays that piece on a copy. */
  spaceTime(from: SimTime, to: SimTime): SpaceTime;
  /** Full detail of one thing, in English; null when there is no such thing. */
  inspect(ref: EntityRef): Inspection<string> | null;
  /** The same as statements, which the page puts into its own language. */
  details(ref: EntityRef): Inspection | null;
  report(): Report;
  /** What changefeeds have written to queues, object stores and databases, as files. */
  written(): readonly WrittenFile[];
  /** What an SQL database has executed since; null where there is none at the cursor. */
  committed(process: ProcessId, since: Followed): Committed | null;
  /** What Prometheus would read of all servers now; needs the cursor at the newest moment. */
  scrape(): Scrape;
  /** What a link says of the run up to `until`, or as far as it has been computed. */
  print(until: SimTime): RunPrint;
  /**
   * A moment from which on the run is another one than that of the print, with some leeway before it; null: as far as has been
   * computed both are the same. Only what the document says is compared: not what comes after a command that was changed since.
   */
  differsFrom(print: RunPrint): SimTime | null;
}
