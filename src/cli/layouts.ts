import type { Result } from '../base/result.ts';
import { fail, ok } from '../base/result.ts';
import {
  layoutJobsOfPlan,
  LAYOUT_SEEDS_MAX,
  LayoutResults,
  unknownFailureError,
} from '../headless/layouts.ts';
import type { LayoutsPlan } from '../headless/layouts.ts';
import { LAYOUT_WORKLOADS, LAYOUTS_MAX } from '../model/layouts.ts';
import type { ScenarioDoc } from '../scenario/document/document.ts';
import { settingsIgnoredByLayout } from '../scenario/layouts/ignored-settings.ts';
import { reduceToLayout } from '../scenario/layouts/layout.ts';
import {
  isPreset,
  PRESET_IDS,
  presetLayout,
  DEFAULT_PRESETS,
  DEFAULT_LAYOUTS_REQUEST,
} from '../scenario/layouts/presets.ts';
import type { LayoutsRequest } from '../scenario/layouts/presets.ts';
import { didYouMean } from '../scenario/nearest-spelling.ts';
import type { Args } from './args.ts';
import type { CliCommand } from './command.ts';
import { ProgressCounter } from './progress-counter.ts';
import { BASE_URL_FLAG, JOBS_FLAG, JSON_FLAG, PROGRESS_FLAG } from './flags.ts';
import type { Io } from './io.ts';
import { layoutsText } from './layouts-text.ts';
import { readLink } from './link.ts';
import type { CliDependencies } from './dependencies.ts';
import { readJobsFlag, readSeeds } from './seeds.ts';
import { loadScenario } from './load-scenario.ts';
import { must } from '../base/assert.ts';
import { linkBaseUrl } from '../headless/link-base.ts';

const STANDARD_SEEDS = '1..3';

export const LAYOUTS_COMMAND: CliCommand = {
  name: 'layouts',
  summary: 'Run up to four topologies against every applicable failure.',
  usage: ['[layout]…'],
  arguments: {
    '[layout]': `A preset (${PRESET_IDS.join(', ')}), a link from the page's Topologies screen, or a scenario, file or link whose cluster is used (default: ${DEFAULT_PRESETS.join(', ')}).`,
  },
  words: [0, LAYOUTS_MAX],
  flags: {
    '--load': { value: 'KIND', about: 'Write with bank transfers or raw puts: txn or raw (default: txn).' },
    '--seeds': {
      value: 'RANGE',
      about: `Run these seeds: a range or a single one (default: ${STANDARD_SEEDS}).`,
    },
    '--only': {
      value: 'ID,…',
      about: 'Run only these failures, such as city:a,pd-leader. Steady-state metrics are still reported.',
    },
    '--runs': { about: 'Print the metrics and the curve of each run as JSON, one line for each topology.' },
    '--base': BASE_URL_FLAG,
    '--jobs': JOBS_FLAG,
    '--json': JSON_FLAG,
    '--progress': PROGRESS_FLAG,
  },
  example: 'layouts three-zones standby --only city:a --seeds 1',
  run: layouts,
};

async function layouts(args: Args, io: Io, deps: CliDependencies): Promise<Result<number>> {
  const plan = await readPlan(args, io);
  if (!plan.ok) return plan;
  const jobs = readJobsFlag(args.value('--jobs'), deps.cpus);
  if (!jobs.ok) return jobs;
  const results = await runLayouts(
    plan.value,
    jobs.value,
    deps,
    (all) => new ProgressCounter(io, io.errIsTerminal || args.has('--progress'), all, 'runs'),
  );
  if (!results.ok) return results;
  const report = await results.value.report(linkBaseUrl(args.value('--base')));
  const runs = () =>
    plan.value.layouts.map((layout) => JSON.stringify(results.value.runsOf(layout))).join('\n');
  const text = () => (args.has('--runs') ? runs() : layoutsText(plan.value, results.value));
  await io.out(`${args.has('--json') ? JSON.stringify(report) : text()}\n`);
  return ok(report.ok ? 0 : 1);
}

async function runLayouts(
  plan: LayoutsPlan,
  threads: number,
  deps: CliDependencies,
  counterOf: (all: number) => ProgressCounter,
): Promise<Result<LayoutResults>> {
  const jobs = layoutJobsOfPlan(plan);
  const results = new LayoutResults(plan);
  const counter = counterOf(jobs.length);
  const tally = { done: 0, violated: 0, added: ok(null) as Result<null> };
  await deps.runTasks(
    jobs.map((job) => ({ kind: 'layout', job }) as const),
    threads,
    (answer) => {
      tally.added = results.add(must(jobs[tally.done++], 'the job of an answer'), answer);
      tally.violated += Number(answer.ok && answer.value.run.violated.length > 0);
      counter.show(tally.done, tally.violated);
      return tally.added.ok;
    },
  );
  counter.clear();
  return tally.added.ok ? ok(results) : tally.added;
}

async function readPlan(args: Args, io: Io): Promise<Result<LayoutsPlan>> {
  if (args.has('--json') && args.has('--runs')) return fail('expected --json or --runs, not both');
  const request = await readRequest(args, io);
  if (!request.ok) return request;
  const load = LAYOUT_WORKLOADS.find((each) => each === (args.value('--load') ?? request.value.load));
  if (load === undefined)
    return fail(`--load: expected txn or raw, got ${JSON.stringify(args.value('--load'))}`);
  const range = readSeeds(args.value('--seeds') ?? STANDARD_SEEDS);
  if (!range.ok) return range;
  const count = range.value.to - range.value.from + 1;
  if (count > LAYOUT_SEEDS_MAX)
    return fail(`--seeds: expected at most ${LAYOUT_SEEDS_MAX} seeds, got ${count}`);
  const layoutScenarios: ScenarioDoc[] = [];
  const dropped: string[][] = [];
  for (const choice of request.value.of) {
    const scenario = typeof choice === 'string' ? presetLayout(choice) : choice;
    const layout = reduceToLayout(scenario);
    if (!layout.ok) return fail(`${scenario.id} cannot be run: ${layout.error}`);
    layoutScenarios.push(layout.value);
    dropped.push(settingsIgnoredByLayout(scenario, layout.value));
  }
  const seeds = Array.from({ length: count }, (_, i) => range.value.from + i);
  const plan = {
    layouts: layoutScenarios,
    dropped,
    load,
    seeds,
    only:
      args
        .value('--only')
        ?.split(',')
        .map((id) => id.trim()) ?? null,
  };
  const problem = unknownFailureError(plan);
  return problem === null ? ok(plan) : fail(`--only: ${problem}`);
}

/** Reads which layouts to run from the arguments. A link to the page's Layouts screen supplies all of its layouts, and its load. */
async function readRequest(args: Args, io: Io): Promise<Result<LayoutsRequest>> {
  if (args.positional.length === 0) return ok(DEFAULT_LAYOUTS_REQUEST);
  let { load } = DEFAULT_LAYOUTS_REQUEST;
  const layoutSources: LayoutsRequest['of'][number][] = [];
  for (const argument of args.positional) {
    const link = await readLink(argument, io, 'layouts');
    if (!link.ok) return link;
    if (link.value?.address.kind === 'layouts') {
      layoutSources.push(...link.value.address.request.of);
      load = link.value.address.request.load;
      continue;
    }
    const scenario = await readDocument(argument, args, io);
    if (!scenario.ok) return scenario;
    layoutSources.push(scenario.value);
  }
  return layoutSources.length > LAYOUTS_MAX
    ? fail(`expected at most ${LAYOUTS_MAX} topologies, got ${layoutSources.length}`)
    : ok({ of: layoutSources, load });
}

async function readDocument(word: string, args: Args, io: Io): Promise<Result<ScenarioDoc>> {
  if (isPreset(word)) return ok(presetLayout(word));
  const source = await loadScenario(word, args, io);
  if (!source.ok && source.error.startsWith('no scenario'))
    return fail(
      `no preset, scenario, file or link ${JSON.stringify(word)}${didYouMean(word, PRESET_IDS) || `; the presets are ${PRESET_IDS.join(', ')}`}`,
    );
  return source.ok ? ok(source.value.scenario) : source;
}
