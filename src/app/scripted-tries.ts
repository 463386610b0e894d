import { fail, ok, type Result } from '../base/result.ts';
import type { SimTime } from '../model/time.ts';
import type { TriesComparison } from '../model/tries.ts';
import { parseTryTexts } from '../scenario/actions/parse-try.ts';
import { laterFixesOf } from '../scenario/document/later-fixes.ts';
import { defaultTriesEnd, whyUnplayable } from '../scenario/document/tries.ts';
import { comparisonOfTries } from '../scenario/link/compared-tries.ts';
import type { Controller } from '../ui/state/controller.ts';
import type { Commands } from '../ui/state/history.ts';
import type { Page } from '../ui/state/page.ts';
import { setTries } from '../ui/state/tries.ts';
import { say } from '../ui/strings/index.ts';
import { addRemedies, openTriesOn } from '../ui/tries/help.ts';
import { TriesRunner } from '../ui/tries/runner.ts';
import { refusalInEnglish } from './in-english.ts';

interface Wanted {
  readonly texts: readonly string[];
  readonly at: SimTime;
  readonly until: SimTime | null;
}

/** Ranks the remedies in the What if? tab for `window.raftide.tries`, after a search for some if `searches` is set. */
export async function compareTries(
  page: Page,
  searches: boolean,
  omitted: Commands,
): Promise<Result<TriesComparison>> {
  if (searches) await addRemedies(page, 'likely');
  const open = openTriesOn(page);
  if (open === null) return fail('the page has no mitigations; expected { at, tries }');
  const { request, incident, tries, all } = open;
  const runner = TriesRunner.of(page);
  const report = await runner.play(request);
  if (report === null)
    return fail(runner.store.getState().error ?? 'the mitigations were canceled or changed');
  const link = await page.link();
  return ok(
    await comparisonOfTries(
      report,
      incident,
      { ...tries, kept: all },
      link.ok ? link.value.replace(/#.*/, '') : '',
      omitted,
    ),
  );
}

/** Puts a script's remedies into the What if? tab. Returns the scenario's own later fixes, which the comparison leaves out. */
export async function showTries(
  controller: Controller,
  { texts, at, until }: Wanted,
): Promise<Result<Commands>> {
  const before = controller.store.getState().history?.present;
  if (before === undefined) return fail(say.errors.notReady);
  const scenario = before.document;
  const parsed = parseTryTexts(texts, at);
  if (!parsed.ok) return parsed;
  const kept = parsed.value;
  const tries = kept.map(({ commands }) => commands);
  const problem = whyUnplayable({
    scenario,
    at,
    tries,
    until: until ?? defaultTriesEnd(scenario, at, tries),
  });
  if (problem !== null) return fail(problem);
  const result = await setTries(controller, { at, kept, ...(until !== null && { until }) });
  return result.ok ? ok(laterFixesOf(before, at)) : fail(refusalInEnglish(result.error));
}
