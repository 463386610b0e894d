import { isDeepEqual } from '../../base/deep-equal.ts';
import { formatTimeToMs } from '../../model/time.ts';
import type { Runbook, TriesReport, TryResult } from '../../model/tries.ts';
import type { Statement } from '../../model/words/index.ts';
import { cellsOfTry, describeCause, describeTries, triesWordsNaming } from '../../model/words/tries.ts';
import { mainCommandsOf } from '../../scenario/actions/main-commands.ts';
import { runbookOf } from '../../scenario/actions/runbook.ts';
import { enablesPdBalancing, groupCommandsByUserClick } from '../../scenario/document/clicks.ts';
import type { ScenarioCommand, ScenarioDoc } from '../../scenario/document/document.ts';
import { incidentCommandsOf } from '../../scenario/document/incident.ts';
import { haveSameCommands, type OpenTries } from '../../scenario/document/kept-tries.ts';
import { isTestWrite } from '../../scenario/document/test-write.ts';
import type { TriesRequest, Try } from '../../scenario/document/tries.ts';
import { commandLabel } from '../narration/command-labels.ts';
import { triesEn } from '../strings/en/tries.ts';
import { sentenceCase } from '../strings/format.ts';
import { lazyStrings, say, tell, namesOf } from '../strings/index.ts';
import type { Palette } from '../theme/palette.ts';
import type { PlayedTries } from './runner.ts';

export const triesStrings = () => lazyStrings('tries', triesEn);

const COLOURS = ['s1', 's2', 's3', 's4', 's5', 's6'] as const;
/** The dash pattern for the curves of further remedies, once every colour is in use. */
const DASHES = [5, 3];

/** One remedy, as the comparison's table and chart show it. */
export interface TryRow {
  /** The remedy's name and commands; null for doing nothing. */
  readonly kept: Try | null;
  readonly name: string;
  /** False for doing nothing, and for a remedy of a search that is still going on. */
  readonly isKept: boolean;
  /** Null if Raftide knows no real command for the remedy, or until the simulation has accepted the remedy's commands. */
  readonly runbook: Runbook | null;
  readonly colour: keyof Palette;
  readonly dashes: readonly number[];
  readonly isOpen: boolean;
  readonly isBest: boolean;
  /** Null until the remedy has been simulated. */
  readonly result: TryResult | null;
  /** The remedy's measurements and side effects, as the texts of the table's cells. */
  readonly cells: readonly string[];
}

export interface ShownTries {
  /** The remedies, best first, followed by those that have not been simulated yet. */
  readonly rows: readonly TryRow[];
  readonly report: TriesReport | null;
  /** Why the run is in trouble; '' if nothing is amiss. */
  readonly cause: string;
  /** The text that says which remedy is best; null until all have been simulated. */
  readonly verdict: string | null;
}

/**
 * Pairs each mitigation with its result. While a changed list of mitigations is being simulated, those that were already in the previous
 * list keep their results from it. `looksOf` picks the line styles.
 */
export function shownTriesOf(
  { all, open, request }: OpenTries,
  played: PlayedTries,
  looksOf: (tries: TriesRequest['tries']) => readonly number[],
): ShownTries {
  const { scenario } = request;
  const words = triesWordsNaming(triesStrings(), namesOf(scenario));
  const told = (statement: Statement) => tellOnStage(statement, scenario);
  const isAbout = (tries: TriesRequest['tries'] | undefined) =>
    isDeepEqual(
      { ...played.request, tries, search: null, searched: null },
      { ...request, search: null, searched: null },
    );
  const report = isAbout(request.tries) ? played.report : null;
  const isComplete = played.done === 1 && isAbout(played.request?.tries);
  const results = report?.tries ?? [];
  // The remedies that a search has found so far are saved in the comparison only when the search ends.
  const found = results
    .filter(
      (each) =>
        each.index > (played.request?.tries.length ?? 0) && !all.some((kept) => haveSameCommands(kept, each)),
    )
    .toSorted((a, b) => a.index - b.index)
    .map(({ commands }) => ({ name: '', commands }));
  const listed = [...all, ...found];
  const names = namesOfTries(listed, request);
  const looks = looksOf(listed.map(({ commands }) => commands));
  const rows = [null, ...listed].map((kept, index) => {
    const place = results.findIndex((each) => haveSameCommands(each, kept ?? { commands: [] }));
    const result = results[place] ?? null;
    const look = looks[index - 1] ?? 0;
    return {
      kept,
      result,
      place: place < 0 ? results.length : place,
      isOpen: index - 1 === open,
      isKept: kept !== null && all.includes(kept),
      name: names[index - 1] ?? words.nothing,
      runbook: result?.isRefused === false ? runbookOf(result.commands, scenario, words.runbook) : null,
      colour: kept === null ? 'ink3' : (COLOURS[look % COLOURS.length] ?? 's1'),
      dashes: look < COLOURS.length ? [] : DASHES,
      isBest: isComplete && listed.length > 0 && place < (report?.best ?? 0),
      cells: result === null || report === null ? [] : cellsOfTry(result, report, words, told),
    } as const;
  });
  const nameAt = (index: number) => rows.find(({ result }) => result?.index === index)?.name ?? '';
  return {
    report,
    rows: rows.toSorted((a, b) => a.place - b.place),
    cause: report ? describeCause(report, words, told) : '',
    verdict: isComplete && report ? describeTries(report, nameAt, words, told) : null,
  };
}

/**
 * Names each mitigation. Where two would have the same name, each of their commands is named with its time. A name that the user has
 * repeated, or taken from the row for doing nothing, gets a number.
 */
function namesOfTries(all: readonly Try[], { scenario }: TriesRequest): string[] {
  const names = all.map((each) => each.name || nameOf(each, scenario));
  return all.map(({ name, commands }, i) => {
    const brief = names[i] ?? '';
    const words = triesStrings();
    if (brief !== words.nothing && names.indexOf(brief) === names.lastIndexOf(brief)) return brief;
    const steps = commands
      .filter((command) => !isTestWrite(command, commands))
      .map((each) =>
        words.at(labelOf(each, [...scenario.commands, ...commands], scenario), formatTimeToMs(each.at)),
      );
    return name === '' ? sentenceCase(words.then(steps)) : `${name} (${i + 1})`;
  });
}

/** Names what an incident consists of: its switched-off rules, and its commands up to the end of the compared runs. */
export function incidentPartsOf({ request: { scenario, toggled, until } }: OpenTries): string[] {
  const commands = incidentCommandsOf(scenario, toggled).filter(({ at }) => at <= until);
  return [
    ...scenario.rules.off.map(triesStrings().incident.ruleOff),
    ...commands.map((command) => labelOf(command, scenario.commands, scenario)),
  ];
}

/** Names a mitigation after its commands. */
export function nameOf({ commands }: Pick<Try, 'commands'>, scenario: ScenarioDoc): string {
  const actions = mainCommandsOf(commands);
  const all = [...scenario.commands, ...commands];
  const labels = groupCommandsByUserClick(actions, (command) => command).flatMap((click) =>
    enablesPdBalancing(click) ? say.balance.did : click.map((command) => labelOf(command, all, scenario)),
  );
  return sentenceCase(triesStrings().then(labels));
}

export function labelOf(
  command: ScenarioCommand,
  all: readonly ScenarioCommand[],
  scenario: ScenarioDoc,
): string {
  return commandLabel(command, all, namesOf(scenario));
}

function tellOnStage(statement: Statement, scenario: ScenarioDoc): string {
  const text = tell(statement, namesOf(scenario));
  return statement[0].startsWith('wait.') ? sentenceCase(text) : text;
}
