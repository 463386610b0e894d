import { must } from '../../base/assert.ts';
import { ok } from '../../base/result.ts';
import { isDeepEqual } from '../../base/deep-equal.ts';
import { finished, unfinished } from '../../jobs/until-done.ts';
import type { UserWriteProgress } from '../../model/experiment.ts';
import { firstDifferingTime, sortCommands } from '../../scenario/document/commands.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import { libraryDoc } from '../../scenario/library/index.ts';
import type { Action } from '../../model/command.ts';
import type { RunCondition } from '../../model/condition.ts';
import type { Frame } from '../../model/frame.ts';
import type { SeriesWindow } from '../../model/series.ts';
import type { EditReply, EngineCalls, AdvanceReply } from '../../worker/protocol.ts';
import { testFrame } from '../base/testing.ts';
import { Controller } from './controller.ts';
import type { PageEnvironment } from './page-environment.ts';
import { createUiStore } from './store.ts';
import type { Commands } from './history.ts';

const EVENT_INTERVAL_US = 1_000;
export const TEST_RUN_END_US = 120_000_000;

const emptyColumn = new Float64Array();
/** The chart series of a run in which nothing was measured. */
export const NO_SERIES: SeriesWindow = {
  bucketUs: 1,
  t: emptyColumn,
  values: {
    'write-p50': emptyColumn,
    'write-p99': emptyColumn,
    'pre-propose-p99': emptyColumn,
    'oldest-waiting': emptyColumn,
    'cdc-p50': emptyColumn,
    'cdc-p99': emptyColumn,
    'resolved-ts-lag': emptyColumn,
    'checkpoint-lag': emptyColumn,
    'data-at-risk': emptyColumn,
    'cross-zone-bytes': emptyColumn,
    'short-regions': emptyColumn,
    'write-qps': emptyColumn,
    'read-qps': emptyColumn,
  },
  marks: [],
};

const findNothing = () => Promise.resolve(null);
const finishWithNothing = () => Promise.resolve(finished(null));
const refuseCall = () => Promise.reject(new Error('the fake engine has no answer to this call'));

/** A fake engine whose next event is always 1 ms away. It answers when the test lets it. */
class FakeEngine implements EngineCalls {
  at = 0;
  newest = 0;
  calls: string[] = [];
  advancing = 0;
  advancingMost = 0;
  refuse = '';
  end = TEST_RUN_END_US;
  commands: Commands = [];
  /** The time at which the condition of `runUntil` becomes true. */
  metAt = Infinity;
  /** The most simulated time that one call computes. */
  portion = Infinity;
  differsFrom: number | null = null;
  isClosed = false;
  prepared: { scenario: ScenarioDoc; at: number; reached: number } | null = null;

  readonly status = 'idle';
  readonly signal = new AbortController().signal;

  close() {
    this.isClosed = true;
  }

  private frame(): Frame {
    return {
      ...testFrame(),
      at: this.at,
      validUntil: this.at + EVENT_INTERVAL_US,
      run: this.at >= this.end ? 'ended' : 'running',
    };
  }

  private moved(): AdvanceReply {
    this.newest = Math.max(this.newest, this.at);
    return {
      frame: this.frame(),
      newest: this.newest,
      keyframeAt: 0,
      marks: [],
      tryNext: '',
      differsFrom: this.differsFrom,
    };
  }

  private changed(): EditReply {
    return { ...this.moved(), commands: this.commands, untilUs: TEST_RUN_END_US };
  }

  private reachedIn(scenario: ScenarioDoc, at: number): number {
    return this.prepared?.at === at && isDeepEqual(this.prepared.scenario, scenario)
      ? this.prepared.reached
      : 0;
  }

  prepare: EngineCalls['prepare'] = async (scenario, _kinds, at) => {
    this.prepared = { scenario, at, reached: Math.min(at, this.reachedIn(scenario, at) + this.portion) };
    return this.prepared.reached === at ? finished(null) : unfinished(null);
  };

  load(scenario: ScenarioDoc, _print?: unknown, _kinds?: unknown, at = 0) {
    this.at = this.reachedIn(scenario, at);
    this.newest = this.at;
    this.prepared = null;
    this.commands = scenario.commands;
    return Promise.resolve({
      ok: true as const,
      value: {
        untilUs: TEST_RUN_END_US,
        frame: this.frame(),
        commands: this.commands,
      },
    });
  }

  async advance(until: number) {
    this.calls.push(`advance ${until}`);
    this.advancing++;
    this.advancingMost = Math.max(this.advancingMost, this.advancing);
    this.at = Math.min(
      this.end,
      this.at + this.portion,
      Math.max(this.at, Math.floor(until / EVENT_INTERVAL_US) * EVENT_INTERVAL_US),
    );
    // A worker carries calls out in the order in which they were made, and answers later.
    const advanceReply = this.moved();
    await Promise.resolve();
    this.advancing--;
    return advanceReply;
  }

  seek(at: number) {
    this.calls.push(`seek ${at}`);
    this.at = Math.min(at, this.newest + this.portion);
    return Promise.resolve(this.moved());
  }

  step(what: string) {
    this.calls.push(`step ${what}`);
    this.at += EVENT_INTERVAL_US;
    return Promise.resolve(this.moved());
  }

  act(action: Action) {
    if (this.refuse !== '') return Promise.resolve({ ok: false as const, error: this.refuse });
    this.commands = [...this.commands.filter((command) => command.at <= this.at), { at: this.at, ...action }];
    this.newest = this.at;
    return Promise.resolve({ ok: true as const, value: this.changed() });
  }

  retell = () => Promise.resolve();

  rewrite(commands: Commands) {
    this.calls.push(`rewrite ${commands.length}`);
    const from = firstDifferingTime(this.commands, sortCommands(commands));
    this.commands = sortCommands(commands);
    this.newest = Math.min(this.newest, from - 1);
    this.at = Math.min(this.at, this.newest);
    return Promise.resolve({ ok: true as const, value: this.changed() });
  }

  async runUntil(condition: RunCondition) {
    this.calls.push(`until ${condition.on}`);
    await Promise.resolve();
    this.at = Math.min(this.end, this.at + 5 * EVENT_INTERVAL_US);
    return { ...this.moved(), met: this.at >= this.metAt ? 'it happened' : null };
  }

  log: EngineCalls['log'] = async () => ({ lines: [], matched: 0, isPartial: false });
  transactions: EngineCalls['transactions'] = async () => [];
  trace() {
    return Promise.resolve({ records: [], matched: 0, oldestKept: 0 });
  }

  series() {
    return Promise.resolve(NO_SERIES);
  }

  journal(_from: number, to: number) {
    return Promise.resolve({
      to,
      writes: [],
      isSample: false,
      keptFrom: 0,
      figures: { writeP50Ms: null, failedWrites: 0 },
      slowest: [],
      waitsUs: 0,
      lags: [],
      costs: [],
      copies: [],
      splitKeys: [],
    });
  }

  delivered() {
    return Promise.resolve([]);
  }

  findCaptions() {
    return Promise.resolve({ at: [], reached: Infinity });
  }

  findRule() {
    return Promise.resolve(finished({ first: null, rule: null, remaining: [], tried: [], untried: 0 }));
  }

  followCommand(write: UserWriteProgress['write']) {
    return Promise.resolve({ write, attempts: [], failedAt: null, endedAt: write.at, reached: write.at });
  }

  impossible(actions: readonly Action[]) {
    return Promise.resolve(actions.map(() => null));
  }

  compare() {
    return Promise.resolve(finished(ok([])));
  }

  tracks() {
    return Promise.reject(new Error('the fake engine has no tracks'));
  }

  spaceTime(from: number, to: number) {
    return Promise.resolve({ from, to, items: [], pending: [], notes: [], cut: false });
  }

  inspect = findNothing;
  experiment = findNothing;
  waterfall = finishWithNothing;
  worstLag = findNothing;
  lagWaterfall = findNothing;
  slowestWrite = findNothing;
  raftMessage = findNothing;
  followWrite = finishWithNothing;
  flow = finishWithNothing;
  forecasts = findNothing;
  rehearse = findNothing;

  unload = refuseCall;
  tries = refuseCall;
  postmortem = refuseCall;
  assistTries = refuseCall;
  findFork = refuseCall;
  measureRange = refuseCall;
  summary = refuseCall;
  sorter = refuseCall;
  exportTrace = refuseCall;
  pointJob = refuseCall;
  layoutJob = refuseCall;
  huntJob = refuseCall;
  written = refuseCall;
  committed = refuseCall;
  report = refuseCall;
  document = refuseCall;
  linkFingerprint = refuseCall;
}

/** A fake clock and animation frames, which advance only when the test says so. */
class FakeHost implements PageEnvironment {
  time = 0;
  waiting: (() => void) | null = null;
  requests = 0;
  cores = () => 2;

  now() {
    return this.time;
  }

  requestFrame(callback: () => void) {
    this.waiting = callback;
    return ++this.requests;
  }

  cancelFrame() {
    this.waiting = null;
  }

  async frame(ms: number) {
    this.time += ms;
    const { waiting } = this;
    this.waiting = null;
    waiting?.();
    await flushPromises();
  }
}

/** Lets all resolved promises run their continuations. */
export async function flushPromises(): Promise<void> {
  for (let i = 0; i < 30; i++) await Promise.resolve();
}

/** Returns a test page with the default story loaded, whose engine and clock the test controls. */
export async function loadedTestPage() {
  const engine = new FakeEngine();
  const host = new FakeHost();
  const store = createUiStore();
  const crashes: unknown[] = [];
  const spareEngines: FakeEngine[] = [];
  const startSpareEngine = (owner: AbortSignal) => {
    const spare = new FakeEngine();
    spareEngines.push(spare);
    owner.addEventListener('abort', () => spare.close());
    return spare;
  };
  const controller = Controller.create({
    engine,
    store,
    host,
    startSpareEngine,
    crashed: (error) => crashes.push(error),
  });
  const scenario: ScenarioDoc = { ...must(libraryDoc('first-light'), 'the default story'), commands: [] };
  await controller.load(scenario, { at: null, selection: null });
  await flushPromises();
  return { engine, host, store, controller, crashes, scenario, spares: spareEngines };
}
