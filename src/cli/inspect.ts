import { fail, ok } from '../base/result.ts';
import type { Result } from '../base/result.ts';
import { decodeText } from '../base/text.ts';
import { scenarioOfImportedCluster } from '../dump/document/index.ts';
import type { ImportedCluster } from '../dump/cluster.ts';
import type { ClusterChangePlan } from '../dump/plan/index.ts';
import { USD_PER_GB } from '../dump/questions/traffic.ts';
import { parsePastedText, TEXT_BYTES_MAX } from '../dump/read/text.ts';
import { formatInteger, formatPercent, formatMib } from '../dump/words/format.ts';
import type { InspectReport } from '../headless/inspect.ts';
import { importByZoneLabel, inspectReport, sentenceInEnglish, parsePlanOption } from '../headless/inspect.ts';
import { omitDefaults } from '../scenario/document/omit-defaults.ts';
import type { Args, Flag } from './args.ts';
import type { CliCommand } from './command.ts';
import { JSON_FLAG } from './flags.ts';
import type { Io } from './io.ts';
import { readLargeFiles, heapTooSmallMessage, type LargeFile } from './large-files.ts';
import type { CliDependencies } from './dependencies.ts';
import { formatTable, wrapText } from './table.ts';

const ZONE_LABEL_FLAG: Flag = {
  value: 'LABEL',
  about: 'Take zones from this store label (default: inferred from the labels and settings).',
};

export const INSPECT_COMMAND: CliCommand = {
  name: 'inspect',
  summary: 'Analyze output from a real cluster, or plan a change to it.',
  usage: ['<file>…'],
  arguments: { '<file>': 'Output of pd-ctl or cdc cli, log lines or await-trees; - is standard input.' },
  words: [1, 10_000],
  flags: {
    '--json': JSON_FLAG,
    '--zone-label': ZONE_LABEL_FLAG,
    '--price': {
      value: 'DOLLARS',
      about: `The price of cross-AZ traffic, in US dollars per GB (default: ${USD_PER_GB}).`,
    },
    '--plan': {
      value: 'STEPS',
      about:
        "Estimate what a change would move and how long it takes: 'remove 1 4; add 2 zone=east; replicas 5; limit 60', or 'restart 30s'.",
    },
    '--document': {
      about:
        'Instead of the report, print the imported cluster, or the dry run of the plan, as a scenario document. Zone names and keys are replaced.',
    },
    '--keep-names': { about: 'With --document: keep zone names and keys.' },
  },
  example: "inspect stores.json regions.json --plan 'remove 1 4; add 2 zone=east'",
  run: inspectCommand,
};

/** A task for `inspect`: files with a real cluster's output, and what to print about them. */
export interface InspectTask {
  readonly kind: 'inspect';
  readonly files: readonly LargeFile[];
  readonly zoneLabel: string | null;
  readonly plan: string | null;
  readonly prints:
    | { readonly as: 'text' | 'json'; readonly price: number }
    | { readonly as: 'document'; readonly keepNames: boolean };
}

/** The output of an `inspect` task. `notes` list what a generated document could not take over from the real cluster. */
export type InspectAnswer = Result<{ readonly out: string; readonly notes: readonly string[] }>;

/**
 * The most bytes of heap that a byte of input text is assumed to need. Measured by the smallest `--max-old-space-size` that works, it is
 * about 1 for a log without warnings, 2 to 3 for the JSON of pd-ctl, and 20 for a table of peers. This value leaves room for denser texts.
 */
const HEAP_PER_BYTE_MAX = 100;

/** Reads the named files as one cluster's output, and prints its report or document; `-` is standard input. */
async function inspectAndPrint(
  names: readonly string[],
  wanted: Omit<InspectTask, 'kind' | 'files'>,
  io: Io,
  deps: CliDependencies,
): Promise<Result<number>> {
  const { heapBytes } = deps;
  const files = await readLargeFiles(names, { fileBytes: TEXT_BYTES_MAX, heapBytes }, io);
  if (!files.ok) return files;
  const task: InspectTask = { kind: 'inspect', files: files.value, ...wanted };
  const bytes = files.value.reduce((sum, file) => sum + file.bytes.length, 0);
  // Running out of heap ends only the thread that does, so a text that may not fit is parsed on another thread.
  const answer =
    bytes * HEAP_PER_BYTE_MAX <= heapBytes
      ? runInspectTask(task)
      : await deps.inFreshThread(task).catch((error: unknown) => {
          if (!isOutOfMemory(error)) throw error;
          return fail(heapTooSmallMessage(names, heapBytes));
        });
  if (!answer.ok) return answer;
  for (const note of answer.value.notes) io.err(`note: ${note}\n`);
  await io.out(`${answer.value.out}\n`);
  return ok(0);
}

function isOutOfMemory(error: unknown): boolean {
  return error instanceof Error && 'code' in error && error.code === 'ERR_WORKER_OUT_OF_MEMORY';
}

export function runInspectTask({ files, zoneLabel, plan: steps, prints }: InspectTask): InspectAnswer {
  const parsedFiles = files.map(({ name, bytes }) => parsePastedText(name, decodeText(bytes)));
  const importResult = importByZoneLabel(parsedFiles, zoneLabel, '--zone-label');
  if (!importResult.ok) return importResult;
  const plan = steps === null ? null : parsePlanOption(importResult.value, steps, '--plan');
  if (plan?.ok === false) return plan;
  if (prints.as === 'document') return asDocument(importResult.value, prints.keepNames, plan?.value);
  const report = inspectReport(importResult.value, prints.price, plan?.value);
  if (!report.ok) return report;
  return ok({ out: prints.as === 'json' ? JSON.stringify(report.value) : asText(report.value), notes: [] });
}

function asDocument(imported: ImportedCluster, keepNames: boolean, plan?: ClusterChangePlan): InspectAnswer {
  const problems = imported.readings.flatMap((reading) => reading.problems);
  const scenarioResult = scenarioOfImportedCluster(imported, { keepNames, plan });
  if (scenarioResult.scenario === null) {
    const names = imported.readings.map(({ name }) => name).join(', ');
    return fail(
      problems[0] === undefined
        ? `${names}: ${sentenceInEnglish(scenarioResult.why)}`
        : sentenceInEnglish(problems[0]),
    );
  }
  const notes = [...problems, ...scenarioResult.notes].map((note) => sentenceInEnglish(note));
  return ok({ out: JSON.stringify(omitDefaults(scenarioResult.scenario), null, 2), notes });
}

/** Prints the findings in a real cluster's output. The command succeeds even if that cluster is broken. */
async function inspectCommand(args: Args, io: Io, deps: CliDependencies): Promise<Result<number>> {
  const price = args.value('--price') ?? String(USD_PER_GB);
  if (!/^\d{0,6}\.?\d{1,6}$/.test(price))
    return fail(`--price: expected dollars per GB, such as 0.02, got ${JSON.stringify(price)}`);
  if (args.has('--keep-names') && !args.has('--document')) return fail('--keep-names: needs --document');
  const prints: InspectTask['prints'] = args.has('--document')
    ? { as: 'document', keepNames: args.has('--keep-names') }
    : { as: args.has('--json') ? 'json' : 'text', price: Number(price) };
  const inspectOptions = { zoneLabel: args.value('--zone-label'), plan: args.value('--plan'), prints };
  return inspectAndPrint(args.positional, inspectOptions, io, deps);
}

function asText({ summary, problems, sections, plan }: InspectReport): string {
  const blocks = sections.map(({ title, facts }) => [
    title,
    ...facts.map(({ state, words, more, stories }) => {
      const sentences = [
        words,
        ...more,
        ...(stories.length > 0 ? [`Scenarios: ${stories.join(', ')}.`] : []),
      ];
      return `  ${state.padEnd(9)}${wrapText(sentences.join(' '), 100, 11)}`;
    }),
  ]);
  return [
    [summary, ...problems],
    ...blocks.slice(0, 1),
    plan === undefined ? [] : storeTable(plan),
    ...blocks.slice(1),
  ]
    .map((lines) => lines.filter(Boolean).join('\n'))
    .filter(Boolean)
    .join('\n\n');
}

/** Formats a table of the stores whose replicas the plan changes. */
function storeTable({ stores }: NonNullable<InspectReport['plan']>): readonly string[] {
  const formatChange = (
    before: number | null,
    after: number | null,
    format: (figure: number) => string,
  ): string => [before, after].map((figure) => (figure === null ? '?' : format(figure))).join(' → ');
  const rows = stores
    .filter(({ gets, before, after }) => gets !== 0 || before.replicas !== after.replicas)
    .map(({ id, zone, is, before, after }) => [
      `  ${id}${is === 'staying' ? '' : ` (${is})`}`,
      zone,
      formatChange(before.replicas, after.replicas, formatInteger),
      formatChange(before.mib, after.mib, formatMib),
      formatChange(before.used, after.used, formatPercent),
    ]);
  return rows.length === 0 ? [] : [formatTable([['  store', 'zone', 'replicas', 'size', 'disk'], ...rows])];
}
