import { ok } from '../../base/result.ts';
import { US_PER_S } from '../../model/time.ts';
import type { SimTime } from '../../model/time.ts';
import type { TimerPreset } from '../../model/timers.ts';
import { WHOLE_DOCUMENT } from '../../scenario/document/differences.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import { expectedRecoveryTime } from '../narration/episode.ts';
import type { Controller } from './controller.ts';
import { clicksOf, fetchOriginalScenario } from './original.ts';

/** Rebuilds the open run with other settings or rules, and goes on from the same moment. All commands are kept. */
export async function rerun(
  controller: Controller,
  change: (open: ScenarioDoc) => Partial<Pick<ScenarioDoc, 'config' | 'rules'>>,
): Promise<boolean> {
  const done = await controller.edit(({ document, original }) => {
    const changed = change(document);
    // A story's captions were written for its own settings. Any other scenario's hold for whatever their author chooses.
    const written = original.script === undefined ? { ...original, ...changed } : original;
    return ok({ document: { ...document, ...changed }, original: written, names: Object.keys(changed) });
  });
  return done.ok;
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

/** Runs the scenario again with shortened or production timeouts, up to the matching moment. */
export async function rerunWithTimerPreset(controller: Controller, timers: TimerPreset): Promise<void> {
  await controller.edit(async (present) => {
    const { scaleTimeToTimers, withTimers } = await import('../../scenario/document/with-timers.ts');
    const open = present.document;
    const document = withTimers(open, timers);
    const moment = (now: SimTime) => {
      if (document === open) return now;
      const shown = timers === 'real' ? Math.min(now, quietFrom(open, now)) : now;
      const before = skipped.get(open);
      const at =
        scaleTimeToTimers(open, timers, shown) + (before !== undefined && now >= before.at ? before.us : 0);
      skipped.set(document, { at, us: now - shown });
      return at;
    };
    const original = await fetchOriginalScenario(document, clicksOf(present));
    // Every time in the document is scaled.
    return ok({ document, original, moment, names: [WHOLE_DOCUMENT] });
  });
}
