import { US_PER_S } from '../../model/time.ts';
import type { SimTime } from '../../model/time.ts';
import type { Timers } from '../../model/timers.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import { expectedAnswerAt } from '../narration/episode.ts';
import type { Controller } from './controller.ts';
import { clicksOf } from './original.ts';

/** Builds the open run again with other settings or rules, and goes on from the same moment. All that was done to it stays. */
export async function rerun(
  controller: Controller,
  change: Partial<Pick<ScenarioDoc, 'config' | 'rules'>>,
): Promise<boolean> {
  const state = controller.store.getState();
  const { scenario, commands, cursor, selection, playing, versions, rate, opening } = state;
  if (scenario === null) return false;
  // A second change before the first has arrived is made on top of it.
  const next = { ...(opening?.scenario ?? { ...scenario, commands }), ...change };
  const at = opening?.to ?? Math.floor(cursor);
  const loaded = await controller.load(next, { at, selection, ...clicksOf(state), play: playing });
  if (loaded.ok) controller.store.setState({ versions, rate });
  else controller.toast('problem', loaded.error);
  return loaded.ok;
}

/** Long enough for a restarted process to catch up, on fast timers. */
const SETTLED_US = 3 * US_PER_S;

/** The quiet time that a switch to this run has left out at `at`. Switching back adds it again. */
const skipped = new WeakMap<ScenarioDoc, { readonly at: SimTime; readonly us: number }>();

/** Production timers take ten times as long to compute, so a switch stops once the last command has shown its cost. */
function quietFrom(scenario: ScenarioDoc, now: SimTime): SimTime {
  const past = scenario.commands.filter(({ at }) => at <= now);
  return Math.max(expectedAnswerAt(past, scenario), (past.at(-1)?.at ?? 0) + SETTLED_US);
}

/** Runs the scenario again on other timers, up to the matching moment. Undo would bring back commands at the former pace, so it starts empty. */
export async function switchTimers(controller: Controller, timers: Timers): Promise<void> {
  const { momentWithTimers, withTimers } = await import('../../scenario/document/with-timers.ts');
  const state = controller.store.getState();
  const { scenario, commands, cursor, selection, playing, opening } = state;
  const open = opening?.scenario ?? (scenario === null ? null : { ...scenario, commands });
  if (open === null) return;
  const next = withTimers(open, timers);
  if (next === open) return;
  const now = opening?.to ?? Math.floor(cursor);
  const shown = timers === 'real' ? Math.min(now, quietFrom(open, now)) : now;
  const before =
    scenario === null || commands.length !== scenario.commands.length ? undefined : skipped.get(scenario);
  const at =
    momentWithTimers(open, timers, shown) + (before !== undefined && now >= before.at ? before.us : 0);
  skipped.set(next, { at, us: now - shown });
  const loaded = await controller.load(next, { at, selection, ...clicksOf(state), play: playing });
  if (!loaded.ok) controller.toast('problem', loaded.error);
}
