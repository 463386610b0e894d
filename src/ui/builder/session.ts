import { createStore } from 'zustand/vanilla';
import { isDeepEqual } from '../../base/deep-equal.ts';
import type { WriteAndLagWindow } from '../../model/journal.ts';
import type { Effect, Outcome } from '../../model/outcome.ts';
import type { ReaderReport } from '../../model/reads.ts';
import type { Report } from '../../model/report.ts';
import { type SimTime, US_PER_S } from '../../model/time.ts';
import type { TimerPreset } from '../../model/timers.ts';
import { applyEdit, type ScenarioEdit } from '../../scenario/builder/edits.ts';
import { editableCopy } from '../../scenario/builder/presets.ts';
import { type EditSideEffect, sideEffectOfEdit } from '../../scenario/builder/side-effects.ts';
import { sortCommands } from '../../scenario/document/commands.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import { scaleTimeToTimers, withTimers } from '../../scenario/document/with-timers.ts';
import { significantRunDifferences } from '../state/run-differences.ts';
import type { ComparedRun } from '../state/run-differences.ts';
import type { Page } from '../state/page.ts';
import { EMPTY_EDIT_HISTORY, UNDO_MAX } from '../state/edit-history.ts';
import { displayChoicesToCarryOver } from '../state/viewpoint.ts';
import type { Commands } from '../state/edit-history.ts';
import { say } from '../strings/index.ts';
import { withStoryDiagramKept } from '../../scenario/library/subject-of.ts';

/** By default the builder runs a scenario at least this far, since a shorter run has little to compare. */
const FIRST_MOMENT_US = 10 * US_PER_S;

/** A finished run of the edited scenario, with the data that the builder draws. */
export interface FinishedRun extends ComparedRun {
  readonly outcome: Outcome;
  readonly journal: WriteAndLagWindow;
  readonly readers: readonly ReaderReport[];
  readonly links: Report['traffic']['byLink'];
  /** The simulated time up to which the run was asked to go. The run may have ended earlier. */
  readonly moment: SimTime;
}

export interface BuilderState {
  readonly scenario: ScenarioDoc;
  /** After every edit, the scenario is run again up to this simulated time. */
  readonly moment: SimTime;
  readonly undo: readonly ScenarioDoc[];
  readonly redo: readonly ScenarioDoc[];
  /** `drawn` is the newest finished run. `former` is the run before the last edit, or null if that ran to a different moment. */
  readonly drawn: FinishedRun | null;
  readonly former: FinishedRun | null;
  /** The effects of the last edit that exceed random variation; null if there is no earlier run to compare with. */
  readonly effects: readonly Effect[] | 'pending' | null;
  /**
   * A further change that the last edit made to the scenario, to tell the user about. It is kept here because the next run would clear a
   * toast.
   */
  readonly sideEffect: EditSideEffect | null;
  readonly isRunning: boolean;
}

/**
 * Holds the document that is being edited, with its undo history. The document runs in the page's own engine, so links, searches for
 * failures and captions work as for any run.
 */
export class BuilderSession {
  readonly store;
  private isClosed = false;
  /** The simulated time that the user asked to run to, which may lie beyond the end of a short story. */
  private wanted: SimTime;
  /** The document that this session last loaded into the engine. */
  private given: ScenarioDoc | null = null;

  constructor(
    private readonly page: Pick<Page, 'store' | 'controller' | 'engine' | 'crashed'>,
    scenario: ScenarioDoc,
  ) {
    this.wanted = Math.max(FIRST_MOMENT_US, Math.floor(page.store.getState().cursor));
    const moment = Math.min(scenario.untilUs, this.wanted);
    const start: BuilderState = {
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
    this.store = createStore<BuilderState>(() => start);
  }

  /**
   * Runs the document, and adopts changes that the palette, a dialog or a script makes to the run. Returns a function that stops the
   * session.
   */
  start(): () => void {
    this.isClosed = false;
    void this.run();
    const unsubscribe = this.page.store.subscribe(({ scenario, commands, versions }, before) => {
      if (scenario === null || (scenario === before.scenario && commands === before.commands)) return;
      // An empty undo history means that another scenario was loaded. Otherwise only the run's commands have changed.
      if (versions !== EMPTY_EDIT_HISTORY) this.follow(before.commands, commands);
      else if (scenario !== this.given) this.replace({ ...scenario, commands });
    });
    return () => {
      this.isClosed = true;
      unsubscribe();
    };
  }

  /** Applies an edit to the builder's scenario and records its side effect, or shows a toast with the reason if the edit is refused. */
  edit(edit: ScenarioEdit): void {
    const { scenario } = this.store.getState();
    const { controller } = this.page;
    const words = say.builder;
    const next = applyEdit(editableCopy(scenario, words.ownTitle), edit);
    if (!next.ok) {
      controller.toast('info', 'line' in next.error ? next.error.line : words.why[next.error.refusal]);
      return;
    }
    this.replace(withStoryDiagramKept(scenario, next.value));
    this.store.setState({ sideEffect: sideEffectOfEdit(edit, scenario, next.value) });
  }

  /** Replaces the whole scenario and runs it to `moment`, or to its end if that is earlier. Undo restores the previous scenario. */
  startFrom(scenario: ScenarioDoc, moment = FIRST_MOMENT_US): void {
    this.wanted = moment;
    this.replace(scenario);
  }

  /** Converts the scenario to production or fast timers, and runs it to the corresponding moment. */
  switchTimers(timers: TimerPreset): void {
    const { scenario, moment } = this.store.getState();
    this.wanted = scaleTimeToTimers(scenario, timers, moment);
    this.replace(withTimers(scenario, timers));
  }

  /** Applies a change of the engine's commands to the builder's document, which may be one edit ahead of the engine's. */
  private follow(before: Commands, after: Commands): void {
    const { scenario, moment, isRunning } = this.store.getState();
    // A new command gets the engine's current time, which is arbitrary while the run is being computed. So move such a command to the time
    // at which the playhead is shown.
    const passing = isRunning ? this.page.store.getState().frame?.at : undefined;
    const added = without(after, before).map((command) =>
      command.at === passing ? { ...command, at: moment } : command,
    );
    const kept = without(scenario.commands, without(before, after));
    this.replace({ ...scenario, commands: sortCommands([...kept, ...added]) });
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

  /** Runs the scenario to `moment`, and extends the scenario if `moment` is beyond its end. */
  runTo(moment: SimTime): void {
    this.wanted = moment;
    if (moment > this.store.getState().scenario.untilUs) this.edit({ do: 'length', us: moment });
    this.store.setState({ moment });
    this.runAgain();
  }

  /** Resolves when the engine has finished running the document that the builder shows. */
  async settled(): Promise<void> {
    while (this.store.getState().isRunning)
      await new Promise<void>((resolve) => {
        const unsubscribe = this.store.subscribe(() => {
          unsubscribe();
          resolve();
        });
      });
  }

  private show(scenario: ScenarioDoc, undo: BuilderState['undo'], redo: BuilderState['redo']): void {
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

  /** Computes the effects of the last edit in the background. The next edit abandons the computation. */
  private async compare(): Promise<void> {
    const { drawn, former } = this.store.getState();
    if (drawn === null || former === null) return;
    const isWanted = () => {
      const now = this.store.getState();
      return !this.isClosed && !now.isRunning && now.drawn === drawn;
    };
    const sideOf = ({ scenario, checks, outcome }: FinishedRun) => ({ scenario, checks, outcome });
    const effects = await significantRunDifferences(
      this.page.engine,
      [sideOf(former), sideOf(drawn)],
      isWanted,
    );
    if (effects !== null) this.store.setState({ effects: effects.ok ? effects.value : null });
  }

  /** Runs the document to the chosen moment. Returns false if the document or the moment changed meanwhile. */
  private async runOnce(): Promise<boolean> {
    const { controller, engine } = this.page;
    const { scenario, moment } = this.store.getState();
    this.given = scenario;
    const loaded = await controller.load(scenario, {
      at: moment,
      selection: null,
      ...displayChoicesToCarryOver(scenario, this.page.store.getState()),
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
    // Compare only runs of equal length: a shorter run has had less time to go wrong.
    const former = before?.moment === moment ? before : null;
    this.store.setState({ drawn, former, effects: drawn === null || former === null ? null : 'pending' });
    return true;
  }
}

/** Returns `commands` minus `others`. A duplicate command is removed only as often as it occurs in `others`. */
function without(commands: Commands, others: Commands): Commands {
  return others.reduce<Commands>((left, other) => {
    const index = left.findIndex((command) => isDeepEqual(command, other));
    return index < 0 ? left : left.toSpliced(index, 1);
  }, commands);
}
