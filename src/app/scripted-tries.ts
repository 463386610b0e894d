import { fail, ok, type Result } from '../base/result.ts';
import type { SimTime } from '../model/time.ts';
import type { TriesComparison } from '../model/tries.ts';
import { parseTryTexts } from '../scenario/actions/parse-try.ts';
import { laterFixesOf } from '../scenario/document/later-fixes.ts';
import { defaultTriesEnd, whyUnplayable } from '../scenario/document/tries.ts';
import { comparisonOfTries } from '../scenario/link/compared-tries.ts';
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

/** Implements `window.raftide.tries`: compares remedies in the What if? tab, and returns their ranking. */
export async function compareTries(page: Page, wanted?: Wanted | null): Promise<Result<TriesComparison>> {
  const before = page.store.getState().history?.present;
  const omitted = wanted && before ? laterFixesOf(before, wanted.at) : [];
  const shown = wanted ? await show(page, wanted) : ok(true);
  if (!shown.ok) return shown;
  if (wanted?.texts.length === 0) await addRemedies(page, 'likely');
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

async function show({ store, controller }: Page, { texts, at, until }: Wanted): Promise<Result<true>> {
  const scenario = store.getState().history?.present.document;
  if (scenario === undefined) return fail(say.errors.notReady);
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
  return result.ok ? result : fail(refusalInEnglish(result.error));
}
