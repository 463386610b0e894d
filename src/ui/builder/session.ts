import { createStore } from 'zustand/vanilla';
import { samePlain } from '../../base/same.ts';
import type { JournalWindow } from '../../model/journal.ts';
import type { Effect, Outcome } from '../../model/outcome.ts';
import type { ReaderReport } from '../../model/reads.ts';
import type { Report } from '../../model/report.ts';
import { type SimTime, US_PER_S } from '../../model/time.ts';
import type { Timers } from '../../model/timers.ts';
import { applyEdit, type Edit } from '../../scenario/builder/edits.ts';
import { ownCopy } from '../../scenario/builder/presets.ts';
import { type SideEffect, sideEffectOf } from '../../scenario/builder/side-effects.ts';
import { inOrder } from '../../scenario/document/commands.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import { momentWithTimers, withTimers } from '../../scenario/document/with-timers.ts';
import { effectsBetween } from '../state/effects.ts';
import type { ComparedRun } from '../state/effects.ts';
import type { Page } from '../state/page.ts';
import { NO_VERSIONS, UNDO_MAX } from '../state/versions.ts';
import { keptFor } from '../state/viewpoint.ts';
import type { Commands } from '../state/versions.ts';
import { say } from '../strings/index.ts';
import { withSubjectKept } from '../../scenario/library/subject-of.ts';

/** A run is shown at least this far: sooner, there is little to compare. */
const FIRST_MOMENT_US = 10 * US_PER_S;

/** A finished run of a document. */
export interface DrawnRun extends ComparedRun {
  readonly outcome: Outcome;
  readonly journal: JournalWindow;
  readonly readers: readonly ReaderReport[];
  readonly links: Report['traffic']['byLink'];
  /** The moment that it was run to, unless it ended before. */
  readonly moment: SimTime;
}

export interface Building {
  readonly scenario: ScenarioDoc;
  /** Every edit runs again to this moment. */
  readonly moment: SimTime;
  readonly undo: readonly ScenarioDoc[];
  readonly redo: readonly ScenarioDoc[];
  /** The newest finished run, and that of the document before it if that was as long. */
  readonly drawn: DrawnRun | null;
  readonly former: DrawnRun | null;
  /** What the last edit changed beyond chance; null if there is nothing to compare. */
  readonly effects: readonly Effect[] | 'pending' | null;
  /** What else the last edit did to the document. No toast, since the run that follows would clear it. */
  readonly sideEffect: SideEffect | null;
  readonly isRunning: boolean;
}

/** The document that is being edited, with its history. It runs in the page's own engine, so links, hunts and captions work as for any run. */
export class BuilderSession {
  readonly store;
  private isClosed = false;
  /** The moment that was asked for, which a short story may not reach. */
  private wanted: SimTime;
  /** The document that it last gave to the engine. */
  private given: ScenarioDoc | null = null;

  constructor(
    private readonly page: Pick<Page, 'store' | 'controller' | 'engine' | 'crashed'>,
    scenario: ScenarioDoc,
  ) {
    this.wanted = Math.max(FIRST_MOMENT_US, Math.floor(page.store.getState().cursor));
    const moment = Math.min(scenario.untilUs, this.wanted);
    const start: Building = {
      scenario,
      moment,
      undo: [],
      redo: [],
      drawn: null,
      former: null,
      effects: null,
      sideEffect: null,
      isRunning: false,
    };
    this.store = createStore<Building>(() => start);
  }

  /** Runs the document, and takes over what the palette, a dialog or a script does to the run meanwhile. Returns a function that ends it. */
  start(): () => void {
    this.isClosed = false;
    void this.run();
    const unsubscribe = this.page.store.subscribe(({ scenario, commands, versions }, before) => {
      if (scenario === null || (scenario === before.scenario && commands === before.commands)) return;
      // A run that has just been loaded has no versions, and one whose commands were changed has.
      if (versions !== NO_VERSIONS) this.follow(before.commands, commands);
      else if (scenario !== this.given) this.replace({ ...scenario, commands });
    });
    return () => {
      this.isClosed = true;
      unsubscribe();
    };
  }

  /** Says why if it cannot be done, and what else it has changed if it can. */
  edit(edit: Edit): void {
    const { scenario } = this.store.getState();
    const { controller } = this.page;
    const words = say.builder;
    const next = applyEdit(ownCopy(scenario, words.ownTitle), edit);
    if (!next.ok) {
      controller.toast('info', 'line' in next.error ? next.error.line : words.why[next.error.refusal]);
      return;
    }
    this.replace(withSubjectKept(scenario, next.value));
    this.store.setState({ sideEffect: sideEffectOf(edit, scenario, next.value) });
  }

  /** Another scenario altogether, shown to `moment`. Undo still leads back. */
  startFrom(scenario: ScenarioDoc, moment = FIRST_MOMENT_US): void {
    this.wanted = moment;
    this.replace(scenario);
  }

  /** The same scenario on other timers, run to the matching moment. */
  switchTimers(timers: Timers): void {
    const { scenario, moment } = this.store.getState();
    this.wanted = momentWithTimers(scenario, timers, moment);
    this.replace(withTimers(scenario, timers));
  }

  /** Makes the same change to the document, which may be an edit ahead of the engine's. */
  private follow(before: Commands, after: Commands): void {
    const { scenario, moment, isRunning } = this.store.getState();
    // An action is done where the engine stands. On its way that is any moment, while the playhead is shown at the end.
    const passing = isRunning ? this.page.store.getState().frame?.at : undefined;
    const added = without(after, before).map((command) =>
      command.at === passing ? { ...command, at: moment } : command,
    );
    const kept = without(scenario.commands, without(before, after));
    this.replace({ ...scenario, commands: inOrder([...kept, ...added]) });
  }

  private replace(next: ScenarioDoc): void {
    const { scenario, undo } = this.store.getState();
    this.show(next, [...undo, scenario].slice(-UNDO_MAX), []);
  }

  undo(): void {
    const { scenario, undo, redo } = this.store.getState();
    const before = undo.at(-1);
    if (before !== undefined) this.show(before, undo.slice(0, -1), [...redo, scenario]);
  }

  redo(): void {
    const { scenario, undo, redo } = this.store.getState();
    const after = redo.at(-1);
    if (after !== undefined) this.show(after, [...undo, scenario], redo.slice(0, -1));
  }

  /** A moment beyond the end makes the run that long. */
  runTo(moment: SimTime): void {
    this.wanted = moment;
    if (moment > this.store.getState().scenario.untilUs) this.edit({ do: 'length', us: moment });
    this.store.setState({ moment });
    this.runAgain();
  }

  /** Resolves when the engine has the document that is shown. */
  async settled(): Promise<void> {
    while (this.store.getState().isRunning)
      await new Promise<void>((resolve) => {
        const unsubscribe = this.store.subscribe(() => {
          unsubscribe();
          resolve();
        });
      });
  }

  private show(scenario: ScenarioDoc, undo: Building['undo'], redo: Building['redo']): void {
    const moment = Math.min(this.wanted, scenario.untilUs);
    this.store.setState({ scenario, undo, redo, moment, sideEffect: null });
    this.runAgain();
  }

  private runAgain(): void {
    this.page.controller.stop();
    void this.run();
  }

  private async run(): Promise<void> {
    if (this.store.getState().isRunning) return;
    this.store.setState({ isRunning: true });
    try {
      while (!this.isClosed && !(await this.runOnce()));
    } finally {
      this.store.setState({ isRunning: false });
    }
    this.compare().catch(this.page.crashed);
  }

  /** Nothing waits for it, and the next edit abandons it. */
  private async compare(): Promise<void> {
    const { drawn, former } = this.store.getState();
    if (drawn === null || former === null) return;
    const isWanted = () => {
      const now = this.store.getState();
      return !this.isClosed && !now.isRunning && now.drawn === drawn;
    };
    const sideOf = ({ scenario, checks, outcome }: DrawnRun) => ({ scenario, checks, outcome });
    const effects = await effectsBetween(this.page.engine, [sideOf(former), sideOf(drawn)], isWanted);
    if (effects !== null) this.store.setState({ effects: effects.ok ? effects.value : null });
  }

  /** False if there was another edit meanwhile. */
  private async runOnce(): Promise<boolean> {
    const { controller, engine } = this.page;
    const { scenario, moment } = this.store.getState();
    this.given = scenario;
    const loaded = await controller.load(scenario, {
      at: moment,
      selection: null,
      ...keptFor(scenario, this.page.store.getState()),
    });
    const { frame, cursor } = this.page.store.getState();
    const journal = loaded.ok ? await engine.journal(0, Math.floor(cursor)) : null;
    const report = loaded.ok ? await engine.report() : null;
    const [readers, links] = [report?.reads ?? [], report?.traffic.byLink ?? []];
    if (!loaded.ok) controller.toast('problem', loaded.error);

    const now = this.store.getState();
    if (now.scenario !== scenario || now.moment !== moment) return false;
    const drawn =
      journal === null || frame === null
        ? null
        : { scenario, moment, journal, readers, links, checks: frame.checks, outcome: frame.outcome };
    const before = scenario === now.drawn?.scenario ? now.former : now.drawn;
    // A shorter run has had less time to go wrong.
    const former = before?.moment === moment ? before : null;
    this.store.setState({ drawn, former, effects: drawn === null || former === null ? null : 'pending' });
    return true;
  }
}

/** A command that is there twice is taken out only as often as `others` has it. */
function without(commands: Commands, others: Commands): Commands {
  return others.reduce<Commands>((left, other) => {
    const index = left.findIndex((command) => samePlain(command, other));
    return index < 0 ? left : left.toSpliced(index, 1);
  }, commands);
}
