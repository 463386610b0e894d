import { must } from '../../base/assert.ts';
import type { Result } from '../../base/result.ts';
import { fail, ok } from '../../base/result.ts';
import { decodeText } from '../../base/text.ts';
import type { Args } from '../args.ts';
import type { Io } from '../io.ts';
import { readLargeFiles } from '../large-files.ts';
import type { SweepReport } from '../../headless/sweep-report.ts';
import { firstSeedOfShard, seedCount, SweepTotals, ALL_SEEDS_SHARD } from '../../headless/sweep-report.ts';
import { exitCodeOfSweep, failureText, summaryText } from './text.ts';

/**
 * The largest allowed size of a shard's report file: half of what a string can hold. A failure with its commands and link takes a few
 * kilobytes.
 */
const FILE_BYTES = 256 * 1_048_576;

interface Piece {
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
  const pieces: Piece[] = [];
  for (const { name, bytes } of files.value) {
    const read = piecesIn(name === '-' ? 'standard input' : name, decodeText(bytes));
    if (!read.ok) return read;
    for (const piece of read.value) pieces.push(piece);
  }
  const from = pieces.reduce((least, { report }) => Math.min(least, report.coverage.from), Infinity);
  const problem = foreign(pieces) ?? gapOrOverlap(pieces, from);
  if (problem !== null) return fail(`sweep merge: ${problem}`);
  const totals = new SweepTotals();
  for (const { report } of pieces) totals.add(report);
  const { report: first } = must(pieces[0], 'a report');
  const coverage = {
    ...first.coverage,
    from,
    shard: ALL_SEEDS_SHARD,
    empty: false,
    complete: true,
    next: null,
  };
  const report = totals.report({ ...first, coverage });
  const failures = report.failures.map((failed) => failureText(failed, coverage.options.shrink));
  await io.out(
    args.has('--json') ? `${JSON.stringify(report)}\n` : `${failures.join('')}${summaryText(report)}`,
  );
  return ok(exitCodeOfSweep(report, args.has('--strict')));
}

/** Parses a file of shard reports: either one JSON report in any layout, or one report on each line. */
function piecesIn(path: string, text: string): Result<Piece[]> {
  if (text.trim() === '') return fail(`${path}: is empty, expected what \`sweep --json\` prints`);
  const whole = parsed(text);
  const values = whole === undefined ? text.trim().split('\n').map(parsed) : [whole];
  const pieces: Piece[] = [];
  for (const [i, value] of values.entries()) {
    const name = values.length === 1 ? path : `${path}, line ${i + 1}`;
    if (!isReport(value)) return fail(`${name}: is not a report of \`sweep --json\` with its coverage`);
    pieces.push({ name, report: value });
  }
  return ok(pieces);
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
    ...{
      scenario,
      'digest of the scenario': document,
      version,
      'last seed': to,
      'number of shards': shard.of,
    },
    ...{ '--nemesis': nemesis, '--mix': mix },
    ...{ '--checks': options.checks ?? 'all', '--shrink': options.shrink, '--base': options.base },
  };
}

function foreign(pieces: readonly Piece[]): string | null {
  const first = must(pieces[0], 'a report');
  const wanted = identityOf(first.report);
  for (const { name, report } of pieces) {
    for (const [what, value] of Object.entries(identityOf(report))) {
      const [one, other] = [JSON.stringify(wanted[what]), JSON.stringify(value)];
      if (one !== other)
        return `${first.name} and ${name} are of different sweeps: ${what} is ${one} in one and ${other} in the other`;
    }
  }
  return null;
}

/**
 * Returns an error message unless the reports cover every seed exactly once. An interrupted shard counts together with the report that
 * continues it.
 */
function gapOrOverlap(pieces: readonly Piece[], from: number): string | null {
  const { to, shard } = must(pieces[0], 'a report').report.coverage;
  const startOf = ({ report: { coverage } }: Piece) => firstSeedOfShard(coverage.from, coverage.shard);
  const lastOf = new Map<number, Piece>();
  for (const piece of pieces.toSorted((a, b) => startOf(a) - startOf(b) || a.report.seeds - b.report.seeds)) {
    const { coverage } = piece.report;
    const { index } = coverage.shard;
    const last = lastOf.get(index);
    const expected = last === undefined ? firstSeedOfShard(from, coverage.shard) : last.report.coverage.next;
    if (expected === null || startOf(piece) < expected)
      return `shard ${index}/${shard.of} is repeated: ${last?.name} and ${piece.name} overlap`;
    if (startOf(piece) > expected)
      return `shard ${index}/${shard.of} lacks its seeds in ${expected}..${coverage.from - 1}, before those of ${piece.name}`;
    lastOf.set(index, piece);
  }
  for (const [index, { name, report }] of lastOf) {
    const { next } = report.coverage;
    if (next !== null)
      return `${name} is unfinished; add the report of --seeds ${next}..${to} --shard ${index}/${shard.of}`;
  }
  const missing = shard.of - lastOf.size;
  if (missing === 0) return null;
  const named: string[] = [];
  for (let index = 0; named.length < Math.min(missing, 5); index++)
    if (!lastOf.has(index)) named.push(`${index}/${shard.of}`);
  const more = missing > named.length ? ` and ${missing - named.length} more` : '';
  return missing === 1 ? `shard ${named[0]} is missing` : `shards ${named.join(', ')}${more} are missing`;
}

type Shape = (value: unknown) => boolean;

const isObject = (value: unknown): value is Record<string, unknown> =>
  typeof value === 'object' && value !== null && !Array.isArray(value);
const text: Shape = (value) => typeof value === 'string';
const flag: Shape = (value) => typeof value === 'boolean';
const whole: Shape = (value) => Number.isSafeInteger(value) && Number(value) >= 0;
const counts: Shape = (value) => isObject(value) && Object.values(value).every(whole);

function orNull(shape: Shape): Shape {
  return (value) => value === null || shape(value);
}

function listOf(shape: Shape): Shape {
  return (value) => Array.isArray(value) && value.every(shape);
}

function fields(shapes: Readonly<Record<string, Shape>>): Shape {
  return (value) => isObject(value) && Object.entries(shapes).every(([name, shape]) => shape(value[name]));
}

const COVERAGE = fields({
  ...{ from: whole, to: whole, next: orNull(whole), document: text, version: text },
  shard: fields({ index: whole, of: whole }),
  options: fields({ checks: orNull(listOf(text)), shrink: flag, base: text }),
});

const TIMERS = fields({ name: text, changes: whole });

const REPORT = fields({
  ...{ scenario: text, seeds: whole, events: whole, nemesis: flag, mix: flag },
  ...{
    deeds: counts,
    agents: counts,
    paths: counts,
    results: (value) => value === undefined || counts(value),
  },
  failures: listOf(
    fields({
      seed: whole,
      failure: text,
      words: text,
      atMs: Number.isFinite,
      commands: listOf(text),
      link: text,
    }),
  ),
  damage: listOf(fields({ seed: whole, words: text, cause: orNull(text) })),
  notJudged: listOf(fields({ seed: whole, words: text })),
  refused: listOf(fields({ seed: whole, command: text })),
  timers: (value) => value === undefined || TIMERS(value),
  coverage: COVERAGE,
});

function isReport(value: unknown): value is SweepReport {
  if (!REPORT(value)) return false;
  const { seeds, coverage } = value as SweepReport;
  const { from, to, next, shard } = coverage;
  const done = { from, to: next === null ? to : next - 1 };
  return from <= to && shard.index < shard.of && seeds === seedCount(done, shard);
}
