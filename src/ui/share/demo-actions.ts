import type { SimTime } from '../../model/time.ts';
import { isContinueRunCommand } from '../../scenario/document/continuation.ts';
import type { ScenarioCommand } from '../../scenario/document/document.ts';
import {
  isTestWrite,
  isSplitMergeOrTransfer,
  testWriteOf,
  unusedTestKey,
} from '../../scenario/document/test-write.ts';
import type { JsonObject } from '../../scenario/document/omit-defaults.ts';
import type { DesignClick } from './design-clicks.ts';

/**
 * Decides which of a run's commands a Playwright demo performs as steps. The remaining commands are part of the scenario that the demo
 * opens.
 */

/** A call of the Playwright driver that clicks one of the four main action buttons, or a design's button. */
export type DriverActionCall =
  | { readonly method: 'split' | 'merge' | 'moveLeader' | 'killCapture'; readonly target: JsonObject }
  | ({ readonly method: 'verb' } & DesignClick);

export interface DemoAction {
  readonly command: ScenarioCommand;
  /** The Playwright driver's call that clicks the action's button; null if the action has to be typed as text. */
  readonly verb: DriverActionCall | null;
}

export interface RunWithUserCommands {
  readonly commands: readonly ScenarioCommand[];
  /** True for a command that the user gave and the run accepted. The Playwright driver throws on a refused command. */
  readonly isClick: (command: ScenarioCommand) => boolean;
  /** True if a click makes the run continue past its end. False for an imported cluster. */
  readonly continues: boolean;
  /** The times at which a merge froze a Region. Null unless the action buttons also send a test write in this run. */
  readonly freezes: readonly SimTime[] | null;
  /** The commands that a click on a design's button gives. */
  readonly designClicks: ReadonlyMap<ScenarioCommand, DesignClick>;
}

/**
 * Splits a run's commands into a `script` and `actions`, such that performing the actions in a run with that script gives exactly the
 * original list.
 */
export function splitScriptAndDemoActions(run: RunWithUserCommands): {
  script: ScenarioCommand[];
  actions: DemoAction[];
} {
  const { commands, isClick, continues } = run;
  const continueIndex = commands.findIndex(isContinueRunCommand);
  // A command before the `continueRun` command was not a user's click. If the demo clicked it, the run would be continued too early.
  const isContinued = (index: number) => !continues || (continueIndex >= 0 && index > continueIndex);
  const actions = new Map<ScenarioCommand, DemoAction>();
  const coveredCommands = new Set<ScenarioCommand>();
  for (const [index, command] of [...commands.entries()].reverse()) {
    const next = commands[index + 1];
    // An action that the demo performs is added after all other commands with the same time. So only the last commands of a moment can be
    // replayed as such actions.
    const isLastOfClick = next?.at !== command.at || coveredCommands.has(next);
    if (!isLastOfClick || isTestWrite(command, commands)) continue;
    if (isContinueRunCommand(command)) {
      if (continues && next?.at === command.at) coveredCommands.add(command);
    } else if (isClick(command) && isContinued(index)) {
      const click = run.designClicks.get(command);
      const hasAllClickActions = click?.also.every((each) => actions.has(each)) === true;
      const verb =
        verbOf(command, run) ?? (hasAllClickActions ? ({ method: 'verb', ...click } as const) : null);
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
  if (!isSplitMergeOrTransfer(command) || !hasButtonsTestWrite(command, run)) return null;
  const { region } = command;
  if (command.do === 'splitRegion')
    return command.key === undefined ? { method: 'split', target: { region } } : null;
  if (command.do === 'transferLeader')
    return { method: 'moveLeader', target: { region, store: command.store } };
  return command.target === undefined
    ? null
    : { method: 'merge', target: { region, target: command.target } };
}

/**
 * True if clicking the action button for `operation` would send the same test write that the run has with this command, or no test write if
 * the run has none.
 */
function hasButtonsTestWrite(
  operation: ScenarioCommand,
  { commands, freezes }: RunWithUserCommands,
): boolean {
  const write = testWriteOf(operation, commands);
  if (freezes === null || write === undefined) return freezes === null && write === undefined;
  const start = write.key.replace(/-test\d+$/, '');
  const earlierCommands = commands.filter(({ at }) => at < write.at);
  const isNextKey = write.key === unusedTestKey(start, earlierCommands);
  return isNextKey && (operation.do !== 'mergeRegion' || freezes.includes(write.at));
}
