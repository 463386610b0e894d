import type { Result } from '../base/result.ts';
import { fail, ok } from '../base/result.ts';
import type { Trial } from '../engine/index.ts';
import { formatMoment } from '../model/time.ts';
import { caveatLines } from '../model/verdict.ts';
import { formatTimed } from '../scenario/actions/index.ts';
import { encodeLink } from '../scenario/link/codec.ts';
import type { Args, FlagSpec } from './args.ts';
import { Counter } from './counter.ts';
import type { Io } from './io.ts';
import { readChecks } from './judged-by.ts';
import type { Parts } from './parts.ts';
import { readJobs, readSeeds } from './seeds.ts';
import { DEFAULT_BASE, loadSource, SCENARIO_FLAGS } from './source.ts';
import type { SweepAnswer, SweepTask } from './tasks.ts';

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
};

interface Line {
  readonly seed: number;
  readonly failure: string;
  readonly words: string;
  readonly atMs: number;
  readonly commands: readonly string[];
  readonly link: string;
}

type Warned = Pick<Trial, 'seed' | 'damage' | 'notJudged'>;

/** A step of the script that a seed could not carry out. */
interface Refused {
  readonly seed: number;
  readonly command: string;
}

/** Seeds whose warnings the text spells out. `--json` has all. */
const WARNED_SHOWN_MAX = 10;

/** One scenario with many seeds; each failure becomes a link that replays it. */
export async function sweep(args: Args, io: Io, parts: Parts): Promise<Result<number>> {
  const text = args.value('--seeds');
  if (text === null) return fail('sweep: --seeds is missing; expected a range such as 0..999');
  if (args.value('--seed') !== null) return fail('sweep: --seed is for one run; here it is --seeds 0..999');
  if (args.has('--mix') && args.has('--nemesis')) return fail('sweep: expected --mix or --nemesis, not both');
  const seeds = readSeeds(text);
  if (!seeds.ok) return seeds;
  const shard = readShard(args.value('--shard'));
  if (!shard.ok) return shard;
  const jobs = readJobs(args.value('--jobs'), parts.cpus);
  if (!jobs.ok) return jobs;
  const checks = readChecks(args.value('--checks'), parts.checks);
  if (!checks.ok) return checks;
  const source = await loadSource(args.positional[0] ?? '', args, io);
  if (!source.ok) return source;
  const { doc } = source.value;

  const tasks: SweepTask[] = [];
  for (let seed = seeds.value.from; seed <= seeds.value.to; seed++) {
    if (seed % shard.value.of !== shard.value.index) continue;
    tasks.push({
      kind: 'sweep',
      doc: { ...doc, seed },
      nemesis: args.has('--nemesis'),
      mix: args.has('--mix'),
      checks: checks.value,
      shrink: args.has('--shrink'),
    });
  }
  const counter = new Counter(io, io.errIsTerminal || args.has('--progress'), tasks.length, 'seeds');
  const failed: SweepAnswer[] = [];
  const warned: Warned[] = [];
  const refused: Refused[] = [];
  let done = 0;
  let events = 0;
  const deeds = new Map<string, number>();
  const agents = new Map<string, number>();
  const paths = new Map<string, number>();
  let problem: string | null = null;
  await parts.runTasks(tasks, jobs.value, (answer) => {
    if (!answer.ok) {
      problem = answer.error;
      return false;
    }
    done++;
    events += answer.value.events;
    addUp(deeds, answer.value.deeds);
    addUp(agents, answer.value.agents);
    addUp(paths, answer.value.paths);
    if (answer.value.failure !== null) failed.push(answer);
    const { seed, damage, notJudged } = answer.value;
    if (damage.length + notJudged.length > 0) warned.push({ seed, damage, notJudged });
    refused.push(...answer.value.refused.map((command) => ({ seed, command })));
    counter.show(done, failed.length);
    return true;
  });
  counter.clear();
  if (problem !== null) return fail(problem);
  const base = (args.value('--base') ?? DEFAULT_BASE).replace(/#.*$/s, '');
  const lines: Line[] = [];
  for (const answer of failed) if (answer.ok) lines.push(await lineOf(answer.value, base));
  if (args.has('--json')) {
    await io.out(
      `${JSON.stringify({ scenario: doc.id, seeds: done, events, nemesis: args.has('--nemesis'), mix: args.has('--mix'), ok: lines.length === 0, failures: lines, damage: bySeed(warned, 'damage'), notJudged: bySeed(warned, 'notJudged'), refused, deeds: Object.fromEntries(deeds), agents: Object.fromEntries(agents), paths: Object.fromEntries(paths) })}\n`,
    );
  } else {
    const text = lines.map(
      ({ seed, failure, words, atMs, commands, link }) =>
        `seed ${seed}: ${failure} at ${formatMoment(atMs * 1_000)}: ${words}\n` +
        (args.has('--shrink') ? commands.map((command) => `    ${command}\n`).join('') : '') +
        `    ${link}\n`,
    );
    const often = [...deeds].sort(([a, x], [b, y]) => y - x || (a < b ? -1 : 1));
    const counts =
      args.has('--nemesis') || args.has('--mix')
        ? [often, [...paths], [...agents]].map(countsLine).join('')
        : countsLine([...paths]);
    await io.out(
      `${text.join('')}${warningLines(warned)}${refusedLines(refused)}${counts}${done} ${done === 1 ? 'seed' : 'seeds'}, ${lines.length} ${lines.length === 1 ? 'failure' : 'failures'}${warningCounts(warned)}\n`,
    );
  }
  return ok(lines.length === 0 ? 0 : 1);
}

function bySeed(warned: readonly Warned[], field: 'damage' | 'notJudged'): object[] {
  return warned.flatMap((trial) => trial[field].map((caveat) => ({ seed: trial.seed, ...caveat })));
}

function warningLines(warned: readonly Warned[]): string {
  const lines = warned
    .slice(0, WARNED_SHOWN_MAX)
    .flatMap((trial) => caveatLines(trial).map((line) => `seed ${trial.seed}: warning: ${line}\n`));
  const more = warned.length - WARNED_SHOWN_MAX;
  return lines.join('') + (more > 0 ? `… and ${more} more with warnings; --json lists them\n` : '');
}

/** A seed that skipped a step may be clean only because it never came to what the story is about. */
function refusedLines(refused: readonly Refused[]): string {
  return [...new Set(refused.map(({ command }) => command))]
    .map((step) => {
      const seeds = [...new Set(refused.filter(({ command }) => command === step).map(({ seed }) => seed))];
      const which = seeds.length === 1 ? `seed ${seeds[0]}` : `${seeds.length} seeds, first ${seeds[0]}`;
      return `note: the step "${step}" was not possible (${which})\n`;
    })
    .join('');
}

function warningCounts(warned: readonly Warned[]): string {
  const damaged = warned.filter(({ damage }) => damage.length > 0).length;
  const unjudged = warned.filter(({ notJudged }) => notJudged.length > 0).length;
  return (
    (damaged > 0 ? `, ${damaged} with damage` : '') + (unjudged > 0 ? `, ${unjudged} not fully judged` : '')
  );
}

function addUp(sums: Map<string, number>, counts: Readonly<Record<string, number>>): void {
  for (const [name, count] of Object.entries(counts)) sums.set(name, (sums.get(name) ?? 0) + count);
}

function countsLine(counts: readonly (readonly [string, number])[]): string {
  return counts.length === 0 ? '' : `${counts.map(([name, count]) => `${name} ${count}`).join(', ')}\n`;
}

async function lineOf(trial: Extract<SweepAnswer, { ok: true }>['value'], base: string): Promise<Line> {
  const { seed, failure, doc, print } = trial;
  if (failure === null || doc === null) throw new Error('a trial that did not fail has no line');
  const link = await encodeLink(doc, { at: failure.at, selection: null }, print);
  return {
    seed,
    failure: failure.id,
    words: failure.words,
    atMs: failure.at / 1_000,
    commands: doc.commands.map(({ at, ...action }) => formatTimed({ at, action })),
    // Too much for one address: the document is printed by `sweep --json`'s commands.
    link: link.ok ? `${base}${link.value}` : link.error,
  };
}

function readShard(text: string | null): Result<{ readonly index: number; readonly of: number }> {
  if (text === null) return ok({ index: 0, of: 1 });
  const match = /^(\d{1,15})\/(\d{1,15})$/.exec(text);
  const index = Number(match?.[1]);
  const of = Number(match?.[2]);
  if (match === null || of < 1 || index >= of)
    return fail(`--shard: expected i/n with i from 0 to n − 1, such as 0/4, got ${JSON.stringify(text)}`);
  return ok({ index, of });
}
