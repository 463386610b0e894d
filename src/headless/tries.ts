import { fail, ok, type Result } from '../base/result.ts';
import { Fork, toEnd } from '../engine/tries/fork.ts';
import type { SimTime } from '../model/time.ts';
import type { TriesComparison } from '../model/tries.ts';
import { english } from '../model/words/index.ts';
import { formatStatement } from '../model/words/statement.ts';
import { cellsOfTry, columnsOfTries, triesWordsEn } from '../model/words/tries.ts';
import { formatTimedCommand } from '../scenario/actions/index.ts';
import { NO_CLICKS } from '../scenario/document/authorship.ts';
import type { ScenarioDoc } from '../scenario/document/document.ts';
import { timersInUseOf } from '../scenario/document/timers.ts';
import { defaultTriesEnd, whyUnplayable, type KeptTries, type Try } from '../scenario/document/tries.ts';
import { comparisonOfTries, typedNameOfTry } from '../scenario/link/compared-tries.ts';
import { invalidFaultError, refusedCommandText, userCommandTexts } from './commands.ts';
import { linkBaseUrl } from './link-base.ts';

export interface TriesPlan {
  readonly scenario: ScenarioDoc;
  readonly at: SimTime;
  /** Null for long enough to see a recovery last. */
  readonly until: SimTime | null;
  /** None for the remedies that the actions offer at `at`. */
  readonly tries: readonly Try[];
  readonly base: string | null;
  /** From a link: the commands that its sender has moved into the incident, or out of it. */
  readonly toggled?: KeptTries['toggled'];
  /** True if an impossible command of the scenario is no error, as in a link, which must open. */
  readonly allowsRefusals?: boolean | undefined;
  readonly memoryBytes?: number;
}

/** Plays and ranks tries. Returns the report, and the rows of its table. */
export async function triesComparison(
  plan: TriesPlan,
): Promise<Result<{ report: TriesComparison; columns: string[]; rows: string[][] }>> {
  const { scenario, at, until, toggled } = plan;
  const requestFor = (all: readonly Try[]) => {
    const lists = all.map(({ commands }) => commands);
    return { scenario, at, until: until ?? defaultTriesEnd(scenario, at, lists), tries: lists };
  };
  const faultError = plan.tries
    .map(({ commands }) => invalidFaultError({ ...scenario, commands }))
    .find(Boolean);
  const problem = whyUnplayable(requestFor(plan.tries)) ?? (faultError && `try: ${faultError}`);
  if (problem) return fail(problem);
  const fork = Fork.of({ scenario, at, toggled }, plan.memoryBytes);
  if (!fork.ok) return fork;
  toEnd(fork.value.reach());
  const offered = fork.value
    .remedies()
    .filter((commands) => commands.every((each) => each.at < (until ?? Infinity)));
  const tries = plan.tries.length > 0 ? plan.tries : offered.map((commands) => ({ name: '', commands }));
  const request = requestFor(tries);
  const played = toEnd(fork.value.compare(request));
  const typed = userCommandTexts(scenario);
  const refused = fork.value.refusalsUntil(request.until).find((each) => typed.has(formatTimedCommand(each)));
  if (refused !== undefined && plan.allowsRefusals !== true) return fail(refusedCommandText(refused));
  const kept = {
    at,
    after: 0,
    timers: timersInUseOf(scenario).timers,
    kept: tries,
    ...(until !== null && { until }),
    ...(toggled && { toggled }),
  };
  return ok({
    report: await comparisonOfTries(
      played,
      { document: scenario, ...NO_CLICKS },
      kept,
      linkBaseUrl(plan.base),
    ),
    columns: columnsOfTries(played, triesWordsEn),
    rows: played.tries.map((each) => [
      typedNameOfTry(kept, each.index),
      ...cellsOfTry(each, played, triesWordsEn, (why) => formatStatement(why, english)),
    ]),
  });
}
