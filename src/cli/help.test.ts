import { describe, expect, expectTypeOf, test } from 'vitest';
import { RELEASE_NAME } from '../model/release.ts';
import { splitWords } from '../scenario/document/variant.ts';
import type { Flag } from './args.ts';
import { asksForHelp } from './args.ts';
import { parseCommand } from './command.ts';
import { COMMANDS } from './commands.ts';
import { RUN_COMMAND } from './run.ts';
import { cli } from './testing.ts';

const tooWide = (text: string) => text.split('\n').filter((line) => line.length > 100);

test('help lists every command, indented by two spaces, within 100 columns', async () => {
  const { code, out, err } = await cli(['help']);
  expect([code, err]).toEqual([0, '']);
  expect(out.match(/(?<=^ {2})\S+/gm)).toEqual(COMMANDS.map(({ name }) => name));
  expect(tooWide(out)).toEqual([]);
  for (const argv of [['--help'], ['-h'], ['help', 'help'], ['help', '--help']])
    expect(await cli(argv)).toMatchObject({ code: 0, out });
});

describe.each(COMMANDS)('$name', (command) => {
  const { name, flags, usage, example } = command;

  test('has help with every flag, within 100 columns', async () => {
    const { code, out, err } = await cli(['help', name]);
    expect([code, err]).toEqual([0, '']);
    expect(out.match(/(?<=^ {2})--\S+/gm)).toEqual(Object.keys(flags));
    expect(tooWide(out)).toEqual([]);
    for (const flag of ['-h', '--help']) expect(await cli([name, flag])).toMatchObject({ code: 0, out });
  });

  test('explains each argument and flag of its usage', () => {
    const explained = [...Object.keys(command.arguments), ...Object.keys(flags)];
    const used = usage.join(' ').match(/<\w+>|\[\w+\]|--[\w-]+/g) ?? [];
    expect(explained).toEqual(expect.arrayContaining(used));
  });

  test('has an example that parses', () => {
    const words = splitWords(example);
    if (!words.ok) throw new Error(words.error);
    const [first, ...rest] = words.value;
    expect(first).toBe(name);
    expect(parseCommand(command, rest)).toMatchObject({ ok: true });
  });
});

test('a flag needs a sentence', () => {
  expectTypeOf<{ value: 'N' }>().not.toExtend<Flag>();
  expectTypeOf<{ about: '' }>().not.toExtend<Flag>();
});

test('-h asks for help, unless it is a value or follows --', () => {
  expect(asksForHelp(['first-light', '--json', '-h'], RUN_COMMAND.flags)).toBe(true);
  expect(asksForHelp(['first-light', '--metrics', '-h'], RUN_COMMAND.flags)).toBe(false);
  expect(asksForHelp(['--', '-h'], RUN_COMMAND.flags)).toBe(false);
});

test('help for an unknown command is one line and exit code 2', async () => {
  expect(await cli(['help', 'rnu'])).toMatchObject({
    code: 2,
    out: '',
    err: 'raftide: help: no command "rnu" (did you mean run?)\n',
  });
});

test('--version prints the release and the build', async () => {
  const { code, out } = await cli(['--version']);
  const [release, build] = out.split('+');
  expect([code, release]).toEqual([0, RELEASE_NAME]);
  expect(build).toMatch(/^[\da-f]{12}\n$/);
});
