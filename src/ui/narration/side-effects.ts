import { withDisplayNames } from '../../model/log.ts';
import { formatTimeToMs } from '../../model/time.ts';
import { userAddedPredicate, type OriginalScenario } from '../../scenario/document/commands.ts';
import type { DocumentDifference } from '../../scenario/document/differences.ts';
import type { ScenarioCommand, ScenarioDoc } from '../../scenario/document/document.ts';
import { withZoneNames } from '../base/zone-name.ts';
import { say } from '../strings/index.ts';
import { commandLabel } from './command-labels.ts';

/** More commands than this, of the user's or of the script, are counted instead of named. */
const NAMED_COMMANDS_MAX = 2;

interface Before {
  readonly document: ScenarioDoc;
  readonly original: OriginalScenario;
}

/** Says in one sentence what an edit has changed without being asked to. */
export function describeSideEffects(differences: readonly DocumentDifference[], before: Before): string {
  const words = say.sideEffects;
  return words.sentence(
    (['removed', 'changed', 'added'] as const).flatMap((how) => {
      const paths = differences.filter((each) => verbOf(each) === how).map(({ path }) => path.split('.'));
      return paths.length === 0 ? [] : words[how](partsAt(paths, before));
    }),
  );
}

/** A part is removed or added only as a whole. If a field of it comes or goes, it is changed. */
function verbOf({ path, how }: DocumentDifference): DocumentDifference['how'] {
  const isField = /^(workload|beats|cluster\.(azs|tables))\.[^.]+\.|^cluster\.(pd|recovery|placement)\./.test(
    path,
  );
  return isField ? 'changed' : how;
}

function partsAt(paths: readonly (readonly string[])[], { document, original }: Before): string[] {
  const words = say.sideEffects;
  const commands = paths.flatMap(([field, index]) =>
    field === 'commands' ? (document.commands[Number(index)] ?? []) : [],
  );
  const isUserAdded = userAddedPredicate(original);
  const describeCommands = (some: readonly ScenarioCommand[], counted: (count: number) => string) =>
    some.length > NAMED_COMMANDS_MAX ? [counted(some.length)] : some.map((each) => commandAt(each, document));
  const captions = new Set(paths.filter(([field]) => field === 'beats').map(([, id]) => id)).size;
  const otherPaths = paths.filter(([field]) => field !== 'commands' && field !== 'beats');
  return [
    ...describeCommands(commands.filter(isUserAdded), words.ownCommands),
    ...describeCommands(
      commands.filter((command) => !isUserAdded(command)),
      words.scriptedCommands,
    ),
    ...(captions === 0 ? [] : [words.captions(captions)]),
    ...new Set(otherPaths.map((fields) => partAt(fields, document))),
  ];
}

function commandAt(command: ScenarioCommand, { commands, cluster }: ScenarioDoc): string {
  const label = withDisplayNames(withZoneNames(commandLabel(command, commands), cluster));
  return say.sideEffects.command(label, formatTimeToMs(command.at));
}

function partAt(fields: readonly string[], document: ScenarioDoc): string {
  const words = say.sideEffects;
  const path = fields.join('.');
  const [first, second = '', id = '', field = ''] = fields;
  if (first === 'workload' && document.workload.some((each) => each.id === second && each.kind === 'reads'))
    return words.reader(second);
  if (second === 'changefeeds') {
    const part = Object.entries(words.changefeedParts).find(([name]) => field.startsWith(name))?.[1];
    return part === undefined ? path : words.ofChangefeed(part, id);
  }
  return Object.entries(words.parts).find(([name]) => `${path}.`.startsWith(`${name}.`))?.[1] ?? path;
}
