import type { CliCommand } from '../../src/cli/command.ts';
import { usageLinesOf } from '../../src/cli/command.ts';
import { COMMANDS } from '../../src/cli/commands.ts';
import { code, fenced, linkTo, page, prose, table } from './markdown.ts';

export function commandsPage(): string {
  const overview = COMMANDS.map(({ name, summary }) => [linkTo('', name), prose(summary)]);
  return page(
    'Command line',
    'Every command of `raftide`, with its arguments and flags. In a checkout, write `npm run -s raftide --` in place of `raftide`.',
    [
      table(
        ['command', 'what it does'],
        [
          ...overview,
          [linkTo('', 'help'), 'List the commands, or explain one.'],
          [linkTo('', '--version'), 'Print the version.'],
        ],
      ),
      'The exit code is 0 when all is well; 1 when a check was violated, a comparison failed or a sweep judged nothing; and 2 for bad ' +
        'input or output that cannot be written. [The outcome of a run](outcome.md) explains the results.',
      ...COMMANDS.flatMap(commandSection),
      '## `help`',
      'List the commands. With a command’s name, print its arguments, its flags and an example. `--help` and `-h` do the same, alone or after a command.',
      fenced('text', 'raftide help [command]'),
      '## `--version`',
      'Print the version.',
      fenced('text', 'raftide --version'),
    ],
  );
}

function commandSection(command: CliCommand): string[] {
  const { name, summary, details = '', flags, example } = command;
  const flagRows = Object.entries(flags).map(([flag, { value, repeats, about }]) => [
    code(value === undefined ? flag : `${flag} ${value}`),
    helpProse(repeats === true ? `${about} Repeatable.` : about),
  ]);
  return [
    `## ${code(name)}`,
    helpProse(`${summary} ${details}`),
    fenced('text', ...usageLinesOf(command).map((form) => `raftide ${form} [flags]`)),
    table(
      ['argument', 'meaning'],
      Object.entries(command.arguments).map(([argument, about]) => [code(argument), helpProse(about)]),
    ),
    table(['flag', 'meaning'], flagRows),
    'Example:',
    fenced('sh', `raftide ${example}`),
  ];
}

/** The help is written for a terminal, where a flag needs no backquotes. */
function helpProse(text: string): string {
  return prose(text.replaceAll(/`[^`]*`|(?<![\w-])--[a-z][\w-]*/g, (part) => code(part.replaceAll('`', ''))));
}
