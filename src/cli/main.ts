import { availableParallelism } from 'node:os';
import process, { argv } from 'node:process';
import { pathToFileURL } from 'node:url';
import { getHeapStatistics } from 'node:v8';
import { CHECKS } from '../checks/index.ts';
import { createEngine, differencesBetweenRuns } from '../engine/index.ts';
import { formatDifference, runScriptText } from '../raft/script/index.ts';
import { runCli } from './app.ts';
import { benchSeek } from './bench/seek.ts';
import { describeRecord } from './describe.ts';
import type { Io } from './io.ts';
import { inFreshThread, serveTasksIfWorker, startThread } from './jobs.ts';
import { RUN_HEAP_SHARE, tuneGarbageCollector } from './memory.ts';
import { processIo } from './node-io.ts';
import type { CliDependencies } from './dependencies.ts';
import { runTasksInOrder } from './threads.ts';

/** The least that V8's heap limit includes for its young generation, on top of `--max-old-space-size`. */
const YOUNG_BYTES = 48 * 1_048_576;

/** The composition root of the command line: the real engine, checks and threads. */
const DEPENDENCIES: CliDependencies = {
  effectsBetween: differencesBetweenRuns,
  createEngine: (scenario, options) =>
    createEngine(scenario, { ...options, memoryBytes: RUN_HEAP_SHARE * getHeapStatistics().heap_size_limit }),
  checks: CHECKS,
  runScriptText: (name, text) => {
    const report = runScriptText(name, text);
    return { ...report, differences: report.differences.map(formatDifference) };
  },
  heapBytes: getHeapStatistics().heap_size_limit - YOUNG_BYTES,
  cpus: availableParallelism(),
  runTasks: (tasks, jobs, onAnswer, stop) =>
    runTasksInOrder(DEPENDENCIES.startThread, tasks, jobs, onAnswer, stop),
  inFreshThread: (task) => inFreshThread(new URL(import.meta.url), task),
  startThread: () => startThread(new URL(import.meta.url)),
  benchSeek,
  describe: describeRecord,
};

/** Runs the command line `args` and returns the exit code. By default it uses this process's streams and files. */
export function main(args: readonly string[], io: Io = processIo()): Promise<number> {
  tuneGarbageCollector();
  return runCli(args, io, DEPENDENCIES);
}

if (!serveTasksIfWorker() && argv[1] !== undefined && import.meta.url === pathToFileURL(argv[1]).href) {
  process.exitCode = await main(argv.slice(2));
}
