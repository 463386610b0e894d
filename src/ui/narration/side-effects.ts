import { withDisplayNames } from '../../model/log.ts';
import { formatTimeToMs } from '../../model/time.ts';
import type { AuthoredDocument } from '../../scenario/document/authorship.ts';
import type { DocumentDifference } from '../../scenario/document/differences.ts';
import type { ScenarioCommand, ScenarioDoc } from '../../scenario/document/document.ts';
import { cityName } from '../base/city-name.ts';
import { withZoneNames, zoneNameIn } from '../base/zone-name.ts';
import { say } from '../strings/index.ts';
import { commandLabel } from './command-labels.ts';

/** The most changed round trips, or changed commands, that the notice of an edit's side effects names one by one. More are summarized. */
const NAMED_MAX = 2;

type Before = Pick<AuthoredDocument, 'document' | 'clicks'>;

/** Says in one sentence what an edit has changed without being asked to, and how many captions it has hidden. */
export function describeSideEffects(
  differences: readonly DocumentDifference[],
  before: Before,
  hiddenCaptions = 0,
): string {
  const words = say.sideEffects;
  const clauses = (['removed', 'changed', 'added'] as const).flatMap((how) => {
    const paths = differences.filter((each) => verbOf(each) === how).map(({ path }) => path.split('.'));
    return paths.length === 0 ? [] : words[how](partsAt(paths, before));
  });
  return words.sentence(hiddenCaptions === 0 ? clauses : [...clauses, words.hid(hiddenCaptions)]);
}

/** A part is removed or added only as a whole. If a field of it comes or goes, it is changed. */
function verbOf({ path, how }: DocumentDifference): DocumentDifference['how'] {
  const isField =
    /^(workload|beats|cluster\.(azs|tables))\.[^.]+\.|^cluster\.(pd|recovery|placement|priorities)\./.test(
      path,
    );
  return isField ? 'changed' : how;
}

function partsAt(paths: readonly (readonly string[])[], { document, clicks }: Before): string[] {
  const words = say.sideEffects;
  const commands = paths.flatMap(([field, index]) =>
    field === 'commands' ? (document.commands[Number(index)] ?? []) : [],
  );
  const isUserAdded = (command: ScenarioCommand) => clicks.includes(document.commands.indexOf(command));
  const describeCommands = (some: readonly ScenarioCommand[], counted: (count: number) => string) =>
    some.length > NAMED_MAX ? [counted(some.length)] : some.map((each) => commandAt(each, document));
  const captions = new Set(paths.filter(([field]) => field === 'beats').map(([, id]) => id)).size;
  const hasManyDistances = paths.filter(([, field]) => field === 'distances').length > NAMED_MAX;
  const otherPaths = paths
    .filter(([field]) => field !== 'commands' && field !== 'beats')
    .map((fields) => (hasManyDistances && fields[1] === 'distances' ? fields.slice(0, 2) : fields));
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

/** Returns a command's label, with the names that the page shows for zones, stores and Regions. */
export function shownCommandLabel(command: ScenarioCommand, document: ScenarioDoc): string {
  const label = withZoneNames(commandLabel(command, document.commands), document.cluster);
  return withDisplayNames(label);
}

export function commandAt(command: ScenarioCommand, document: ScenarioDoc): string {
  return say.sideEffects.command(shownCommandLabel(command, document), formatTimeToMs(command.at));
}

function partAt(fields: readonly string[], document: ScenarioDoc): string {
  const words = say.sideEffects;
  const path = fields.join('.');
  const [first, second = '', id = '', field = ''] = fields;
  if (first === 'workload' && document.workload.some((each) => each.id === second && each.kind === 'reads'))
    return words.reader(second);
  if (id !== '') {
    const [zone = '', other = ''] = id.split('~').map((each) => zoneNameIn(document.cluster, each));
    if (second === 'distances') return words.roundTrip(zone, other);
    if (second === 'cityReplicas') return words.within.replicas(cityName(id));
    if (second === 'stores' || second === 'captures' || second === 'members')
      return words.within[second](zone);
  }
  if (second === 'changefeeds') {
    const part = Object.entries(words.changefeedParts).find(([name]) => field.startsWith(name))?.[1];
    return part === undefined ? path : words.ofChangefeed(part, id);
  }
  return Object.entries(words.parts).find(([name]) => `${path}.`.startsWith(`${name}.`))?.[1] ?? path;
}
