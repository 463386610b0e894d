import { must } from '../../base/assert.ts';
import { actionStatement } from '../../model/actions/index.ts';
import { US_PER_MS } from '../../model/time.ts';
import type { TryResult } from '../../model/tries.ts';
import { capitalized } from '../../model/words/capitalized.ts';
import { cellsOfTry, columnsOfTries, describeTries, describeUnlisted } from '../../model/words/tries.ts';
import { mainCommandsOf } from '../actions/main-commands.ts';
import type { ScenarioCommand } from '../document/document.ts';
import { incidentCommandsOf } from '../document/incident.ts';
import type { Block } from './blocks.ts';
import { runbookBlocksOf } from './mitigation.ts';
import type { Phrases } from './phrases.ts';
import type { Alternatives } from './source.ts';

/** Returns the mitigations that were only simulated: their ranking, the others by name, and the runbook of the best one. */
export function alternativeBlocksOf({ report, scenario, names }: Alternatives, say: Phrases): Block[] {
  const { tries, search } = report;
  const { postmortem } = say.source;
  const own = say.words.alternatives;
  const { columns, scaleInColumn, timedSentences } = say.tries;
  const words = {
    ...say.tries,
    ...timedSentences((ms) => say.time(Math.round((report.incidentAtMs + ms) * US_PER_MS))),
    columns: { ...columns, recovered: own.fromStart(columns.recovered), whole: own.fromStart(columns.whole) },
    scaleInColumn: own.fromStart(scaleInColumn),
  };
  const nameOfCommand = (command: ScenarioCommand) => {
    const fault = postmortem.incidents
      .flatMap(({ triggers }) => triggers)
      .findLast(
        (step) => command.do === 'heal' && step.command.do === 'fault' && step.command.id === command.id,
      );
    return say.action({ command, says: fault?.says ?? actionStatement(command) });
  };
  const nameOfCommands = (commands: readonly ScenarioCommand[]) =>
    capitalized(words.then(mainCommandsOf(commands).map(nameOfCommand)));
  const unlisted = search === null ? [] : describeUnlisted(search, nameOfCommands, words);
  if (tries.length === 1 && unlisted.length === 0) return [];
  const nameOf = ({ index, commands }: TryResult) =>
    index === 0 ? words.nothing : names[index - 1] || nameOfCommands(commands);
  const nameAt = (index: number) =>
    nameOf(tries.find((each) => each.index === index) ?? must(tries[0], 'a mitigation'));
  const tell = say.tell.bind(say);
  const best = tries.find(({ index, isRefused }) => index > 0 && !isRefused);
  const isApplied = postmortem.incidents
    .flatMap(({ responses }) => responses)
    .some(
      ({ steps, effect }) =>
        effect === 'resolved' &&
        nameOfCommands(steps.map(({ command }) => command)) === nameOfCommands(best?.commands ?? []),
    );
  const [at, until] = [Math.round(report.atMs * US_PER_MS), Math.round(report.untilMs * US_PER_MS)];
  const hasLaterCommands = incidentCommandsOf(scenario).some(
    (command) => command.at > at && command.at <= until,
  );
  const intro = say.sentences([own.intro(say.time(at), say.time(until)), hasLaterCommands && own.shared]);
  return [
    { is: 'paragraph', text: intro },
    { is: 'paragraph', text: describeTries(report, nameAt, words, tell) },
    {
      is: 'table',
      heads: columnsOfTries(report, words),
      rows: tries.map((each) => [
        // A mitigation that cannot be recommended says so next to its name, not among its side effects.
        each.barred === null
          ? nameOf(each)
          : own.barred(nameOf(each), words.barred[each.barred](report.cdcSystem)),
        ...cellsOfTry({ ...each, barred: null }, report, words, tell),
      ]),
    },
    ...[...unlisted, ...(search === null || search.untried === 0 ? [] : [words.untried(search.untried)])].map(
      (text) => ({ is: 'paragraph', text }) as const,
    ),
    ...(best === undefined || isApplied ? [] : runbookBlocksOf(nameOf(best), best.commands, scenario, say)),
  ];
}
