import type { Result } from '../base/result.ts';
import type { Violation } from '../checks/check.ts';
import type { Action } from '../model/command.ts';
import type { SqlHistory, SqlHistoryPosition } from '../model/sql-history.ts';
import type { RunCondition } from '../model/condition.ts';
import type { Frame, RunState } from '../model/frame.ts';
import type { EntityRef, Inspection } from '../model/inspection.ts';
import type { TimeAxisMark, SeriesWindow } from '../model/series.ts';
import type { Tracks, TracksQuery } from '../model/tracks.ts';
import type { LagSampleRef } from '../model/waterfall.ts';
import type { ProcessId, RegionId } from '../model/ids.ts';
import type { ExperimentSpec } from '../model/experiment.ts';
import type { WriteAndLagWindow, RaftMessageRow } from '../model/journal.ts';
import type { Report } from '../model/report.ts';
import type { CoverageListener } from '../model/coverage-points.ts';
import type { SpaceTimeDiagramData } from '../model/spacetime.ts';
import type { SimTime } from '../model/time.ts';
import type { TraceKind, TraceRecord } from '../model/trace.ts';
import type { RefusalStatement } from '../model/words/refusals.ts';
import type { ScenarioCommand, ScenarioDoc } from '../scenario/document/document.ts';
import type { WithAndWithoutExperiment } from './experiment/experiment.ts';
import type { NextWriteLookahead } from './experiment/follow-write.ts';
import type { Scrape } from './metrics/families.ts';
import type { LinkFingerprint } from '../scenario/link/fingerprint.ts';

export interface EngineOptions {
  /**
   * If true, the engine keeps state snapshots (keyframes) and the trace, so that `seek` can go back. Without them a run needs much less
   * memory.
   */
  readonly history: boolean;
  /** How many trace records are retained. A replay regenerates older ones. */
  readonly recordsMax?: number;
  /** Trace records of these kinds are kept however old they are, up to about 40,000 of the newest. */
  readonly keptKinds?: readonly TraceKind[];
  /** The memory budget at which the run stops; 1 GB by default. */
  readonly memoryBytes?: number;
  /** The ids of the checks to run; by default, all that apply to the scenario. */
  readonly checks?: readonly string[] | undefined;
  /**
   * True if a user steers the run, which `continueRun` then extends to an hour in all. Otherwise the run ends at `untilUs` even after
   * `continueRun`.
   */
  readonly isOpenEnded?: boolean;
}

/** A command that could not be carried out: it was traced, and nothing else happened. */
export interface Refusal {
  readonly id: string;
  readonly at: SimTime;
  readonly action: Action;
  readonly reason: RefusalStatement;
}

export interface AdvanceResult {
  readonly at: SimTime;
  readonly ended: boolean;
  /** The number of items of the simulation's event queue that this call handled. */
  readonly handled: number;
}

export interface Caption {
  /** The text of the story's current caption; empty before the first. */
  readonly caption: string;
  /** The text of a suggested action; empty if the caption has none. */
  readonly tryNext: string;
}

/** A file that a server holds. Its path is relative, starts with the server's id, and never leads upward. */
export interface WrittenFile {
  readonly path: string;
  readonly text: string;
}

/** Selects the records that pass every filter. A filter that is null or empty passes everything. */
export interface TraceFilter {
  /** The latest time to include. */
  readonly before: SimTime;
  /** The earliest time to include. Default: 0. */
  readonly since?: SimTime;
  /** The most records to return. The newest are kept. */
  readonly limit: number;
  readonly kinds: readonly TraceKind[] | null;
  /** If set, only event kinds with this prefix match: `pd` selects all `pd.*` events. */
  readonly area?: string;
  readonly region: RegionId | null;
  readonly process: ProcessId | null;
  /** A substring of the record's English line or of its kind. */
  readonly text: string;
  /**
   * If set, records of messages sent to a queue keep their rows' column values. By default the UI gets no bytes that a sink wrote.
   */
  readonly cells?: true;
}

export interface TraceWindow {
  /** The matching records, oldest first. */
  readonly records: readonly TraceRecord[];
  /** The total number of matches, including those beyond the limit. */
  readonly matched: number;
  /** The sequence number of the oldest trace record still stored; 0 if none was dropped, or only records before the filter's `since`. */
  readonly oldestKept: number;
}

/** What an observer of an engine can be told. It must not call the engine. */
export interface EngineObserver {
  /** Called with each new record in order, for example to write the trace to a file. */
  onRecord?(record: TraceRecord): void;
  /** Called each time a coverage point ("sometimes") is reached. */
  readonly onSometimes?: CoverageListener;
}

/**
 * One run of one scenario. The same document always gives the same trace, however the calls are batched, and queries never change
 * it. An `AssertionError` means a bug in Raftide, such as a replay that differs, or a call that needs `history` without it.
 */
export interface Engine {
  /** The current document, including the commands added by `act`. A link to it replays the whole run. */
  readonly doc: ScenarioDoc;
  /** The cursor: the current simulated time. */
  readonly at: SimTime;
  /** The latest simulated time computed so far. It exceeds the current time `at` after a seek back. */
  readonly newest: SimTime;
  /** The time of the newest state snapshot (keyframe) at or before the current time; 0 without history. */
  readonly keyframeAt: SimTime;
  /** How many state snapshots (keyframes) there are and the bytes they take; null without history. */
  readonly keyframes: { readonly count: number; readonly bytes: number } | null;
  readonly state: RunState;
  /** True if `state` is not `running`, so that advancing does nothing. */
  readonly ended: boolean;
  /** An upper estimate of the run's memory, which is compared with the budget. */
  readonly memoryBytes: number;
  /** True once the workloads have ended and the run is idle with no command left. */
  readonly drained: boolean;
  /** True if the run has been idle at some point, apart from commands that were still scheduled or expected. */
  readonly hasBeenQuiet: boolean;
  /** True while a rolling restart is under way. */
  readonly isRolling: boolean;
  /**
   * True if no command is left, no workload is running, no request is open, no write is in flight, and every changefeed and view has caught
   * up. A run needs no workload for this. After a disaster it means that no command is left and no recovery is under way.
   */
  readonly atRest: boolean;
  /** True if an `expectRecovery` command has begun checking that the cluster recovers, and has no verdict yet. */
  readonly isCheckingRecovery: boolean;
  /** Upstream Regions whose replicas do not all hold the same log and data at the current time; none after a disaster. */
  readonly unequalRegions: readonly RegionId[];
  /** The number of items of the simulation's event queue handled up to the current time. */
  readonly events: number;
  readonly traceLength: number;
  /** A hash of the whole trace up to the current time, as sixteen hex digits. */
  readonly fingerprint: string;
  readonly refusals: readonly Refusal[];
  readonly violations: readonly Violation[];

  /** Adds an observer, and returns a function that removes it. It stays across seeks, and is not told what a replay repeats. */
  observe(observer: EngineObserver): () => void;

  /**
   * Runs to `until` or to the end of the run, handling at most `itemsMax` queue items (unlimited by default). Call it again until `at`
   * equals `until` or `ended` is true. With `sparse` it keeps fewer keyframes: it arrives sooner, and later seeks into this range replay
   * more.
   */
  advance(until: SimTime, itemsMax?: number, sparse?: boolean): AdvanceResult;
  /** Handles one queue item or command, or runs through the next message delivery or the next Raft tick. */
  step(what: 'event' | 'message' | 'tick'): void;
  /** Moves the run to the time `at`, simulating further if that is beyond the latest time computed. Going back needs the `history` option. */
  seek(at: SimTime): void;
  /**
   * Like `advance`, but stops after the item or sample that makes `condition` true. Earlier events do not count. `met` describes
   * what made it true, and is null otherwise.
   */
  runUntil(
    condition: RunCondition,
    until: SimTime,
    itemsMax?: number,
  ): AdvanceResult & { readonly met: string | null };
  /**
   * Replaces the scenario's commands, which may be given in any order. Results are kept up to the first changed command; if the current
   * time is later, the run seeks back there. Times outside the run are refused.
   */
  rewrite(commands: readonly ScenarioCommand[]): Result<null, RefusalStatement>;
  /**
   * Carries `action` out at the current time, or says why that is impossible. The run's later commands stay, also after a seek
   * back.
   */
  act(action: Action): Result<null, RefusalStatement>;
  /**
   * Declares that more actions will come, which keeps the run from counting as finished (drained). A caller that acts often should call
   * this first: an action on a drained run makes the engine recompute it from where it drained, or from the start without history.
   */
  expectCommands(expects: boolean): void;
  /** Why `action` is impossible now, null when it is possible. */
  impossible(action: Action): RefusalStatement | null;
  /** When a merge that was just requested will freeze its Region; null if not soon. Needs `history`. */
  freezesAt(region: RegionId): SimTime | null;

  frame(): Frame;
  /** Returns the marks on the time axis up to the latest time computed (`newest`), even after a seek back. */
  marks(): readonly TimeAxisMark[];
  caption(): Caption;
  /** Returns latencies, lags and rates up to the latest time computed (`newest`), even after a seek back. */
  series(from: SimTime, to: SimTime, points: number): SeriesWindow;
  /** Returns the Timeline's tracks for a time range, at most up to the latest time computed. Needs the `history` option. */
  tracks(query: TracksQuery): Tracks;
  /** Returns when the lag was worst for the changefeed or view `only`, or for any if `only` is null. Needs the `history` option. */
  worstLag(from: SimTime, to: SimTime, only: string | null): LagSampleRef | null;
  trace(filter: TraceFilter): TraceWindow;
  /** Returns the writes and checkpoints between two times, at most up to the latest time computed. Needs the `history` option. */
  journal(from: SimTime, to: SimTime): WriteAndLagWindow;
  /**
   * Returns the Raft messages that arrived or were lost after `after` and up to the current time; empty without `history`. A large run
   * gives only a sample.
   */
  delivered(after: SimTime, preferred: RegionId): readonly RaftMessageRow[];
  /** Compares the run with and without some commands, on two copies; needs `history`. */
  experiment(spec: ExperimentSpec): WithAndWithoutExperiment;
  /** Follows the first put to a Region after `from`, on a copy of the run; needs `history`. */
  followWrite(from: SimTime, region: RegionId): NextWriteLookahead;
  /** Every item handled in `[from, to]`, with its cause. Replays that interval on a copy of the run, and so needs `history`. */
  spaceTime(from: SimTime, to: SimTime): SpaceTimeDiagramData;
  /** The full details of one entity, in English; null if it does not exist. */
  inspect(ref: EntityRef): Inspection<string> | null;
  /** Like `inspect`, but returns statements, which the page formats in its own language. */
  details(ref: EntityRef): Inspection | null;
  report(): Report;
  /** What changefeeds have written to queues, object stores and databases, as files. */
  written(): readonly WrittenFile[];
  /** Starts a history of the clients' operations from now on. Pass every record to its `observe`; it cannot follow a seek. */
  clientHistory(): { observe(record: TraceRecord): void; lines(): string[] };
  /** The transactions that an SQL database has executed after `since`; null if `process` is no such database. */
  committed(process: ProcessId, since: SqlHistoryPosition): SqlHistory | null;
  /** The metrics that Prometheus would scrape from all servers now. The run must be at the latest time computed (`newest`). */
  scrape(): Scrape;
  /** Returns the trace fingerprint that a shared link carries, up to `until` or as far as the run has been computed. */
  linkFingerprint(until: SimTime): LinkFingerprint;
  /**
   * Compares this run with the fingerprint from a link (`fingerprint`). Returns a time by which the two have diverged, possibly a little after
   * they did; null if they agree as far as has been computed. The comparison ends at the first command that was changed after loading.
   */
  differsFrom(fingerprint: LinkFingerprint): SimTime | null;
}
