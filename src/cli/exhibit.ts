import type { Result } from '../base/result.ts';
import { fail, ok } from '../base/result.ts';
import type { RuleOffRunResult } from '../engine/index.ts';
import type { ScenarioDoc } from '../scenario/document/document.ts';
import { libraryDoc } from '../scenario/library/index.ts';
import { didYouMean } from '../scenario/nearest-spelling.ts';
import { RULES, withRuleSwitched } from '../scenario/rules/index.ts';
import type { RuleSpec } from '../scenario/rules/index.ts';
import { setScenarioFields } from '../scenario/document/set-fields.ts';
import type { SeedRange } from '../headless/sweep-report.ts';
import type { Args } from './args.ts';
import type { CliCommand } from './command.ts';
import { JOBS_FLAG, JSON_FLAG, PROGRESS_FLAG } from './flags.ts';
import { ProgressCounter } from './progress-counter.ts';
import type { Io } from './io.ts';
import type { CliDependencies } from './dependencies.ts';
import { readJobsFlag, readSeeds } from './seeds.ts';
import { formatTable } from './table.ts';
import type { RuleDemonstrationResult, RuleDemonstrationTask } from './tasks.ts';

const STANDARD_SEEDS = '0..199';

export const EXHIBIT_COMMAND: CliCommand = {
  name: 'exhibit',
  summary: "Run each safety rule's scenario with and without the rule, on many seeds.",
  usage: ['[rule]…'],
  arguments: { '[rule]': 'A rule that has a scenario and a check that guards it (default: all of them).' },
  words: [0, 1_000],
  flags: {
    '--seeds': {
      value: 'RANGE',
      about: `Run these seeds: a range or a single one (default: ${STANDARD_SEEDS}).`,
    },
    '--jobs': JOBS_FLAG,
    '--json': JSON_FLAG,
    '--progress': PROGRESS_FLAG,
  },
  example: 'exhibit R-FLUSH-LEADER --seeds 0..9',
  run: exhibit,
};

/** The protocol rules that `exhibit` can demonstrate: those with a story, and with a check that should fail without the rule. */
const EXHIBITS = RULES.filter((rule) => rule.story !== '' && rule.guards.length > 0);

/** The results of a rule's story on many seeds, with the rule and without it. */
interface Exhibit {
  readonly rule: string;
  readonly story: string;
  readonly guards: readonly string[];
  /** The number of runs with the protocol rule on, and the seeds on which a check was violated anyway. */
  readonly on: { runs: number; readonly violated: { readonly seed: number; readonly checks: string }[] };
  /**
   * The results with the protocol rule off: the number of `runs`, the seeds on which the rule's guarding checks `missed` it, and in how
   * many runs each check failed (`by`).
   */
  readonly off: { runs: number; readonly missed: number[]; readonly by: Record<string, number> };
  /**
   * The seeds on which the run without the protocol rule was degraded but violated none of the rule's guarding checks, each with a
   * description of what happened.
   */
  readonly degraded: { readonly seed: number; readonly words: string }[];
}

type Listener = (seed: number, shown: RuleOffRunResult) => void;

/** Runs each protocol rule's story with the rule on and off, on many seeds, to show that the rule is both needed and enough. */
async function exhibit(args: Args, io: Io, deps: CliDependencies): Promise<Result<number>> {
  const seeds = readSeeds(args.value('--seeds') ?? STANDARD_SEEDS);
  if (!seeds.ok) return seeds;
  const jobs = readJobsFlag(args.value('--jobs'), deps.cpus);
  if (!jobs.ok) return jobs;
  const rules = readRules(args.positional);
  if (!rules.ok) return rules;

  const exhibits: Exhibit[] = [];
  const tasks: RuleDemonstrationTask[] = [];
  const listeners: Listener[] = [];
  /** The results with the rule on, by story. Several rules share a story, which then runs only once for each seed. */
  const ruleOnResults = new Map<string, Exhibit['on']>();
  for (const rule of rules.value) {
    const scenarios = scenariosOf(rule);
    if (!scenarios.ok) return scenarios;
    const { given = [] } = rule;
    const key = [rule.story, ...given].join(' ');
    const cachedRuns = ruleOnResults.get(key);
    const ruleOnResult = cachedRuns ?? { runs: 0, violated: [] };
    ruleOnResults.set(key, ruleOnResult);
    const ruleOffResult: Exhibit['off'] = { runs: 0, missed: [], by: {} };
    const degradedRuns: Exhibit['degraded'] = [];
    exhibits.push({
      rule: rule.id,
      story: rule.story,
      guards: rule.guards,
      on: ruleOnResult,
      off: ruleOffResult,
      degraded: degradedRuns,
    });
    for (let seed = seeds.value.from; seed <= seeds.value.to; seed++) {
      if (cachedRuns === undefined) {
        tasks.push({ kind: 'exhibit', scenario: { ...scenarios.value.on, seed }, wanted: [] });
        listeners.push((at, { violated: checks }) => {
          ruleOnResult.runs++;
          // If the rule's story runs with a deliberate defect (`given`), that defect violates other checks too, so only the rule's own
          // checks count.
          const violatedChecks =
            given.length === 0 ? checks : checks.filter((check) => rule.guards.includes(check));
          if (violatedChecks.length > 0)
            ruleOnResult.violated.push({ seed: at, checks: violatedChecks.join(', ') });
        });
      }
      tasks.push({ kind: 'exhibit', scenario: { ...scenarios.value.off, seed }, wanted: rule.guards });
      listeners.push((at, { violated: checks, problem: error }) => {
        if (error !== null) degradedRuns.push({ seed: at, words: error });
        ruleOffResult.runs++;
        if (!rule.guards.some((guard) => checks.includes(guard))) ruleOffResult.missed.push(at);
        for (const check of checks) ruleOffResult.by[check] = (ruleOffResult.by[check] ?? 0) + 1;
      });
    }
  }
  const countViolations = () => [...ruleOnResults.values()].reduce((sum, on) => sum + on.violated.length, 0);
  const counter = counterOf(args, io, tasks.length);
  const problem = await runAll(tasks, jobs.value, deps, listeners, (done) =>
    counter.show(done, countViolations()),
  );
  counter.clear();
  if (problem !== null) return fail(problem);
  const isAllGood = exhibits.every(isGood);
  await io.out(
    args.has('--json')
      ? `${JSON.stringify({ seeds: seeds.value, ok: isAllGood, exhibits })}\n`
      : `${textOf(exhibits, seeds.value)}\n`,
  );
  return ok(isAllGood ? 0 : 1);
}

/**
 * True if a protocol rule was demonstrated: no run with it had a violation, and at least one run without it did. One is enough, since
 * chance may decide on which seeds the violation shows.
 */
function isGood({ on, off }: Exhibit): boolean {
  return on.violated.length === 0 && off.missed.length < off.runs;
}

function counterOf(args: Args, io: Io, all: number): ProgressCounter {
  return new ProgressCounter(io, io.errIsTerminal || args.has('--progress'), all, 'runs');
}

async function runAll(
  tasks: readonly RuleDemonstrationTask[],
  jobs: number,
  deps: CliDependencies,
  listeners: readonly Listener[],
  note: (done: number) => void,
): Promise<string | null> {
  let problem: string | null = null;
  let doneCount = 0;
  await deps.runTasks(tasks, jobs, (answer: RuleDemonstrationResult) => {
    if (!answer.ok) {
      problem = answer.error;
      return false;
    }
    listeners[doneCount]?.(tasks[doneCount]?.scenario.seed ?? 0, answer.value);
    note(++doneCount);
    return true;
  });
  return problem;
}

function readRules(given: readonly string[]): Result<readonly RuleSpec[]> {
  const rules: RuleSpec[] = [];
  const ids = EXHIBITS.map((rule) => rule.id);
  for (const id of given) {
    const rule = EXHIBITS.find((each) => each.id === id);
    if (rule === undefined)
      return fail(`no rule ${JSON.stringify(id)} with a scenario${didYouMean(id, ids)}; try rules`);
    if (!rules.includes(rule)) rules.push(rule);
  }
  return ok(rules.length === 0 ? EXHIBITS : rules);
}

function scenariosOf({ id, story, given = [] }: RuleSpec): Result<{ on: ScenarioDoc; off: ScenarioDoc }> {
  const scenario = libraryDoc(story);
  if (scenario === null) return fail(`rule ${id}: there is no built-in scenario ${JSON.stringify(story)}`);
  const ruleOnScenario = given.length === 0 ? ok(scenario) : setScenarioFields(scenario, given);
  if (!ruleOnScenario.ok) return ruleOnScenario;
  return ok({
    on: ruleOnScenario.value,
    off: { ...ruleOnScenario.value, rules: withRuleSwitched(ruleOnScenario.value.rules, id, false) },
  });
}

function textOf(exhibits: readonly Exhibit[], seeds: SeedRange): string {
  const rows = exhibits.map(({ rule, story, on, off }) => [
    rule,
    story,
    on.violated.length === 0 ? `clean on ${on.runs}` : `violated on ${on.violated.length} of ${on.runs}`,
    `caught on ${off.runs - off.missed.length} of ${off.runs}`,
    Object.entries(off.by)
      .map(([check, count]) => `${check} ${count}`)
      .join(', '),
  ]);
  const exceptions = exhibits.flatMap(({ rule, story, on, off, degraded }) => [
    ...(off.missed.length > 0 ? [`${rule}: no guard caught it on seed ${off.missed.join(', ')}`] : []),
    ...degraded
      .slice(0, 1)
      .map(
        ({ seed, words }) =>
          `${rule}: ${degraded.length} of those runs were degraded, such as seed ${seed}: ${words}`,
      ),
    ...on.violated.map(({ seed, checks }) => `${story} with ${rule}, seed ${seed}: ${checks}`),
  ]);
  return [
    formatTable([['rule', 'story', 'with it', 'without it', 'by'], ...rows]),
    ...exceptions,
    `${exhibits.length} ${exhibits.length === 1 ? 'rule' : 'rules'} on seeds ${seeds.from} to ${seeds.to}, ${exhibits.filter((each) => !isGood(each)).length} bad`,
  ].join('\n');
}
