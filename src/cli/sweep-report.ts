import type { CaveatReport, DamageReport } from '../model/report.ts';
import { formatMoment, US_PER_MS } from '../model/time.ts';
import { caveatLines } from '../model/verdict.ts';
import type { Seeds } from './seeds.ts';

/** The seeds that leave `index` when divided by `of`. */
export interface Shard {
  readonly index: number;
  readonly of: number;
}

export const WHOLE: Shard = { index: 0, of: 1 };

/** What a report stands for. Reports add up only where they differ in nothing but their seeds. */
export interface Coverage extends Seeds {
  readonly shard: Shard;
  /** No seed of the range belongs to the shard. */
  readonly empty: boolean;
  readonly complete: boolean;
  /** The first seed of the shard that was not run; null when complete. */
  readonly next: number | null;
  /** `checks` is null for all of them. */
  readonly options: {
    readonly checks: readonly string[] | null;
    readonly shrink: boolean;
    readonly base: string;
  };
  /** Digest of the scenario with its overrides and without its seed. */
  readonly document: string;
  readonly version: string;
}

export interface FailedSeed {
  readonly seed: number;
  readonly failure: string;
  readonly words: string;
  readonly atMs: number;
  readonly commands: readonly string[];
  readonly link: string;
}

type Seeded<T> = T & { readonly seed: number };
type Counts = Readonly<Record<string, number>>;

/** What some seeds came to. */
export interface Findings {
  readonly seeds: number;
  readonly events: number;
  readonly failures: readonly FailedSeed[];
  readonly damage: readonly Seeded<DamageReport>[];
  readonly notJudged: readonly Seeded<CaveatReport>[];
  /** Steps of the script that a seed could not carry out. */
  readonly refused: readonly Seeded<{ readonly command: string }>[];
  readonly deeds: Counts;
  readonly agents: Counts;
  readonly paths: Counts;
}

/** What `sweep --json` prints. */
export interface SweepReport extends Findings {
  readonly scenario: string;
  readonly nemesis: boolean;
  readonly mix: boolean;
  /** No seed that was run has failed. */
  readonly ok: boolean;
  readonly coverage: Coverage;
}

/** The first seed from `from` on that belongs to the shard. */
export function firstSeed(from: number, { index, of }: Shard): number {
  return from + ((index - (from % of) + of) % of);
}

export function seedCount({ from, to }: Seeds, shard: Shard): number {
  return Math.floor((to - firstSeed(from, shard)) / shard.of) + 1;
}

/** Adds up seeds, or whole shards. The result does not depend on their order. */
export class Totals {
  seeds = 0;
  readonly failures: FailedSeed[] = [];
  private events = 0;
  private readonly damage: Seeded<DamageReport>[] = [];
  private readonly notJudged: Seeded<CaveatReport>[] = [];
  private readonly refused: Findings['refused'][number][] = [];
  private readonly counts = {
    deeds: new Map<string, number>(),
    agents: new Map<string, number>(),
    paths: new Map<string, number>(),
  };

  add(more: Findings): void {
    this.seeds += more.seeds;
    this.events += more.events;
    for (const each of more.failures) this.failures.push(each);
    for (const each of more.damage) this.damage.push(each);
    for (const each of more.notJudged) this.notJudged.push(each);
    for (const each of more.refused) this.refused.push(each);
    for (const field of ['deeds', 'agents', 'paths'] as const) {
      const sums = this.counts[field];
      for (const [name, count] of Object.entries(more[field])) sums.set(name, (sums.get(name) ?? 0) + count);
    }
  }

  report({ scenario, nemesis, mix, coverage }: Omit<SweepReport, keyof Findings | 'ok'>): SweepReport {
    const { deeds, agents, paths } = this.counts;
    return {
      ...{ scenario, seeds: this.seeds, events: this.events, nemesis, mix },
      ok: this.failures.length === 0,
      failures: bySeed(this.failures),
      damage: bySeed(this.damage),
      notJudged: bySeed(this.notJudged),
      refused: bySeed(this.refused),
      deeds: byName(deeds),
      // Every seed has all of these, in an order that tells cause from effect.
      agents: Object.fromEntries(agents),
      paths: byName(paths),
      coverage,
    };
  }
}

function bySeed<T>(list: readonly Seeded<T>[]): Seeded<T>[] {
  return list.toSorted((a, b) => a.seed - b.seed);
}

function byName(counts: ReadonlyMap<string, number>): Counts {
  return Object.fromEntries([...counts].sort(([a], [b]) => (a < b ? -1 : 1)));
}

/** `withSteps`: after shrinking they are few. */
export function failureText(failed: FailedSeed, withSteps: boolean): string {
  const { seed, failure, words, atMs, commands, link } = failed;
  const lines = [...(withSteps ? commands : []), link].map((line) => `    ${line}\n`);
  return `seed ${seed}: ${failure} at ${formatMoment(Math.round(atMs * US_PER_MS))}: ${words}\n${lines.join('')}`;
}

/** Seeds whose warnings the text spells out. `--json` has all. */
const WARNED_SHOWN_MAX = 10;

/** What follows the failures. */
export function summaryText(report: SweepReport): string {
  const { seeds, failures, damage, notJudged, coverage } = report;
  const deeds = Object.entries(report.deeds).sort(([, x], [, y]) => y - x);
  const paths = Object.entries(report.paths);
  const counts = report.nemesis || report.mix ? [deeds, paths, Object.entries(report.agents)] : [paths];
  const last = [
    `${seeds} ${seeds === 1 ? 'seed' : 'seeds'}`,
    `${failures.length} ${failures.length === 1 ? 'failure' : 'failures'}`,
    ...(damage.length > 0 ? [`${seedsIn(damage).length} with damage`] : []),
    ...(notJudged.length > 0 ? [`${seedsIn(notJudged).length} not fully judged`] : []),
    ...(coverage.complete ? [] : [`${seedCount(coverage, coverage.shard) - seeds} not run`]),
  ];
  return `${warningLines(report)}${refusedLines(report)}${counts.map(countsLine).join('')}${last.join(', ')}\n`;
}

function seedsIn(list: readonly Seeded<object>[]): number[] {
  return [...new Set(list.map(({ seed }) => seed))].sort((a, b) => a - b);
}

function warningLines({ damage, notJudged }: Findings): string {
  const warned = seedsIn([...damage, ...notJudged]);
  const lines = warned.slice(0, WARNED_SHOWN_MAX).flatMap((seed) => {
    const isOwn = (each: Seeded<object>) => each.seed === seed;
    return caveatLines({ damage: damage.filter(isOwn), notJudged: notJudged.filter(isOwn) }).map(
      (line) => `seed ${seed}: warning: ${line}\n`,
    );
  });
  const more = warned.length - WARNED_SHOWN_MAX;
  return lines.join('') + (more > 0 ? `… and ${more} more with warnings; --json lists them\n` : '');
}

/** A seed that skipped a step may be clean only because it never came to what the story is about. */
function refusedLines({ refused }: Findings): string {
  return [...new Set(refused.map(({ command }) => command))]
    .map((step) => {
      const seeds = seedsIn(refused.filter(({ command }) => command === step));
      const which = seeds.length === 1 ? `seed ${seeds[0]}` : `${seeds.length} seeds, first ${seeds[0]}`;
      return `note: the step "${step}" was not possible (${which})\n`;
    })
    .join('');
}

function countsLine(counts: readonly (readonly [string, number])[]): string {
  return counts.length === 0 ? '' : `${counts.map(([name, count]) => `${name} ${count}`).join(', ')}\n`;
}
