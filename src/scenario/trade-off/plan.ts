import { hasReadWorkloads } from '../workloads/traits.ts';
import { must } from '../../base/assert.ts';
import { fail, ok, type Result } from '../../base/result.ts';
import { isDeepEqual } from '../../base/deep-equal.ts';
import { errorWithoutSecrets } from '../../model/secrets.ts';
import { parseSize } from '../../model/size.ts';
import { parseDuration, type SimTime } from '../../model/time.ts';
import type { PlottedFigurePair, CurveKind } from '../../model/trade-off.ts';
import type { TradeOffRemark } from '../../model/words/trade-off.ts';
import { isCaptureFaultOrRepair } from '../document/baselines.ts';
import { groupCommandsByUserClick } from '../document/clicks.ts';
import { sortCommands, absentCommandPredicate } from '../document/commands.ts';
import { headlessEndTime, isContinueRunCommand } from '../document/continuation.ts';
import type { ScenarioCommand, ScenarioDoc } from '../document/document.ts';
import { filterWarnings } from '../document/filters.ts';
import { setScenarioFields, stepsOf } from '../document/set-fields.ts';
import { sinkWarnings } from '../document/sinks.ts';
import { parseChanges, applyVariantChanges, withRoomForCommands } from '../document/variant.ts';
import { baselineScenarioOf, publishedDesignOf } from '../library/design-of.ts';
import { PUBLISHED_DESIGNS } from '../library/designs.ts';
import { libraryDoc } from '../library/index.ts';
import { tradeOffDialOf, TRADE_OFF_DIALS, type TradeOffDial, type TradeOffDialId } from './dials.ts';
import { setFieldsAndClampLease, addFieldPathHintToError } from './fields.ts';
import { parseMetricPair, parseValueLists, type ValueList, type VaryRequest } from './request.ts';
import { isTestWrite } from '../document/test-write.ts';

/** The plan of a trade-off chart, which varies a setting: its points and their runs, all validated. */
export interface VaryPlan {
  readonly scenario: string;
  readonly request: VaryRequest;
  readonly dial: TradeOffDialId | null;
  readonly over: readonly string[];
  /** The values for the chart's axis. Numbers are sorted ascending, however they were given. */
  readonly values: readonly string[];
  /** Warnings about value lists that may have been misread, and about the sinks and filters of the runs. */
  readonly warnings: readonly TradeOffRemark[];
  /** True if the leader lease of some run was shortened to fit a shorter election timeout. */
  readonly shortensLease: boolean;
  readonly figures: PlottedFigurePair;
  /** What the chart's `baseline` curve is derived from. With `scopes`, it is another streaming cluster in the same run. */
  readonly against: 'flags' | 'dial' | 'design' | 'scopes' | 'clicks' | null;
  /** The points, ordered by value as given, then by curve. */
  readonly points: readonly PlannedChartPoint[];
  /** The distinct scenarios to run. Chart points of one curve share a run if the varied value does not affect that curve. */
  readonly runs: readonly ScenarioDoc[];
}

export interface PlannedChartPoint {
  readonly value: string;
  readonly line: CurveKind;
  /** The scenario that this point of the trade-off chart runs, one of the plan's `runs`. */
  readonly run: ScenarioDoc;
  /** The index of the streaming cluster that this chart point measures; 0 if there is none. */
  readonly stream: number;
  /** The indexes of the commands that the user added, in the run of this chart point. */
  readonly clicks: readonly number[];
}

/** One copy of the scenario for each value of the varied fields. */
interface Varied extends Pick<VaryPlan, 'warnings' | 'shortensLease'> {
  readonly over: readonly string[];
  readonly values: readonly string[];
  readonly runs: readonly ScenarioDoc[];
}

/**
 * Plans the runs behind a trade-off chart, or fails with one line that names the bad input. `clicks` are the indexes of the commands that
 * the user added.
 */
export function planVary(
  scenario: ScenarioDoc,
  clicks: readonly number[],
  request: VaryRequest,
): Result<VaryPlan> {
  const plan = planOf(scenario, clicks, request);
  return plan.ok
    ? plan
    : fail(errorWithoutSecrets([...request.over, request.against ?? ''].join('\n'), plan.error));
}

function figuresOf(scenario: ScenarioDoc, { figures }: VaryRequest, dial: TradeOffDial | null) {
  return figures === undefined
    ? ok(dial?.figures ?? defaultPlottedMetrics(scenario))
    : parseMetricPair(figures);
}

function planOf(scenario: ScenarioDoc, clicks: readonly number[], request: VaryRequest): Result<VaryPlan> {
  const id = request.over.length === 0 ? tradeOffDialOf(scenario) : null;
  const dial: TradeOffDial | null = id && TRADE_OFF_DIALS[id];
  const figures = figuresOf(scenario, request, dial);
  if (!figures.ok) return figures;
  const variedRuns = dial === null ? overLists(scenario, request.over) : overDial(scenario, dial);
  if (!variedRuns.ok) return variedRuns;
  const { over, values, warnings, shortensLease } = variedRuns.value;
  const against = againstOf(scenario, clicks, request, dial);
  const isLeftOut = leftOutClickTest(scenario, clicks, over, dial);
  const runs: ScenarioDoc[] = [];
  const points: PlannedChartPoint[] = [];
  for (const [i, each] of variedRuns.value.runs.entries()) {
    const ownScenario = { ...each, untilUs: request.until ?? headlessEndTime(each, null) };
    const isUserCommand = clickTest(scenario, clicks, ownScenario);
    const comparisonRuns =
      against === 'flags'
        ? withFlags(ownScenario, request.against ?? '')
        : ok(othersOf(against, ownScenario, dial, isLeftOut));
    if (!comparisonRuns.ok) return comparisonRuns;
    for (const [line, made] of Object.entries({ own: ownScenario, ...comparisonRuns.value }) as [
      CurveKind,
      ScenarioDoc | null | undefined,
    ][]) {
      if (!made) continue;
      const run = runs.find((known) => isDeepEqual(known, made)) ?? made;
      if (!runs.includes(run)) runs.push(run);
      points.push({
        value: values[i] ?? '',
        line,
        run,
        stream: streamOf(run, against === 'scopes' && line === 'baseline'),
        clicks: run.commands.flatMap((command, index) => (isUserCommand(command) ? index : [])),
      });
    }
  }
  return ok({
    scenario: scenario.id,
    request,
    dial: id,
    over,
    values: ascending(values),
    warnings: [...warnings, ...runWarnings(runs)],
    shortensLease,
    figures: figures.value,
    against,
    points,
    runs,
  });
}

/** Returns the distinct warnings that `raftide run` would print for these documents. */
function runWarnings(runs: readonly ScenarioDoc[]): TradeOffRemark[] {
  const all = runs.flatMap((run) => {
    const executedCount = run.commands.filter(({ at }) => at <= run.untilUs).length;
    return [...sinkWarnings(run, executedCount), ...filterWarnings(run, executedCount)];
  });
  return [...new Set(all)].map((about) => ({ is: 'runWarning', about }));
}

/** Sorts values ascending if they are all numbers, times or sizes, and otherwise keeps their order. */
function ascending(values: readonly string[]): readonly string[] {
  const amountOf = (value: string) =>
    Number(value) || (parseDuration(value) ?? parseSize(value) ?? Number(value));
  return values.map(amountOf).some(Number.isNaN)
    ? values
    : values.toSorted((a, b) => amountOf(a) - amountOf(b));
}

function overLists(scenario: ScenarioDoc, over: readonly string[]): Result<Varied> {
  const lists = parseValueLists(over);
  if (!lists.ok) return lists;
  const [first] = lists.value;
  if (first !== undefined) return withValues(scenario, lists.value, first.values);
  const qualifierText = Object.hasOwn(TRADE_OFF_DIALS, scenario.id)
    ? ' with different timeouts, stores or commands'
    : '';
  return fail(
    `${scenario.id} has no preset trade-off${qualifierText}; expected --over with a path and values, such as workload.threads=1,2,4`,
  );
}

/**
 * Builds the runs for a story's predefined trade-off chart. Commands that a user added keep their times, and are not counted when a varied
 * path names a command by its index.
 */
function overDial(scenario: ScenarioDoc, { over, values, textsOf, prepare }: TradeOffDial): Result<Varied> {
  const { commands } = must(libraryDoc(scenario.id), 'the story of a dial');
  const addedCommands = scenario.commands.filter(absentCommandPredicate(commands));
  const valueLists = over.map((path, i) => ({
    path,
    values: values.map((value) => textsOf?.(value)[i] ?? value),
  }));
  const variedRuns = withValues(prepare({ ...scenario, commands }), valueLists, values);
  if (!variedRuns.ok) return variedRuns;
  return ok({
    ...variedRuns.value,
    runs: variedRuns.value.runs.map((run) => ({
      ...run,
      commands: sortCommands([...run.commands, ...addedCommands]),
    })),
  });
}

function withValues(
  scenario: ScenarioDoc,
  lists: readonly ValueList[],
  values: readonly string[],
): Result<Varied> {
  const variedPaths = lists.map(({ path }) => path);
  const runs: ScenarioDoc[] = [];
  let shortensLease = false;
  for (const [i, value] of values.entries()) {
    const assignments = lists.map((list) => `${list.path}=${list.values[i]}`);
    const unclampedResult = setScenarioFields(scenario, assignments);
    const run = unclampedResult.ok ? unclampedResult : setFieldsAndClampLease(scenario, assignments);
    shortensLease ||= !unclampedResult.ok;
    if (!run.ok)
      return fail(`--over ${assignments[0]}: ${addFieldPathHintToError(scenario, assignments, run.error)}`);
    const duplicateValue = values
      .slice(0, i)
      .find((other, j) => other === value || isDeepEqual(runs[j], run.value));
    if (duplicateValue !== undefined)
      return fail(
        `--over ${variedPaths[0]}: ${value} ${duplicateValue === value ? 'is given twice' : `is the same as ${duplicateValue}`}; expected different values`,
      );
    runs.push(run.value);
  }
  return ok({
    over: variedPaths,
    values,
    runs,
    shortensLease,
    warnings: lists.flatMap(({ warning }) => warning ?? []),
  });
}

/** Returns a predicate for whether the user added a command. It stays true for a command in which the trade-off varies a field. */
function clickTest({ commands }: ScenarioDoc, clicks: readonly number[], own: ScenarioDoc) {
  const userCommands = commands.filter((_, i) => clicks.includes(i));
  const changedUserCommands = userCommands.some(absentCommandPredicate(own.commands))
    ? own.commands.filter(absentCommandPredicate(commands))
    : [];
  const isScriptCommand = absentCommandPredicate([...userCommands, ...changedUserCommands]);
  return (command: ScenarioCommand) => !isScriptCommand(command);
}

/**
 * Returns a predicate for the commands that a trade-off plot's baseline omits: those of the user's action that has a field in
 * `variedPaths`, or else of the user's last action. The user's other actions stay, so that a remedy is measured against the fault that it
 * answers. So do `continueRun` and the automatic test writes, so that the load is the same.
 */
function leftOutClickTest(
  { commands }: ScenarioDoc,
  clicks: readonly number[],
  variedPaths: readonly string[],
  dial: TradeOffDial | null,
) {
  // A story's preset trade-off (`dial`) never varies a command that the user added, so `variedPaths` is ignored if there is one.
  const variedSteps = (dial === null ? variedPaths : []).map(stepsOf).filter(([root]) => root === 'commands');
  const userCommands = commands.flatMap((command, index) => {
    if (!clicks.includes(index) || isContinueRunCommand(command) || isTestWrite(command, commands)) return [];
    return {
      command,
      varied: variedSteps.flatMap(([, i, field]) => (i === `${index}` ? (field ?? []) : [])),
    };
  });
  const allClicks = groupCommandsByUserClick(userCommands, ({ command }) => command);
  const leftOut =
    allClicks.findLast((click) => click.some(({ varied }) => varied.length > 0)) ?? allClicks.at(-1);
  const without = (fields: readonly string[], command: ScenarioCommand) =>
    Object.fromEntries(Object.entries(command).filter(([field]) => !fields.includes(field)));
  // Each run re-sorts its commands, so indexes are useless. Match a command by its unvaried fields, but never one that equals another
  // command of the original scenario.
  return (each: ScenarioCommand) =>
    (leftOut ?? []).some(
      ({ command, varied }) =>
        isDeepEqual(without(varied, each), without(varied, command)) &&
        !commands.some((other) => other !== command && isDeepEqual(other, each)),
    );
}

function againstOf(
  scenario: ScenarioDoc,
  clicks: readonly number[],
  request: VaryRequest,
  dial: TradeOffDial | null,
): VaryPlan['against'] {
  if (request.against !== undefined) return 'flags';
  if (dial?.alternatives !== undefined) return 'dial';
  if (streamOf(scenario, true) !== streamOf(scenario, false)) return 'scopes';
  if (designBaseline(scenario) !== null) return 'design';
  return clicks.some((index) => !isContinueRunCommand(scenario.commands[index])) ? 'clicks' : null;
}

function othersOf(
  against: Exclude<VaryPlan['against'], 'flags'>,
  own: ScenarioDoc,
  dial: TradeOffDial | null,
  isLeftOut: (command: ScenarioCommand) => boolean,
) {
  switch (against) {
    case 'dial':
      return { baseline: dial?.alternatives?.baseline?.(own), hlc: dial?.alternatives?.hlc?.(own) };
    case 'design':
      return { baseline: designBaseline(own) };
    case 'scopes':
      return { baseline: own };
    case 'clicks':
      return { baseline: { ...own, commands: own.commands.filter((each) => !isLeftOut(each)) } };
    case null:
      return {};
  }
}

function withFlags(own: ScenarioDoc, flags: string): Result<{ baseline: ScenarioDoc }> {
  const changes = parseChanges(flags);
  const changedScenario = changes.ok ? applyVariantChanges(own, changes.value) : changes;
  const baseline = changedScenario.ok
    ? withRoomForCommands(own, changedScenario.value, changedScenario.value.untilUs)
    : changedScenario;
  return baseline.ok ? ok({ baseline: baseline.value }) : fail(`--against: ${baseline.error}`);
}

/**
 * Returns the baseline scenario of the published design that a scenario is about. A trade-off chart runs it independently, so it gets the
 * scenario's own conditions for stopping.
 */
function designBaseline(own: ScenarioDoc): ScenarioDoc | null {
  const design = publishedDesignOf(own);
  const baseline = design && baselineScenarioOf(design, own);
  return (
    baseline && { ...baseline, stopOnViolation: own.stopOnViolation, stopWhenDrained: own.stopWhenDrained }
  );
}

function streamOf({ cluster: { streaming = [] } }: ScenarioDoc, isGlobal: boolean): number {
  return Math.max(
    0,
    streaming.findIndex(({ scope }) => (scope === 'global') === isGlobal),
  );
}

/**
 * Returns the two metrics to plot by default. If the last failure stops a capture, they are the worst lag and the write latency. Otherwise
 * they are those of the published design that the scenario is about, or the latency of its readers, or else those that its last failure affects.
 */
export function defaultPlottedMetrics(scenario: ScenarioDoc): PlottedFigurePair {
  const design = publishedDesignOf(scenario);
  const failure = scenario.commands.findLast((each) =>
    ['kill', 'terminate', 'pause', 'fault'].includes(each.do),
  );
  const secondFigureId = scenario.cluster.changefeeds.length > 0 ? 'medianLagMs' : 'crossZoneBytes';
  if (design === 'ticdc' || (failure !== undefined && isCaptureFaultOrRepair(failure)))
    return ['worstLagMs', 'writeP50Ms'];
  if (design !== null) return TRADE_OFF_DIALS[PUBLISHED_DESIGNS[design].stories[0]].figures;
  if (hasReadWorkloads(scenario)) return ['readP50Ms', 'readP99Ms'];
  return [failure === undefined ? 'writeP50Ms' : 'withoutServiceMs', secondFigureId];
}

/** Returns the name of a trade-off chart's point as in a link, such as `own:5ms`. */
export function linkNameOfChartPoint({ line, value }: Pick<PlannedChartPoint, 'line' | 'value'>): string {
  return `${line}:${value}`;
}

export function longestRunUs({ runs }: VaryPlan): SimTime {
  return Math.max(...runs.map(({ untilUs }) => untilUs));
}
