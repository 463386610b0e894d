import type { Result } from '../base/result.ts';
import { fail, ok } from '../base/result.ts';
import { parsePastedText } from '../dump/read/text.ts';
import { createEngine } from '../engine/engine.ts';
import { simulateTradeOffPoint } from '../engine/figures/trade-off-point.ts';
import { differencesBetweenRuns, simulateLayoutJob } from '../engine/index.ts';
import type { ComparedRun } from '../engine/index.ts';
import { userCommandTexts, invalidFaultError, refusedCommandText } from '../headless/commands.ts';
import type { InspectReport } from '../headless/inspect.ts';
import { importByZoneLabel, inspectReport, parsePlanOption } from '../headless/inspect.ts';
import { linkBaseUrl } from '../headless/link-base.ts';
import type { SeedRange, Shard, SweepReport } from '../headless/sweep-report.ts';
import { SweepTotals } from '../headless/sweep-report.ts';
import { runSweepTask, sweepFindingsOfTrial, sweepReport, sweepTasks } from '../headless/sweep.ts';
import { triesComparison } from '../headless/tries.ts';
import type { TriesComparison } from '../model/tries.ts';
import { parseTryTexts } from '../scenario/actions/parse-try.ts';
import { checkedVaryPlan, varyReportInEnglish } from '../headless/vary.ts';
import type { CompareReport, ComparedVariant } from '../model/figures.ts';
import { compareReport } from '../model/figures.ts';
import { RELEASE_NAME } from '../model/release.ts';
import type { SimTime } from '../model/time.ts';
import type { TimersName } from '../model/timers.ts';
import { TIMERS_BY_NAME } from '../model/timers.ts';
import { formatTimedCommand } from '../scenario/actions/index.ts';
import { authorshipAgainst } from '../scenario/document/authorship.ts';
import { addedCommandIndexes } from '../scenario/document/commands.ts';
import type { ScenarioDoc } from '../scenario/document/document.ts';
import { parseScenario } from '../scenario/document/parse.ts';
import type { VariantChanges } from '../scenario/document/variant.ts';
import {
  formatChanges,
  parseChanges,
  applyVariantChanges,
  withRoomForCommands,
  withRoomForEachOther,
} from '../scenario/document/variant.ts';
import { withTimers as onTimers } from '../scenario/document/with-timers.ts';
import { settingsIgnoredByLayout } from '../scenario/layouts/ignored-settings.ts';
import { libraryDoc, libraryList } from '../scenario/library/index.ts';
import { originalScenarioOf } from '../scenario/library/original.ts';
import { didYouMean } from '../scenario/nearest-spelling.ts';
import type { VaryReport } from '../scenario/trade-off/report.ts';
import * as shape from './arguments.ts';
import { withoutUndefined, readArgument } from './arguments.ts';
import type { Time } from './arguments.ts';
import { layoutJobsOfPlan, LayoutResults, unknownFailureError } from '../headless/layouts.ts';
import type { LayoutsReport } from '../headless/layouts.ts';
import { LAYOUTS_MAX } from '../model/layouts.ts';
import type { LayoutWorkload } from '../model/layouts.ts';
import { reduceToLayout } from '../scenario/layouts/layout.ts';
import { isPreset, presetLayout, DEFAULT_PRESETS } from '../scenario/layouts/presets.ts';

/** Commands of the command line as functions. Each runs on the caller's thread, and returns what `--json` prints. */

/** The id of a story, or a document: complete, or only what differs from the defaults. */
export type Scenario = string | object;

/** Changes to a scenario, equivalent to the flags `--set`, `--on`, `--off`, `--do`, `--until` and `--timers`. */
interface Overrides extends Partial<VariantChanges> {
  /**
   * The set of timeouts and intervals to switch to: production or fast. It is applied first, so the times in the other overrides are not
   * rescaled.
   */
  readonly timers?: TimersName;
  readonly until?: Time;
}

export interface CompareOptions extends Overrides {
  readonly seed?: number;
  /** What each side of the comparison changes on top of the overrides: `{ off: ['R-SORT'] }`, or the same as a string of flags. */
  readonly a: Partial<VariantChanges> | string;
  readonly b: Partial<VariantChanges> | string;
}

export interface VaryOptions extends Overrides {
  readonly seed?: number;
  /**
   * The settings to vary, such as `workload.threads=1,2,4`. Several lists advance together. Default: the setting that the story's trade-off
   * varies.
   */
  readonly over?: readonly string[];
  /** The alternative configuration to run at each value, written like `b` of {@link compare}. */
  readonly against?: Partial<VariantChanges> | string;
  /** The URL that the link to each value's run begins with. */
  readonly base?: string;
}

export interface TriesOptions extends Overrides {
  readonly seed?: number;
  /** The time at which the remedies are applied. */
  readonly at: Time;
  /** Each remedy's commands, written as for `--try`. Without it, the likely remedies are searched for. */
  readonly tries?: readonly string[];
  /** If true, every candidate remedy is searched, and not only the likely ones. */
  readonly all?: boolean;
  /** The URL that the link to each remedy's run begins with. */
  readonly base?: string;
}

export interface SweepOptions extends Overrides {
  readonly seeds: SeedRange;
  readonly shard?: Shard;
  /** Adds random faults and operations to each run, and then heals the faults. */
  readonly nemesis?: boolean;
  /** Replaces the scenario's commands with random actions in random order. */
  readonly mix?: boolean;
  /** Reduces each failing scenario to a few commands that still cause the failure. */
  readonly shrink?: boolean;
  /** The ids of the checks to run; all of them by default. */
  readonly checks?: readonly string[];
  /** The URL that each failure's link begins with. */
  readonly base?: string;
}

export interface LayoutsOptions {
  /** The workload: bank transfers (the default) or raw puts. */
  readonly load?: LayoutWorkload;
  /** The seeds to run. Default: 1 to 3. */
  readonly seeds?: SeedRange;
  /** The ids of the failures to run, such as `city:a`; all by default. */
  readonly only?: readonly string[];
  /** The URL that each run's link begins with. */
  readonly base?: string;
}

export interface InspectOptions {
  /** A change to plan, as for `--plan`: `remove 1 4; add 2 zone=east`. */
  readonly plan?: string;
  /** The label of the stores that names their zone. */
  readonly zoneLabel?: string;
  /** The price of traffic between zones, in dollars per GB. */
  readonly price?: number;
}

/** Runs two variants of a scenario with the same seed, says what differs beyond chance, and puts every figure of their reports side by side. */
export function compare(scenario: Scenario, options: CompareOptions): Result<CompareReport> {
  const parsedOptions = readArgument('options', shape.compareOptionsSchema, withoutUndefined(options));
  if (!parsedOptions.ok) return parsedOptions;
  const foundScenario = find(scenario);
  if (!foundScenario.ok) return foundScenario;
  const start = { ...foundScenario.value, seed: parsedOptions.value.seed ?? foundScenario.value.seed };
  const ofA = variantOf(start, parsedOptions.value, parsedOptions.value.a);
  if (!ofA.ok) return fail(`a: ${ofA.error}`);
  const ofB = variantOf(start, parsedOptions.value, parsedOptions.value.b);
  if (!ofB.ok) return fail(`b: ${ofB.error}`);
  const [first, second] = withRoomForEachOther(ofA.value, ofB.value);
  const a = runVariant(first, parsedOptions.value.a);
  if (!a.ok) return fail(`a: ${a.error}`);
  const b = runVariant(second, parsedOptions.value.b);
  if (!b.ok) return fail(`b: ${b.error}`);
  const effects = differencesBetweenRuns(a.value.run, b.value.run);
  return effects.ok ? ok(compareReport(a.value, b.value, effects.value)) : effects;
}

/** Runs a scenario once for each value of a setting, and likewise the alternative configuration that it is compared with, if any. */
export async function vary(scenario: Scenario, options: VaryOptions = {}): Promise<Result<VaryReport>> {
  const parsedOptions = readArgument('options', shape.varyOptionsSchema, withoutUndefined(options));
  if (!parsedOptions.ok) return parsedOptions;
  const { over, against, until, seed, timers, base = null } = parsedOptions.value;
  const foundScenario = timers === undefined ? find(scenario) : withTimers(scenario, timers);
  if (!foundScenario.ok) return foundScenario;
  const overriddenScenario = overridden(
    { ...foundScenario.value, seed: seed ?? foundScenario.value.seed },
    parsedOptions.value,
  );
  if (!overriddenScenario.ok) return overriddenScenario;
  const userCommandIndexes = addedCommandIndexes(
    overriddenScenario.value.commands,
    originalScenarioOf(foundScenario.value),
  );
  const plan = checkedVaryPlan(overriddenScenario.value, userCommandIndexes, {
    over,
    until,
    against: typeof against === 'object' ? formatChanges(against) : against,
  });
  return plan.ok
    ? ok(await varyReportInEnglish(plan.value, plan.value.runs.map(simulateTradeOffPoint), base))
    : plan;
}

/** Plays several remedies from one moment, beside doing nothing, and ranks them. */
export async function tries(scenario: Scenario, options: TriesOptions): Promise<Result<TriesComparison>> {
  const parsedOptions = readArgument('options', shape.triesOptionsSchema, withoutUndefined(options));
  if (!parsedOptions.ok) return parsedOptions;
  const { at, seed, all, base = null, until = null, ...overrides } = parsedOptions.value;
  const found = find(scenario);
  if (!found.ok) return found;
  const start = overridden({ ...found.value, seed: seed ?? found.value.seed }, overrides);
  if (!start.ok) return start;
  const typed = parseTryTexts(overrides.tries, at);
  if (!typed.ok) return typed;
  const script = overridden(found.value, { ...overrides, set: [], do: [] });
  const authorship = script.ok ? authorshipAgainst(script.value, start.value.commands) : undefined;
  const compared = await triesComparison({
    scenario: start.value,
    at,
    until,
    tries: typed.value,
    all,
    base,
    authorship,
  });
  return compared.ok ? ok(compared.value.report) : compared;
}

/** Runs a scenario with many seeds. Each failure comes with a link that replays it. */
export async function sweep(scenario: Scenario, options: SweepOptions): Promise<Result<SweepReport>> {
  const parsedOptions = readArgument('options', shape.sweepOptionsSchema, withoutUndefined(options));
  if (!parsedOptions.ok) return parsedOptions;
  const { seeds, shard, nemesis, mix, shrink, checks } = parsedOptions.value;
  if (nemesis && mix) return fail('options: expected mix or nemesis, not both');
  const foundScenario = find(scenario);
  const overriddenScenario = foundScenario.ok
    ? overridden(foundScenario.value, parsedOptions.value)
    : foundScenario;
  if (!overriddenScenario.ok) return overriddenScenario;
  const base = linkBaseUrl(parsedOptions.value.base ?? null);
  const plan = {
    ...seeds,
    scenario: overriddenScenario.value,
    shard,
    nemesis,
    mix,
    options: { checks: checks?.toSorted() ?? null, shrink, base },
  };
  const totals = new SweepTotals();
  for (const task of sweepTasks(plan)) {
    const trial = runSweepTask(task);
    if (!trial.ok) return trial;
    totals.add(await sweepFindingsOfTrial(trial.value, base));
  }
  return ok(sweepReport(plan, totals, RELEASE_NAME));
}

/**
 * Runs one to four cluster layouts against every failure that they can have. Each is the id of a preset, or a scenario whose cluster is
 * taken.
 */
export async function layouts(
  given: readonly Scenario[] = DEFAULT_PRESETS,
  options: LayoutsOptions = {},
): Promise<Result<LayoutsReport>> {
  if (!Array.isArray(given) || given.length === 0 || given.length > LAYOUTS_MAX)
    return fail(`layouts: expected a list of 1 to ${LAYOUTS_MAX}`);
  const parsedOptions = readArgument('options', shape.layoutsOptionsSchema, withoutUndefined(options));
  if (!parsedOptions.ok) return parsedOptions;
  const { load, seeds, only = null, base = null } = parsedOptions.value;
  const layoutScenarios: ScenarioDoc[] = [];
  const droppedSettings: string[][] = [];
  for (const [i, each] of (given as readonly Scenario[]).entries()) {
    const scenario = typeof each === 'string' && isPreset(each) ? ok(presetLayout(each)) : find(each);
    if (!scenario.ok) return fail(`layouts[${i}]: ${scenario.error}`);
    const layout = reduceToLayout(scenario.value);
    if (!layout.ok) return fail(`layouts[${i}]: ${layout.error}`);
    layoutScenarios.push(layout.value);
    droppedSettings.push(settingsIgnoredByLayout(scenario.value, layout.value));
  }
  const plan = {
    layouts: layoutScenarios,
    dropped: droppedSettings,
    load,
    only,
    seeds: Array.from({ length: seeds.to - seeds.from + 1 }, (_, i) => seeds.from + i),
  };
  const problem = unknownFailureError(plan);
  if (problem !== null) return fail(`options.only: ${problem}`);
  const results = new LayoutResults(plan);
  for (const job of layoutJobsOfPlan(plan)) {
    const addResult = results.add(job, simulateLayoutJob(job));
    if (!addResult.ok) return addResult;
  }
  return ok(await results.report(linkBaseUrl(base)));
}

/**
 * Returns the scenario with production timeouts and intervals or with the stories' fast ones, and the times of its script scaled tenfold to
 * match. A scenario that has these timers already, or an imported cluster, is returned unchanged.
 */
export function withTimers(scenario: Scenario, timers: TimersName): Result<ScenarioDoc> {
  const name = readArgument('timers', shape.timersNameSchema, timers);
  if (!name.ok) return name;
  const foundScenario = find(scenario);
  return foundScenario.ok ? ok(onTimers(foundScenario.value, TIMERS_BY_NAME[name.value])) : foundScenario;
}

/** Reports facts about a real cluster from the output of its tools. Takes one text, or several with names under which problems are reported. */
export function inspect(
  texts: string | readonly { readonly name: string; readonly text: string }[],
  options: InspectOptions = {},
): Result<InspectReport> {
  const files = readArgument(
    'texts',
    shape.inspectInputsSchema,
    typeof texts === 'string' ? [{ name: 'text', text: texts }] : texts,
  );
  if (!files.ok) return files;
  if (files.value.length === 0) return fail('texts: expected at least one');
  const parsedOptions = readArgument('options', shape.inspectOptionsSchema, options);
  if (!parsedOptions.ok) return parsedOptions;
  const parsedFiles = files.value.map(({ name, text }) => parsePastedText(name, text));
  const importedCluster = importByZoneLabel(
    parsedFiles,
    parsedOptions.value.zoneLabel ?? null,
    'options.zoneLabel',
  );
  if (!importedCluster.ok) return importedCluster;
  const plan =
    parsedOptions.value.plan === undefined
      ? null
      : parsePlanOption(importedCluster.value, parsedOptions.value.plan, 'options.plan');
  return plan?.ok === false
    ? plan
    : inspectReport(importedCluster.value, parsedOptions.value.price, plan?.value);
}

type ReadOverrides = VariantChanges & {
  readonly until?: SimTime | undefined;
  readonly timers?: TimersName | undefined;
};

function find(scenario: Scenario): Result<ScenarioDoc> {
  if (typeof scenario !== 'string') return parseScenario(withoutUndefined(scenario));
  const story = libraryDoc(scenario);
  if (story !== null) return ok(story);
  const ids = libraryList().map(({ id }) => id);
  return fail(
    `scenario: no built-in scenario ${JSON.stringify(scenario.slice(0, 60))}${didYouMean(scenario, ids)}`,
  );
}

function overridden(start: ScenarioDoc, overrides: ReadOverrides): Result<ScenarioDoc> {
  const { timers } = overrides;
  const scenarioWithTimers = timers === undefined ? start : onTimers(start, TIMERS_BY_NAME[timers]);
  const scenario = applyVariantChanges(scenarioWithTimers, overrides);
  if (!scenario.ok) return scenario;
  const faultError = invalidFaultError(scenario.value);
  return faultError === null
    ? withRoomForCommands(scenarioWithTimers, scenario.value, overrides.until ?? null)
    : fail(faultError);
}

function variantOf(
  start: ScenarioDoc,
  common: ReadOverrides,
  variant: VariantChanges | string,
): Result<ScenarioDoc> {
  const variantChanges = typeof variant === 'string' ? parseChanges(variant) : ok(variant);
  if (!variantChanges.ok) return variantChanges;
  const mergedChanges = (kind: keyof VariantChanges) => [...common[kind], ...variantChanges.value[kind]];
  return overridden(start, {
    ...common,
    set: mergedChanges('set'),
    on: mergedChanges('on'),
    off: mergedChanges('off'),
    do: mergedChanges('do'),
  });
}

function runVariant(
  scenario: ScenarioDoc,
  variant: VariantChanges | string,
): Result<ComparedVariant & { readonly run: ComparedRun }> {
  const engineResult = createEngine(scenario, { history: false });
  if (!engineResult.ok) return engineResult;
  const engine = engineResult.value;
  engine.advance(scenario.untilUs);
  const userCommands = userCommandTexts(scenario);
  const refused = engine.refusals.find((refusal) => userCommands.has(formatTimedCommand(refusal)));
  if (refused !== undefined) return fail(refusedCommandText(refused));
  const report = engine.report();
  return ok({
    flags: typeof variant === 'string' ? variant : formatChanges(variant),
    report,
    run: { ...report, scenario },
  });
}
