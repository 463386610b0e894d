import { must } from '../base/assert.ts';
import { Fingerprint } from '../base/hash.ts';
import type { Result } from '../base/result.ts';
import { ok } from '../base/result.ts';
import type { SeedTrialResult } from '../engine/index.ts';
import { runTrial, shrinkFailingScenario } from '../engine/index.ts';
import { US_PER_MS } from '../model/time.ts';
import { formatTimedCommand } from '../scenario/actions/index.ts';
import type { ScenarioDoc } from '../scenario/document/document.ts';
import { timersReport } from '../scenario/document/timers.ts';
import { runAddress, writeAddress } from '../scenario/link/address.ts';
import type {
  SweepCoverage,
  FailedSeed,
  SweepFindings,
  SeedRange,
  SweepReport,
  SweepTotals,
} from './sweep-report.ts';
import { firstSeedOfShard, seedCount } from './sweep-report.ts';

/** A request for a sweep: the scenario, seeds and options. */
export interface SweepRequest extends SeedRange, Pick<SweepCoverage, 'shard' | 'options'> {
  readonly scenario: ScenarioDoc;
  readonly nemesis: boolean;
  readonly mix: boolean;
}

/** One task of a sweep: a run of the scenario with one seed. */
export interface SweepTask {
  readonly kind: 'sweep';
  readonly scenario: ScenarioDoc;
  readonly nemesis: boolean;
  readonly mix?: boolean;
  /** The ids of the checks to run; all checks when absent. */
  readonly checks?: readonly string[] | undefined;
  /** True if a failing scenario should be reduced to a few commands that still cause the failure. */
  readonly shrink: boolean;
}

/** Yields a sweep's tasks lazily, because there may be millions. */
export function* sweepTasks({
  scenario,
  from,
  to,
  shard,
  nemesis,
  mix,
  options,
}: SweepRequest): Generator<SweepTask> {
  const trialOptions = { nemesis, mix, checks: options.checks ?? undefined, shrink: options.shrink };
  for (let seed = firstSeedOfShard(from, shard); seed <= to; seed += shard.of)
    yield { kind: 'sweep', scenario: { ...scenario, seed }, ...trialOptions };
}

/** Runs one seed, and shrinks its failure if asked to. The `Result` fails only if the cluster cannot be built. */
export function runSweepTask(task: SweepTask): Result<SeedTrialResult> {
  const trial = runTrial(task.scenario, task);
  if (!trial.ok || !task.shrink) return trial;
  const { failure, scenario } = trial.value;
  if (failure === null || scenario === null) return trial;
  const shrinkResult = shrinkFailingScenario(scenario, failure, task.checks);
  const rerunResult = runTrial(shrinkResult.scenario, { nemesis: false, checks: task.checks });
  const { linkFingerprint, possibleCauses } = rerunResult.ok ? rerunResult.value : trial.value;
  return ok({
    ...trial.value,
    failure: shrinkResult.failure,
    scenario: shrinkResult.scenario,
    linkFingerprint,
    possibleCauses,
  });
}

export async function sweepFindingsOfTrial(trial: SeedTrialResult, base: string): Promise<SweepFindings> {
  const { seed, events, actions, agents, paths } = trial;
  return {
    seeds: 1,
    events,
    deeds: actions,
    agents,
    paths,
    results: { [trial.result]: 1 },
    failures: trial.failure === null ? [] : [await failedSeed(trial, base)],
    damage: trial.damage.map((caveat) => ({ seed, ...caveat })),
    notJudged: trial.notJudged.map((caveat) => ({ seed, ...caveat })),
    refused: trial.refused.map((command) => ({ seed, command })),
  };
}

async function failedSeed(trial: SeedTrialResult, base: string): Promise<FailedSeed> {
  const failure = must(trial.failure, 'the failure of a trial');
  const scenario = must(trial.scenario, 'the document of a trial that failed');
  const link = await writeAddress(
    runAddress(scenario, { at: failure.at, selection: null }, trial.linkFingerprint),
  );
  return {
    seed: trial.seed,
    failure: failure.id,
    words: failure.words,
    ...(trial.possibleCauses.length > 0 && { possibleCauses: trial.possibleCauses }),
    atMs: failure.at / US_PER_MS,
    commands: scenario.commands.map(({ at, ...action }) => formatTimedCommand({ at, action })),
    // If the scenario is too large for a link, report that error in place of the link. `sweep --json` still lists the commands.
    link: link.ok ? `${base}${link.value}` : link.error,
  };
}

/** Builds a sweep's report. `totals` holds all its seeds, or the first ones if the sweep is incomplete. */
export function sweepReport(sweep: SweepRequest, totals: SweepTotals, version: string): SweepReport {
  const { scenario, from, to, shard, nemesis, mix, options } = sweep;
  const count = seedCount(sweep, shard);
  const isComplete = totals.seeds === count;
  const next = isComplete ? null : firstSeedOfShard(from, shard) + totals.seeds * shard.of;
  const document = digestOf(scenario);
  const coverage = {
    from,
    to,
    shard,
    empty: count === 0,
    complete: isComplete,
    next,
    options,
    document,
    version,
  };
  return totals.report({ scenario: scenario.id, timers: timersReport(scenario), nemesis, mix, coverage });
}

function digestOf(scenario: ScenarioDoc): string {
  const digest = new Fingerprint();
  for (const char of JSON.stringify({ ...scenario, seed: 0 }, withSortedFields)) digest.string(char);
  return digest.hex().slice(0, 12);
}

/** A JSON replacer that sorts keys, because a story, its file and its link have the same fields in different orders. */
function withSortedFields(_name: string, value: unknown): unknown {
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return value;
  return Object.fromEntries(Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1)));
}
