import { fail, ok, type Result } from '../base/result.ts';
import { escapeControlChars } from '../base/text.ts';
import { triesComparison, type ComparedTries } from '../headless/tries.ts';
import { formatTimeToMs, US_PER_MS } from '../model/time.ts';
import { triesWordsEn } from '../model/words/tries.ts';
import { formatTimedCommand } from '../scenario/actions/index.ts';
import { parseTryTexts } from '../scenario/actions/parse-try.ts';
import { runbookOf, runbookText } from '../scenario/actions/runbook.ts';
import { NO_CLICKS } from '../scenario/document/authorship.ts';
import type { ScenarioDoc } from '../scenario/document/document.ts';
import { openTriesOf, type OpenTries } from '../scenario/document/kept-tries.ts';
import { timersInUseOf } from '../scenario/document/timers.ts';
import { WRITE_UP_FORMATS, writeUpOf, type WriteUpFormat } from '../scenario/write-up/write-up.ts';
import { withoutFlag, type Args } from './args.ts';
import { EXIT_FAILED, EXIT_OK, type CliCommand } from './command.ts';
import type { CliDependencies } from './dependencies.ts';
import { BASE_URL_FLAG, JSON_FLAG } from './flags.ts';
import type { Io } from './io.ts';
import {
  loadScenario,
  ONE_SCENARIO_USAGE,
  readTimeFlag,
  SCENARIO_FLAGS,
  type LoadedScenario,
} from './load-scenario.ts';
import { RUN_HEAP_SHARE } from './memory.ts';
import { formatTable } from './table.ts';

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
      about: 'Print an incident report instead of the table, as html or markdown.',
    },
    '--json': JSON_FLAG,
    '--base': BASE_URL_FLAG,
  },
  example: 'tries a-store-dies --at 4.5s',
  run: tries,
};

async function tries(args: Args, io: Io, deps: CliDependencies): Promise<Result<number>> {
  const format = readFormat(args);
  if (!format.ok) return format;
  const source = await loadScenario(args.positional[0] ?? '', withoutFlag(args, '--until'), io);
  if (!source.ok) return source;
  const { scenario: document, allowsRefusals, viewpoint } = source.value;
  const [givenAt, givenUntil] = [readTimeFlag('--at', args, 0), readTimeFlag('--until', args)];
  if (!givenAt.ok) return givenAt;
  if (!givenUntil.ok) return givenUntil;
  const linked = givenAt.value === null ? triesOfLink(source.value) : null;
  const at = givenAt.value ?? linked?.tries.at;
  if (at === undefined)
    return fail('tries: --at is missing; expected the time of the mitigations, such as --at 5s');
  const typed = parseTryTexts(args.all('--try'), at);
  if (!typed.ok) return fail(`--${typed.error}`);
  const compared = await triesComparison({
    ...(linked === null
      ? { scenario: document, authorship: { ...NO_CLICKS, ...viewpoint } }
      : asSaved(linked)),
    at,
    tries: [...(linked?.all ?? []), ...typed.value],
    all: args.has('--all'),
    base: args.value('--base'),
    until: givenUntil.value ?? linked?.tries.until ?? null,
    allowsRefusals,
    memoryBytes: RUN_HEAP_SHARE * deps.heapBytes,
  });
  if (!compared.ok) return compared;
  const { report } = compared.value;
  await io.out(printed(format.value, document, compared.value));
  return ok(report.ok ? EXIT_OK : EXIT_FAILED);
}

type Format = WriteUpFormat | 'json' | 'text';

function readFormat(args: Args): Result<Format> {
  const wanted = args.value('--write-up');
  if (wanted === null) return ok(args.has('--json') ? 'json' : 'text');
  if (args.has('--json')) return fail('tries: expected --write-up or --json, not both');
  const format = WRITE_UP_FORMATS.find((each) => each === wanted);
  return format ? ok(format) : fail(`--write-up: expected html or markdown, got ${JSON.stringify(wanted)}`);
}

function printed(format: Format, document: ScenarioDoc, compared: ComparedTries): string {
  if (format === 'json') return `${JSON.stringify(compared.report)}\n`;
  if (format === 'text') return `${asText(document, compared)}\n`;
  return escapeControlChars(writeUpOf(compared.source, format));
}

function triesOfLink({ scenario: document, viewpoint }: LoadedScenario): OpenTries | null {
  return viewpoint.tries ? openTriesOf({ document, ...NO_CLICKS, ...viewpoint }, viewpoint.tries) : null;
}

/** Returns the incident of a link's comparison. Its sender has set it up, so no command is left out. */
function asSaved({ request: { scenario, toggled } }: OpenTries) {
  return { scenario, toggled };
}

function asText(document: ScenarioDoc, { report, columns, rows, source }: ComparedTries): string {
  if (report.tries.every(({ stoppedAtMs }) => (stoppedAtMs ?? Infinity) <= report.atMs))
    return report.verdict;
  const { commands, rulesOff } = report.incident;
  const incident = [
    ...rulesOff.map((id) => `${id} disabled`),
    ...commands.map((action) => formatTimedCommand({ at: action.at, action })),
  ];
  const omitted = report.omitted.map((action) => formatTimedCommand({ at: action.at, action }));
  const timers = timersInUseOf(document).timers === 'real' ? 'production' : 'fast';
  const runbooks = source.report.tries.flatMap(({ index, commands: steps, isRefused }) => {
    const runbook = isRefused ? null : runbookOf(steps, source.scenario, triesWordsEn.runbook);
    if (runbook === null) return [];
    const heading = triesWordsEn.onRealCluster(source.nameOfTry(index));
    return escapeControlChars(`${heading}\n${runbookText(runbook, triesWordsEn.runbook)}`);
  });
  const searched = report.search === null ? [] : triesWordsEn.searched(report.search);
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
    [...searched, ...hint].join(' '),
    ...runbooks,
    triesWordsEn.modelOnly,
  ]
    .filter(Boolean)
    .join('\n\n');
}
