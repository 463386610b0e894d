import type { Rng } from '../base/rng.ts';
import type { SimTime } from '../model/time.ts';
import { US_PER_MS, US_PER_S } from '../model/time.ts';
import { sortCommands } from '../scenario/document/commands.ts';
import type { ScenarioCommand, ScenarioDoc } from '../scenario/document/document.ts';
import { validate } from '../scenario/document/validate.ts';
import { DEFAULT_MIXED } from '../scenario/workloads/mixed.ts';
import { pick, randomDurationUs } from './random-draws.ts';
import { drawIncident, drawReplacementCommands } from './incidents/index.ts';
import { commandGroupsOf } from './shrink.ts';

type Change = (scenario: ScenarioDoc, rng: Rng, others: readonly ScenarioDoc[]) => ScenarioDoc;

const CHANGES_MAX = 3;
/** The time by which a cluster has elected its leaders. */
const CLUSTER_READY_US = 600 * US_PER_MS;
/** The choices for how long a run continues after its only incident. */
const SETTLE_TIMES_US = [2 * US_PER_S, 6 * US_PER_S];
/**
 * The limits for a story's workloads in a trial that injects a single incident: at most this many threads each, with at least this think
 * time.
 */
const LIGHT_LOAD = { threads: 2, thinkUs: 150 * US_PER_MS };

/**
 * Makes a few random changes to a story's script and load, with commands borrowed from `others`. A change that makes the scenario invalid
 * is left out; a command that proves impossible is refused in the run, and does nothing.
 */
export function varyScenarioRandomly(
  scenario: ScenarioDoc,
  others: readonly ScenarioDoc[],
  rng: Rng,
): ScenarioDoc {
  let variedScenario = scenario.workload.length === 0 && rng.chance(1, 3) ? addLoad(scenario, rng) : scenario;
  for (let left = rng.between(1, CHANGES_MAX); left > 0; left--)
    variedScenario = ifValid(pick(CHANGES, rng)(variedScenario, rng, others), variedScenario);
  return variedScenario;
}

/**
 * Returns the scenario with a workload and a single random incident instead of its commands, or unchanged if that would be invalid.
 * Liveness checks need such runs: they report nothing while several faults overlap, and the random fault injector heals too soon for them.
 */
export function withOneIncident(scenario: ScenarioDoc, rng: Rng): ScenarioDoc {
  const commands = drawIncident(scenario, rng);
  const at = CLUSTER_READY_US + rng.between(400, 1_400) * US_PER_MS;
  const endAtUs = at + Math.max(0, ...commands.map((each) => each.at)) + US_PER_S / 2;
  const untilUs = endAtUs + pick(SETTLE_TIMES_US, rng);
  // The story's own load is too heavy for many trials, and may end before the incident.
  const workload = scenario.workload.flatMap((spec) =>
    'thinkUs' in spec && spec.kind !== 'mixed'
      ? {
          ...spec,
          threads: Math.min(spec.threads, LIGHT_LOAD.threads),
          thinkUs: Math.max(spec.thinkUs, LIGHT_LOAD.thinkUs),
          endAtUs: Math.max(spec.startAtUs, endAtUs),
        }
      : [],
  );
  const emptyScenario = { ...scenario, workload, commands: [], churn: [], untilUs, stopWhenDrained: false };
  const faultFreeScenario = addLoad(emptyScenario, rng, 2 * LIGHT_LOAD.thinkUs);
  return ifValid(
    inserted(rng.chance(1, 3) ? addBurst(faultFreeScenario, at, rng) : faultFreeScenario, commands, at),
    scenario,
  );
}

/** Adds heavy traffic for the half second around `at`. Such traffic empties caches and fills queues, but costs too much for a whole run. */
function addBurst(scenario: ScenarioDoc, at: SimTime, rng: Rng): ScenarioDoc {
  const burst = {
    ...DEFAULT_MIXED,
    kind: 'mixed',
    id: 'burst',
    thinkUs: (8 * US_PER_MS) << rng.below(3),
    readPercent: pick([0, 50], rng),
    startAtUs: at - US_PER_S / 4,
    endAtUs: at + US_PER_S / 4,
  } as const;
  return ifValid({ ...scenario, workload: [...scenario.workload, burst] }, scenario);
}

/**
 * Prepares a scenario for random fault injection. It keeps all commands or a random prefix of them, adds a workload if there is none, and
 * doubles the run's length, since faults are injected only in the first half.
 */
export function prepareForFaultInjection(scenario: ScenarioDoc, rng: Rng): ScenarioDoc {
  const commands = scenario.commands.slice(
    0,
    rng.chance(1, 2) ? undefined : rng.below(scenario.commands.length + 1),
  );
  return { ...withSomeLoad(scenario, rng), commands, untilUs: 2 * scenario.untilUs };
}

/** Adds clients to a scenario that has no workload. */
export function withSomeLoad(scenario: ScenarioDoc, rng: Rng): ScenarioDoc {
  return scenario.workload.length === 0 ? addLoad(scenario, rng) : scenario;
}

function ifValid(changed: ScenarioDoc, otherwise: ScenarioDoc): ScenarioDoc {
  return validate(changed) === null ? changed : otherwise;
}

/**
 * Draws a time shortly before or after one of the scenario's commands, since that is where a scenario is most sensitive. Without commands,
 * draws a time in the first half of the run.
 */
function moment({ commands, untilUs }: ScenarioDoc, rng: Rng): SimTime {
  if (commands.length === 0) return rng.between(Math.min(CLUSTER_READY_US, untilUs >> 1), untilUs >> 1);
  return pick(commands, rng).at + (rng.chance(1, 2) ? randomDurationUs(rng) : -randomDurationUs(rng));
}

function withCommands(scenario: ScenarioDoc, commands: readonly ScenarioCommand[]): ScenarioDoc {
  const commandsWithinRun = commands.filter(({ at }) => at <= scenario.untilUs);
  return {
    ...scenario,
    commands: sortCommands(commandsWithinRun.map((each) => ({ ...each, at: Math.max(0, each.at) }))),
  };
}

/** Picks a random group of a scenario's commands: a fault with its healing, a crash with its restart, or a single command. */
function someUnit({ commands }: ScenarioDoc, rng: Rng): readonly ScenarioCommand[] {
  if (commands.length === 0) return [];
  const commandGroup = pick(commandGroupsOf(commands), rng);
  return commands.filter((_, i) => commandGroup.includes(i));
}

/**
 * Adds commands to a script so that the first comes at `at`, with a suffix that sets their fault ids apart from the script's. Drops
 * commands that would come after the run's end.
 */
function inserted(scenario: ScenarioDoc, commands: readonly ScenarioCommand[], at: SimTime): ScenarioDoc {
  const shiftUs = Math.max(0, at) - (commands[0]?.at ?? 0);
  const shiftedCommands = commands.map((each) =>
    each.do === 'fault' || each.do === 'heal'
      ? { ...each, at: each.at + shiftUs, id: `${each.id}-${scenario.commands.length}` }
      : { ...each, at: each.at + shiftUs },
  );
  return withCommands(scenario, [...scenario.commands, ...shiftedCommands]);
}

/** Shifts the time of one command, or of one command and all that follow it. */
const shiftCommands: Change = (scenario, rng) => {
  const first = rng.below(Math.max(1, scenario.commands.length));
  const last = rng.chance(1, 2) ? first : Infinity;
  const shiftUs = rng.chance(1, 2) ? randomDurationUs(rng) : -randomDurationUs(rng);
  return withCommands(
    scenario,
    scenario.commands.map((each, i) => (i < first || i > last ? each : { ...each, at: each.at + shiftUs })),
  );
};

const dropCommands: Change = (scenario, rng) => {
  const unit = someUnit(scenario, rng);
  return { ...scenario, commands: scenario.commands.filter((each) => !unit.includes(each)) };
};

const repeatCommands: Change = (scenario, rng) =>
  inserted(scenario, someUnit(scenario, rng), moment(scenario, rng));

/** Inserts some or all commands of another example scenario. */
const borrowCommands: Change = (scenario, rng, others) => {
  const other = pick(others, rng);
  return inserted(scenario, rng.chance(1, 4) ? other.commands : someUnit(other, rng), moment(scenario, rng));
};

const addIncident: Change = (scenario, rng) =>
  inserted(scenario, drawIncident(scenario, rng), moment(scenario, rng));

/**
 * Replaces an operation with another on the same Region, or a fault with another of the same process. Later commands are delayed until the
 * new operation's last step.
 */
const replaceCommands: Change = (scenario, rng) => {
  const unit = someUnit(scenario, rng);
  const [first] = unit;
  if (first === undefined) return scenario;
  const replacementCommands = drawReplacementCommands(unit, scenario, rng);
  if (replacementCommands.length === 0) return scenario;
  const addedDurationUs = 'region' in first ? (replacementCommands.at(-1)?.at ?? 0) : 0;
  const otherCommands = scenario.commands
    .filter((each) => !unit.includes(each))
    .map((each) => (each.at > first.at ? { ...each, at: each.at + addedDurationUs } : each));
  return inserted(
    { ...scenario, commands: otherCommands, untilUs: scenario.untilUs + addedDurationUs },
    replacementCommands,
    first.at,
  );
};

/** Adds clients that constantly read and write a few keys, and so notice violations that a script's single put would miss. */
function addLoad(scenario: ScenarioDoc, rng: Rng, leastThinkUs = US_PER_S / 20): ScenarioDoc {
  const load = {
    ...DEFAULT_MIXED,
    kind: 'mixed',
    id: 'hunt',
    threads: rng.between(2, 4),
    keys: 4 << rng.below(3),
    thinkUs: Math.max(leastThinkUs, (US_PER_S / 20) << rng.below(4)),
    valueBytes: 64,
  } as const;
  return ifValid({ ...scenario, workload: [...scenario.workload, load] }, scenario);
}

const CHANGES: readonly Change[] = [
  shiftCommands,
  shiftCommands,
  dropCommands,
  repeatCommands,
  borrowCommands,
  borrowCommands,
  addIncident,
  replaceCommands,
  replaceCommands,
  replaceCommands,
  replaceCommands,
];
