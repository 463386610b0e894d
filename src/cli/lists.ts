import { checkList, faultList } from '../headless/lists.ts';
import { ACTIONS } from '../scenario/actions/index.ts';
import { jsonSchemaText } from '../scenario/document/json-schema.ts';
import { CATALOGUE, STORY_TOPIC_NAMES, STORY_TOPICS } from '../scenario/library/catalogue.ts';
import { libraryDoc, libraryList } from '../scenario/library/index.ts';
import { actionNamedBy, storySearch } from '../scenario/library/search.ts';
import { RULES } from '../scenario/rules/index.ts';
import type { RuleSpec } from '../scenario/rules/index.ts';
import type { Args, HelpText } from './args.ts';
import type { CliCommand } from './command.ts';
import { NO_ARGUMENTS } from './command.ts';
import type { Io } from './io.ts';
import { wrapText } from './table.ts';

const LINE_WIDTH = 100;
/** The most stories that a search lists when none matches all of its words. */
const PARTIAL_MATCHES_MAX = 5;

export const LIST_STORIES_COMMAND: CliCommand = {
  ...listCommand('list', 'List the built-in scenarios by topic, or search them.', printLibrary),
  details: 'A search prints the best match first, and each scenario with its description.',
  usage: ['[WORDS]'],
  arguments: {
    '[WORDS]': 'What to search for: terms, the ID of a scenario or a rule, or an issue such as tikv#12573.',
  },
  words: [0, Infinity],
  example: 'list partial recovery',
};
export const LIST_RULES_COMMAND = listCommand(
  'rules',
  'List the safety rules that can be enabled or disabled.',
  printRules,
);
export const LIST_CHECKS_COMMAND = listCommand(
  'checks',
  'List the checks: what is verified during a run.',
  printChecks,
);
export const LIST_FAULTS_COMMAND = listCommand(
  'faults',
  'List the faults that can be injected.',
  printFaults,
);
export const LIST_ACTIONS_COMMAND = listCommand(
  'actions',
  'List the actions that a scenario or --do can perform.',
  printActions,
);

export const SCHEMA_COMMAND: CliCommand = {
  name: 'schema',
  summary: 'Print the JSON Schema of scenario documents, for editors.',
  ...NO_ARGUMENTS,
  flags: { '--json': { about: 'Has no effect: the output is always JSON.' } },
  example: 'schema',
  run: printSchema,
};

function listCommand(name: string, summary: HelpText, run: CliCommand['run']): CliCommand {
  const flags = { '--json': { about: 'Print the list as JSON.' } } as const;
  return { name, summary, ...NO_ARGUMENTS, flags, example: `${name} --json`, run };
}

/** Formats an entry of a text list: the id, then its lines indented. */
function entry(id: string, ...lines: readonly string[]): string {
  return [
    id,
    ...lines.filter((line) => line !== '').map((line) => `    ${wrapText(line, LINE_WIDTH - 4, 4)}`),
  ].join('\n');
}

async function print(io: Io, args: Args, json: unknown, entries: readonly string[]): Promise<number> {
  await io.out(args.has('--json') ? `${JSON.stringify(json, null, 2)}\n` : `${entries.join('\n')}\n`);
  return 0;
}

function printLibrary(args: Args, io: Io): Promise<number> {
  const query = args.positional.join(' ').trim();
  if (query === '') return print(io, args, libraryList(), topicLines());
  const storyMatches = storySearch()(query);
  const fullMatches = storyMatches
    .filter(({ isPartial }) => !isPartial)
    .map(({ story: { id, title, shows } }) => ({ id, title, shows }));
  const nearest = storyMatches
    .slice(0, PARTIAL_MATCHES_MAX)
    .map(({ id, story }) => entry(id, story.title, story.shows));
  const stories =
    fullMatches.length > 0
      ? fullMatches.map(({ id, title, shows }) => entry(id, title, shows))
      : [
          `No scenario matches all of these words.${nearest.length > 0 ? ' Closest matches:' : ''}`,
          ...nearest,
        ];
  return print(io, args, fullMatches, [...actionLines(query), ...stories]);
}

function actionLines(query: string): readonly string[] {
  const action = actionNamedBy(query);
  if (action === undefined) return [];
  const usage = `Add it to a run with --do 'at=3s ${action.example}'.`;
  return [entry(`The action ${action.id}`, action.words, usage), ''];
}

/** Returns the library's list as text: one line for each story, under its topic. */
function topicLines(): readonly string[] {
  const column = Math.max(...CATALOGUE.map(({ id }) => id.length)) + 2;
  return [
    ...STORY_TOPICS.flatMap((topic) => [
      STORY_TOPIC_NAMES[topic],
      ...CATALOGUE.filter(({ group }) => group === topic).map(
        ({ id }) => `  ${id.padEnd(column)}${libraryDoc(id)?.title ?? ''}`,
      ),
      '',
    ]),
    '`raftide list WORDS` searches the scenarios, and describes those that it finds.',
  ];
}

function shownBy({ story, given = [] }: RuleSpec): string {
  if (story === '') return 'no scenario shows it';
  return `shown by ${[story, ...given.map((setting) => `--set ${setting}`)].join(' ')}`;
}

function printRules(args: Args, io: Io): Promise<number> {
  return print(
    io,
    args,
    RULES,
    RULES.map((rule) =>
      entry(
        rule.id,
        rule.words,
        `${rule.initially === 'off' ? 'disabled by default; ' : ''}${rule.guards.length === 0 ? 'no check detects it' : `guarded by ${rule.guards.join(', ')}`}; ${shownBy(rule)}; ${rule.source}`,
      ),
    ),
  );
}

function printChecks(args: Args, io: Io): Promise<number> {
  const checks = checkList();
  return print(
    io,
    args,
    checks,
    checks.map((check) =>
      entry(
        check.id,
        check.words,
        `${check.source}${check.only === undefined ? '' : `; only with ${check.only}`}`,
      ),
    ),
  );
}

function printFaults(args: Args, io: Io): Promise<number> {
  const faults = faultList();
  return print(
    io,
    args,
    faults,
    faults.map((fault) =>
      entry(
        fault.id,
        fault.words,
        ...fault.params.map(
          (param) =>
            `${param.name}: ${param.words}${param.default === null ? '' : ` (default ${param.default})`}`,
        ),
        fault.example,
      ),
    ),
  );
}

function printActions(args: Args, io: Io): Promise<number> {
  return print(
    io,
    args,
    ACTIONS,
    ACTIONS.map((action) =>
      entry(
        action.id,
        action.words,
        ...action.params.map(
          (param) => `${param.name}${param.optional ? ' (optional)' : ''}: ${param.words}`,
        ),
        action.example,
      ),
    ),
  );
}

async function printSchema(_: Args, io: Io): Promise<number> {
  await io.out(jsonSchemaText());
  return 0;
}
