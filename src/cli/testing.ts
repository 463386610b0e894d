import { AssertionError } from '../base/assert.ts';
import { ObserverList } from '../base/observer-list.ts';
import { fail, ok } from '../base/result.ts';
import { CHECKS } from '../checks/index.ts';
import type { EngineObserver, Refusal } from '../engine/api.ts';
import { createEngine, differencesBetweenRuns } from '../engine/index.ts';
import type { Report } from '../model/report.ts';
import { NO_REPLICATION, outcomeWith } from '../model/testing.ts';
import type { SpaceTimeDiagramData } from '../model/spacetime.ts';
import type { TraceRecord } from '../model/trace.ts';
import type { ScenarioDoc } from '../scenario/document/document.ts';
import { runCli } from './app.ts';
import { describeRecord } from './describe.ts';
import type { Io } from './io.ts';
import type { HeadlessEngine, CliDependencies } from './dependencies.ts';
import type { TaskResult, Task } from './tasks.ts';
import { doTask } from './tasks.ts';

/** A fake engine that advances in steps of a second, and whose report echoes the scenario that it was given. */
class FakeEngine implements HeadlessEngine {
  at = 0;
  ended = false;
  refusals: Refusal[] = [];
  private readonly observers = new ObserverList<EngineObserver>({ onRecord: [], onSometimes: [] });
  private n = 0;

  constructor(
    readonly scenario: ScenarioDoc,
    private readonly script: {
      readonly refuse?: string;
      readonly violated?: boolean;
      readonly throws?: boolean;
    },
  ) {}

  observe(observer: EngineObserver): () => void {
    return this.observers.add(observer);
  }

  private trace(record: TraceRecord): void {
    for (const each of this.observers.having.onRecord) each.onRecord(record);
  }

  advance(until: number): { at: number; ended: boolean; handled: number } {
    if (this.script.throws === true) throw new AssertionError('a promise was broken');
    this.at = Math.min(until, this.at + 1_000_000);
    this.trace({
      n: this.n,
      at: this.at,
      by: 'store-1',
      item: this.n,
      cause: 0,
      event: { kind: 'raft.log-compacted', region: 1, store: 1, index: this.n++ },
    });
    this.trace({
      n: this.n,
      at: this.at,
      by: '',
      item: this.n,
      cause: 0,
      event: { kind: 'run.drained' },
    });
    for (const { at, ...action } of this.scenario.commands) {
      if (at <= this.at && action.do === this.script.refuse && this.refusals.length === 0) {
        this.refusals = [{ id: 'c1', at, action, reason: ['no.leader', 3] }];
      }
    }
    this.ended = this.at >= this.scenario.untilUs;
    return { at: this.at, ended: this.ended, handled: 2 };
  }

  inspect() {
    return null;
  }

  spaceTime(from: number, to: number): SpaceTimeDiagramData {
    return { from, to, items: [], pending: [], notes: [], cut: false };
  }

  written() {
    return [];
  }

  clientHistory(): never {
    throw new Error('it has no clients');
  }

  scrape() {
    return { at: this.at, samples: [] };
  }

  linkFingerprint() {
    return { steps: 0, digits: [] };
  }

  marks() {
    return [];
  }

  differsFrom() {
    return null;
  }

  report(): Report {
    const violations = this.script.violated === true ? 1 : 0;
    return {
      v: 1,
      timers: { name: 'production', changes: 0 },
      unanswered: null,
      streaming: null,
      reads: null,
      transactions: null,
      changefeeds: [],
      warnings: [],
      damage: [],
      notJudged: [],
      stoppedBy: null,
      outcome: outcomeWith(
        violations === 0
          ? {}
          : { result: 'broken', safety: { judged: 1, violated: ['causality'], noticed: ['causality'] } },
        { offered: 5, answered: 5 },
      ),
      scenario: this.scenario.id,
      seed: this.scenario.seed,
      simMs: this.at / 1_000,
      events: 1_234_567,
      wallMs: null,
      fingerprint: '0123456789abcdef',
      ok: violations === 0,
      checks: [
        {
          id: 'causality',
          evaluations: 10,
          violations,
          first: violations === 0 ? null : { atMs: 12, words: 'ts went back' },
        },
      ],
      workload: { issued: 5, acked: 4, failed: 0, unknown: 1 },
      latency: {
        write: { count: 4, p50Ms: 1.5, p95Ms: 2, p99Ms: 3, maxMs: 250 },
        read: null,
        prePropose: { count: 4, p50Ms: 0.27, p95Ms: 0.3, p99Ms: 0.3, maxMs: 0.3 },
        cdc: null,
        resolvedTsLag: null,
        checkpointLag: null,
      },
      throughput: { seconds: 2, opsPerS: 2, readsPerS: 0, writesPerS: 2 },
      downstream: { compared: 4, missing: 0, extra: 0, stale: 0, equal: true },
      traffic: { intraAzBytes: 500, crossAzBytes: 2_097_152, byKind: {}, byLink: [] },
      replication: NO_REPLICATION,
      recovery: null,
      rehearsal: null,
      operations: { splits: 1, merges: 0, transfers: 2, whileWriting: 3 },
      drained: true,
      incidents: [{ atMs: 8_000, words: 'store-2 was killed' }],
    };
  }
}

export interface CliResult {
  readonly code: number;
  readonly out: string;
  readonly err: string;
  readonly scenarios: readonly ScenarioDoc[];
  /** The files that the command wrote, by path. */
  readonly files: Readonly<Record<string, string>>;
}

/**
 * Runs a command line in a test, with a fake engine that only counts seconds unless `real` is set. Tasks for threads are really run, except
 * those of the Raft benchmarks.
 */
export async function cli(
  argv: readonly string[],
  options: {
    files?: Record<string, string>;
    script?: ConstructorParameters<typeof FakeEngine>[1];
    build?: string;
    real?: boolean;
    heapBytes?: number;
    /** If true, the test pretends that the thread of an `inspect` task runs out of memory. */
    fillsHeap?: boolean;
    /** Simulates Ctrl-C after this many tasks are done. */
    interruptAfter?: number;
  } = {},
): Promise<CliResult> {
  let out = '';
  let err = '';
  let clockMs = 0;
  let cpuTimeMs = 0;
  let huntCount = 0;
  const scenarios: ScenarioDoc[] = [];
  const writtenFiles: Record<string, string> = {};
  let interrupt = (): void => undefined;
  const io: Io = {
    onInterrupt: (listener) => {
      interrupt = () => listener(130);
      return () => undefined;
    },
    out: (text) => void (out += text),
    err: (text) => void (err += text),
    redraw: () => undefined,
    outIsClosed: () => false,
    errIsTerminal: false,
    readFile: (path) =>
      Promise.resolve(
        options.files?.[path] === undefined
          ? { problem: 'there is no such file' }
          : { text: options.files[path] },
      ),
    readBytes: (path, maxBytes) => {
      const text = options.files?.[path];
      if (text === undefined) return Promise.resolve({ problem: 'there is no such file' });
      const bytes = new TextEncoder().encode(text);
      return Promise.resolve(
        bytes.length > maxBytes ? { problem: 'is too large', isTooLarge: true } : { bytes },
      );
    },
    writeFile: (path, text) => {
      writtenFiles[path] = text;
      return Promise.resolve(null);
    },
    probeFile: () => Promise.resolve({ end: '' }),
    makeFolder: () => Promise.resolve(null),
    findFile: () => Promise.resolve({ path: null }),
    emptyFolder: () => Promise.resolve(null),
    serve: (port) => Promise.resolve(port === 1 ? { problem: 'is taken' } : { port, close: () => undefined }),
    now: () => (clockMs += 3_000),
    cpuMs: () => (cpuTimeMs += 400),
    sleep: () => Promise.resolve(),
  };
  const deps: CliDependencies = {
    effectsBetween: options.real === true ? differencesBetweenRuns : () => ok([]),
    createEngine: (scenario, wanted) => {
      scenarios.push(scenario);
      if (options.real === true) return createEngine(scenario, wanted);
      return options.build === undefined
        ? ok(new FakeEngine(scenario, options.script ?? {}))
        : fail(options.build);
    },
    checks: CHECKS,
    runScriptText: (name, text) => ({
      passed: 2,
      rewritten: 'good',
      failed: text === 'bad' ? 1 : 0,
      differences: text === 'bad' ? [`${name}:3: differs`] : [],
    }),
    inFreshThread: <T extends Task>(task: T) => {
      if (task.kind === 'inspect')
        return options.fillsHeap === true
          ? Promise.reject(Object.assign(new Error('out of memory'), { code: 'ERR_WORKER_OUT_OF_MEMORY' }))
          : Promise.resolve(doTask<T>(task));
      if (task.kind !== 'raft-bench') throw new Error('only rows of the benchmark are measured so');
      const figure = { name: `raft: ${task.row}`, value: 1_000, unit: 'entries/s' };
      return Promise.resolve(figure as TaskResult<T>);
    },
    startThread: () => ({
      status: 'idle',
      run: (task) => {
        if (huntCount++ === options.interruptAfter) interrupt();
        return Promise.resolve(doTask(task));
      },
      close: () => undefined,
    }),
    heapBytes: options.heapBytes ?? 2 ** 32,
    cpus: 1,
    runTasks: async (tasks, _jobs, onAnswer, stop) => {
      let doneCount = 0;
      for (const task of tasks) {
        if (doneCount++ === options.interruptAfter) interrupt();
        if (stop?.aborted === true || !(await onAnswer(doTask(task)))) break;
      }
    },
    benchSeek: (_now, seconds) => Promise.resolve(ok([{ name: 'seek: p99', value: seconds, unit: 'ms' }])),
    describe: describeRecord,
  };
  const code = await runCli(argv, io, deps);
  return { code, out, err, scenarios, files: writtenFiles };
}
