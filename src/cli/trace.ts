import type { Result } from '../base/result.ts';
import { fail, ok } from '../base/result.ts';
import { hasBrokenGuarantee } from '../model/outcome.ts';
import { formatTimeToMs } from '../model/time.ts';
import type { TraceRecord } from '../model/trace.ts';
import { didYouMean } from '../scenario/nearest-spelling.ts';
import type { ScenarioDoc } from '../scenario/document/document.ts';
import { TRACE_KINDS } from '../scenario/document/trace-kinds.ts';
import type { Args } from './args.ts';
import type { CliCommand } from './command.ts';
import { CHECKS_FLAG } from './flags.ts';
import type { RunScenarioOptions } from './run-scenario.ts';
import { runScenario } from './run-scenario.ts';
import type { Io } from './io.ts';
import { readChecksFlag } from './checks-flag.ts';
import type { CliDependencies } from './dependencies.ts';
import {
  traceRecordJson,
  formatPerfettoTrace,
  recordForExport,
  formatShivizLog,
  SHIVIZ_REGEX,
} from '../engine/export/index.ts';
import type { LoadedScenario } from './load-scenario.ts';
import { loadScenarioWithNemesis, ONE_RUN_FLAGS, ONE_SCENARIO_USAGE } from './load-scenario.ts';

/** How many characters of output are buffered before they are written: enough to be fast, and few enough to use little memory. */
const CHUNK_CHARS = 65_536;
const CHUNK_LINES = 500;

/** The values of `trace --format`. `text` and `jsonl` are written during the run; the others need the whole run first. */
const FORMATS = ['text', 'jsonl', 'perfetto', 'shiviz', 'jepsen'];

export const TRACE_COMMAND: CliCommand = {
  name: 'trace',
  summary: 'Run a scenario to its end and print what happened.',
  ...ONE_SCENARIO_USAGE,
  flags: {
    ...ONE_RUN_FLAGS,
    '--kinds': {
      value: 'KIND,…',
      about: 'Print only these kinds of event, such as raft.*,client.acked. Not with --format jepsen.',
    },
    '--checks': { ...CHECKS_FLAG, about: `${CHECKS_FLAG.about} Not with --format perfetto or shiviz.` },
    '--format': {
      value: 'FORMAT',
      about:
        "Print text (the default), jsonl, perfetto, shiviz or jepsen. perfetto and shiviz are files for those tools; jepsen is the clients' history for Porcupine, Knossos and Elle.",
    },
    '--progress': { about: 'Show progress on stderr, except with --format perfetto or shiviz.' },
  },
  example: "trace first-light --until 5s --kinds 'raft.*,client.acked'",
  run: traceCommand,
};

/** Prints the trace in the format of `--format`. Nothing else goes to standard output, so that other programs can read it. */
async function traceCommand(args: Args, io: Io, deps: CliDependencies): Promise<Result<number>> {
  const format = args.value('--format') ?? 'text';
  if (!FORMATS.includes(format))
    return fail(`--format: expected ${FORMATS.join(', ')}, got ${JSON.stringify(format)}`);
  if (format === 'jepsen' && args.has('--kinds'))
    return fail('--kinds: cannot be combined with --format jepsen');
  const kinds = readKinds(args.value('--kinds'));
  if (!kinds.ok) return kinds;
  const checks = readChecksFlag(args.value('--checks'), deps.checks);
  if (!checks.ok) return checks;
  const source = await loadScenarioWithNemesis(args, io, { checks: checks.value, breaksRule: true });
  if (!source.ok) return source;
  const unseenKinds = new Set([...(kinds.value ?? [])].filter((kind) => !TRACE_KINDS.includes(kind)));
  if (format === 'perfetto' || format === 'shiviz') {
    for (const kind of unseenKinds) return noSuchKind(kind);
    if (checks.value !== undefined) return fail(`--checks: cannot be combined with --format ${format}`);
    return picture(format, source.value, kinds.value, io);
  }
  const runOptions = {
    progress: args.has('--progress'),
    checks: checks.value,
    allowsRefusals: source.value.allowsRefusals,
  };
  if (format === 'jepsen') return clientHistory(source.value.scenario, runOptions, io, deps);
  let pendingLines: string[] = [];
  let pendingChars = 0;
  const flush = async () => {
    if (pendingLines.length === 0) return;
    const text = pendingLines.join('');
    pendingLines = [];
    pendingChars = 0;
    await io.out(text);
  };
  const report = await runScenario(source.value.scenario, deps, io, {
    ...runOptions,
    onRecord: (each) => {
      if (kinds.value !== null && !kinds.value.has(each.event.kind)) return;
      unseenKinds.delete(each.event.kind);
      const line = format === 'jsonl' ? `${traceRecordJson(each)}\n` : textLine(each, deps);
      pendingLines.push(line);
      pendingChars += line.length;
    },
    afterSlice: async () => {
      if (pendingChars >= CHUNK_CHARS) await flush();
      return !io.outIsClosed();
    },
  });
  await flush();
  if (report.ok && !io.outIsClosed()) for (const kind of unseenKinds) return noSuchKind(kind);
  return report.ok ? ok(hasBrokenGuarantee(report.value.outcome) ? 1 : 0) : report;
}

const CUT_SHORT = {
  violation:
    'the run stopped at its first violation, which no client may have seen yet; to continue past it, select only checks that pass, such as --checks election-safety',
  memory: 'the run reached its memory budget',
};

async function clientHistory(
  scenario: ScenarioDoc,
  how: RunScenarioOptions,
  io: Io,
  deps: CliDependencies,
): Promise<Result<number>> {
  let lines = (): readonly string[] => [];
  const report = await runScenario(scenario, deps, io, {
    ...how,
    atStart: (engine) => {
      const history = engine.clientHistory();
      engine.observe({ onRecord: (each) => history.observe(each) });
      lines = () => history.lines();
    },
  });
  if (!report.ok) return report;
  await writeLines(lines(), io);
  const { stoppedBy, simMs } = report.value;
  if (stoppedBy !== null)
    io.err(`the history is truncated at ${formatTimeToMs(simMs * 1_000)}: ${CUT_SHORT[stoppedBy]}\n`);
  return ok(hasBrokenGuarantee(report.value.outcome) ? 1 : 0);
}

async function writeLines(lines: readonly string[], io: Io): Promise<void> {
  for (let i = 0; i < lines.length; i += CHUNK_LINES)
    await io.out(`${lines.slice(i, i + CHUNK_LINES).join('\n')}\n`);
}

async function picture(
  format: 'perfetto' | 'shiviz',
  { scenario }: LoadedScenario,
  kinds: ReadonlySet<string> | null,
  io: Io,
): Promise<Result<number>> {
  const recording = recordForExport(scenario);
  if (!recording.ok) return recording;
  const lines =
    format === 'perfetto'
      ? formatPerfettoTrace(recording.value, kinds)
      : formatShivizLog(recording.value, kinds);
  await writeLines(lines, io);
  if (format === 'shiviz') io.err(`parse it with: ${SHIVIZ_REGEX}\n`);
  return ok(recording.value.ok ? 0 : 1);
}

function textLine(each: TraceRecord, deps: CliDependencies): string {
  return `${formatTimeToMs(each.at).padStart(12)}  ${(each.by === '' ? '·' : each.by).padEnd(12)}  ${deps.describe(each)}\n`;
}

/** Parses `--kinds raft.*,client.acked` into a set of event kinds; null means all kinds. */
function readKinds(text: string | null): Result<ReadonlySet<string> | null> {
  if (text === null) return ok(null);
  const kinds = new Set<string>();
  for (const pattern of text.split(',').map((part) => part.trim())) {
    const matchedKinds = TRACE_KINDS.filter((kind) =>
      pattern.endsWith('*') ? kind.startsWith(pattern.slice(0, -1)) : kind === pattern,
    );
    // An event that is being tried out is not listed yet, so a name of its form is refused only if it never comes.
    const mayBeNew = /^[a-z]+\.[a-z-]+$/.test(pattern) && didYouMean(pattern, TRACE_KINDS) === '';
    if (matchedKinds.length === 0 && !mayBeNew) return noSuchKind(pattern);
    for (const kind of matchedKinds.length === 0 ? [pattern] : matchedKinds) kinds.add(kind);
  }
  return ok(kinds);
}

function noSuchKind(pattern: string): Result<never> {
  return fail(`--kinds: no trace event ${JSON.stringify(pattern)}${didYouMean(pattern, TRACE_KINDS)}`);
}
