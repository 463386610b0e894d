import type { CliCommand } from '../../src/cli/command.ts';
import { usageLinesOf } from '../../src/cli/command.ts';
import { COMMANDS } from '../../src/cli/commands.ts';
import { code, fenced, linkTo, page, prose, table } from './markdown.ts';

/** A flag is explained once, and not under each command, if at least this many commands describe it in the same words. */
const COMMON_FLAG_COMMANDS = 3;

function flagRowsOf({ flags }: CliCommand) {
  return Object.entries(flags).map(([flag, { value, repeats, about }]) => ({
    flag,
    cells: [
      code(value === undefined ? flag : `${flag} ${value}`),
      helpProse(repeats === true ? `${about} Repeatable.` : about),
    ],
  }));
}

/** The table row of each common flag. Of a flag's several wordings, only the most frequent is common. */
const COMMON_FLAGS = new Map(
  [...Map.groupBy(COMMANDS.flatMap(flagRowsOf), ({ flag }) => flag)].flatMap(([flag, rows]) => {
    const [same = []] = [...Map.groupBy(rows, ({ cells }) => cells.join()).values()].toSorted(
      (a, b) => b.length - a.length,
    );
    return same[0] === undefined || same.length < COMMON_FLAG_COMMANDS
      ? []
      : [[flag, same[0].cells] as const];
  }),
);

export function commandsPage(): string {
  const overview = COMMANDS.map(({ name, summary }) => [linkTo('', name), prose(summary)]);
  return page(
    'Command line',
    'This page lists every command of `raftide`, with its arguments and flags. In a checkout, write `npm run -s raftide --` in place of `raftide`.',
    [
      table(
        ['command', 'what it does'],
        [
          ...overview,
          [linkTo('', 'help'), 'List the commands, or explain one.'],
          [linkTo('', '--version'), 'Print the version.'],
        ],
      ),
      'The exit code is 0 on success; 1 when a check was violated, a comparison failed or a sweep checked nothing; and 2 for bad ' +
        'input or output that cannot be written. [The outcome of a run](outcome.md) explains the results.',
      '## Common flags',
      'Each command below lists the common flags that it accepts.',
      table(['flag', 'meaning'], [...COMMON_FLAGS.values()]),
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
  const { name, summary, details = '', example } = command;
  const { common = [], own = [] } = Object.groupBy(flagRowsOf(command), ({ flag, cells }) =>
    COMMON_FLAGS.get(flag)?.join() === cells.join() ? 'common' : 'own',
  );
  return [
    `## ${code(name)}`,
    helpProse(`${summary} ${details}`),
    fenced('text', ...usageLinesOf(command).map((form) => `raftide ${form} [flags]`)),
    table(
      ['argument', 'meaning'],
      Object.entries(command.arguments).map(([argument, about]) => [code(argument), helpProse(about)]),
    ),
    table(
      ['flag', 'meaning'],
      own.map(({ cells }) => cells),
    ),
    ...(common.length === 0
      ? []
      : [`[Common flags](#common-flags): ${common.map(({ flag }) => code(flag)).join(', ')}.`]),
    'Example:',
    fenced('sh', `raftide ${example}`),
  ];
}

/** The help is written for a terminal, where a flag needs no backquotes. */
function helpProse(text: string): string {
  return prose(text.replaceAll(/`[^`]*`|(?<![\w-])--[a-z][\w-]*/g, (part) => code(part.replaceAll('`', ''))));
}
