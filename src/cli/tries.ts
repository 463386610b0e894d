import { fail, ok, type Result } from '../base/result.ts';
import { escapeControlChars } from '../base/text.ts';
import { triesComparison, type ComparedTries } from '../headless/tries.ts';
import { formatTimeToMs, US_PER_MS, type SimTime } from '../model/time.ts';
import { describeOrigin, triesWordsEn } from '../model/words/tries.ts';
import { formatTimedCommand } from '../scenario/actions/index.ts';
import { parseTryTexts } from '../scenario/actions/parse-try.ts';
import { runbookOf, runbookText } from '../scenario/actions/runbook.ts';
import { NO_CLICKS } from '../scenario/document/authorship.ts';
import type { ScenarioDoc } from '../scenario/document/document.ts';
import { openTriesOf, type OpenTries } from '../scenario/document/kept-tries.ts';
import { timersInUseOf } from '../scenario/document/timers.ts';
import { withoutFlag, type Args } from './args.ts';
import { EXIT_FAILED, EXIT_OK, type CliCommand } from './command.ts';
import type { CliDependencies } from './dependencies.ts';
import { BASE_URL_FLAG, JOBS_FLAG, JSON_FLAG } from './flags.ts';
import type { Io } from './io.ts';
import {
  loadScenario,
  ONE_SCENARIO_USAGE,
  readTimeFlag,
  SCENARIO_FLAGS,
  type LoadedScenario,
} from './load-scenario.ts';
import { RUN_HEAP_SHARE } from './memory.ts';
import { playOnThreads } from './parallel-search.ts';
import { readJobsFlag } from './seeds.ts';
import { formatTable } from './table.ts';
import { printWriteUp, readWriteUpFlag } from './write-up.ts';

export const TRIES_COMMAND: CliCommand = {
  name: 'tries',
  summary: 'Simulate several mitigations from the same point in time, and rank them against doing nothing.',
  details:
    "Without --try, it searches the likely mitigations. The scenario's own later fixes are omitted; commands given with --do run under every mitigation. A link with mitigations supplies the flags' defaults. Exits with 1 if any run violates a check, including doing nothing, or if the memory budget stops one.",
  ...ONE_SCENARIO_USAGE,
  usage: ['<scenario> --at TIME [--try ACTION]…'],
  flags: {
    ...SCENARIO_FLAGS,
    '--at': { value: 'TIME', about: 'The time at which the mitigations are applied.' },
    '--try': {
      value: 'ACTION',
      repeats: true,
      about:
        "One mitigation, such as 'evictLeader store=3'. Semicolons separate several commands, and at= delays one.",
    },
    '--all': { about: 'Search all available operator actions, not only the likely mitigations.' },
    '--until': {
      value: 'TIME',
      about: 'Simulate each mitigation up to this time (default: long enough to confirm a recovery).',
    },
    '--write-up': {
      value: 'FORMAT',
      about:
        'Print an incident report instead, as html or markdown. It describes the scenario with its own fixes, and lists the mitigations as alternatives.',
    },
    '--jobs': JOBS_FLAG,
    '--json': JSON_FLAG,
    '--base': BASE_URL_FLAG,
  },
  example: 'tries a-store-dies --at 4.5s',
  run: tries,
};

async function tries(args: Args, io: Io, deps: CliDependencies): Promise<Result<number>> {
  const format = readWriteUpFlag(args, ['--json']);
  if (!format.ok) return format;
  const source = await loadScenario(args.positional[0] ?? '', withoutFlag(args, '--until'), io);
  if (!source.ok) return source;
  const { scenario: document } = source.value;
  const [givenAt, givenUntil] = [readTimeFlag('--at', args, 0), readTimeFlag('--until', args)];
  if (!givenAt.ok) return givenAt;
  if (!givenUntil.ok) return givenUntil;
  const compared = await compare(source.value, { at: givenAt.value, until: givenUntil.value }, args, deps);
  if (!compared.ok) return compared;
  const { report, alternatives, toggled } = compared.value;
  const exitCode = report.ok ? EXIT_OK : EXIT_FAILED;
  if (format.value === null) {
    await io.out(`${args.has('--json') ? JSON.stringify(report) : asText(document, compared.value)}\n`);
    return ok(exitCode);
  }
  const until = givenUntil.value ?? Math.max(document.untilUs, Math.round(report.untilMs * US_PER_MS));
  const plan = { format: format.value, until, toggled, alternatives };
  const printed = await printWriteUp(source.value, plan, args, io, deps);
  return printed.ok ? ok(exitCode) : printed;
}

/** Compares the mitigations of the flags, and those of the scenario's link unless a time is `given` for them. */
async function compare(
  source: LoadedScenario,
  given: Record<'at' | 'until', SimTime | null>,
  args: Args,
  deps: CliDependencies,
): Promise<Result<ComparedTries>> {
  const { scenario, allowsRefusals, viewpoint } = source;
  const linked = given.at === null ? triesOfLink(source) : null;
  const at = given.at ?? linked?.tries.at;
  if (at === undefined)
    return fail('tries: --at is missing; expected the time of the mitigations, such as --at 5s');
  const typed = parseTryTexts(args.all('--try'), at);
  if (!typed.ok) return fail(`--${typed.error}`);
  const jobs = readJobsFlag(args.value('--jobs'), deps.cpus);
  if (!jobs.ok) return jobs;
  const memoryBytes = RUN_HEAP_SHARE * deps.heapBytes;
  const plan = {
    ...(linked === null ? { scenario, authorship: { ...NO_CLICKS, ...viewpoint } } : asSaved(linked)),
    at,
    tries: [...(linked?.all ?? []), ...typed.value],
    all: args.has('--all'),
    base: args.value('--base'),
    until: given.until ?? linked?.tries.until ?? null,
    allowsRefusals,
    memoryBytes,
  };
  return triesComparison(plan, playOnThreads(deps.startThread, jobs.value, memoryBytes));
}

function triesOfLink({ scenario: document, viewpoint }: LoadedScenario): OpenTries | null {
  return viewpoint.tries ? openTriesOf({ document, ...NO_CLICKS, ...viewpoint }, viewpoint.tries) : null;
}

/** Returns the incident of a link's comparison. Its sender has set it up, so no command is left out. */
function asSaved({ request: { scenario, toggled } }: OpenTries) {
  return { scenario, toggled };
}

function asText(document: ScenarioDoc, { report, columns, rows, alternatives }: ComparedTries): string {
  if (report.tries.every(({ stoppedAtMs }) => (stoppedAtMs ?? Infinity) <= report.atMs))
    return report.verdict;
  const { commands, rulesOff } = report.incident;
  const incident = [
    ...rulesOff.map((id) => `${id} disabled`),
    ...commands.map((action) => formatTimedCommand({ at: action.at, action })),
  ];
  const omitted = report.omitted.map((action) => formatTimedCommand({ at: action.at, action }));
  const timers = timersInUseOf(document).timers === 'real' ? 'production' : 'fast';
  const runbooks = alternatives.report.tries.flatMap(({ commands: steps, isRefused }, place) => {
    const runbook = isRefused ? null : runbookOf(steps, alternatives.scenario, triesWordsEn.runbook);
    if (runbook === null) return [];
    const heading = triesWordsEn.onRealCluster(report.tries[place]?.name ?? '');
    return escapeControlChars(`${heading}\n${runbookText(runbook, triesWordsEn.runbook)}`);
  });
  const { search } = report;
  const searched =
    search === null
      ? []
      : [
          ...triesWordsEn.searched(search),
          ...(search.untried > 0 ? [triesWordsEn.untried(search.untried)] : []),
        ];
  const hint = (report.search?.untried ?? 0) > 0 ? ['Add --all to test them.'] : [];
  const [from, to] = [report.atMs, report.untilMs].map((ms) => formatTimeToMs(ms * US_PER_MS));
  return [
    `${document.id}, seed ${document.seed}, timeouts: ${timers}, from ${from} to ${to}\n` +
      escapeControlChars(`incident: ${triesWordsEn.shortList(incident) || 'none'}`) +
      (omitted.length > 0
        ? escapeControlChars(`\nomitted from the script: ${triesWordsEn.shortList(omitted)}`)
        : ''),
    escapeControlChars(report.cause),
    formatTable(
      [columns, ...rows.map((row) => row.map(escapeControlChars))],
      [...columns.keys()].slice(1, -1),
    ),
    escapeControlChars(report.verdict),
    [describeOrigin(alternatives.report, triesWordsEn), ...searched, ...hint].join(' '),
    ...runbooks,
    triesWordsEn.modelOnly,
  ]
    .filter(Boolean)
    .join('\n\n');
}
