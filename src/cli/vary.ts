import { must } from '../base/assert.ts';
import { fail, ok, type Result } from '../base/result.ts';
import { escapeControlChars } from '../base/text.ts';
import { checkedVaryPlan, varyReportInEnglish } from '../headless/vary.ts';
import {
  flatCurveReasonOf,
  unplottedLowerBoundFigures,
  isFigureLowerBound,
  PLOTTED_FIGURE_IDS,
  type PlottedFigureId,
  type PointResults,
} from '../model/trade-off.ts';
import { flatCurveWords, tradeOffRemarkWords } from '../model/words/trade-off.ts';
import { formatSeconds } from '../scenario/actions/index.ts';
import { timersInUseOf } from '../scenario/document/timers.ts';
import { publishedDesignOf } from '../scenario/library/design-of.ts';
import type { PublishedDesignId } from '../scenario/library/designs.ts';
import { TRADE_OFF_DIAL_IDS, ETCD_PAUSE_US, type TradeOffDialId } from '../scenario/trade-off/dials.ts';
import { notesOnTradeOff } from '../scenario/trade-off/notes.ts';
import type { VaryPlan } from '../scenario/trade-off/plan.ts';
import { varyCsv, type VaryPoint, type VaryReport } from '../scenario/trade-off/report.ts';
import { parseVary } from '../scenario/trade-off/request.ts';
import type { Args } from './args.ts';
import { EXIT_FAILED, EXIT_OK, type CliCommand } from './command.ts';
import { ProgressCounter } from './progress-counter.ts';
import { BASE_URL_FLAG, JOBS_FLAG, JSON_FLAG, PROGRESS_FLAG } from './flags.ts';
import type { Io } from './io.ts';
import type { CliDependencies } from './dependencies.ts';
import { readJobsFlag } from './seeds.ts';
import { loadScenario, ONE_SCENARIO_USAGE, SCENARIO_FLAGS } from './load-scenario.ts';
import { formatTable } from './table.ts';

export const VARY_COMMAND: CliCommand = {
  name: 'vary',
  summary: 'Run a scenario once for each value of a setting, and compare it with a baseline.',
  details: `Each point is a whole run on one seed. Without --over it runs the scenario's preset trade-off; ${TRADE_OFF_DIAL_IDS.join(', ')} have one. It exits with 1 if a point violates a check, or none was checked.`,
  ...ONE_SCENARIO_USAGE,
  usage: ['<scenario> [--over PATH=V1,V2,…] [--against FLAGS]'],
  flags: {
    ...SCENARIO_FLAGS,
    '--over': {
      value: 'PATH=V1,V2,…',
      repeats: true,
      about:
        'Give a field, named as for --set, 2 to 12 values. Additional lists vary in step with the first, or set a single value for all runs.',
    },
    '--against': {
      value: 'FLAGS',
      about:
        "The alternative, written like --b of compare (default: the design's baseline, else the run without one added action: the varied one, or the last).",
    },
    '--figures': { value: 'A,B', about: `Show two of ${PLOTTED_FIGURE_IDS.join(', ')}.` },
    '--json': JSON_FLAG,
    '--csv': { about: 'Print all metrics as CSV.' },
    '--jobs': JOBS_FLAG,
    '--base': BASE_URL_FLAG,
    '--strict': { about: 'Exit with 1 if any point is not ok.' },
    '--progress': PROGRESS_FLAG,
  },
  example: 'vary fr-vs-leader --until 2s --over workload.valueBytes=100,1000',
  run: vary,
};

async function vary(args: Args, io: Io, deps: CliDependencies): Promise<Result<number>> {
  if (args.has('--json') && args.has('--csv')) return fail('expected --json or --csv, not both');
  const plan = await readPlan(args, io);
  if (!plan.ok) return plan;
  const jobs = readJobsFlag(args.value('--jobs'), deps.cpus);
  if (!jobs.ok) return jobs;

  const { runs, warnings } = plan.value;
  for (const { is, about } of warnings)
    io.err(`warning: ${escapeControlChars(tradeOffRemarkWords[is](about))}\n`);
  const answers: PointResults[] = [];
  const counter = new ProgressCounter(io, io.errIsTerminal || args.has('--progress'), runs.length, 'runs');
  await deps.runTasks(
    runs.map((scenario) => ({ kind: 'point', scenario }) as const),
    jobs.value,
    (answer) => {
      answers.push(answer);
      counter.show(answers.length, answers.filter(([first]) => first?.status !== 'ok').length);
      return true;
    },
  );
  counter.clear();

  const report = await varyReportInEnglish(plan.value, answers, args.value('--base'));
  if (args.has('--csv')) await io.out(varyCsv(report));
  else await io.out(`${args.has('--json') ? JSON.stringify(report) : text(plan.value, report)}\n`);
  const isFailure = ({ status }: VaryPoint) =>
    status === 'broken' || (args.has('--strict') && status !== 'ok');
  return ok(
    report.points.some(isFailure) || report.points.every(({ status }) => status === 'unjudged')
      ? EXIT_FAILED
      : EXIT_OK,
  );
}

/** Parses the arguments of `vary`. A link to the page's Trade-off chart supplies the defaults of the flags. */
async function readPlan(args: Args, io: Io): Promise<Result<VaryPlan>> {
  const source = await loadScenario(args.positional[0] ?? '', args, io);
  if (!source.ok) return source;
  const { scenario, viewpoint } = source.value;
  const linkedRequest = parseVary(viewpoint.vary ?? '');
  if (!linkedRequest.ok) return fail(`link: vary: ${linkedRequest.error}`);
  return checkedVaryPlan(scenario, viewpoint.clicks ?? [], {
    over: args.has('--over') ? args.all('--over') : linkedRequest.value.over,
    against: args.value('--against') ?? linkedRequest.value.against,
    figures: args.value('--figures') ?? linkedRequest.value.figures,
    until: args.has('--until') ? scenario.untilUs : linkedRequest.value.until,
  });
}

const BASELINES: Readonly<Record<PublishedDesignId, string>> = {
  'rawkv-cdc': 'no CDC',
  ticdc: 'no capture crashes',
  undo: 'the other recovery method (undo or redo log)',
  'partial-checkpoints': 'the other kind of checkpoint',
  'follower-replication': 'the other replication mode',
};

function baselineText({ against, request, dial, runs }: VaryPlan): string | undefined {
  const design = publishedDesignOf(runs[0] ?? null);
  const ofDials: Partial<Record<TradeOffDialId, string>> = {
    'ycsb-a': 'each write requests a timestamp from PD',
    'capture-joins': `no capture crashes, but etcd pauses for ${formatSeconds(ETCD_PAUSE_US)}`,
  };
  switch (against) {
    case 'flags':
      return request.against;
    case 'dial':
      return dial === null ? undefined : ofDials[dial];
    case 'design':
      return design === null ? undefined : BASELINES[design];
    case 'scopes':
      return 'the cluster with a global checkpoint';
    case 'clicks':
      return 'without the varied or last added action';
    case null:
      return undefined;
  }
}

const formatAmount = (value: number) => value.toFixed(value < 100 && !Number.isInteger(value) ? 2 : 0);

function flatLines({ figures }: VaryPlan, points: readonly VaryPoint[]): string[] {
  const ownLinePoints = points.filter(({ line }) => line === 'own');
  const flat = flatCurveReasonOf(ownLinePoints, figures);
  if (flat === null) return [];
  const words =
    'id' in flat
      ? flatCurveWords[flat.is](flat.id, formatAmount(flat.least), formatAmount(flat.most))
      : flatCurveWords[flat.is];
  return [ownLinePoints.length < points.length ? `line own: ${words}` : words];
}

function text(plan: VaryPlan, { points }: VaryReport): string {
  const first = must(plan.runs[0], 'a run');
  const baseline = points.some(({ line }) => line === 'baseline') ? baselineText(plan) : undefined;
  const formatCell = ({ figures, status }: VaryPoint, id: PlottedFigureId) => {
    const value = figures[id];
    return value === null ? '—' : `${isFigureLowerBound(id, status) ? '≥ ' : ''}${formatAmount(value)}`;
  };
  const notes = notesOnTradeOff(plan);
  const extraFigureIds =
    plan.request.figures === undefined
      ? points.flatMap((point) => unplottedLowerBoundFigures(point, plan.figures))
      : [];
  const columns = [...plan.figures, ...new Set(extraFigureIds)];
  const rows = points.map((point) => [
    escapeControlChars(point.value),
    point.line,
    ...columns.map((id) => formatCell(point, id)),
    point.status,
    point.why ?? '',
  ]);
  return [
    `${plan.scenario}, seed ${first.seed}, timeouts: ${timersInUseOf(first).timers === 'real' ? 'production' : 'shortened'}`,
    `value: ${plan.dial === 'fr-vs-leader' ? 'replicas in each zone' : plan.over.join(', with ')}`,
    ...(baseline === undefined ? [] : [`baseline: ${baseline}`]),
    '',
    formatTable(
      [['value', 'line', ...columns, 'status'], ...rows],
      columns.map((_, i) => i + 2),
    ),
    '',
    'each point is one run on one seed',
    ...(notes.some(({ is }) => is === 'ignored') ? [] : flatLines(plan, points)),
    ...notes.map(({ is, about }) => tradeOffRemarkWords[is](about)),
  ].join('\n');
}
