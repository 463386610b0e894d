import type { SimTime } from '../../model/time.ts';
import { US_PER_MS, US_PER_S } from '../../model/time.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import { LIMITS } from '../../scenario/document/limits.ts';
import { noProgressTimeoutUs } from '../../scenario/document/no-progress-timeout.ts';
import type { Engine } from '../api.ts';
import { electionTimeoutUsOf } from './nemesis/chance.ts';
import type { Nemesis, FaultInjector } from './nemesis/index.ts';

/** The phases of a fault-injection trial: faults, healing, and the check that the cluster recovers. */

/** The simulated time between two checks of a trial's state: short compared with any story, but long enough to cost little. */
const LOOK_EVERY_US = 200 * US_PER_MS;
/** The number of commands reserved for healing. A run's commands are limited, so in a long story the faults end early. */
const COMMANDS_FOR_HEALING = 100;
/** How long faults continue in a run that has become idle. Some stories allow twenty minutes but need a few seconds. */
const IDLE_TROUBLE_US = 20 * US_PER_S;

/** The longest wait for garbage collection before the last reads, in election timeouts. */
const IDLE_ELECTIONS = 5;

/**
 * Plays a run of random operator actions. They may have destroyed a majority, so the run gets time to become idle, but is not required to
 * recover.
 */
export function playRandomActions(engine: Engine, mix: FaultInjector): void {
  engine.expectCommands(true);
  injectFaults(engine, mix);
  engine.expectCommands(false);
  wait(engine, mix, () => isEven(engine));
}

/**
 * Plays a run under the nemesis, heals it and demands recovery. Returns false if the run ended before it had a verdict, or if the script's
 * recovery steps did not all succeed.
 */
export function playNemesis(engine: Engine, nemesis: Nemesis): boolean {
  const scriptEndsAt = endOfScript(engine.doc);
  engine.expectCommands(true);
  injectFaults(engine, nemesis);
  engine.advance(scriptEndsAt);
  // Delay the probe requests of `expectRecovery` as long as possible, since one Region may get stuck while the others settle.
  const latestAt = engine.at + noProgressTimeoutUs(engine.doc);
  wait(engine, nemesis, () => (engine.atRest && nemesis.ending.isOver) || engine.at >= latestAt);
  // Let time pass before adding `expectRecovery`: a run that was idle at the moment of its last command would have to be recomputed.
  engine.advance(engine.at + 1 + collectedAfterUs(engine.doc));
  const isRecoveryExpected = engine.act({ do: 'expectRecovery' }).ok;
  engine.expectCommands(false);
  wait(engine, nemesis, () =>
    isRecoveryExpected ? !engine.isCheckingRecovery && engine.atRest : isEven(engine),
  );
  return (
    isRecoveryExpected && !engine.isCheckingRecovery && nemesis.ending.isOver && !nemesis.ending.hasFailed
  );
}

/**
 * Plays a run until it is idle. Returns false if it is not by `untilUs`; it then continues with `expectRecovery`, which distinguishes a
 * hang from a run that is merely too short.
 */
export function playUntilIdle(engine: Engine, untilUs: SimTime): boolean {
  const { workload, commands } = engine.doc;
  // Play all the scenario's commands before looking for idleness, since a run is also idle between a disaster and its recovery.
  if (workload.length === 0 || commands.some((command) => command.do === 'disaster'))
    engine.advance(endOfScript(engine.doc));
  while (!engine.ended && engine.at < untilUs) {
    engine.advance(Math.min(untilUs, engine.at + LOOK_EVERY_US));
    if (isEven(engine)) return true;
  }
  if (engine.act({ do: 'expectRecovery' }).ok) wait(engine, null, () => !engine.isCheckingRecovery);
  return false;
}

/** How long it takes until garbage collection has passed the last write; 0 if that is too long to wait for. */
function collectedAfterUs(scenario: ScenarioDoc): number {
  const { pd, store } = scenario.config;
  const gcWaitUs = pd.gcLifeTimeUs + 2 * (pd.gcRunIntervalUs + store.gcPollUs);
  return gcWaitUs <= IDLE_ELECTIONS * electionTimeoutUsOf(scenario) ? gcWaitUs : 0;
}

function isEven(engine: Engine): boolean {
  return engine.atRest && engine.unequalRegions.length === 0;
}

function endOfScript({ commands }: ScenarioDoc): SimTime {
  return commands.at(-1)?.at ?? 0;
}

/** Heals the run and advances it until `isDone`. This also repairs what the story's own script breaks or pauses. */
function wait(engine: Engine, healer: FaultInjector | null, isDone: () => boolean): void {
  while (!engine.ended) {
    // Heal repeatedly, because an operator's request that had to wait may still pause a changefeed or create a slow view.
    healer?.heal(engine);
    engine.advance(engine.at + LOOK_EVERY_US);
    if (isDone()) return;
  }
}

function injectFaults(engine: Engine, nemesis: FaultInjector): void {
  let endUs = nemesis.untilUs;
  for (;;) {
    const nextStopTime = () => Math.min(nemesis.nextAt, endUs);
    while (nemesis.isWatching === true && !engine.ended && engine.at < nextStopTime())
      engine.advance(nextStopTime(), 1);
    engine.advance(nextStopTime());
    if (engine.ended) return;
    if (nemesis.nextAt >= endUs) break;
    if (engine.doc.commands.length >= LIMITS.commands - COMMANDS_FOR_HEALING) return nemesis.heal(engine);
    nemesis.strike(engine);
    if (engine.hasBeenQuiet) endUs = Math.min(endUs, engine.at + IDLE_TROUBLE_US);
  }
  nemesis.heal(engine);
}
