import { once } from 'node:events';
import path from 'node:path';
import process from 'node:process';
import { pathToFileURL } from 'node:url';
import { parentPort, Worker, workerData } from 'node:worker_threads';
import type { MessagePort } from 'node:worker_threads';

/*
 * `npm run bench:history -- COMMIT [SCENARIO:SECONDS…]` prints the CPU time of a run with history as a multiple of the same run without it,
 * and the time of a seek as a multiple of that commit's. The three engines have a thread each and take short turns, so that a busy machine
 * slows all of them alike. The scenario `busy` is the one of `raftide bench seek`.
 */

const DEFAULT_RUNS = ['a-store-dies:60', 'a-store-dies:600', 'txn-bank:20', 'huge:15', 'busy:8'];
const TURNS = 50;
const SEEKS = 30;

interface Side {
  readonly bundle: string;
  readonly history: boolean;
  /** The bundle that the scenario comes from. It is the older one, because the older engine may not accept a newer document. */
  readonly scenarios: string;
  readonly scenario: string;
  readonly untilUs: number;
}

interface Turn {
  readonly call: 'advance' | 'seek';
  readonly at: number;
}

function part(bundle: string, name: string) {
  return import(pathToFileURL(path.join(bundle, `${name}.mjs`)).href);
}

/** Runs one engine, and answers each turn with the CPU milliseconds that it took. */
async function serve(
  port: MessagePort,
  { bundle, history, scenarios, scenario, untilUs }: Side,
): Promise<void> {
  const { createEngine } = await part(bundle, 'engine');
  const { parseScenario } = await part(bundle, 'parse');
  const written =
    scenario === 'busy'
      ? (await part(scenarios, 'docs')).largeBenchScenario()
      : (await part(scenarios, 'library')).libraryDoc(scenario);
  if (written === null) throw new Error(`expected a built-in scenario or busy, got "${scenario}"`);
  const doc = parseScenario({ ...written, untilUs, stopWhenDrained: false }).value;
  let engine: Record<Turn['call'] | 'frame', (at?: number) => unknown> | undefined;
  port.on('message', ({ call, at }: Turn) => {
    const before = process.threadCpuUsage();
    engine ??= createEngine(doc, { history, memoryBytes: Infinity }).value;
    engine?.[call](at);
    if (call === 'seek') engine?.frame();
    const { user, system } = process.threadCpuUsage(before);
    port.postMessage((user + system) / 1_000);
  });
}

/** Gives every worker each turn, and returns each worker's total CPU milliseconds. */
async function takeTurns(workers: readonly Worker[], turns: readonly Turn[]): Promise<number[]> {
  const totals = workers.map(() => 0);
  for (const turn of turns)
    for (const [i, worker] of workers.entries()) {
      worker.postMessage(turn);
      const [ms] = await once(worker, 'message');
      totals[i] += ms;
    }
  return totals;
}

async function measure(
  run: string,
  [before, now]: readonly [string, string],
  commit: string,
): Promise<string> {
  const [scenario = '', seconds] = run.split(':');
  const untilUs = Number(seconds) * 1_000_000;
  const start = (bundle: string, history: boolean) =>
    new Worker(import.meta.filename, {
      workerData: { bundle, history, scenarios: before, scenario, untilUs } satisfies Side,
    });
  const workers = [start(now, false), start(now, true), start(before, true)];
  const turns = (call: Turn['call'], count: number, shareOf: (i: number) => number) =>
    Array.from({ length: count }, (_, i) => ({ call, at: Math.round(untilUs * shareOf(i + 1)) }));
  const [bare = 0, kept = 0, keptBefore = 0] = await takeTurns(
    workers,
    turns('advance', TURNS, (i) => i / TURNS),
  );
  // Multiples of the golden ratio spread the seeks evenly, and alternate between forward and back.
  const [seeks = 0, seeksBefore = 0] = await takeTurns(
    workers.slice(1),
    turns('seek', SEEKS, (i) => (i * 0.618_034) % 1),
  );
  await Promise.all(workers.map((worker) => worker.terminate()));
  const history = `history × ${(kept / bare).toFixed(2)} (${commit}: × ${(keptBefore / bare).toFixed(2)})`;
  return `${run.padEnd(20)}${history}   seek ${(seeks / SEEKS).toFixed(0)} ms, × ${(seeks / seeksBefore).toFixed(2)}\n`;
}

async function main([commit = '', ...runs]: readonly string[]): Promise<void> {
  const { bundleEngines } = await import('./bench-bundles.mjs');
  const bundles = runs.every((run) => /^[\w-]+:\d+$/.test(run)) ? await bundleEngines(commit) : null;
  if (bundles === null) {
    process.stderr.write('expected a commit of this repository, then runs such as a-store-dies:60\n');
    process.exit(2);
  }
  for (const run of runs.length > 0 ? runs : DEFAULT_RUNS)
    process.stdout.write(await measure(run, bundles, commit));
}

await (parentPort === null ? main(process.argv.slice(2)) : serve(parentPort, workerData as Side));
