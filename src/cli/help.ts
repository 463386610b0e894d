import type { Flag } from './args.ts';
import type { CliCommand } from './command.ts';
import { usageLinesOf } from './command.ts';
import { COMMANDS } from './commands.ts';
import { wrapText } from './table.ts';

const LINE_WIDTH = 100;

type Definition = readonly [term: string, text: string];

/** Returns the text of `raftide help`. Scripts find the commands by their indentation of two spaces, so no other line has it. */
export function helpText(): string {
  return paragraphs([
    'raftide: a deterministic simulator of a TiKV-like system.',
    [
      'Usage: raftide <command> [flags]   (in a checkout: npm run -s raftide -- <command> [flags])',
      '       raftide help <command>      its arguments, flags and an example; also <command> -h',
      '       raftide --version',
    ].join('\n'),
    section(
      'Commands',
      COMMANDS.map(({ name, summary }) => [name, summary]),
    ),
    'A scenario argument is the ID of a built-in scenario, a JSON file, or a link.',
    wrapText(
      'Exit code: 0 success, 1 a check was violated, a comparison failed or nothing was checked, 2 bad input or output that cannot be written.',
      LINE_WIDTH,
      0,
    ),
  ]);
}

/** Returns the text of `raftide help COMMAND`. */
export function commandHelp(command: CliCommand): string {
  const { summary, details = '', flags, example } = command;
  const forms = usageLinesOf(command).map((form) => `raftide ${form} [flags]`);
  return paragraphs([
    `Usage: ${forms.join('\n       ')}`,
    wrapText(`${summary} ${details}`.trimEnd(), LINE_WIDTH, 0),
    section('Arguments', Object.entries(command.arguments)),
    section(
      'Flags',
      Object.entries(flags).map(([name, flag]) => definitionOf(name, flag)),
    ),
    `Example:\n  raftide ${example}`,
  ]);
}

function definitionOf(name: string, { value, repeats, about }: Flag): Definition {
  return [value === undefined ? name : `${name} ${value}`, repeats === true ? `${about} Repeatable.` : about];
}

/** Formats a section of the help: terms on the left, and their texts wrapped in a column on the right. Empty if there are no terms. */
function section(title: string, definitions: readonly Definition[]): string {
  if (definitions.length === 0) return '';
  const column = Math.max(...definitions.map(([term]) => term.length)) + 4;
  const lines = definitions.map(
    ([term, text]) => `  ${term}`.padEnd(column) + wrapText(text, LINE_WIDTH - column, column),
  );
  return [`${title}:`, ...lines].join('\n');
}

function paragraphs(texts: readonly string[]): string {
  return `${texts.filter((text) => text !== '').join('\n\n')}\n`;
}
