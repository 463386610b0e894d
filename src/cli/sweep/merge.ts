import * as v from 'valibot';
import { must } from '../../base/assert.ts';
import type { Result } from '../../base/result.ts';
import { fail, ok } from '../../base/result.ts';
import { decodeText } from '../../base/text.ts';
import type { Args } from '../args.ts';
import type { Io } from '../io.ts';
import { readLargeFiles } from '../large-files.ts';
import type { SweepReport } from '../../headless/sweep-report.ts';
import { firstSeedOfShard, seedCount, SweepTotals, ALL_SEEDS_SHARD } from '../../headless/sweep-report.ts';
import { EXIT_FAILED, EXIT_OK } from '../command.ts';
import { failureText, summaryText, withStrictVerdict } from './text.ts';

/**
 * The largest allowed size of a shard's report file: half of what a string can hold. A failure with its commands and link takes a few
 * kilobytes.
 */
const FILE_BYTES = 256 * 1_048_576;

interface ShardReport {
  /** The report's file, with its line number if the file has several reports. */
  readonly name: string;
  readonly report: SweepReport;
}

/** `sweep merge`: prints what the whole sweep would, from the reports of its shards. */
export async function mergeShardReports(
  paths: readonly string[],
  args: Args,
  io: Io,
  heapBytes: number,
): Promise<Result<number>> {
  if (paths.length === 0) return fail('sweep merge: expected the files that `sweep --json` wrote');
  const files = await readLargeFiles(paths, { fileBytes: FILE_BYTES, heapBytes }, io);
  if (!files.ok) return files;
  const shardReports: ShardReport[] = [];
  for (const { name, bytes } of files.value) {
    const parsedReports = shardReportsIn(name === '-' ? 'standard input' : name, decodeText(bytes));
    if (!parsedReports.ok) return parsedReports;
    for (const shardReport of parsedReports.value) shardReports.push(shardReport);
  }
  const from = shardReports.reduce((lowest, { report }) => Math.min(lowest, report.coverage.from), Infinity);
  const problem = foreign(shardReports) ?? gapOrOverlap(shardReports, from);
  if (problem !== null) return fail(`sweep merge: ${problem}`);
  const totals = new SweepTotals();
  for (const { report } of shardReports) totals.add(report);
  const { report: first } = must(shardReports[0], 'a report');
  const coverage = {
    ...first.coverage,
    from,
    shard: ALL_SEEDS_SHARD,
    empty: false,
    complete: true,
    next: null,
  };
  const report = withStrictVerdict(totals.report({ ...first, coverage }), args.has('--strict'));
  const failures = report.failures.map((failed) => failureText(failed, coverage.options.shrink));
  await io.out(
    args.has('--json') ? `${JSON.stringify(report)}\n` : `${failures.join('')}${summaryText(report)}`,
  );
  return ok(report.ok ? EXIT_OK : EXIT_FAILED);
}

/** Parses a file of shard reports: either one JSON report in any layout, or one report on each line. */
function shardReportsIn(path: string, text: string): Result<ShardReport[]> {
  if (text.trim() === '') return fail(`${path}: is empty, expected what \`sweep --json\` prints`);
  const wholeDocument = parsed(text);
  const values = wholeDocument === undefined ? text.trim().split('\n').map(parsed) : [wholeDocument];
  const shardReports: ShardReport[] = [];
  for (const [i, value] of values.entries()) {
    const name = values.length === 1 ? path : `${path}, line ${i + 1}`;
    if (!isReport(value)) return fail(`${name}: is not a report of \`sweep --json\` with its coverage`);
    shardReports.push({ name, report: value });
  }
  return ok(shardReports);
}

function parsed(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}

/** Returns what all shards of one sweep must have in common, keyed by the name that an error message uses. */
function identityOf({ scenario, nemesis, mix, coverage }: SweepReport): Readonly<Record<string, unknown>> {
  const { options, document, version, to, shard } = coverage;
  return {
    scenario,
    'digest of the scenario': document,
    version,
    'last seed': to,
    'number of shards': shard.of,
    '--nemesis': nemesis,
    '--mix': mix,
    '--checks': options.checks ?? 'all',
    '--shrink': options.shrink,
    '--base': options.base,
  };
}

function foreign(shardReports: readonly ShardReport[]): string | null {
  const first = must(shardReports[0], 'a report');
  const expectedIdentity = identityOf(first.report);
  for (const { name, report } of shardReports) {
    for (const [field, value] of Object.entries(identityOf(report))) {
      const [one, other] = [JSON.stringify(expectedIdentity[field]), JSON.stringify(value)];
      if (one !== other)
        return `${first.name} and ${name} are from different sweeps: ${field} is ${one} in one and ${other} in the other`;
    }
  }
  return null;
}

/**
 * Returns an error message unless the reports cover every seed exactly once. An interrupted shard counts together with the report that
 * continues it.
 */
function gapOrOverlap(shardReports: readonly ShardReport[], from: number): string | null {
  const { to, shard } = must(shardReports[0], 'a report').report.coverage;
  const firstSeedOf = ({ report: { coverage } }: ShardReport) =>
    firstSeedOfShard(coverage.from, coverage.shard);
  const lastReportByShard = new Map<number, ShardReport>();
  for (const shardReport of shardReports.toSorted(
    (a, b) => firstSeedOf(a) - firstSeedOf(b) || a.report.seeds - b.report.seeds,
  )) {
    const { coverage } = shardReport.report;
    const { index } = coverage.shard;
    const last = lastReportByShard.get(index);
    const expectedSeed =
      last === undefined ? firstSeedOfShard(from, coverage.shard) : last.report.coverage.next;
    if (expectedSeed === null || firstSeedOf(shardReport) < expectedSeed)
      return `shard ${index}/${shard.of} is repeated: ${last?.name} and ${shardReport.name} overlap`;
    if (firstSeedOf(shardReport) > expectedSeed)
      return `shard ${index}/${shard.of} is missing its seeds in ${expectedSeed}..${coverage.from - 1}, before those of ${shardReport.name}`;
    lastReportByShard.set(index, shardReport);
  }
  for (const [index, { name, report }] of lastReportByShard) {
    const { next } = report.coverage;
    if (next !== null)
      return `${name} is unfinished; add the report of --seeds ${next}..${to} --shard ${index}/${shard.of}`;
  }
  const missingShardCount = shard.of - lastReportByShard.size;
  if (missingShardCount === 0) return null;
  const missingShards: string[] = [];
  for (let index = 0; missingShards.length < Math.min(missingShardCount, 5); index++)
    if (!lastReportByShard.has(index)) missingShards.push(`${index}/${shard.of}`);
  const overflowText =
    missingShardCount > missingShards.length ? ` and ${missingShardCount - missingShards.length} more` : '';
  return missingShardCount === 1
    ? `shard ${missingShards[0]} is missing`
    : `shards ${missingShards.join(', ')}${overflowText} are missing`;
}

const WHOLE_NUMBER_SCHEMA = v.pipe(v.number(), v.safeInteger(), v.minValue(0));
const COUNTS_SCHEMA = v.record(v.string(), WHOLE_NUMBER_SCHEMA);
const ABOUT_SEED = { seed: WHOLE_NUMBER_SCHEMA, words: v.string() };

const FAILURE = v.object({
  ...ABOUT_SEED,
  failure: v.string(),
  possibleCauses: v.optional(v.array(v.string())),
  atMs: v.pipe(v.number(), v.finite()),
  commands: v.array(v.string()),
  link: v.string(),
});
const DAMAGE_SCHEMA = v.object({ ...ABOUT_SEED, cause: v.nullable(v.string()) });
const OPTIONS_SCHEMA = v.object({
  checks: v.nullable(v.array(v.string())),
  shrink: v.boolean(),
  base: v.string(),
});

const REPORT_SCHEMA = v.object({
  scenario: v.string(),
  seeds: WHOLE_NUMBER_SCHEMA,
  events: WHOLE_NUMBER_SCHEMA,
  nemesis: v.boolean(),
  mix: v.boolean(),
  deeds: COUNTS_SCHEMA,
  agents: COUNTS_SCHEMA,
  paths: COUNTS_SCHEMA,
  results: v.optional(COUNTS_SCHEMA),
  failures: v.array(FAILURE),
  damage: v.array(DAMAGE_SCHEMA),
  notJudged: v.array(v.object(ABOUT_SEED)),
  refused: v.array(v.object({ seed: WHOLE_NUMBER_SCHEMA, command: v.string() })),
  timers: v.optional(v.object({ name: v.string(), changes: WHOLE_NUMBER_SCHEMA })),
  coverage: v.object({
    from: WHOLE_NUMBER_SCHEMA,
    to: WHOLE_NUMBER_SCHEMA,
    next: v.nullable(WHOLE_NUMBER_SCHEMA),
    document: v.string(),
    version: v.string(),
    shard: v.object({ index: WHOLE_NUMBER_SCHEMA, of: WHOLE_NUMBER_SCHEMA }),
    options: OPTIONS_SCHEMA,
  }),
});

function isReport(value: unknown): value is SweepReport {
  if (!v.is(REPORT_SCHEMA, value)) return false;
  const { seeds, coverage } = value;
  const { from, to, next, shard } = coverage;
  const finishedSeeds = { from, to: next === null ? to : next - 1 };
  return from <= to && shard.index < shard.of && seeds === seedCount(finishedSeeds, shard);
}
