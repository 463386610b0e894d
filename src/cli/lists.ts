import { checkList, faultList } from '../headless/lists.ts';
import { ACTIONS } from '../scenario/actions/index.ts';
import { jsonSchemaText } from '../scenario/document/json-schema.ts';
import { libraryList } from '../scenario/library/index.ts';
import { RULES } from '../scenario/rules/index.ts';
import type { RuleSpec } from '../scenario/rules/index.ts';
import type { Args } from './args.ts';
import type { Io } from './io.ts';
import { wrap } from './table.ts';

const WIDTH = 100;

/** An entry of a list for people: the id, then its lines indented. */
function entry(id: string, ...lines: readonly string[]): string {
  return [id, ...lines.filter((line) => line !== '').map((line) => `    ${wrap(line, WIDTH - 4, 4)}`)].join(
    '\n',
  );
}

async function print(io: Io, args: Args, json: unknown, entries: readonly string[]): Promise<number> {
  await io.out(args.has('--json') ? `${JSON.stringify(json, null, 2)}\n` : `${entries.join('\n')}\n`);
  return 0;
}

export function printLibrary(args: Args, io: Io): Promise<number> {
  const stories = libraryList();
  return print(
    io,
    args,
    stories,
    stories.map((story) => entry(story.id, story.title, story.shows)),
  );
}

function shownBy({ story, given = [] }: RuleSpec): string {
  if (story === '') return 'no story shows it';
  return `shown by ${[story, ...given.map((setting) => `--set ${setting}`)].join(' ')}`;
}

export function printRules(args: Args, io: Io): Promise<number> {
  return print(
    io,
    args,
    RULES,
    RULES.map((rule) =>
      entry(
        rule.id,
        rule.words,
        `${rule.initially === 'off' ? 'off by default; ' : ''}${rule.guards.length === 0 ? 'no check notices it' : `guarded by ${rule.guards.join(', ')}`}; ${shownBy(rule)}; ${rule.source}`,
      ),
    ),
  );
}

export function printChecks(args: Args, io: Io): Promise<number> {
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

export function printFaults(args: Args, io: Io): Promise<number> {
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

export function printActions(args: Args, io: Io): Promise<number> {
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

export async function printSchema(_: Args, io: Io): Promise<number> {
  await io.out(jsonSchemaText());
  return 0;
}
