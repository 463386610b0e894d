import type { Param } from '../../model/actions/declaration.ts';
import { ACTION_DECLARATIONS } from '../../model/actions/index.ts';
import type { SystemConfig } from '../../model/config.ts';
import type { StoreLimits } from '../../model/placement/store-spec.ts';
import { pdOptionTimeBounds } from '../../model/settings/pd-options.ts';
import { readStoreOption, storeOptionSpec, storeOptionText } from '../../model/settings/store-options.ts';
import type { SimTime } from '../../model/time.ts';
import { parseDuration, parseSignedDuration, US_PER_MS, US_PER_S } from '../../model/time.ts';
import type { TimerPreset } from '../../model/timers.ts';
import { FAST_TIMERS_SPEEDUP } from '../../model/timers.ts';
import { TTL_MAX_S } from '../actions/shapes.ts';
import { storyRowOf } from '../library/catalogue.ts';
import { sortCommands } from './commands.ts';
import type { ClusterSpec, ScenarioCommand, ScenarioDoc } from './document.ts';
import { LIMITS } from './limits.ts';
import type { TimerSetting } from './timers.ts';
import { TIMER_SETTINGS, timersInUseOf, timerValueIn } from './timers.ts';
import { operationOfTestWrite } from './test-write.ts';

/**
 * Returns the same scenario on production or fast timers. No factor converts the results of a run, so it has to be run again.
 *
 * The script's times are scaled tenfold, so that they keep their order relative to the timeouts. Latencies, costs and the rate of the load
 * stay. A scenario that has these timers already, and an imported cluster, are returned unchanged.
 */
export function withTimers(scenario: ScenarioDoc, timers: TimerPreset): ScenarioDoc {
  if (!switches(scenario, timers)) return scenario;
  const withNewTimers: ScenarioDoc = {
    ...scenario,
    config: configOn(scenario.config, timers),
    cluster: clusterOn(scenario.cluster, timers),
    workload: scenario.workload.map((spec) =>
      withScaled(spec, ['startAtUs', 'endAtUs', 'pauseBetweenUs', 'stalenessUs'], timers),
    ),
    commands: commandsOn(scenario.commands, timers),
    churn: scenario.churn.map((spec) => ({
      ...spec,
      startAtUs: scaled(spec.startAtUs, timers),
      everyUs: scaled(spec.everyUs, timers, MILLISECOND_UP),
    })),
    beats: scenario.beats.map((beat) => ({
      ...beat,
      on: withScaled(beat.on, ['at'], timers),
      ...(beat.picture && { picture: withScaled(beat.picture, ['from', 'to'], timers) }),
      ...(beat.slowMotion && { slowMotion: withScaled(beat.slowMotion, ['from', 'to'], timers) }),
    })),
    untilUs: scaled(scenario.untilUs, timers),
    // Round to twelve digits to remove floating-point error: 0.07 × 10 is not exactly 0.7.
    rate: Math.min(LIMITS.rate, Number(times(scenario.rate, timers).toPrecision(12))),
  };
  return timers === 'watchable' ? restored(withNewTimers, scenario) : withNewTimers;
}

/** Converts a simulated time in `scenario`, such as the time shown, to the matching time in `withTimers(scenario, timers)`. */
export function scaleTimeToTimers(scenario: ScenarioDoc, timers: TimerPreset, at: SimTime): SimTime {
  return switches(scenario, timers) ? scaled(at, timers) : at;
}

function switches(scenario: ScenarioDoc, timers: TimerPreset): boolean {
  const currentTimers = timersInUseOf(scenario);
  return currentTimers.canSwitch && currentTimers.timers !== timers;
}

interface Range {
  readonly min: number;
  readonly max: number;
}

const RUN_TIME_RANGE: Range = { min: 0, max: LIMITS.untilUs };
const MILLISECOND_UP: Range = { min: US_PER_MS, max: LIMITS.untilUs };
const SECOND_UP: Range = { min: US_PER_S, max: LIMITS.untilUs };

function times(value: number, timers: TimerPreset): number {
  return timers === 'real' ? value * FAST_TIMERS_SPEEDUP : value / FAST_TIMERS_SPEEDUP;
}

/** Scales a duration for a switch between fast and production timers. A nonzero value never becomes 0, which often means "never". */
function scaled(value: number, timers: TimerPreset, { min, max }: Range = RUN_TIME_RANGE): number {
  if (value === 0) return 0;
  return Math.min(max, Math.max(1, min, Math.round(times(value, timers))));
}

/** Scales the listed `fields` of `spec`, as far as it has them. */
function withScaled<T extends object>(
  spec: T,
  fields: readonly string[],
  timers: TimerPreset,
  range = RUN_TIME_RANGE,
): T {
  const scaledEntries = Object.entries(spec).flatMap(([field, value]: [string, unknown]) =>
    fields.includes(field) && typeof value === 'number' ? [[field, scaled(value, timers, range)]] : [],
  );
  return { ...spec, ...Object.fromEntries(scaledEntries) };
}

const otherPreset = (timers: TimerPreset): TimerPreset => (timers === 'real' ? 'watchable' : 'real');

function configOn(config: SystemConfig, timers: TimerPreset): SystemConfig {
  let next = config;
  for (const setting of TIMER_SETTINGS) {
    const value = settingOn(setting, timerValueIn(config, setting), timers);
    next = { ...next, [setting.group]: { ...next[setting.group], [setting.name]: value } };
  }
  // Clamp the settings that `validate.ts` requires to stay in order, since rounding, or scaling only one of a pair, could break that order.
  const { raft, client } = next;
  return {
    ...next,
    raft: { ...raft, leaderLeaseUs: Math.min(raft.leaderLeaseUs, raft.electionTicks * raft.tickUs - 1) },
    client: { ...client, backoffCapUs: Math.max(client.backoffCapUs, client.backoffBaseUs) },
  };
}

/**
 * Converts a setting's value to the timer preset `timers` (production or shortened). A custom value is scaled, because it was chosen
 * relative to the script and the other timers.
 */
function settingOn(setting: TimerSetting, value: unknown, timers: TimerPreset): unknown {
  const { kind, real, watchable } = setting;
  if (value === setting[otherPreset(timers)]) return setting[timers];
  if (typeof value !== 'number' || !('min' in kind)) return value;
  const isRate = Number(watchable) > Number(real);
  return scaled(value, isRate ? otherPreset(timers) : timers, kind);
}

function clusterOn(cluster: ClusterSpec, timers: TimerPreset): ClusterSpec {
  const { stores, changefeeds, recovery } = cluster;
  return {
    ...cluster,
    stores: stores.map((store) =>
      store.limits === undefined ? store : { ...store, limits: limitsOn(store.limits, timers) },
    ),
    changefeeds: changefeeds.map((spec) => withScaled(spec, ['atUs', 'targetTs'], timers)),
    recovery: recovery && withScaled(recovery, ['gcLifeTimeUs'], timers, SECOND_UP),
  };
}

/** Scales store limits. They are rates, so they scale inversely, and may be fractions. */
function limitsOn(limits: StoreLimits, timers: TimerPreset): StoreLimits {
  const { min, max } = LIMITS.storeLimit;
  const scaleRateLimit = (limit: number): number => {
    const rate = Number(times(limit, otherPreset(timers)).toPrecision(12));
    return Math.min(max, Math.max(min, rate));
  };
  return Object.fromEntries(
    Object.entries<number>({ ...limits }).map(([kind, limit]) => [kind, scaleRateLimit(limit)]),
  );
}

/** Scales the times of commands. A put that probes a split, merge or transfer keeps its delay after that operation. */
function commandsOn(commands: readonly ScenarioCommand[], timers: TimerPreset): ScenarioCommand[] {
  return sortCommands(
    commands.map((command) => {
      const operation = operationOfTestWrite(command, commands);
      if (operation === undefined) return commandOn(command, timers);
      return {
        ...command,
        at: Math.min(RUN_TIME_RANGE.max, scaled(operation.at, timers) + command.at - operation.at),
      };
    }),
  );
}

function commandOn(command: ScenarioCommand, timers: TimerPreset): ScenarioCommand {
  const at = scaled(command.at, timers);
  if (command.do === 'fault') return { ...command, at, with: faultParamsOn(command.with, timers) };
  // A real cluster's value is converted when the command runs, so it is the same on any timers.
  if ('scale' in command) return { ...command, at };
  if (command.do === 'pdConfig') return { ...command, at, value: pdOptionOn(command, timers) };
  if (command.do === 'storeConfig') return { ...command, at, value: storeOptionOn(command, timers) };
  // Do not scale `slowView`'s time per row with the timers: it is relative to the workload's rate, which stays the same.
  if (command.do === 'slowView') return { ...command, at };
  let next = { ...command, at };
  for (const [field, param] of Object.entries<Param>(ACTION_DECLARATIONS[command.do].params)) {
    const range = rangeOf(param);
    if (range !== null) next = withScaled(next, [field], timers, range);
  }
  return next;
}

/** Returns the bounds of a time parameter; null for any other parameter. */
function rangeOf(param: Param): Range | null {
  if (param.type === 'seconds') return { min: 1, max: TTL_MAX_S };
  if (param.type === 'moment') return MILLISECOND_UP;
  return param.type === 'duration' ? param : null;
}

type FaultParams = Readonly<Record<string, string | number>>;

/** Scales a fault's durations, which are the parameters whose names end in `Us`. One may be text, and a clock's offset may be negative. */
function faultParamsOn(params: FaultParams, timers: TimerPreset): FaultParams {
  const entries = Object.entries(params).map(([name, value]): [string, string | number] => {
    const durationUs = typeof value === 'number' ? value : parseSignedDuration(value);
    if (!name.endsWith('Us') || durationUs === null) return [name, value];
    return [name, Math.sign(durationUs) * scaled(Math.abs(durationUs), timers)];
  });
  return Object.fromEntries(entries);
}

function pdOptionOn(
  { name, value }: Extract<ScenarioCommand, { do: 'pdConfig' }>,
  timers: TimerPreset,
): string {
  const range = pdOptionTimeBounds(name);
  const durationUs = parseDuration(value);
  return range === null || durationUs === null ? value : `${scaled(durationUs, timers, range) / US_PER_S}s`;
}

/** Converts the value of a `storeConfig` command to other timers, by the same factor as the setting's default. */
function storeOptionOn(
  { name, value }: Extract<ScenarioCommand, { do: 'storeConfig' }>,
  timers: TimerPreset,
): string {
  const { min, max, ...defaults } = storeOptionSpec(name);
  const given = readStoreOption(name, value);
  if (given === null || defaults.real === defaults.watchable) return value;
  const scaledUs = Math.round((given * defaults[timers]) / defaults[otherPreset(timers)]);
  return storeOptionText(name, Math.min(max, Math.max(min, scaledUs)));
}

/**
 * Restores a built-in scenario's length and hibernation setting after a switch back to fast timers, since production timers could not
 * preserve them.
 */
function restored(switched: ScenarioDoc, real: ScenarioDoc): ScenarioDoc {
  const { untilUs, hibernate } = storyRowOf(real.id)?.onFastTimers ?? {};
  const { config } = switched;
  return {
    ...switched,
    ...(untilUs !== undefined && real.untilUs === LIMITS.untilUs && { untilUs }),
    ...(hibernate === true &&
      real.config.raft.hibernate && { config: { ...config, raft: { ...config.raft, hibernate } } }),
  };
}
