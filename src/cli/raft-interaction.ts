import type { Result } from '../base/result.ts';
import { fail, ok } from '../base/result.ts';
import type { Args } from './args.ts';
import type { CliCommand } from './command.ts';
import { EXIT_FAILED, EXIT_OK } from './command.ts';
import type { Io } from './io.ts';
import type { CliDependencies } from './dependencies.ts';

/** The largest allowed size of a Raft script, which usually has a few hundred lines. */
const SCRIPT_BYTES = 4 * 1_048_576;

export const RAFT_INTERACTION_COMMAND: CliCommand = {
  name: 'raft-interaction',
  summary: 'Run data-driven Raft scripts and compare their output with what they expect.',
  usage: ['<file>…'],
  arguments: {
    '<file>':
      'A script: directives, each followed by its expected output. The repository has some in src/raft/testdata.',
  },
  words: [1, 10_000],
  flags: { '--rewrite': { about: 'Write the actual output into each script where it differs.' } },
  example: 'raft-interaction script.txt',
  run: raftInteraction,
};

async function raftInteraction(args: Args, io: Io, deps: CliDependencies): Promise<Result<number>> {
  const scripts: { readonly path: string; readonly text: string }[] = [];
  for (const path of args.positional) {
    const file = await io.readFile(path, SCRIPT_BYTES);
    if ('problem' in file) return fail(`${path}: ${file.problem}`);
    scripts.push({ path, text: file.text });
  }
  let passedCount = 0;
  let failedCount = 0;
  for (const { path, text } of scripts) {
    const report = deps.runScriptText(path, text);
    passedCount += report.passed;
    if (args.has('--rewrite') && report.failed > 0 && report.rewritten !== null) {
      const problem = await io.writeFile(path, report.rewritten);
      if (problem !== null) return fail(`${path}: ${problem}`);
      await io.out(`${path}: ${report.failed} of ${report.passed + report.failed} outputs rewritten\n`);
      continue;
    }
    failedCount += report.failed;
    for (const difference of report.differences) await io.out(`${difference}\n`);
  }
  await io.out(`${passedCount} passed, ${failedCount} failed\n`);
  return ok(failedCount === 0 ? EXIT_OK : EXIT_FAILED);
}
