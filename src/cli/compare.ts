import type { Result } from '../base/result.ts';
import { fail, ok } from '../base/result.ts';
import type { ComparedRun } from '../engine/index.ts';
import type { CompareReport, ComparedVariant } from '../model/figures.ts';
import { compareReport } from '../model/figures.ts';
import { hasRunPassed } from '../model/outcome.ts';
import type { Report } from '../model/report.ts';
import { timersText } from '../model/timers.ts';
import { endsTooSoonAfterDivergence } from '../scenario/document/divergence.ts';
import type { ScenarioDoc } from '../scenario/document/document.ts';
import { splitWords, withRoomForEachOther } from '../scenario/document/variant.ts';
import type { Args, FlagsByName } from './args.ts';
import { readArgs } from './args.ts';
import { EXIT_FAILED, EXIT_OK } from './command.ts';
import type { CliCommand } from './command.ts';
import { JSON_FLAG, PROGRESS_FLAG, STRICT_FLAG } from './flags.ts';
import { runScenario } from './run-scenario.ts';
import type { Io } from './io.ts';
import { comparisonVerdictText, resultLine } from './outcome-text.ts';
import { mainComparisonFigures } from './main-figures.ts';
import type { CliDependencies } from './dependencies.ts';
import { loadScenario, ONE_SCENARIO_USAGE, SCENARIO_FLAGS } from './load-scenario.ts';
import { formatTable } from './table.ts';
import type { FigureValues } from '../model/figure-table.ts';

export const COMPARE_COMMAND: CliCommand = {
  name: 'compare',
  summary: 'Run two variants of a scenario and report the differences that exceed noise.',
  details:
    'Both have the same seed and length, so they see the same arrivals. Flags outside --a and --b apply to both. A difference counts only if it appears in three pairs of runs with different random draws.',
  ...ONE_SCENARIO_USAGE,
  usage: ['<scenario> --a FLAGS --b FLAGS'],
  flags: {
    ...SCENARIO_FLAGS,
    '--a': {
      value: 'FLAGS',
      about:
        "The first variant: any of --set, --off, --on and --do in one quoted argument, such as '--off R-SORT'. An empty argument changes nothing.",
    },
    '--b': { value: 'FLAGS', about: 'The second variant, written like the first.' },
    '--all': { about: 'Print every metric of both reports, not only the main ones.' },
    '--json': JSON_FLAG,
    '--strict': STRICT_FLAG,
    '--progress': PROGRESS_FLAG,
  },
  example: "compare ycsb-a --until 2s --a '' --b '--set workload.threads=8'",
  run: compare,
};

/** The flags that a variant may have. `--seed` and `--until` are not among them, so that both variants see the same requests arrive. */
const VARIANT_FLAGS: FlagsByName = {
  '--set': SCENARIO_FLAGS['--set'],
  '--off': SCENARIO_FLAGS['--off'],
  '--on': SCENARIO_FLAGS['--on'],
  '--do': SCENARIO_FLAGS['--do'],
};

/** Runs two variants of one scenario and seed, and prints the verdict and their reports' metrics side by side. */
async function compare(args: Args, io: Io, deps: CliDependencies): Promise<Result<number>> {
  const ofA = await loadVariant('a', args, io);
  if (!ofA.ok) return ofA;
  const ofB = await loadVariant('b', args, io);
  if (!ofB.ok) return ofB;
  const sides: (ComparedVariant & { readonly run: ComparedRun })[] = [];
  for (const [i, scenario] of withRoomForEachOther(ofA.value, ofB.value).entries()) {
    const flag = i === 0 ? '--a' : '--b';
    const report = await runScenario(scenario, deps, io, {
      progress: io.errIsTerminal || args.has('--progress'),
    });
    if (!report.ok) return fail(`${flag}: ${report.error}`);
    const judged = { ...report.value, ok: hasRunPassed(report.value.outcome, args.has('--strict')) };
    sides.push({ flags: args.value(flag) ?? '', report: judged, run: { ...judged, scenario } });
  }
  const [a, b] = sides;
  if (a === undefined || b === undefined) return fail('compare: two variants are needed');
  const measuredFigures: FigureValues[] = [];
  const effects = deps.effectsBetween(a.run, b.run, (figures) => measuredFigures.push(...figures));
  if (!effects.ok) return effects;
  const report = compareReport(a, b, effects.value);
  const isTooSoon = endsTooSoonAfterDivergence(a.run.scenario, b.run.scenario, b.report.outcome);
  await io.out(
    args.has('--json')
      ? `${JSON.stringify(report)}\n`
      : text(report, isTooSoon, args.has('--all'), measuredFigures),
  );
  return ok(a.report.ok && b.report.ok ? EXIT_OK : EXIT_FAILED);
}

async function loadVariant(side: 'a' | 'b', args: Args, io: Io): Promise<Result<ScenarioDoc>> {
  const flags = args.value(`--${side}`);
  if (flags === null) return fail(`compare: --${side} is missing; expected flags such as '--off R-SORT'`);
  const variant = variantArgs(args, flags);
  if (!variant.ok) return fail(`--${side} ${JSON.stringify(flags)}: ${variant.error}`);
  const source = await loadScenario(args.positional[0] ?? '', variant.value, io);
  return source.ok ? ok(source.value.scenario) : fail(`--${side}: ${source.error}`);
}

/** Returns the arguments for one variant: the shared flags, followed by the variant's own. */
function variantArgs(args: Args, flags: string): Result<Args> {
  const words = splitWords(flags);
  if (!words.ok) return words;
  const own = readArgs(words.value, VARIANT_FLAGS);
  if (!own.ok) return own;
  if (own.value.positional.length > 0)
    return fail(`expected flags, got ${JSON.stringify(own.value.positional[0])}`);
  return ok({
    positional: args.positional,
    has: (flag) => args.has(flag),
    value: (flag) => args.value(flag),
    all: (flag) => [...args.all(flag), ...own.value.all(flag)],
  });
}

function text(
  { a, b, effects, figures }: CompareReport,
  isTooSoon: boolean,
  showsAll: boolean,
  measured: readonly FigureValues[],
): string {
  const verdict = comparisonVerdictText(effects, a.report.outcome, b.report.outcome, isTooSoon);
  const headings = [
    `${a.report.scenario}, seed ${a.report.seed}, timeouts: ${timersOfBoth(a.report, b.report)}`,
    `a: ${a.flags === '' ? 'unchanged' : a.flags}${violations(a.report)}`,
    `b: ${b.flags === '' ? 'unchanged' : b.flags}${violations(b.report)}`,
  ];
  const rows = (showsAll ? figures : mainComparisonFigures(figures, measured)).map(
    ({ name, a: x, b: y, ratio }) => [name, number(x), number(y), ratio === null ? '—' : ratio.toFixed(3)],
  );
  const results = [`a: ${resultLine(a.report.outcome)}`, `b: ${resultLine(b.report.outcome)}`];
  const parts = [
    verdict,
    headings.join('\n'),
    formatTable([['figure', 'a', 'b', 'b / a'], ...rows], [1, 2, 3]),
    results.join('\n'),
  ];
  return `${parts.join('\n\n')}\n`;
}

function timersOfBoth(a: Report, b: Report): string {
  const [ofA, ofB] = [timersText(a.timers), timersText(b.timers)];
  return ofA === ofB ? ofA : `${ofA} in a, ${ofB} in b`;
}

function violations({ outcome }: Report): string {
  const violatedChecks = outcome.safety.violated;
  return violatedChecks.length === 0 ? '' : `  (violates ${violatedChecks.join(', ')})`;
}

function number(value: number | null): string {
  if (value === null) return '—';
  if (Number.isInteger(value)) return String(value);
  // Small values get nine decimals, because a short run's reads cost a small fraction of a cent.
  return value.toFixed(Math.abs(value) < 0.001 ? 9 : 3);
}
