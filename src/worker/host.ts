import { must } from '../base/assert.ts';
import type { Result } from '../base/result.ts';
import { ok } from '../base/result.ts';
import { createEngine } from '../engine/index.ts';
import type { Engine } from '../engine/index.ts';
import type { Action } from '../model/command.ts';
import type { Committed, Followed } from '../model/committed.ts';
import type { RunCondition } from '../model/condition.ts';
import type { DrillWay, Prospect, Rehearsal } from '../model/drill.ts';
import type { EntityRef, Frame, Inspection, MarkRow, SeriesWindow } from '../model/frame.ts';
import type { HeatWindow } from '../model/heat.ts';
import type { ExperimentSpec, ExperimentView, FollowedWrite } from '../model/experiment.ts';
import type { ProcessId, RegionId } from '../model/ids.ts';
import type { JournalWindow, RaftMessageRow } from '../model/journal.ts';
import type { Report } from '../model/report.ts';
import type { SpaceTime } from '../model/spacetime.ts';
import type { SimTime } from '../model/time.ts';
import type { ScenarioCommand, ScenarioDoc } from '../scenario/document/document.ts';
import type { RunPrint } from '../scenario/link/run-print.ts';
import { Drills } from './drills.ts';
import { Latest } from './latest.ts';
import type {
  Changed,
  EngineDoor,
  Loaded,
  Met,
  Moved,
  Refused,
  TraceFormat,
  TraceFilter,
  TraceWindow,
  WrittenFile,
} from './protocol.ts';

/** Items between two looks at the clock: well below a millisecond of work. */
const SLICE_ITEMS = 64;
/** People mostly look around where they land, so keyframes are sparse only while the target is further away than this. */
const NEAR_US = 5_000_000;

/** How frames and marks leave the host. */
export interface Carrier<F, M> {
  frame(frame: Frame): F;
  marks(marks: readonly MarkRow[]): M;
}

/** Serves the page's calls to the engine. It enforces their time budgets, because the engine may not read a clock. */
export class EngineHost<F, M> implements EngineDoor<F, M> {
  private loaded: Engine | null = null;
  private drills: Drills | null = null;
  private readonly experiments = new Latest<ReturnType<Engine['experiment']>>();
  private readonly followers = new Latest<ReturnType<Engine['followWrite']>>();
  /** The fingerprints that came with a link, to which this run is compared. */
  private compared: RunPrint | null = null;

  constructor(private readonly carrier: Carrier<F, M>) {}

  async load(doc: ScenarioDoc, print: RunPrint | null = null): Promise<Result<Loaded<F>>> {
    const built = createEngine(doc, { history: true });
    if (!built.ok) return built;
    this.compared = print;
    this.loaded = built.value;
    const frame = this.carrier.frame(built.value.frame());
    return ok({ title: doc.title, untilUs: doc.untilUs, frame, commands: built.value.doc.commands });
  }

  async advance(cursor: SimTime, budgetMs: number): Promise<Moved<F, M>> {
    const { engine } = this;
    const until = Math.floor(cursor);
    const endMs = performance.now() + budgetMs;
    while (engine.at < until && !engine.ended) {
      engine.advance(until, SLICE_ITEMS, until - engine.at > NEAR_US);
      if (performance.now() >= endMs) break;
    }
    // Items that are due at exactly this time belong to the frame.
    if (engine.at === until) engine.advance(until);
    return this.moved();
  }

  async seek(at: SimTime, budgetMs: number): Promise<Moved<F, M>> {
    this.engine.seek(Math.min(at, this.engine.newest));
    return this.advance(at, budgetMs);
  }

  async runUntil(condition: RunCondition, budgetMs: number): Promise<Met<F, M>> {
    const { engine } = this;
    const endMs = performance.now() + budgetMs;
    let met: string | null = null;
    while (met === null && !engine.ended) {
      ({ met } = engine.runUntil(condition, engine.doc.untilUs, SLICE_ITEMS));
      if (performance.now() >= endMs) break;
    }
    return { ...this.moved(), met };
  }

  async step(what: 'event' | 'message' | 'tick'): Promise<Moved<F, M>> {
    this.engine.step(what);
    return this.moved();
  }

  async act(action: Action): Promise<Result<Changed<F, M>, Refused>> {
    const done = this.engine.act(action);
    return done.ok ? ok(this.changed()) : done;
  }

  async rewrite(commands: readonly ScenarioCommand[]): Promise<Result<Changed<F, M>, Refused>> {
    const done = this.engine.rewrite(commands);
    return done.ok ? ok(this.changed()) : done;
  }

  async inspect(ref: EntityRef): Promise<Inspection | null> {
    return this.engine.details(ref);
  }

  async trace(filter: TraceFilter): Promise<TraceWindow> {
    return this.engine.trace(filter);
  }

  async series(from: SimTime, to: SimTime, points: number): Promise<SeriesWindow> {
    return this.engine.series(from, to, points);
  }

  async journal(from: SimTime, to: SimTime): Promise<JournalWindow> {
    return this.engine.journal(from, to);
  }

  async delivered(after: SimTime, favourite: RegionId): Promise<readonly RaftMessageRow[]> {
    return this.engine.delivered(after, favourite);
  }

  async experiment(
    spec: ExperimentSpec,
    now: SimTime,
    until: SimTime,
    budgetMs: number,
  ): Promise<ExperimentView | null> {
    const { engine } = this;
    if (spec.commands.some((index) => engine.doc.commands[index] === undefined)) return null;
    const experiment = this.experiments.get(engine.doc, spec, () => engine.experiment(spec));
    within(budgetMs, () => experiment.advance(until, SLICE_ITEMS));
    return experiment.view(now);
  }

  async followWrite(
    from: SimTime,
    region: RegionId,
    budgetMs: number,
  ): Promise<FollowedWrite | null | 'pending'> {
    const { engine } = this;
    const follower = this.followers.get(engine.doc, [from, region], () => engine.followWrite(from, region));
    return within(budgetMs, () => follower.advance(SLICE_ITEMS)) ? follower.followed : 'pending';
  }

  async heat(from: SimTime, to: SimTime, columnsMax: number, bandsMax: number): Promise<HeatWindow> {
    return this.engine.heat(from, to, columnsMax, bandsMax);
  }

  async spaceTime(from: SimTime, to: SimTime): Promise<SpaceTime> {
    return this.engine.spaceTime(from, to);
  }

  async exportTrace(format: TraceFormat): Promise<Result<string>> {
    const { doc, newest } = this.engine;
    const { jsonl, perfetto, record, shiviz } = await import('../engine/export/index.ts');
    const recording = record({ ...doc, untilUs: Math.max(1, newest) });
    if (!recording.ok) return recording;
    const write = { perfetto, shiviz, jsonl }[format];
    return ok(`${write(recording.value, null).join('\n')}\n`);
  }

  async written(): Promise<readonly WrittenFile[]> {
    return this.engine.written();
  }

  async committed(process: ProcessId, since: Followed): Promise<Committed | null> {
    return this.engine.committed(process, since);
  }

  async prospects(): Promise<readonly Prospect[] | null> {
    return this.drilling().prospects();
  }

  async rehearse(at: SimTime, way: DrillWay): Promise<Rehearsal | null> {
    return this.drilling().rehearse(at, way);
  }

  async report(): Promise<Report> {
    return this.engine.report();
  }

  async document(): Promise<ScenarioDoc> {
    return this.engine.doc;
  }

  async print(until: SimTime): Promise<RunPrint> {
    return this.engine.print(until);
  }

  private get engine(): Engine {
    return must(this.loaded, 'loaded scenario');
  }

  private drilling(): Drills {
    const { doc } = this.engine;
    if (this.drills?.doc !== doc) this.drills = new Drills(doc, () => this.engine.doc === doc);
    return this.drills;
  }

  private changed(): Changed<F, M> {
    return { ...this.moved(), commands: this.engine.doc.commands };
  }

  private moved(): Moved<F, M> {
    const { engine } = this;
    return {
      frame: this.carrier.frame(engine.frame()),
      newest: engine.newest,
      keyframeAt: engine.keyframeAt,
      marks: this.carrier.marks(engine.marks()),
      ...engine.caption(),
      differsFrom: this.compared === null ? null : engine.differsFrom(this.compared),
    };
  }
}

/** Repeats `step` until it returns true, or the budget is spent; says which. */
function within(budgetMs: number, step: () => boolean): boolean {
  const endMs = performance.now() + budgetMs;
  while (!step()) if (performance.now() >= endMs) return false;
  return true;
}
