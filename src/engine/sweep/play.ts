import type { SimTime } from '../../model/time.ts';
import { US_PER_MS, US_PER_S } from '../../model/time.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import { LIMITS } from '../../scenario/document/limits.ts';
import { stuckAfterUs } from '../../scenario/document/stuck-after.ts';
import type { Engine } from '../api.ts';
import { electionUsOf } from './nemesis/chance.ts';
import type { Nemesis, Troublemaker } from './nemesis/index.ts';

/** The course of a trial: trouble, healing, and the demand to recover. */

/** Short against any story, long against the looking. */
const LOOK_EVERY_US = 200 * US_PER_MS;
/** A run takes only so many commands. In a long story trouble ends early, or nothing could be healed. */
const COMMANDS_FOR_HEALING = 100;
/** How long trouble goes on in a run that has drained. Some stories allow twenty minutes and need a few seconds. */
const IDLE_TROUBLE_US = 20 * US_PER_S;

/** The longest wait for garbage collection before the last reads, in election timeouts. */
const IDLE_ELECTIONS = 5;

/** A mix may have destroyed a majority, so it only gets its time to come to rest. */
export function playMix(engine: Engine, mix: Troublemaker): void {
  engine.expectCommands(true);
  trouble(engine, mix);
  engine.expectCommands(false);
  wait(engine, mix, () => isEven(engine));
}

/** False when the run ended before it had its verdict. */
export function playNemesis(engine: Engine, nemesis: Nemesis): boolean {
  const scriptEndsAt = endOfScript(engine.doc);
  engine.expectCommands(true);
  trouble(engine, nemesis);
  engine.advance(scriptEndsAt);
  // Regions are probed as late as possible, since one may get stuck while the others settle.
  const latestAt = engine.at + stuckAfterUs(engine.doc);
  wait(engine, nemesis, () => (engine.atRest && nemesis.ending.isOver) || engine.at >= latestAt);
  // The run must not have been quiet at the moment of its last command, or it is computed again.
  engine.advance(engine.at + 1 + collectedAfterUs(engine.doc));
  const isDemanded = engine.act({ do: 'expectRecovery' }).ok;
  engine.expectCommands(false);
  wait(engine, nemesis, () => (isDemanded ? !engine.owesRecovery && engine.atRest : isEven(engine)));
  return isDemanded && !engine.owesRecovery && nemesis.ending.isOver && !nemesis.ending.hasFailed;
}

/** False when the run was not at rest by `untilUs`. It then goes on with the demand to recover, which tells a hang from a run that is only too short. */
export function playToRest(engine: Engine, untilUs: SimTime): boolean {
  const { workload, commands } = engine.doc;
  // A run is at rest between a disaster and the recovery that the script has for it.
  if (workload.length === 0 || commands.some((command) => command.do === 'disaster'))
    engine.advance(endOfScript(engine.doc));
  while (!engine.ended && engine.at < untilUs) {
    engine.advance(Math.min(untilUs, engine.at + LOOK_EVERY_US));
    if (isEven(engine)) return true;
  }
  if (engine.act({ do: 'expectRecovery' }).ok) wait(engine, null, () => !engine.owesRecovery);
  return false;
}

/** How long it takes until garbage collection has passed the last write; 0 if that is too long to wait for. */
function collectedAfterUs(scenario: ScenarioDoc): number {
  const { pd, store } = scenario.config;
  const us = pd.gcLifeTimeUs + 2 * (pd.gcRunIntervalUs + store.gcPollUs);
  return us <= IDLE_ELECTIONS * electionUsOf(scenario) ? us : 0;
}

function isEven(engine: Engine): boolean {
  return engine.atRest && engine.unequalRegions.length === 0;
}

function endOfScript({ commands }: ScenarioDoc): SimTime {
  return commands.at(-1)?.at ?? 0;
}

/** What the story's own script breaks or pauses is put right too. */
function wait(engine: Engine, healer: Troublemaker | null, isDone: () => boolean): void {
  while (!engine.ended) {
    // Again and again: an order that had to wait may still pause a changefeed or create a slow view.
    healer?.heal(engine);
    engine.advance(engine.at + LOOK_EVERY_US);
    if (isDone()) return;
  }
}

function trouble(engine: Engine, nemesis: Troublemaker): void {
  let endUs = nemesis.untilUs;
  for (;;) {
    const goal = () => Math.min(nemesis.nextAt, endUs);
    while (nemesis.isWatching === true && !engine.ended && engine.at < goal()) engine.advance(goal(), 1);
    engine.advance(goal());
    if (engine.ended) return;
    if (nemesis.nextAt >= endUs) break;
    if (engine.doc.commands.length >= LIMITS.commands - COMMANDS_FOR_HEALING) return nemesis.heal(engine);
    nemesis.strike(engine);
    if (engine.hasBeenQuiet) endUs = Math.min(endUs, engine.at + IDLE_TROUBLE_US);
  }
  nemesis.heal(engine);
}
