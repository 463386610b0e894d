import { fail, ok } from '../../base/result.ts';
import type { Result } from '../../base/result.ts';
import { US_PER_S } from '../../model/time.ts';
import type { SimTime } from '../../model/time.ts';
import type { Timers } from '../../model/timers.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import { expectedAnswerAt } from '../narration/episode.ts';
import { say } from '../strings/index.ts';
import type { Telling } from './authoring.ts';
import type { Controller } from './controller.ts';
import { authoredLesson } from './lesson.ts';
import { clicksOf } from './original.ts';
import type { Page } from './page.ts';
import { RUN } from './screen.ts';
import { choicesOf } from './viewpoint.ts';

/** Builds the open run again with other settings or rules, and goes on from the same moment. All that was done to it stays. */
export async function rerun(
  controller: Controller,
  change: (open: ScenarioDoc) => Partial<Pick<ScenarioDoc, 'config' | 'rules'>>,
): Promise<boolean> {
  const loaded = await controller.reopen(async (state, at) => {
    const { scenario, commands, selection, versions, rate } = state;
    if (scenario === null) return fail(say.errors.notReady);
    const next = { ...scenario, commands, ...change(scenario) };
    return ok({ scenario: next, at, selection, ...clicksOf(state), kept: { versions, rate } });
  });
  if (!loaded.ok) controller.toast('problem', loaded.error);
  return loaded.ok;
}

/** The same run with another title and other captions. They are written for all its commands, so none counts as a click any more. */
export async function retell(
  { controller, engine, store }: Page,
  edit: (telling: Telling) => Result<Telling>,
): Promise<Result<unknown>> {
  const { newest, lesson: former } = store.getState();
  const retelling = controller.reopen(async (_, at) => {
    const [{ aheadOfClicks, captionsOf, retold }, open] = await Promise.all([
      import('./authoring.ts'),
      engine.document(),
    ]);
    // The click that has ended the edit may have selected something since.
    const state = store.getState();
    const { selection, versions, rate } = state;
    const telling = edit({ title: open.title, shows: open.shows, beats: captionsOf(state) });
    if (!telling.ok) return telling;
    const next = retold(open, { ...telling.value, beats: aheadOfClicks(telling.value.beats, state) });
    return next.ok
      ? ok({
          scenario: next.value,
          isRetold: true,
          at,
          selection,
          ...choicesOf(state),
          kept: { versions, rate },
        })
      : next;
  });
  controller.retelling = retelling;
  const done = await retelling;
  const { lesson, scenario, screen } = store.getState();
  // Back to the lesson would otherwise restore the former captions.
  const isOutdated =
    done.ok && scenario !== null && lesson?.run !== scenario && lesson?.run.id === former?.run.id;
  if (isOutdated && lesson !== null && (screen.kind === 'run' || screen.kind === 'path'))
    store.setState({
      screen: RUN,
      lesson: { ...authoredLesson(scenario, choicesOf(store.getState()), newest), isOpen: false, move: null },
    });
  return done;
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
  const loaded = await controller.reopen(async (state, now) => {
    const { momentWithTimers, withTimers } = await import('../../scenario/document/with-timers.ts');
    const { scenario, commands, selection, versions, rate } = state;
    if (scenario === null) return fail(say.errors.notReady);
    const open = { ...scenario, commands };
    const next = withTimers(open, timers);
    const opening = { scenario: next, selection, ...clicksOf(state) };
    if (next === open) return ok({ ...opening, at: now, kept: { versions, rate } });
    const shown = timers === 'real' ? Math.min(now, quietFrom(open, now)) : now;
    const before = commands.length === scenario.commands.length ? skipped.get(scenario) : undefined;
    const at =
      momentWithTimers(open, timers, shown) + (before !== undefined && now >= before.at ? before.us : 0);
    skipped.set(next, { at, us: now - shown });
    return ok({ ...opening, at });
  });
  if (!loaded.ok) controller.toast('problem', loaded.error);
}
