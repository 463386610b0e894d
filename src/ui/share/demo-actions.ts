import { isDeepEqual } from '../../base/deep-equal.ts';
import { isContinueRunCommand } from '../../scenario/document/continuation.ts';
import type { ScenarioCommand } from '../../scenario/document/document.ts';
import { isTestWrite, isSplitMergeOrTransfer, testWriteOf } from '../../scenario/document/test-write.ts';
import type { JsonObject } from '../../scenario/document/omit-defaults.ts';
import type { DesignClick } from './design-clicks.ts';

/**
 * Decides which of a run's commands a Playwright demo performs as steps. The remaining commands are part of the scenario that the demo
 * opens.
 */

/** A call of the Playwright driver that clicks one of the four main action buttons, or a design's button. */
type DriverActionCall =
  | { readonly method: 'split' | 'merge' | 'moveLeader' | 'killCapture'; readonly target: JsonObject }
  | ({ readonly method: 'verb' } & DesignClick);

export interface DemoAction {
  readonly command: ScenarioCommand;
  /** The Playwright driver's call that clicks the action's button; null if the action has to be typed as text. */
  readonly verb: DriverActionCall | null;
}

/** The result of replaying one of the user's commands on a spare engine, as the exported Playwright demo will apply it. */
export interface RehearsedClick {
  /** The write that the command's button also sends, timed to run into the split, merge or leader transfer. */
  readonly testWrite: ScenarioCommand | undefined;
  /** Set if the demo can issue the command by clicking one of a design's own action buttons. */
  readonly designClick: DesignClick | null;
}

export interface RunWithUserCommands {
  readonly commands: readonly ScenarioCommand[];
  /** The user's commands that the run accepts. The Playwright driver throws on a refused one. */
  readonly clicks: ReadonlyMap<ScenarioCommand, RehearsedClick>;
  /** True if a click makes the run continue past its end. False for an imported cluster. */
  readonly continues: boolean;
}

/**
 * Splits a run's commands into a `script` and `actions`, such that performing the actions in a run with that script gives exactly the
 * original list.
 */
export function splitScriptAndDemoActions(run: RunWithUserCommands): {
  script: ScenarioCommand[];
  actions: DemoAction[];
} {
  const { commands, clicks, continues } = run;
  const continueIndex = commands.findIndex(isContinueRunCommand);
  // A command before the `continueRun` command was not a user's click. If the demo clicked it, the run would be continued too early.
  const isContinued = (index: number) => !continues || (continueIndex >= 0 && index > continueIndex);
  const actions = new Map<ScenarioCommand, DemoAction>();
  const coveredCommands = new Set<ScenarioCommand>();
  const designVerbOf = (command: ScenarioCommand) => {
    const click = clicks.get(command)?.designClick;
    return click?.also.every((each) => actions.has(each)) === true
      ? ({ method: 'verb', ...click } as const)
      : null;
  };
  for (const [index, command] of [...commands.entries()].reverse()) {
    const next = commands[index + 1];
    // An action that the demo performs is added after all other commands with the same time. So only the last commands of a moment can be
    // replayed as such actions.
    const isLastOfClick = next?.at !== command.at || coveredCommands.has(next);
    if (!isLastOfClick || isTestWrite(command, commands)) continue;
    if (isContinueRunCommand(command)) {
      if (continues && next?.at === command.at) coveredCommands.add(command);
    } else if (clicks.has(command) && isContinued(index)) {
      const verb = verbOf(command, run) ?? designVerbOf(command);
      for (const each of verb?.method === 'verb' ? verb.also : []) actions.delete(each);
      const write = verb === null ? undefined : testWriteOf(command, commands);
      actions.set(command, { command, verb });
      coveredCommands.add(command);
      if (write !== undefined) coveredCommands.add(write);
    }
  }
  return {
    script: commands.filter((each) => !coveredCommands.has(each)),
    actions: [...actions.values()].reverse(),
  };
}

function verbOf(command: ScenarioCommand, run: RunWithUserCommands): DriverActionCall | null {
  if (command.do === 'kill' && command.process.startsWith('capture-'))
    return { method: 'killCapture', target: { capture: command.process } };
  const hasButtonsTestWrite = isDeepEqual(
    testWriteOf(command, run.commands),
    run.clicks.get(command)?.testWrite,
  );
  if (!isSplitMergeOrTransfer(command) || !hasButtonsTestWrite) return null;
  const { region } = command;
  if (command.do === 'splitRegion')
    return command.key === undefined ? { method: 'split', target: { region } } : null;
  if (command.do === 'transferLeader')
    return { method: 'moveLeader', target: { region, store: command.store } };
  return command.target === undefined
    ? null
    : { method: 'merge', target: { region, target: command.target } };
}
