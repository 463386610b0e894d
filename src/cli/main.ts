import { availableParallelism } from 'node:os';
import process, { argv } from 'node:process';
import { pathToFileURL } from 'node:url';
import { getHeapStatistics } from 'node:v8';
import { CHECKS } from '../checks/index.ts';
import { createEngine, effectsBetween } from '../engine/index.ts';
import { formatDifference, runScriptText } from '../raft/script/index.ts';
import { runCli } from './app.ts';
import { benchSeek } from './bench/seek.ts';
import { describeRecord } from './describe.ts';
import type { Io } from './io.ts';
import { inFreshThread, runTasks, serveTasks, startThread } from './jobs.ts';
import { tuneCollector } from './memory.ts';
import { processIo } from './node-io.ts';
import type { Parts } from './parts.ts';

/** V8's limit includes at least this for new objects, on top of `--max-old-space-size`. */
const YOUNG_BYTES = 48 * 1_048_576;

/** The composition root of the headless runner: the real engine, checks, files and clock. */
const PARTS: Parts = {
  // Whoever gives Node more memory wants a larger run.
  effectsBetween,
  createEngine: (scenario, options) =>
    createEngine(scenario, { ...options, memoryBytes: 0.75 * getHeapStatistics().heap_size_limit }),
  checks: CHECKS,
  runScriptText: (name, text) => {
    const report = runScriptText(name, text);
    return { ...report, differences: report.differences.map(formatDifference) };
  },
  heapBytes: getHeapStatistics().heap_size_limit - YOUNG_BYTES,
  cpus: availableParallelism(),
  runTasks: (tasks, jobs, onAnswer, stop) => runTasks(new URL(import.meta.url), tasks, jobs, onAnswer, stop),
  inFreshThread: (task) => inFreshThread(new URL(import.meta.url), task),
  startThread: () => startThread(new URL(import.meta.url)),
  benchSeek,
  describe: describeRecord,
};

/** Does what `args` says and answers the exit code; prints to this process unless `io` says otherwise. */
export function main(args: readonly string[], io: Io = processIo()): Promise<number> {
  tuneCollector();
  return runCli(args, io, PARTS);
}

if (!serveTasks() && argv[1] !== undefined && import.meta.url === pathToFileURL(argv[1]).href) {
  process.exitCode = await main(argv.slice(2));
}
