import { isDeepEqual } from '../../base/deep-equal.ts';
import type { Action, ActionKind, ActionOf } from '../../model/command.ts';
import { US_PER_MS } from '../../model/time.ts';
import type { Runbook } from '../../model/tries.ts';
import { formatRoundedMs } from '../../model/words/amounts.ts';
import type { RunbookWords } from '../../model/words/runbook.ts';
import type { ScenarioCommand, ScenarioDoc } from '../document/document.ts';
import { storeSpecOf } from '../document/ids.ts';
import { usesRawKeys } from '../document/rawkv-lag.ts';
import { isTestWrite } from '../document/test-write.ts';
import { withTimers } from '../document/with-timers.ts';
import { formatAction } from './index.ts';
import { cdcSystemOf, isMissingCommand } from './missing-command.ts';
import { note, REAL_COMMANDS, type RealCluster, type RealCommand } from './real-commands.ts';

/** Returns the runbook for a remedy whose commands were all accepted; null if none of them has a known real equivalent. */
export function runbookOf(
  given: readonly ScenarioCommand[],
  scenario: ScenarioDoc,
  words: RunbookWords,
): Runbook | null {
  // A real cluster runs on production timers, so the waits and the settings' times are converted to those.
  const { commands } = withTimers(
    { ...scenario, commands: given.filter((each) => !isTestWrite(each, given)) },
    'real',
  );
  const idOf = (store: number) =>
    String(storeSpecOf(scenario.cluster, store)?.realId ?? `<id of store-${store}>`);
  const realOf = (action: Action) =>
    isMissingCommand(action, scenario)
      ? null
      : write(action.do, action, { isRaw: usesRawKeys(scenario), idOf, words });
  const reals = commands.map(realOf);
  if (!commands.some((command, i) => reals[i] !== null || isMissingCommand(command, scenario))) return null;
  const steps = commands.flatMap((command, i) => {
    const waitUs = command.at - (commands[i - 1] ?? command).at;
    const missing = isMissingCommand(command, scenario)
      ? words.lacks(cdcSystemOf(scenario), formatAction(command))
      : words.unknown(formatAction(command));
    return [
      ...(waitUs > 0 ? [note(words.wait(formatRoundedMs(waitUs / US_PER_MS)))] : []),
      ...(reals[i]?.steps ?? [note(missing)]),
    ];
  });
  // A step that a later step reverts, such as a pause that is resumed, needs neither a check nor an undo.
  const lasting = reals
    .filter(
      (real, i) => !commands.slice(i + 1).some(({ at: _at, ...later }) => isDeepEqual(real?.undo, later)),
    )
    .filter((real) => real !== null);
  const checks = new Map(lasting.map(({ check }) => [check.join(), check]));
  return {
    steps,
    check: [...checks.values()].flatMap(([expected, command]) => [
      ...(command === undefined ? [] : [command]),
      note(words.expect[expected]),
    ]),
    undo: undoOf(lasting, realOf, words),
  };
}

function undoOf(
  steps: readonly RealCommand[],
  realOf: (action: Action) => RealCommand | null,
  words: RunbookWords,
): string[] {
  if (steps.some(({ undo }) => undo === null)) return [note(words.irreversible)];
  const lines = steps
    .toReversed()
    .flatMap(({ undo }) => (undo && 'do' in undo ? realOf(undo)?.steps : undo) ?? []);
  return lines.length === 0 && steps.length > 0 ? [note(words.nothingToUndo)] : lines;
}

function write<K extends ActionKind>(kind: K, action: ActionOf[K], cluster: RealCluster): RealCommand | null {
  return REAL_COMMANDS[kind]?.write(action, cluster) ?? null;
}

/** Writes a runbook as one text, with a heading above each part that has lines. */
export function runbookText(runbook: Runbook, { headings }: RunbookWords): string {
  return (['steps', 'check', 'undo'] as const)
    .filter((part) => runbook[part].length > 0)
    .flatMap((part) => [headings[part], ...runbook[part].map((line) => `  ${line}`)])
    .join('\n');
}
