import { ConfChangeEnv, CONFCHANGE_COMMANDS } from './confchange-script.ts';
import { parseScript, withOutputs, type Directive } from './datadriven.ts';
import { InteractionEnv } from './interaction-script.ts';
import { QUORUM_COMMANDS, runQuorum } from './quorum-script.ts';

/** A command whose output differs from the expected output. */
export interface Difference {
  /** The command's location, as `name:line`. */
  readonly place: string;
  readonly command: string;
  readonly expected: string;
  readonly actual: string;
}

/** The result of one script, with the numbers of passed and failed commands. */
export interface ScriptReport {
  readonly name: string;
  readonly passed: number;
  readonly failed: number;
  readonly differences: readonly Difference[];
  /** The script with its expected outputs replaced by the actual ones, or null if it did not run to the end. */
  readonly rewritten: string | null;
}

/**
 * Runs a data-driven raft script of any of the three suites (interaction, confchange, quorum), told apart by their
 * commands. A script that cannot be read fails as a whole; a command that breaks an invariant ends its script.
 */
export function runScriptText(name: string, text: string): ScriptReport {
  const parsed = parseScript(text);
  if (!parsed.ok) {
    return {
      name,
      passed: 0,
      failed: 1,
      rewritten: null,
      differences: [{ place: name, command: '', expected: '', actual: parsed.error }],
    };
  }
  const differences: Difference[] = [];
  const outputs: (readonly [Directive, string])[] = [];
  const runDirective = runnerFor(parsed.value);
  let passedCount = 0;
  let failedCount = 0;
  for (const directive of parsed.value) {
    let actual: string;
    let hasThrown = false;
    try {
      actual = runDirective(directive);
    } catch (error) {
      actual = `the core broke: ${error instanceof Error ? error.message : String(error)}`;
      hasThrown = true;
    }
    if (actual !== '' && !actual.endsWith('\n')) actual += '\n';
    if (!hasThrown && actual === directive.expected) {
      passedCount++;
      continue;
    }
    failedCount++;
    const sourceLocation = `${name}:${directive.line}`;
    differences.push({
      place: sourceLocation,
      command: directive.command,
      expected: directive.expected,
      actual,
    });
    if (hasThrown)
      return {
        name,
        passed: passedCount,
        failed: parsed.value.length - passedCount,
        differences,
        rewritten: null,
      };
    outputs.push([directive, actual]);
  }
  return {
    name,
    passed: passedCount,
    failed: failedCount,
    differences,
    rewritten: withOutputs(text, outputs),
  };
}

function runnerFor(directives: readonly Directive[]): (directive: Directive) => string {
  const first = directives[0]?.command ?? '';
  if (QUORUM_COMMANDS.includes(first)) return runQuorum;
  const env = CONFCHANGE_COMMANDS.includes(first) ? new ConfChangeEnv() : new InteractionEnv();
  return (directive) => env.run(directive);
}

/** Formats a difference from the first line that differs: expected lines with `-`, and actual lines with `+`. */
export function formatDifference(difference: Difference): string {
  const expected = splitLines(difference.expected);
  const actual = splitLines(difference.actual);
  let commonLength = 0;
  while (
    commonLength < expected.length &&
    commonLength < actual.length &&
    expected[commonLength] === actual[commonLength]
  )
    commonLength++;
  const lines = [
    `${difference.place}: ${difference.command}: output differs from line ${commonLength + 1} on`,
  ];
  for (const line of expected.slice(commonLength)) lines.push(`- ${line}`);
  for (const line of actual.slice(commonLength)) lines.push(`+ ${line}`);
  return lines.join('\n');
}

function splitLines(text: string): readonly string[] {
  const lines = text.split('\n');
  if (lines[lines.length - 1] === '') lines.pop();
  return lines;
}
