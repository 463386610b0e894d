import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { must } from '../../src/base/assert.ts';
import { PRESET_IDS, presetLayout } from '../../src/scenario/layouts/presets.ts';
import { explainFailure } from '../../src/ui/breaking/fork/use-fork.ts';
import { computeBrokenRule, type BrokenRuleLoadState } from '../../src/ui/breaking/use-break-result.ts';
import { HuntSession } from '../../src/ui/hunt/session.ts';
import type { LayoutColumn } from '../../src/ui/layouts/columns.ts';
import { playLayouts } from '../../src/ui/layouts/play.ts';
import { openBuilder } from '../../src/ui/state/navigate.ts';
import { openTradeOffPlot } from '../../src/ui/state/open-trade-off.ts';
import { ruleById } from '../../src/ui/state/rules.ts';
import { startComparison } from '../../src/ui/state/start-comparison.ts';
import { crashOf } from '../../src/ui/state/store.ts';
import { leaveTradeOff } from '../../src/ui/state/trade-off.ts';
import { setTries } from '../../src/ui/state/tries.ts';
import { addRemedies } from '../../src/ui/tries/help.ts';
import { TriesRunner } from '../../src/ui/tries/runner.ts';
import { createEngineClient, createEnginePool } from '../../src/worker/client.ts';
import { FramePacker } from '../../src/worker/frame-packer.ts';
import { EngineHost } from '../../src/worker/host.ts';
import type { EngineCalls } from '../../src/worker/protocol.ts';
import { LocalWorker } from '../local-worker.ts';
import { bothOf } from '../stories/broken.ts';
import { openTab, valueOf, type TestTab } from './tab.ts';

const S = 1_000_000;
const CRASH = 'planted crash';
const RULE = 'R-FLUSH-LEADER';

interface RunningJob {
  /** True once the user can see that a part of the work is done. */
  hasProgress(): boolean;
  cancel(): void;
  /** What the user is told of a failure. */
  failure(): unknown;
  /** For a job that keeps its worker: true if all of its work was done. */
  isComplete?(): boolean;
}

interface JobKind {
  readonly name: string;
  /** The job's next call to the engine once it shows progress. */
  readonly call: keyof EngineCalls;
  /** True if a cancelled job's worker finishes its slice and stays, because it holds a run that is still needed. */
  readonly keepsWorker?: true;
  start(tab: TestTab): RunningJob | Promise<RunningJob>;
}

/** Starts a job that takes a signal and a progress callback, and rejects if it fails. */
function plainJob(run: (signal: AbortSignal, onProgress: () => void) => Promise<unknown>): RunningJob {
  const job = new AbortController();
  let hasProgress = false;
  let failure: unknown = null;
  run(job.signal, () => (hasProgress = true)).catch((error: Error) => {
    if (!job.signal.aborted) failure = error.message;
  });
  return { hasProgress: () => hasProgress, cancel: () => job.abort(), failure: () => failure };
}

const KINDS: readonly JobKind[] = [
  {
    name: 'What would help?',
    call: 'tries',
    keepsWorker: true,
    async start(tab) {
      const page = { ...tab, link: tab.linkOrError };
      valueOf(await setTries(tab.controller, { at: S / 10, kept: [] }));
      void addRemedies(page, 'likely');
      const runner = TriesRunner.of(page);
      return {
        hasProgress: () => runner.store.getState().done > 0,
        cancel: () => runner.cancel(),
        failure: () => runner.store.getState().error,
        isComplete: () => runner.store.getState().done === 1,
      };
    },
  },
  {
    name: 'a comparison with a variant',
    call: 'advance',
    start(tab) {
      const changes = { set: [], on: [], off: [RULE], do: [] };
      startComparison(tab, must(tab.state.history, 'a run').present.document, changes, '5s');
      return {
        hasProgress: () => tab.state.variant?.stage === 'running' && tab.state.variant.done > 0,
        cancel: () => tab.state.variant?.stop(),
        failure: () => (tab.state.variant?.stage === 'failed' ? tab.state.variant.error : null),
      };
    },
  },
  {
    name: 'a trade-off',
    call: 'pointJob',
    async start(tab) {
      await openTradeOffPlot(tab, { vary: '--over config.net.crossAzUs=1ms,2ms,3ms --until 1s' });
      const points = () => tab.state.tradeOff?.answers.flatMap((answer) => answer ?? []) ?? [];
      return {
        hasProgress: () => points().length > 0,
        cancel: () => leaveTradeOff(tab.store),
        failure: () =>
          points()
            .flatMap(({ why }) => why)
            .flatMap((reason) => ('is' in reason && reason.is === 'crashed' ? [reason.about] : []))[0] ??
          null,
      };
    },
  },
  {
    name: 'a comparison of layouts',
    call: 'layoutJob',
    start(tab) {
      const layout = presetLayout(PRESET_IDS[0]);
      const column: LayoutColumn = {
        preset: null,
        layout,
        load: 'raw',
        dropped: [],
        known: {},
        problem: null,
      };
      return plainJob((signal, onProgress) => playLayouts(tab, [column], signal, onProgress));
    },
  },
  {
    name: 'a hunt',
    call: 'huntJob',
    start(tab) {
      const session = new HuntSession(tab, { rule: RULE });
      session.resume();
      return {
        hasProgress: () => session.store.getState().state.dots.length > 0,
        cancel: () => session.stop(),
        failure: () => session.store.getState().error,
      };
    },
  },
  {
    name: 'the builder’s preview',
    call: 'advance',
    keepsWorker: true,
    start(tab) {
      openBuilder(tab.store, 'open-run', 60 * S);
      return {
        hasProgress: () => tab.state.pendingSeek !== null,
        cancel: () => tab.builder().stopHere(),
        failure: () => crashOf(tab.state)?.error ?? null,
        isComplete: () => tab.state.newest >= 60 * S,
      };
    },
  },
  {
    name: 'the two runs of Why it broke',
    call: 'trace',
    start(tab) {
      const job = new AbortController();
      let state: BrokenRuleLoadState = { share: 0 };
      void computeBrokenRule(tab, ruleById(RULE), job.signal, (next) => (state = next));
      return {
        hasProgress: () => 'share' in state && state.share > 0,
        cancel: () => job.abort(),
        failure: () => ('error' in state ? state.error : null),
      };
    },
  },
  {
    name: 'the explanation of Why it broke',
    call: 'findFork',
    async start(tab) {
      const both = await bothOf(RULE);
      return plainJob((signal, onProgress) => explainFailure(tab, both, signal, onProgress));
    },
  },
];

/** Starts a job on the page's real client, pool and engine. Once it shows progress, its next call is held, so its worker stays busy. */
async function inMidJob(kind: JobKind) {
  // With this clock every time slice is short, however fast the machine is.
  let nowMs = 0;
  const clock = vi.spyOn(performance, 'now').mockImplementation(() => (nowMs += 20));
  let holds = () => false;
  const workers: LocalWorker[] = [];
  const startWorker = () => {
    const worker = new LocalWorker(new EngineHost(new FramePacker()), () => holds());
    workers.push(worker);
    return worker;
  };
  onTestFinished(() => {
    clock.mockRestore();
    for (const worker of workers) worker.terminate();
  });
  const tab = await openTab(
    '#/one-write?t=0.1s',
    {},
    {
      startEngine: (onCrash) => createEngineClient({ startWorker, onCrash }),
      startSpareEngine: createEnginePool(startWorker).lend,
    },
  );
  const job = await kind.start(tab);
  holds = () => job.hasProgress();
  const isHeld = (worker: LocalWorker) => worker.heldCalls.includes(kind.call);
  const busy = await vi.waitUntil(() => workers.find(isHeld), { interval: 1, timeout: 30_000 });
  return { tab, job, busy, workers };
}

describe.each(KINDS)('$name', (kind) => {
  test('shows progress, and stops without an error when it is cancelled', async () => {
    const { tab, job, busy, workers } = await inMidJob(kind);
    job.cancel();
    expect(busy.terminated).toBe(kind.keepsWorker === undefined);
    for (const worker of workers) worker.release();
    await tab.settled();
    await vi.waitUntil(() => workers.every((worker) => worker.isAtRest), { interval: 1, timeout: 30_000 });
    expect(job.failure()).toBeNull();
    expect(job.isComplete?.() ?? false).toBe(false);
  });

  test('reports a crashed worker', async () => {
    const { job, busy } = await inMidJob(kind);
    busy.break(CRASH);
    await expect.poll(() => job.failure(), { interval: 1 }).toBe(CRASH);
  });
});
