import { fail, ok, type Result } from '../base/result.ts';
import { compareTries } from '../engine/tries/fork.ts';
import type { SimTime } from '../model/time.ts';
import type { TriesComparison } from '../model/tries.ts';
import { english } from '../model/words/index.ts';
import { formatStatement } from '../model/words/statement.ts';
import { cellsOfTry, triesWordsEn } from '../model/words/tries.ts';
import { NO_CLICKS } from '../scenario/document/authorship.ts';
import type { ScenarioDoc } from '../scenario/document/document.ts';
import { timersInUseOf } from '../scenario/document/timers.ts';
import { defaultTriesEnd, whyUnplayable, type Try } from '../scenario/document/tries.ts';
import { comparisonOfTries, typedNameOfTry } from '../scenario/link/compared-tries.ts';
import { invalidFaultError } from './commands.ts';
import { linkBaseUrl } from './link-base.ts';

export interface TriesPlan {
  readonly scenario: ScenarioDoc;
  readonly at: SimTime;
  /** Null for long enough to see a recovery last. */
  readonly until: SimTime | null;
  readonly tries: readonly Try[];
  readonly base: string | null;
}

/** Plays and ranks tries. Returns the report, and the rows of its table. */
export async function triesComparison(
  plan: TriesPlan,
): Promise<Result<{ report: TriesComparison; rows: string[][] }>> {
  const { scenario, at, until, tries } = plan;
  const lists = tries.map(({ commands }) => commands);
  const request = { scenario, at, until: until ?? defaultTriesEnd(scenario, at, lists), tries: lists };
  const faultError = lists.map((commands) => invalidFaultError({ ...scenario, commands })).find(Boolean);
  const problem = whyUnplayable(request) ?? (faultError && `try: ${faultError}`);
  if (problem) return fail(problem);
  const played = compareTries(request);
  if (!played.ok) return played;
  const kept = {
    at,
    after: 0,
    timers: timersInUseOf(scenario).timers,
    kept: tries,
    ...(until !== null && { until }),
  };
  return ok({
    report: await comparisonOfTries(
      played.value,
      { document: scenario, ...NO_CLICKS },
      kept,
      linkBaseUrl(plan.base),
    ),
    rows: played.value.tries.map((each) => [
      typedNameOfTry(kept, each.index),
      ...cellsOfTry(each, triesWordsEn, (why) => formatStatement(why, english)),
    ]),
  });
}
