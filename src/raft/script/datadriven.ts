/**
 * The file format of data-driven tests: commands with arguments and input, and the output they must give
 * (github.com/cockroachdb/datadriven).
 *
 *     # comment
 *     command arg key=value key=(v1,v2)
 *     input lines
 *     ----
 *     expected output, up to a blank line
 */
import { fail, ok, type Result } from '../../base/result.ts';

/** One argument: `key`, `key=value` or `key=(v1,v2)`. */
export interface Argument {
  readonly key: string;
  readonly values: readonly string[];
}

/** One command of a script, with its input and expected output. */
export interface Directive {
  /** Line of the command in the file, from 1. */
  readonly line: number;
  readonly command: string;
  readonly args: readonly Argument[];
  readonly input: string;
  /** The expected output. It ends with a newline unless it is empty. */
  readonly expected: string;
  /** The lines of the file that hold the expected output, as a zero-based range `[start, end)`. */
  readonly expectedLines: readonly [number, number];
}

const SEPARATOR = '----';

/** Parses a whole file. The error names the line. */
export function parseScript(text: string): Result<readonly Directive[]> {
  const lines = text.split('\n').map((line) => (line.endsWith('\r') ? line.slice(0, -1) : line));
  if (lines[lines.length - 1] === '') lines.pop();
  const directives: Directive[] = [];
  let index = 0;
  while (index < lines.length) {
    const start = index;
    let command = (lines[index++] as string).trim();
    if (command === '' || command.startsWith('#')) continue;
    while (command.endsWith('\\') && index < lines.length) {
      command = `${command.slice(0, -1)} ${(lines[index++] as string).trim()}`.trim();
    }
    const parsedArguments = parseArguments(command);
    if (!parsedArguments.ok) return fail(`line ${start + 1}: ${parsedArguments.error}`);
    const input: string[] = [];
    while (index < lines.length && lines[index] !== SEPARATOR) input.push(lines[index++] as string);
    if (index === lines.length) return fail(`line ${start + 1}: no "${SEPARATOR}" after the command`);
    index++;
    const expected: string[] = [];
    const expectedFrom = index;
    if (lines[index] === SEPARATOR) {
      // A double separator opens output that may contain blank lines. The next double separator closes it.
      index++;
      while (index < lines.length && !(lines[index] === SEPARATOR && lines[index + 1] === SEPARATOR)) {
        expected.push(lines[index++] as string);
      }
      if (index === lines.length)
        return fail(`line ${start + 1}: output opened by two "${SEPARATOR}" is not closed`);
      index += 2;
    } else {
      while (index < lines.length && (lines[index] as string).trim() !== '')
        expected.push(lines[index++] as string);
    }
    const [name, ...args] = parsedArguments.value;
    directives.push({
      line: start + 1,
      command: (name as Argument).key,
      args,
      expectedLines: [expectedFrom, index],
      input: input.join('\n'),
      expected: expected.length === 0 ? '' : `${expected.join('\n')}\n`,
    });
  }
  return ok(directives);
}

/** Returns the script with the expected output of some commands replaced. `outputs` must be in file order. */
export function withOutputs(text: string, outputs: readonly (readonly [Directive, string])[]): string {
  const lines = text.split(/\r?\n/);
  for (const [{ expectedLines }, output] of outputs.toReversed()) {
    const [from, to] = expectedLines;
    const outputLines = output.split('\n').slice(0, -1);
    const hasBlank = outputLines.some((line) => line.trim() === '');
    lines.splice(
      from,
      to - from,
      ...(hasBlank ? [SEPARATOR, ...outputLines, SEPARATOR, SEPARATOR] : outputLines),
    );
  }
  return lines.join(text.includes('\r\n') ? '\r\n' : '\n');
}

/** Splits a command line; blanks inside parentheses belong to the value. The first argument is the command. */
function parseArguments(line: string): Result<readonly Argument[]> {
  const args: Argument[] = [];
  const argumentPattern = /\s*([^\s=()]+)(?:=(\(([^()]*)\)|[^\s()]*))?(?=\s|$)/y;
  while (argumentPattern.lastIndex < line.length) {
    const from = argumentPattern.lastIndex;
    const match = argumentPattern.exec(line);
    if (match === null) {
      return line.slice(from).trim() === '' ? ok(args) : fail(`cannot read "${line.slice(from).trim()}"`);
    }
    const [, key, value, list] = match;
    args.push({ key: key as string, values: valuesOf(value, list) });
  }
  return ok(args);
}

function valuesOf(value: string | undefined, list: string | undefined): readonly string[] {
  if (value === undefined) return [];
  if (list === undefined) return [value];
  const listText = list.trim();
  return listText === '' ? [] : listText.split(',').map((item) => item.trim());
}
