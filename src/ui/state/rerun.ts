import { fail, ok } from '../../base/result.ts';
import { US_PER_S } from '../../model/time.ts';
import type { SimTime } from '../../model/time.ts';
import type { TimerPreset } from '../../model/timers.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import { expectedRecoveryTime } from '../narration/episode.ts';
import { say } from '../strings/index.ts';
import type { Controller } from './controller.ts';
import { userCommandIndexesOf } from './original.ts';

/** Rebuilds the open run with other settings or rules, and goes on from the same moment. All commands are kept. */
export async function rerun(
  controller: Controller,
  change: (open: ScenarioDoc) => Partial<Pick<ScenarioDoc, 'config' | 'rules'>>,
): Promise<boolean> {
  const loaded = await controller.reopen(async (state, at) => {
    const { scenario, commands, versions, rate } = state;
    if (scenario === null) return fail(say.errors.notReady);
    const next = { ...scenario, commands, ...change(scenario) };
    return ok({ scenario: next, at, ...userCommandIndexesOf(state), kept: { versions, rate } });
  });
  if (!loaded.ok) controller.toast('problem', loaded.error);
  return loaded.ok;
}

/** The time allowed for a run to settle: long enough for a restarted process to catch up, with the shortened (non-production) timeouts. */
const SETTLED_US = 3 * US_PER_S;

/**
 * For a scenario made by switching between shortened and production timeouts: the idle time that the switch skipped at `at`. Switching back
 * adds that time again.
 */
const skipped = new WeakMap<ScenarioDoc, { readonly at: SimTime; readonly us: number }>();

/**
 * Returns the time by which the run has settled after its last command. A switch to production timeouts, which take ten times as long to
 * compute, stops there.
 */
function quietFrom(scenario: ScenarioDoc, now: SimTime): SimTime {
  const past = scenario.commands.filter(({ at }) => at <= now);
  return Math.max(expectedRecoveryTime(past, scenario), (past.at(-1)?.at ?? 0) + SETTLED_US);
}

/**
 * Runs the scenario again with shortened or production timeouts, up to the matching moment. The undo history is cleared, since its commands
 * have times for the old timeouts.
 */
export async function rerunWithTimerPreset(controller: Controller, timers: TimerPreset): Promise<void> {
  const loaded = await controller.reopen(async (state, now) => {
    const { scaleTimeToTimers, withTimers } = await import('../../scenario/document/with-timers.ts');
    const { scenario, commands, versions, rate } = state;
    if (scenario === null) return fail(say.errors.notReady);
    const open = { ...scenario, commands };
    const next = withTimers(open, timers);
    const opening = { scenario: next, ...userCommandIndexesOf(state) };
    if (next === open) return ok({ ...opening, at: now, kept: { versions, rate } });
    const shown = timers === 'real' ? Math.min(now, quietFrom(open, now)) : now;
    const before = commands.length === scenario.commands.length ? skipped.get(scenario) : undefined;
    const at =
      scaleTimeToTimers(open, timers, shown) + (before !== undefined && now >= before.at ? before.us : 0);
    skipped.set(next, { at, us: now - shown });
    return ok({ ...opening, at });
  });
  if (!loaded.ok) controller.toast('problem', loaded.error);
}
