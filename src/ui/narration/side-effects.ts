import { formatTimeToMs } from '../../model/time.ts';
import type { AuthoredDocument } from '../../scenario/document/authorship.ts';
import type { DocumentDifference } from '../../scenario/document/differences.ts';
import type { ScenarioCommand, ScenarioDoc } from '../../scenario/document/document.ts';
import { cityName } from '../base/city-name.ts';
import { formatRoundTrip } from '../strings/format.ts';
import { say, namesOf } from '../strings/index.ts';
import { commandLabel } from './command-labels.ts';

/** The most changed round trips, or changed commands, that the notice of an edit's side effects names one by one. More are summarized. */
const NAMED_MAX = 2;

/** The paths of the numbers that a control shows as they are. */
const COUNT_PATHS =
  /^(load\.threads|cluster\.(replicas|regionCount|cityReplicas\..+|changefeeds\..+\.spans))$/;

type Before = Pick<AuthoredDocument, 'document' | 'clicks'>;

/** Says in one sentence what an edit has changed without being asked to, and how many captions it has hidden. */
export function describeSideEffects(
  differences: readonly DocumentDifference[],
  before: Before,
  hiddenCaptions = 0,
): string {
  const words = say.sideEffects;
  const clauses = (['removed', 'changed', 'added'] as const).flatMap((how) => {
    const own = differences.filter((each) => verbOf(each) === how && !followsFromSpans(each, differences));
    return own.length === 0 ? [] : words[how](partsOf(own, before));
  });
  return words.sentence(hiddenCaptions === 0 ? clauses : [...clauses, words.hid(hiddenCaptions)]);
}

/** True for the boundaries of a changefeed's spans if their number has changed too, which says it all. */
function followsFromSpans({ path }: DocumentDifference, all: readonly DocumentDifference[]): boolean {
  return path.endsWith('.splitKeys') && all.some((each) => each.path === path.replace(/splitKeys$/, 'spans'));
}

/** A part is removed or added only as a whole. If a field of it comes or goes, it is changed. */
function verbOf({ path, how }: DocumentDifference): DocumentDifference['how'] {
  const isField =
    /^(workload|beats|cluster\.(azs|tables))\.[^.]+\.|^cluster\.(pd|recovery|placement|priorities)\./.test(
      path,
    );
  return isField ? 'changed' : how;
}

function partsOf(differences: readonly DocumentDifference[], { document, clicks }: Before): string[] {
  const words = say.sideEffects;
  const changes = differences.map((each) => ({ ...each, fields: each.path.split('.') }));
  const commands = changes.flatMap(({ fields: [field, index], successor }) => {
    const command = field === 'commands' ? document.commands[Number(index)] : undefined;
    if (command === undefined) return [];
    const label = commandAt(command, document);
    return {
      isUserAdded: clicks.includes(Number(index)),
      text: successor === undefined ? label : words.commandTo(label, shownCommandLabel(successor, document)),
    };
  });
  const describeCommands = (isUserAdded: boolean, counted: (count: number) => string) => {
    const some = commands.filter((each) => each.isUserAdded === isUserAdded);
    return some.length > NAMED_MAX ? [counted(some.length)] : some.map(({ text }) => text);
  };
  const captions = new Set(
    changes.filter(({ fields }) => fields[0] === 'beats').map(({ fields }) => fields[1]),
  ).size;
  const hasManyDistances = changes.filter(({ fields }) => fields[1] === 'distances').length > NAMED_MAX;
  const others = changes
    .filter(({ fields: [field] }) => field !== 'commands' && field !== 'beats')
    .map((change) => {
      if (hasManyDistances && change.fields[1] === 'distances')
        return partAt(change.fields.slice(0, 2), document);
      const part = partAt(change.fields, document);
      const [from, to] = shownValuesOf(change, document);
      return from === undefined || to === undefined ? part : words.fromTo(part, from, to);
    });
  return [
    ...describeCommands(true, words.ownCommands),
    ...describeCommands(false, words.scriptedCommands),
    ...(captions === 0 ? [] : [words.captions(captions)]),
    ...new Set(others),
  ];
}

/** Returns the old and the new value as their control shows them; none for a value that is only a detail of a larger part. */
function shownValuesOf({ path, values }: DocumentDifference, { cluster }: ScenarioDoc): string[] {
  if (values === undefined) return [];
  if (path.startsWith('cluster.distances.')) return values.map((us) => formatRoundTrip(Number(us)));
  if (path === 'cluster.clientAz') return values.map((zone) => namesOf({ cluster }).bareZone(String(zone)));
  return COUNT_PATHS.test(path) ? values.map(String) : [];
}

/** Returns a command's label, with the names that the page shows for zones, stores and Regions. */
export function shownCommandLabel(command: ScenarioCommand, document: ScenarioDoc): string {
  return commandLabel(command, document.commands, namesOf(document));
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
    const [zone = '', other = ''] = id.split('~').map((each) => namesOf(document).bareZone(each));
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
