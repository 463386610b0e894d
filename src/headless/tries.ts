import { fail, ok, type Result } from '../base/result.ts';
import { Comparison, toEnd } from '../engine/tries/comparison.ts';
import { BranchPoint } from '../engine/tries/branch-point.ts';
import type { SimTime } from '../model/time.ts';
import type { TriesComparison, TriesReport } from '../model/tries.ts';
import { english, type Statement } from '../model/words/index.ts';
import { formatStatement } from '../model/words/statement.ts';
import { cellsOfTry, columnsOfTries, triesWordsEn } from '../model/words/tries.ts';
import { formatTimedCommand } from '../scenario/actions/index.ts';
import { NO_CLICKS, type Authorship } from '../scenario/document/authorship.ts';
import type { ScenarioDoc } from '../scenario/document/document.ts';
import { suggestedTogglesOf } from '../scenario/document/incident.ts';
import { laterFixesOf } from '../scenario/document/later-fixes.ts';
import { timersInUseOf } from '../scenario/document/timers.ts';
import {
  defaultTriesEnd,
  explicitEnd,
  whyUnplayable,
  type KeptTries,
  type TriesRequest,
  type Try,
} from '../scenario/document/tries.ts';
import { comparisonOfTries, typedNameOfTry } from '../scenario/link/compared-tries.ts';
import type { Alternatives } from '../scenario/write-up/source.ts';
import { invalidFaultError, refusedCommandText, userCommandTexts } from './commands.ts';
import { linkBaseUrl } from './link-base.ts';

/** Plays a comparison to its end. */
export type PlayComparison = (comparison: Comparison, request: TriesRequest) => Promise<TriesReport>;

const playOnThisThread: PlayComparison = async (comparison, request) => toEnd(comparison.run(request));

export interface TriesPlan {
  readonly scenario: ScenarioDoc;
  readonly at: SimTime;
  /** The time at which the remedies' runs end. With null, they run long enough to confirm a recovery. */
  readonly until: SimTime | null;
  /** The remedies to compare. If the list is empty, the likely remedies are searched for. */
  readonly tries: readonly Try[];
  /** If true, every candidate remedy is searched, in addition to any `tries`. */
  readonly all?: boolean | undefined;
  readonly base: string | null;
  /** Which commands the user added. If given, the later fixes among the others are left out. */
  readonly authorship?: Authorship | undefined;
  /** The commands that a link's sender has reclassified: from routine to part of the incident, or the reverse. */
  readonly toggled?: KeptTries['toggled'];
  /** True if a refused command of the scenario is not an error, as for a link, which must always open. */
  readonly allowsRefusals?: boolean | undefined;
  readonly memoryBytes?: number;
}

export interface ComparedTries {
  readonly report: TriesComparison;
  readonly columns: string[];
  readonly rows: string[][];
  readonly toggled: KeptTries['toggled'];
  readonly alternatives: Alternatives;
}

/** Plays and ranks remedies. Returns the report, its table, and the input for an incident report. */
export async function triesComparison(
  plan: TriesPlan,
  play = playOnThisThread,
): Promise<Result<ComparedTries>> {
  const { scenario: document, at, until, authorship } = plan;
  const omitted = authorship ? laterFixesOf({ document, ...authorship }, at) : [];
  const scenario = {
    ...document,
    commands: document.commands.filter((command) => !omitted.includes(command)),
  };
  const toggled = plan.toggled ?? (authorship && suggestedTogglesOf(scenario, at));
  const lists = plan.tries.map(({ commands }) => commands);
  const request = { scenario, at, until: until ?? defaultTriesEnd(scenario, at, lists), tries: lists };
  const faultError = plan.tries
    .map(({ commands }) => invalidFaultError({ ...scenario, commands }))
    .find(Boolean);
  const problem = whyUnplayable(request) ?? (faultError && `try: ${faultError}`);
  if (problem) return fail(problem);
  const branchPoint = BranchPoint.of({ scenario, at, toggled }, plan.memoryBytes);
  if (!branchPoint.ok) return branchPoint;
  const scope = plan.all === true ? 'all' : 'likely';
  const search = scope === 'all' || plan.tries.length === 0 ? scope : undefined;
  const played = await play(new Comparison(branchPoint.value, request.until), {
    ...request,
    toggled,
    search,
  });
  const tries = played.tries
    .toSorted((a, b) => a.index - b.index)
    .slice(1)
    .map(({ commands }, i) => ({ name: plan.tries[i]?.name ?? '', commands }));
  const typed = userCommandTexts(scenario);
  const refused = branchPoint.value
    .refusalsUntil(request.until)
    .find((each) => typed.has(formatTimedCommand(each)));
  if (refused !== undefined && plan.allowsRefusals !== true) return fail(refusedCommandText(refused));
  const kept = {
    at,
    after: 0,
    timers: timersInUseOf(scenario).timers,
    kept: tries,
    ...(until === null
      ? explicitEnd({ ...request, tries: tries.map(({ commands }) => commands) })
      : { until }),
    ...(toggled && { toggled }),
  };
  const incident = { document: scenario, ...NO_CLICKS };
  const report = await comparisonOfTries(played, incident, kept, linkBaseUrl(plan.base), omitted);
  const tell = (statement: Statement) => formatStatement(statement, english);
  return ok({
    report,
    toggled,
    alternatives: { report: played, scenario, names: tries.map(({ name }) => name) },
    columns: columnsOfTries(played, triesWordsEn),
    rows: played.tries.map((each) => [
      typedNameOfTry(kept, each.index),
      ...cellsOfTry(each, played, triesWordsEn, tell),
    ]),
  });
}
