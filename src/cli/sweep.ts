import { must } from '../base/assert.ts';
import type { Result } from '../base/result.ts';
import { fail, ok } from '../base/result.ts';
import type { Trial } from '../engine/index.ts';
import { withoutSecretsInText } from '../model/secrets.ts';
import { US_PER_MS } from '../model/time.ts';
import { formatTimed } from '../scenario/actions/index.ts';
import type { ScenarioDoc } from '../scenario/document/document.ts';
import { encodeLink } from '../scenario/link/codec.ts';
import type { Args, FlagSpec } from './args.ts';
import { flagWords } from './args.ts';
import { Counter } from './counter.ts';
import type { Io } from './io.ts';
import { readChecks } from './judged-by.ts';
import type { Parts } from './parts.ts';
import type { Seeds } from './seeds.ts';
import { readJobs, readSeeds } from './seeds.ts';
import { shellLine } from './shell.ts';
import { DEFAULT_BASE, loadSource, SCENARIO_FLAGS } from './source.ts';
import { merge } from './sweep-merge.ts';
import { printJob } from './sweep-print.ts';
import type { Coverage, FailedSeed, Findings, Shard } from './sweep-report.ts';
import { failureText, firstSeed, seedCount, summaryText, Totals, WHOLE } from './sweep-report.ts';
import type { SweepTask } from './tasks.ts';
import { digestOf, version } from './version.ts';

export const SWEEP_FLAGS: FlagSpec = {
  ...SCENARIO_FLAGS,
  '--seeds': 'value',
  '--nemesis': 'switch',
  '--mix': 'switch',
  '--shard': 'value',
  '--jobs': 'value',
  '--checks': 'value',
  '--shrink': 'switch',
  '--base': 'value',
  '--json': 'switch',
  '--progress': 'switch',
  '--shards': 'value',
  '--print': 'value',
  '--image': 'value',
};

/** A sweep as its command line asks for it. */
export interface SweepPlan extends Seeds, Pick<Coverage, 'shard' | 'options' | 'document'> {
  readonly doc: ScenarioDoc;
  readonly jobs: number;
}

/** One scenario with many seeds; each failure becomes a link that replays it. */
export async function sweep(args: Args, io: Io, parts: Parts): Promise<Result<number>> {
  const [first, ...rest] = args.positional;
  if (first === 'merge') {
    const flag = Object.keys(SWEEP_FLAGS).find((each) => each !== '--json' && args.has(each));
    if (flag !== undefined) return fail(`sweep merge: no flag ${flag} here; there is only --json`);
    return merge(rest, args.has('--json'), io);
  }
  if (rest.length > 0) return fail(`sweep: too much: ${JSON.stringify(rest.at(-1))}; it takes one scenario`);
  const printing = ['--print', '--shards', '--image'].some((flag) => args.has(flag));
  // A scheduler spreads shards of one thread best.
  const plan = await readPlan(args, io, parts, printing ? 1 : parts.cpus);
  if (!plan.ok) return plan;
  if (printing) return printJob(plan.value, args, io);
  const stop = new AbortController();
  const release = io.onInterrupt?.((code) => stop.abort(code));
  try {
    return await runSweep(plan.value, args, io, parts, release === undefined ? undefined : stop.signal);
  } finally {
    release?.();
  }
}

async function readPlan(args: Args, io: Io, parts: Parts, threads: number): Promise<Result<SweepPlan>> {
  const text = args.value('--seeds');
  if (text === null) return fail('sweep: --seeds is missing; expected a range such as 0..999');
  if (args.value('--seed') !== null) return fail('sweep: --seed is for one run; here it is --seeds 0..999');
  if (args.has('--mix') && args.has('--nemesis')) return fail('sweep: expected --mix or --nemesis, not both');
  const seeds = readSeeds(text);
  if (!seeds.ok) return seeds;
  const shard = readShard(args.value('--shard'));
  if (!shard.ok) return shard;
  const jobs = readJobs(args.value('--jobs'), threads);
  if (!jobs.ok) return jobs;
  const checks = readChecks(args.value('--checks'), parts.checks);
  if (!checks.ok) return checks;
  const source = await loadSource(args.positional[0] ?? '', args, io);
  if (!source.ok) return source;
  const { doc } = source.value;
  const options = {
    checks: checks.value?.toSorted() ?? null,
    shrink: args.has('--shrink'),
    base: (args.value('--base') ?? DEFAULT_BASE).replace(/#.*$/s, ''),
  };
  const document = digestOf(JSON.stringify({ ...doc, seed: 0 }, withSortedFields));
  return ok({ ...seeds.value, shard: shard.value, options, document, doc, jobs: jobs.value });
}

/** A story, its file and its link have the same fields in different orders. */
function withSortedFields(_name: string, value: unknown): unknown {
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return value;
  return Object.fromEntries(Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1)));
}

async function runSweep(
  plan: SweepPlan,
  args: Args,
  io: Io,
  parts: Parts,
  stop: AbortSignal | undefined,
): Promise<Result<number>> {
  const { doc, from, to, shard, options, document } = plan;
  const [nemesis, mix, json] = [args.has('--nemesis'), args.has('--mix'), args.has('--json')];
  // Now, since a long sweep may outlive the file of its build.
  const build = version();
  const first = firstSeed(from, shard);
  const count = seedCount(plan, shard);
  if (count === 0)
    io.err(`note: shard ${shard.index}/${shard.of} is empty: no seed of ${from}..${to} belongs to it\n`);
  function* tasks(): Generator<SweepTask> {
    const how = { nemesis, mix, checks: options.checks ?? undefined, shrink: options.shrink };
    for (let seed = first; seed <= to; seed += shard.of)
      yield { kind: 'sweep', doc: { ...doc, seed }, ...how };
  }
  const counter = new Counter(io, io.errIsTerminal || args.has('--progress'), count, 'seeds');
  const totals = new Totals();
  let problem: string | null = null;
  const onAnswer = async (answer: Result<Trial>) => {
    if (!answer.ok) {
      problem = answer.error;
      return false;
    }
    const findings = await findingsOf(answer.value, options.base);
    totals.add(findings);
    for (const failed of findings.failures) {
      counter.clear();
      if (json) io.err(failureText(failed, options.shrink));
      else await io.out(failureText(failed, options.shrink));
    }
    counter.show(totals.seeds, totals.failures.length);
    return !io.outIsClosed();
  };
  await parts.runTasks(tasks(), plan.jobs, onAnswer, stop);
  counter.clear();
  if (problem !== null) return fail(problem);
  const complete = totals.seeds === count;
  const next = complete ? null : first + totals.seeds * shard.of;
  const coverage = { from, to, shard, empty: count === 0, complete, next, options, document, version: build };
  const report = totals.report({ scenario: doc.id, nemesis, mix, coverage });
  await io.out(json ? `${JSON.stringify(report)}\n` : summaryText(report));
  if (complete || stop?.aborted !== true) return ok(report.ok ? 0 : 1);
  const flags = Object.keys(SWEEP_FLAGS).filter((flag) => flag !== '--seeds');
  const words = ['sweep', ...args.positional, '--seeds', `${next}..${to}`, ...flagWords(args, flags)];
  const again = shellLine([...(io.program ?? ['raftide']), ...words.map(withoutSecretsInText)]);
  io.err(`interrupted after ${totals.seeds} of ${count} seeds; go on with:\n    ${again}\n`);
  return ok(Number(stop.reason));
}

async function findingsOf(trial: Trial, base: string): Promise<Findings> {
  const { seed, events, deeds, agents, paths } = trial;
  return {
    ...{ seeds: 1, events, deeds, agents, paths },
    failures: trial.failure === null ? [] : [await failedSeed(trial, base)],
    damage: trial.damage.map((caveat) => ({ seed, ...caveat })),
    notJudged: trial.notJudged.map((caveat) => ({ seed, ...caveat })),
    refused: trial.refused.map((command) => ({ seed, command })),
  };
}

async function failedSeed(trial: Trial, base: string): Promise<FailedSeed> {
  const failure = must(trial.failure, 'the failure of a trial');
  const doc = must(trial.doc, 'the document of a trial that failed');
  const link = await encodeLink(doc, { at: failure.at, selection: null }, trial.print);
  return {
    seed: trial.seed,
    failure: failure.id,
    words: failure.words,
    atMs: failure.at / US_PER_MS,
    commands: doc.commands.map(({ at, ...action }) => formatTimed({ at, action })),
    // Too much for one address: the document is printed by `sweep --json`'s commands.
    link: link.ok ? `${base}${link.value}` : link.error,
  };
}

function readShard(text: string | null): Result<Shard> {
  if (text === null) return ok(WHOLE);
  const match = /^(\d{1,15})\/(\d{1,15})$/.exec(text);
  const index = Number(match?.[1]);
  const of = Number(match?.[2]);
  if (match === null || of < 1 || index >= of)
    return fail(`--shard: expected i/n with i from 0 to n − 1, such as 0/4, got ${JSON.stringify(text)}`);
  return ok({ index, of });
}
