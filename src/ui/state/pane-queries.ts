import { isDeepEqual } from '../../base/deep-equal.ts';
import { finished, untilDone } from '../../jobs/until-done.ts';
import { CONSOLE_KINDS } from '../../model/console.ts';
import type { EntityRef, Inspection } from '../../model/inspection.ts';
import type { ToolId } from '../../scenario/link/viewpoint.ts';
import type { EngineCalls, TraceFilter } from '../../worker/protocol.ts';
import { lagSampleOfRef, processOfRef, regionOfRef, writeOfRef } from '../base/refs.ts';
import { hasOwnPicture, diagramSubjectFor } from '../subjects/for-story.ts';
import { say } from '../strings/index.ts';
import { keyOfSorterToShow } from '../subjects/sorter-key.ts';
import { seriesWindowOf } from './chart-window.ts';
import { describeEntity } from './describe.ts';
import { fetchRangeTable } from './range.ts';
import type { RunStore } from './run-store.ts';
import { isRunReady, type UiState } from './store.ts';
import { activeFilterRef } from './tools.ts';
import { regionsById } from '../base/lookup.ts';
import { isImportedScenario } from '../../scenario/document/imported.ts';
import { isScenePicture } from '../../scenario/pictures/catalog.ts';
import { regionsApplyingLate, regionsWaitingOnLog } from '../subjects/expanded-raft-log.ts';
import type { ExpandedRaftLog } from '../subjects/expanded-raft-log.ts';
import { chooseStoryViewContents } from './story-view-contents.ts';
import { FAST_UPDATE_MS } from './frame-publisher.ts';
import { lessonIfOpen } from './lesson.ts';
import { pictureOnScreen, pinnedLogOf } from './picture-on-screen.ts';

const QUERIES_EVERY_MS = 250;
/** How many lines of the log are fetched. Fewer during playback, since nobody reads back in a log that scrolls by. */
const LOG_LINES = { paused: 500, playing: 60 };
const REPLAY_BUDGET_MS = 12;
const CONSOLE_LINES = 100;
const OPEN_LOG_RECORDS = 1_200;
/**
 * How many trace records are fetched to draw a Raft log if a store is late in applying. The log must reach back to the entry at which that
 * store stopped.
 */
const LATE_LOG_RECORDS = 6_000;
/**
 * A Raft log that opened to explain a wait stays open this much longer, in real µs, so that short waits do not make the cluster diagram
 * flicker.
 */
const OPEN_LOG_STAYS_US = 3_000_000;

export const BASE_TRACE_FILTER: TraceFilter = {
  before: 0,
  limit: 1,
  kinds: null,
  region: null,
  process: null,
  text: '',
};

/** Queries the engine for the data that open panes need besides frames, at the present moment. */
export class PaneQueries {
  private lastMs = -Infinity;
  private asking = false;
  private needsRequery = false;
  /** The query that produced the log's lines, if they are from a range before the playhead; else null. */
  private logAsked: unknown = null;
  /** The query that produced the diagram of all messages, if it is of a range that the run has finished; else null. */
  private diagramAsked: unknown = null;

  constructor(
    private readonly engine: EngineCalls,
    private readonly store: RunStore,
    private readonly now: () => number,
    private readonly crashed: (error: unknown) => void,
  ) {}

  get open(): boolean {
    return this.asking;
  }

  refreshSometimes(): void {
    const wallClockMs = this.now();
    const queryIntervalMs = lessonIfOpen(this.store.getState()) === null ? QUERIES_EVERY_MS : FAST_UPDATE_MS;
    if (wallClockMs - this.lastMs < queryIntervalMs) return;
    this.lastMs = wallClockMs;
    this.refresh();
  }

  /** Fetches the open panes' data for the present moment. A call during a fetch causes one more fetch afterwards. */
  refresh(): void {
    if (this.asking) {
      this.needsRequery = true;
      return;
    }
    this.asking = true;
    void this.query().then(
      () => this.queried(),
      (error: unknown) => {
        if (error !== this.store.signal.reason) this.crashed(error);
        this.queried();
      },
    );
  }

  private queried(): void {
    this.asking = false;
    if (!this.needsRequery || this.store.signal.aborted) return;
    this.needsRequery = false;
    this.refresh();
  }

  private async query(): Promise<void> {
    const { selection } = this.store.getState();
    if (!isRunReady(this.store.getState())) return;
    const { from, to, points } = seriesWindowOf(this.store.getState());
    const series = await this.engine.series(from, to, points);
    if (this.store.signal.aborted) return;
    this.store.setState({ series });
    await this.queryRange();
    if (selection !== null) await this.querySelection(selection);
    await this.querySorter();
    await this.querySubject();
    await this.queryOpenLog();
    await this.queryDiagram();
    if (this.isOpen('console')) {
      const frameAt = this.store.getState().frame?.at ?? 0;
      const query = { ...BASE_TRACE_FILTER, before: frameAt, limit: CONSOLE_LINES, kinds: CONSOLE_KINDS };
      const answers = await this.engine.trace(query);
      this.store.setState({ console: answers });
    }
    await this.queryLog();
  }

  private async queryRange(): Promise<void> {
    const { range } = this.store.getState();
    if (range === null) return;
    const rangeTable = await fetchRangeTable(this.engine, range);
    const state = this.store.getState();
    if (state.range === range && !isDeepEqual(rangeTable, state.rangeTable))
      this.store.setState({ rangeTable });
  }

  private async queryLog(): Promise<void> {
    if (!this.isOpen('log')) return;
    const filter = this.logQuery();
    const { commands, frame, logFilter } = this.store.getState();
    const queryKey = [filter, logFilter.showsAll, commands];
    // Do not fetch the log lines of a past time range again: they cannot change, and finding them may take a replay.
    if (filter.before < (frame?.at ?? 0) && isDeepEqual(queryKey, this.logAsked)) return;
    this.logAsked = filter.before < (frame?.at ?? 0) ? queryKey : null;
    this.store.setState({ log: await this.engine.log(filter, !logFilter.showsAll) });
  }

  private async querySelection(selection: EntityRef): Promise<void> {
    const isStillSelected = () => !this.store.signal.aborted && this.store.getState().selection === selection;
    const [write, lag] = [writeOfRef(selection), lagSampleOfRef(selection)];
    if (lag !== null) {
      const waterfall = (await this.engine.lagWaterfall(lag)) ?? 'missing';
      if (isStillSelected()) this.store.setState({ waterfall });
      return;
    }
    if (write === null) {
      const inspection = (await this.engine.inspect(selection)) ?? this.inspectHere(selection);
      if (isStillSelected()) this.store.setState({ inspection });
      return;
    }
    const waterfall = await untilDone(
      async () => (isStillSelected() ? this.engine.waterfall(write, REPLAY_BUDGET_MS) : finished(null)),
      this.store.signal,
    );
    if (isStillSelected()) this.store.setState({ waterfall: waterfall ?? 'missing' });
  }

  private isOpen(tool: ToolId): boolean {
    return this.store.getState().tool === tool;
  }

  /** Fetches the trace records from which the story's picture is drawn. */
  private async querySubject(): Promise<void> {
    const state = this.store.getState();
    const { scenario, frame, shownAt } = state;
    const subject = scenario && chooseStoryViewContents(scenario, frame, state).subject;
    if (subject === null || !hasOwnPicture(subject)) return;
    const { fetchRecordsForDiagram } = await import('../subjects/subject.ts');
    const records = await fetchRecordsForDiagram(subject, shownAt, (filter) => this.engine.trace(filter));
    this.store.setState({ subjectRecords: records });
  }

  private async querySorter(): Promise<void> {
    const state = this.store.getState();
    const { scenario, frame, selection, sorter: known } = state;
    const viewContents = scenario && chooseStoryViewContents(scenario, frame, state);
    if (viewContents?.shown !== 'sorter' || frame === null) return;
    const changefeed = viewContents.changefeed ?? '';
    this.store.setState({
      sorter: await this.engine.sorter(
        changefeed,
        keyOfSorterToShow(frame, changefeed, selection, known?.key),
      ),
    });
  }

  private async queryOpenLog(): Promise<void> {
    const state = this.store.getState();
    const wantedLog = logToOpen(state);
    if (wantedLog === null) {
      if (state.openLog !== null) this.store.setState({ openLog: null });
      return;
    }
    const { fetchRecordsForDiagram } = await import('../subjects/subject.ts');
    const isApplyLate = state.frame?.peers.some(
      (peer) => peer.region === wantedLog.region && peer.isApplyLate,
    );
    const records = await fetchRecordsForDiagram(
      { is: 'log', region: wantedLog.region, line: null },
      Math.ceil(state.cursor),
      (filter) =>
        this.engine.trace({ ...filter, limit: isApplyLate === true ? LATE_LOG_RECORDS : OPEN_LOG_RECORDS }),
    );
    this.store.setState({ openLog: { ...wantedLog, records } });
  }

  private async queryDiagram(): Promise<void> {
    if (!this.isOpen('messages') || !this.store.getState().isDiagramShown) return;
    const { fetchSpaceTimeDiagram } = await import('./diagram.ts');
    const state = this.store.getState();
    const { range, newest, commands, spaceTime } = state;
    // Do not fetch a finished range again: it cannot change, and drawing it takes a replay.
    const queryKey =
      range !== null && range.to <= newest ? [range, regionOfRef(activeFilterRef(state)), commands] : null;
    if (queryKey !== null && spaceTime !== null && isDeepEqual(queryKey, this.diagramAsked)) return;
    this.diagramAsked = queryKey;
    this.store.setState({ spaceTime: await fetchSpaceTimeDiagram(this.engine, state) });
  }

  /** Builds an inspection from the page's own state, for an entity that the engine cannot describe, or that is gone. */
  private inspectHere(ref: EntityRef): Inspection {
    const { frame, inspection } = this.store.getState();
    const description = frame === null ? null : describeEntity(frame, ref);
    const title = description?.name ?? (inspection?.ref === ref ? inspection.title : ref);
    const subtitle = description === null ? say.map.gone : description.lines.join(' · ');
    const facts = description === null && inspection?.ref === ref ? inspection.facts : [];
    return { ref, title, subtitle, facts, log: null, actions: [] };
  }

  private logQuery(): TraceFilter {
    const { frame, logFilter, playing, range } = this.store.getState();
    const filterRef = activeFilterRef(this.store.getState());
    return {
      ...(range !== null && { since: range.from }),
      before: Math.min(frame?.at ?? 0, range?.to ?? Infinity),
      limit: playing ? LOG_LINES.playing : LOG_LINES.paused,
      kinds: null,
      ...(logFilter.family !== '' && { area: logFilter.family }),
      region: filterRef === null ? null : regionOfRef(filterRef),
      process: filterRef === null ? null : processOfRef(filterRef, frame),
      text: logFilter.text,
    };
  }
}

/**
 * Returns the Region whose Raft log to open: the user's choice, else the one that the story or lesson is about, else one whose log explains
 * a wait.
 */
function logToOpen(state: UiState): Omit<ExpandedRaftLog, 'records'> | null {
  const { scenario, frame, openLog, cursor, playing, rate } = state;
  const pinnedLog = pinnedLogOf(state);
  if (scenario === null || frame === null || (isImportedScenario(scenario) && pinnedLog === null))
    return null;
  const subject = diagramSubjectFor(scenario);
  const { shown, hasLocks } = chooseStoryViewContents(scenario, frame, state);
  const hasRoom = ['plain', 'reads'].includes(shown) && !hasLocks;
  const stalledRegions = [...regionsWaitingOnLog(frame), ...(hasRoom ? regionsApplyingLate(frame) : [])];
  const region = [
    isScenePicture(pictureOnScreen(state)) ? frame.regions[0]?.id : null,
    pinnedLog,
    subject.is === 'log' ? subject.region : null,
    stalledRegions.find((id) => id === openLog?.region),
    ...stalledRegions,
  ].find((id) => regionsById(frame.regions).has(id ?? 0));
  if (typeof region === 'number') return { region, wantedAt: cursor };
  const sinceWantedUs = cursor - (openLog?.wantedAt ?? -Infinity);
  return playing && sinceWantedUs >= 0 && sinceWantedUs < OPEN_LOG_STAYS_US * rate ? openLog : null;
}
