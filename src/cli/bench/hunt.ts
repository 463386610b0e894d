import type { Result } from '../../base/result.ts';
import { fail, ok } from '../../base/result.ts';
import { linkBaseUrl } from '../../headless/link-base.ts';
import type { HuntPlan, HuntState } from '../../hunt/index.ts';
import { hunt } from '../../hunt/index.ts';
import { didYouMean } from '../../scenario/nearest-spelling.ts';
import { RULES } from '../../scenario/rules/index.ts';
import type { Args } from '../args.ts';
import { huntReport } from '../hunt/report.ts';
import { readSearchFlags } from '../hunt/hunt.ts';
import type { Io } from '../io.ts';
import type { CliDependencies } from '../dependencies.ts';
import { huntExecutorOn, withThreads } from '../threads.ts';
import { readJobsFlag } from '../seeds.ts';
import { median } from './stats.ts';
import { groupDigits } from '../table.ts';

/** The ids of the protocol rules that are on by default and whose absence a check should detect. */
const GUARDED_RULE_IDS = RULES.filter(({ initially, guards }) => initially === 'on' && guards.length > 0).map(
  ({ id }) => id,
);

interface Row {
  readonly rule: string;
  readonly runs: number;
  /** The simulated events spent until a violation was found, or the budget was used up. */
  readonly events: number;
  readonly found: {
    readonly check: string;
    /** True if the violated check is one of those that are meant to detect the rule's absence. */
    readonly guard: boolean;
    readonly base: string;
    readonly steps: number;
    readonly shrinkEvents: number;
    readonly link: string;
  } | null;
}

const RULE_WIDTH = Math.max(...GUARDED_RULE_IDS.map((id) => id.length));

/**
 * `bench hunt`: runs a hunt with each rule switched off in turn. A row is printed as soon as it is known, since all together take about an
 * hour of CPU.
 */
export async function benchHunt(args: Args, io: Io, deps: CliDependencies): Promise<Result<number>> {
  const chosenRuleIds = [...new Set(args.positional.slice(1))];
  const unknownRuleId = chosenRuleIds.find((id) => !GUARDED_RULE_IDS.includes(id));
  if (unknownRuleId !== undefined)
    return fail(
      `no rule ${JSON.stringify(unknownRuleId)} that is enabled and guarded${didYouMean(unknownRuleId, GUARDED_RULE_IDS) || '; try rules'}`,
    );
  const plan = readSearchFlags(args);
  if (!plan.ok) return plan;
  const jobs = readJobsFlag(args.value('--jobs'), deps.cpus);
  if (!jobs.ok) return jobs;
  const json = args.has('--json');
  const print = async (line: string) => (json ? io.err(`${line}\n`) : io.out(`${line}\n`));

  const rows: Row[] = [];
  const earlyExit = await withThreads(deps.startThread, jobs.value, undefined, async (threads) => {
    await print(lineOf('rule', 'runs', 'events', 'steps', 'found by'));
    for (const rule of chosenRuleIds.length > 0 ? chosenRuleIds : GUARDED_RULE_IDS) {
      const state = await hunt({ ...plan.value, off: [rule] }, huntExecutorOn(threads), () => undefined);
      if (!state.ok) return state;
      const row = await rowOf({ ...plan.value, off: [rule] }, state.value);
      rows.push(row);
      await print(textOf(row));
      if (io.outIsClosed()) return ok(0);
    }
    return null;
  });
  if (earlyExit !== null) return earlyExit;
  const findings = rows.flatMap(({ found }) => found ?? []);
  const medianSteps = findings.length === 0 ? null : median(findings.map(({ steps }) => steps));
  const { seed, budget } = plan.value;
  const foundShareText = `${findings.length} of ${rows.length} found (${Math.round((100 * findings.length) / rows.length)}%)`;
  await io.out(
    json
      ? `${JSON.stringify({ seed, budget, found: findings.length, of: rows.length, medianSteps, rules: rows })}\n`
      : `${foundShareText} within ${groupDigits(budget)} events each${medianSteps === null ? '' : `; median steps: ${medianSteps}`}\n`,
  );
  return ok(0);
}

async function rowOf(plan: HuntPlan, state: HuntState): Promise<Row> {
  const { tried, find, shrunk } = state;
  const rule = plan.off.join();
  const { found } = await huntReport(plan, state, linkBaseUrl(null));
  const row = { rule, runs: tried.runs, events: tried.events };
  if (find === null || shrunk === null || found === null) return { ...row, found: null };
  const { check } = find.finding;
  const guard = RULES.some(({ id, guards }) => id === rule && guards.includes(check));
  const commandCount = shrunk.scenario.commands.length;
  return {
    ...row,
    found: {
      check,
      guard,
      base: find.base,
      steps: commandCount,
      shrinkEvents: shrunk.events,
      link: found.link,
    },
  };
}

function textOf({ rule, runs, events, found }: Row): string {
  const findingText =
    found === null
      ? 'not found'
      : `${found.check}${found.guard ? '' : ' (not its guard)'}, from ${found.base}`;
  return lineOf(rule, String(runs), groupDigits(events), String(found?.steps ?? ''), findingText);
}

function lineOf(rule: string, runs: string, events: string, steps: string, by: string): string {
  return [rule.padEnd(RULE_WIDTH), runs.padStart(4), events.padStart(10), steps.padStart(5), by].join('  ');
}
