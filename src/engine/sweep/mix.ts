import { Rng } from '../../base/rng.ts';
import { FAULTS } from '../../faults/index.ts';
import { CHANGEFEED_ACTIONS } from '../../model/actions/changefeeds.ts';
import type { Param } from '../../model/actions/declaration.ts';
import { DISASTER_ACTIONS } from '../../model/actions/disasters.ts';
import { ACTION_KINDS, ACTION_DECLARATIONS } from '../../model/actions/index.ts';
import { PD_ACTIONS } from '../../model/actions/pd.ts';
import { PROCESS_ACTIONS } from '../../model/actions/processes.ts';
import { REGION_ACTIONS } from '../../model/actions/regions.ts';
import { STORE_ACTIONS } from '../../model/actions/stores.ts';
import { STREAM_ACTIONS } from '../../model/actions/streaming.ts';
import type { Action, ActionKind } from '../../model/command.ts';
import type { Frame } from '../../model/frame.ts';
import type { SimTime } from '../../model/time.ts';
import { US_PER_MS } from '../../model/time.ts';
import { parseAction } from '../../scenario/actions/parse-action.ts';
import type { ScenarioDoc, WorkloadSpec } from '../../scenario/document/document.ts';
import { LIMITS } from '../../scenario/document/limits.ts';
import { readWorkloadsOf } from '../../scenario/workloads/traits.ts';
import type { Engine } from '../api.ts';
import { completeNemesisTarget } from './nemesis/target.ts';
import { electionTimeoutUsOf } from './nemesis/chance.ts';
import { drawFault } from './nemesis/faults.ts';
import { healAll } from './nemesis/healing.ts';
import type { FaultInjector } from './nemesis/index.ts';
import { drawStoreSetting } from './nemesis/store-settings.ts';
import { drawStreamingFaults } from './nemesis/streams.ts';

/** The durations of a run of random actions are in election timeouts, so that they fit the timers of any story. */
const MIX_ELECTIONS = 5;
const HEALING_ELECTIONS = 12;
const GAPS_PER_ELECTION = [1_000, 100, 10, 4, 2, 1];
/**
 * The percentages of random actions that repeat the previous one (`TWICE_PERCENT`), and that come at the same instant as it
 * (`AT_ONCE_PERCENT`).
 */
const TWICE_PERCENT = 15;
const AT_ONCE_PERCENT = 40;
const DRAWS_MAX = 12;

/**
 * Groups of actions that depend on each other. A run of random actions takes only a few groups: with all actions at once, no two would
 * interact.
 */
const ACTION_GROUPS = [
  { ...REGION_ACTIONS, ...PD_ACTIONS },
  STORE_ACTIONS,
  PROCESS_ACTIONS,
  CHANGEFEED_ACTIONS,
  DISASTER_ACTIONS,
].map((group) => ACTION_KINDS.filter((kind) => kind in group));
/** The kinds of action that a real operator can take, which excludes those that only control the simulation. */
const OPERATIONS = ACTION_KINDS.filter(
  (kind) => !['reroll', 'expectRecovery', 'continueRun', 'setLoad', 'hotRegion'].includes(kind),
);
const SINGLE_KINDS = 8;

/** Actions after which little else can be done. When one is drawn, it is taken only one time in `FINAL_ONE_IN`. */
const IRREVERSIBLE_ACTIONS: readonly ActionKind[] = [
  'loseDisk',
  'removeFailedStores',
  'disaster',
  'switchover',
];
const FINAL_ONE_IN = 4;

const SAMPLE_KEYS = ['a', 'g', 'm', 't', 'z', 'k1', 't1_r3', 't1_r7'];
const SINK_URIS = [
  'tikv://',
  'blackhole://',
  'mysql://root@mysql-1:3306/',
  'kafka://kafka-1:9092/bank?protocol=canal-json&enable-tidb-extension=true',
  'kafka://kafka-1:9092/other?protocol=open-protocol',
  's3://backup/prod?protocol=csv&flush-interval=2s',
];

/** Reduces a workload to a trickle of writes, which is enough for a run that tests random operator actions. */
export function lightWorkloadOf(spec: WorkloadSpec): WorkloadSpec {
  return spec.kind === 'bank' || spec.kind === 'mixed'
    ? { ...spec, threads: Math.min(spec.threads, 2), thinkUs: Math.max(spec.thinkUs, 120 * US_PER_MS) }
    : spec;
}

/**
 * Plays a careless operator: any action with any parameters, in any order, repeated, or several at one instant. Unlike the nemesis, it does
 * not spare the cluster. A failure is a bug, unless it names a possible cause: then it takes a person to decide.
 */
export class RandomActionMix implements FaultInjector {
  readonly untilUs: SimTime;
  /** The read client ids to draw from: those of the document, and one that does not exist. */
  private readonly readers: readonly string[];
  /** The latest time at which the run ends. */
  readonly healedByUs: SimTime;
  nextAt: SimTime;
  private readonly rng: Rng;
  private readonly electionUs: number;
  private readonly kinds: readonly ActionKind[];
  private readonly config: ScenarioDoc['config'];
  private last: Action | null = null;

  constructor(scenario: ScenarioDoc) {
    const rng = Rng.fromSeed(scenario.seed).fork(`mix/${scenario.id}`);
    this.rng = rng;
    this.config = scenario.config;
    this.electionUs = electionTimeoutUsOf(scenario);
    this.readers = ['nobody', ...readWorkloadsOf(scenario).map(({ id }) => id)];
    this.untilUs = MIX_ELECTIONS * this.electionUs;
    this.healedByUs = Math.min(LIMITS.untilUs, this.untilUs + HEALING_ELECTIONS * this.electionUs);
    this.nextAt = rng.below(2 * this.electionUs);
    this.kinds = [
      ...ACTION_GROUPS.filter(() => rng.below(5) < 2).flat(),
      ...OPERATIONS.filter(() => rng.below(OPERATIONS.length) < SINGLE_KINDS),
      ...ACTION_KINDS.filter((kind) => kind in STREAM_ACTIONS && scenario.cluster.streaming !== undefined),
      'fault',
    ];
  }

  strike(engine: Engine): void {
    const { rng } = this;
    const longestGapUs = Math.floor(this.electionUs / this.one(GAPS_PER_ELECTION));
    this.nextAt = engine.at + (rng.below(100) < AT_ONCE_PERCENT ? 0 : rng.between(1, longestGapUs));
    if (this.last !== null && rng.below(100) < TWICE_PERCENT && engine.act(this.last).ok) return;
    const frame = engine.frame();
    for (let draw = 0; draw < DRAWS_MAX; draw++) {
      const kind = this.one(this.kinds);
      if (IRREVERSIBLE_ACTIONS.includes(kind) && rng.below(FINAL_ONE_IN) > 0) continue;
      const action = this.draw(kind, frame);
      if (action === null || !engine.act(action).ok) continue;
      this.last = action;
      return;
    }
  }

  heal(engine: Engine): void {
    healAll(engine);
  }

  /** Draws an action of this kind; null if the drawn values make no valid action. */
  draw(kind: ActionKind, frame: Frame): Action | null {
    const { rng, electionUs } = this;
    if (kind === 'fault') {
      const nemesisTarget = completeNemesisTarget({}, frame, rng);
      return drawFault(this.one(FAULTS), `m${rng.below(4)}`, { frame, aim: nemesisTarget, electionUs, rng });
    }
    if (kind === 'storeConfig') return drawStoreSetting(this.config, frame, rng);
    if (kind === 'sql') return drawStreamingFaults(frame, rng).find((action) => action.do === 'sql') ?? null;
    const paramTexts = Object.entries<Param>(ACTION_DECLARATIONS[kind].params)
      .filter(([, { optional }]) => !optional || rng.below(3) === 0)
      .map(
        ([name, param]) => `${name}=${JSON.stringify(this.one(this.values(kind, name, param, frame)) ?? '')}`,
      );
    const parsed = parseAction([kind, ...paramTexts].join(' '));
    return parsed.ok ? parsed.value : null;
  }

  /** Returns the values that a user who looks at the run might type for a parameter. */
  private values(kind: ActionKind, name: string, param: Param, frame: Frame): readonly (string | number)[] {
    const stores = frame.stores.map(({ id }) => id);
    const timeTexts = [0, 1, 2, 3].map(
      (thirds) => `${1 + Math.floor((frame.at * thirds) / 2 / US_PER_MS)}ms`,
    );
    switch (name) {
      case 'changefeed':
        return ['cf-1', 'cf-2', ...frame.changefeeds.map(({ id }) => id)];
      case 'sink':
        return SINK_URIS;
      case 'stores':
        return [String(this.one(stores)), `${this.one(stores)},${this.one(stores)}`];
      case 'id':
        return frame.faults.map(({ id }) => id);
      case 'message':
        return frame.flights.map(({ id }) => id);
      case 'stream':
        return frame.streams.map(({ id }) => id);
      case 'view':
        return frame.streams.flatMap(({ views }) => views.map((view) => view.name));
      case 'reader':
        return this.readers;
      case 'targetTs':
        return timeTexts;
    }
    switch (param.type) {
      case 'region':
        return frame.regions.map(({ id }) => id);
      case 'store':
        return stores;
      case 'process':
        return kind in CHANGEFEED_ACTIONS
          ? frame.captures.map(({ process }) => process)
          : frame.processes.map(({ id }) => id);
      case 'az':
        return frame.azs.map(({ id }) => id);
      case 'choice':
        return param.choices;
      case 'moment':
        return [...param.choices, ...param.choices, ...timeTexts];
      case 'key':
      case 'boundary':
      case 'typedKey':
        return SAMPLE_KEYS;
      case 'sqlName':
      case 'sqlNames':
        return ['journal', 'journal', 'accounts', 'amount', 'fee'];
      case 'filter':
        return ['*.*', 'bank.*,!bank.journal', 'bank.journal', 'bank.*,!bank.fee'];
      case 'keys':
        return ['a,m', 'g,t,z'];
      case 'pairs':
        return ['a=1,m=2', 'g=3,t=4,z=5'];
      case 'storage':
        return ['s3://redo/cf-1', 's3://backup/a', 's3://backup/a', 's3://backup/b'];
      case 'number':
      case 'seconds':
        return [1, 2, 50];
      case 'duration':
        return ['1ms', '50ms', '1s'];
      default:
        return ['0', '1', '2', '5', '1s'];
    }
  }

  private one<T>(all: readonly T[]): T {
    return all[this.rng.below(Math.max(1, all.length))] as T;
  }
}
