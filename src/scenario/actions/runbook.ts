import { isDeepEqual } from '../../base/deep-equal.ts';
import type { Action, ActionKind, ActionOf } from '../../model/command.ts';
import type { Runbook } from '../../model/tries.ts';
import type { RunbookWords } from '../../model/words/runbook.ts';
import type { ScenarioCommand, ScenarioDoc } from '../document/document.ts';
import { usesRawKeys } from '../document/rawkv-lag.ts';
import { isTestWrite } from '../document/test-write.ts';
import { formatAction } from './index.ts';
import { cdcSystemOf, isMissingCommand } from './missing-command.ts';
import { CHANGEFEED_COMMANDS } from './runbook/changefeeds.ts';
import { PD_COMMANDS } from './runbook/pd.ts';
import { note } from './runbook/real-command.ts';
import type { Check, Lines, RealCluster, RealCommand, RealCommands } from './runbook/real-command.ts';
import { SERVER_COMMANDS } from './runbook/servers.ts';
import { SETTING_COMMANDS } from './runbook/settings.ts';
import { isStreamProcess, SQL_COMMANDS } from './runbook/sql.ts';

const REAL_COMMANDS: RealCommands = {
  ...PD_COMMANDS,
  ...SETTING_COMMANDS,
  ...SERVER_COMMANDS,
  ...CHANGEFEED_COMMANDS,
  ...SQL_COMMANDS,
};

/** One command of a mitigation, with its real equivalent if one is known. */
interface Step {
  readonly at: number;
  readonly action: Action;
  readonly cluster: RealCluster;
  readonly real: RealCommand | null;
}

/** Returns the runbook for a mitigation whose commands were all accepted; null if none of them has a known real equivalent. */
export function runbookOf(
  given: readonly ScenarioCommand[],
  scenario: ScenarioDoc,
  words: RunbookWords,
): Runbook | null {
  const commands = given.filter((each) => !isTestWrite(each, given));
  const before = scenario.commands.filter(({ at }) => at < (commands[0]?.at ?? 0));
  const isRaw = usesRawKeys(scenario);
  const steps = commands.map(({ at, ...action }, i): Step => {
    const cluster = { scenario, isRaw, earlier: [...before, ...commands.slice(0, i)], words };
    const real = isMissingCommand(action, scenario) ? null : write(action.do, action, cluster);
    return { at, action, cluster, real };
  });
  if (!steps.some(({ action, real }) => real !== null || isMissingCommand(action, scenario))) return null;
  const reverterOf = revertersOf(steps);
  const lasting = steps.filter((step) => !reverterOf.has(step));
  // A step and the later one that reverts it, such as a pause and its resumption, leave nothing to roll back.
  const undo = distinct(lasting.filter((step) => ![...reverterOf.values()].includes(step)).map(undoLinesOf))
    .toReversed()
    .flat();
  const parts = {
    steps: applyLinesOf(steps, lasting, words),
    check: checkLines(
      lasting.flatMap(({ real }) => real?.checks ?? []),
      words.expected,
    ),
    undo: undo.length === 0 && steps.some(({ real }) => real !== null) ? [note(words.nothingToUndo)] : undo,
  };
  const hasSql = Object.values(parts).some((lines) => lines.some((line) => /^[A-Z].*;$/.test(line)));
  return {
    notes: [
      ...distinct(steps.flatMap(({ real }) => real?.loss ?? [])).map(words.dataLoss),
      ...systemsOf(steps, words),
      words.placeholders,
      ...(namesPastedStore(parts.steps) ? [words.confirmStores] : []),
      ...(hasSql ? [words.sqlLines] : []),
    ].map(note),
    ...parts,
  };
}

/** True if a command names a store by number. */
function namesPastedStore(lines: Lines): boolean {
  return lines.some((line) => /^pd-ctl .*(?:delete |scheduler[ -]|failed-stores )\d/.test(line));
}

function write<K extends ActionKind>(kind: K, action: ActionOf[K], cluster: RealCluster): RealCommand | null {
  return REAL_COMMANDS[kind]?.write(action, cluster) ?? null;
}

function distinct<T>(all: readonly T[]): T[] {
  return all.filter((each, i) => all.findIndex((other) => isDeepEqual(each, other)) === i);
}

/** Maps each step that a later one reverts to that later step. */
function revertersOf(steps: readonly Step[]): ReadonlyMap<Step, Step> {
  const reverters = new Map<Step, Step>();
  for (const [i, step] of steps.entries()) {
    const reverted = steps
      .slice(0, i)
      .findLast((each) => !reverters.has(each) && isDeepEqual(each.real?.undo, step.action));
    if (reverted !== undefined) reverters.set(reverted, step);
  }
  return reverters;
}

function applyLinesOf(steps: readonly Step[], lasting: readonly Step[], words: RunbookWords): Lines {
  const lines = steps.flatMap((step, i) => {
    const { action, cluster, real } = step;
    const previous = steps[i - 1];
    // A simulated delay says nothing about a real cluster, so a step waits for the checks of the steps that came before it.
    const awaited =
      previous === undefined
        ? []
        : steps
            .slice(0, i)
            .filter((each) =>
              step.at > previous.at ? each.at === previous.at : each === previous && !lasting.includes(each),
            );
    const wait = checkLines(
      awaited.flatMap((each) => each.real?.ready ?? each.real?.checks ?? []),
      words.waitUntil,
    );
    if (real === null) {
      const { scenario } = cluster;
      const missing = isMissingCommand(action, scenario)
        ? words.lacks(cdcSystemOf(scenario), formatAction(action))
        : words.unknown(formatAction(action));
      return [...wait, note(missing)];
    }
    const isRecorded = steps.slice(0, i).some((each) => isDeepEqual(each.real?.backup, real.backup));
    return [
      ...wait,
      ...(i > 0 && real.loss !== undefined ? [note(words.dataLoss(real.loss))] : []),
      ...(isRecorded ? [] : (real.backup ?? [])),
      ...real.steps,
    ];
  });
  return [...lines, ...distinct(lasting.map(({ real }) => real?.ifLasting ?? [])).flat()];
}

/** Lists each command once, followed by all that is expected of its output. */
function checkLines(checks: readonly Check[], sentenceOf: (expected: string) => string): Lines {
  return [...Map.groupBy(distinct(checks), ([command]) => command)].flatMap(([command, group]) => [
    command,
    ...group.map(([, expected]) => note(sentenceOf(expected))),
  ]);
}

function undoLinesOf({ real, cluster }: Step): Lines {
  const undo = real?.undo ?? [];
  return 'do' in undo ? (write(undo.do, undo, cluster)?.steps ?? []) : undo;
}

/** Names the systems and versions that the steps' commands are for. */
function systemsOf(steps: readonly Step[], { systems }: RunbookWords): string[] {
  return distinct(
    steps.map(({ action, cluster: { isRaw, scenario } }) => {
      if (action.do === 'sql' || ('process' in action && isStreamProcess(action.process ?? '')))
        return systems.risingWave;
      return systems[isRaw ? 'raw' : 'tidb'](scenario.cluster.captures.length > 0);
    }),
  );
}

/** Writes a runbook as one text: its notes, then a heading above each part that has lines. */
export function runbookText(runbook: Runbook, { headings }: RunbookWords): string {
  const parts = (['steps', 'check', 'undo'] as const)
    .filter((part) => runbook[part].length > 0)
    .flatMap((part) => [headings[part], ...runbook[part].map((line) => `  ${line}`)]);
  return [...runbook.notes, ...parts].join('\n');
}
