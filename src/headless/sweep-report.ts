import type { NotJudgedReport, DamageReport } from '../model/report.ts';
import type { TimersReport } from '../model/timers.ts';
import type { WhyNotJudged } from '../model/verdict.ts';

/** A range of seeds, both ends in it. */
export interface Seeds {
  readonly from: number;
  readonly to: number;
}

/** A sweep over more would not end in anybody's lifetime; it is a slip of the keyboard. */
export const SEEDS_MAX = 10_000_000;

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

export type Seeded<T> = T & { readonly seed: number };
type Counts = Readonly<Record<string, number>>;

/** What some seeds came to. */
export interface Findings {
  readonly seeds: number;
  readonly events: number;
  readonly failures: readonly FailedSeed[];
  readonly damage: readonly Seeded<DamageReport>[];
  readonly notJudged: readonly Seeded<NotJudgedReport>[];
  /** Steps of the script that a seed could not carry out. */
  readonly refused: readonly Seeded<{ readonly command: string }>[];
  readonly deeds: Counts;
  readonly agents: Counts;
  readonly paths: Counts;
  /** How many seeds had each result. Reports of earlier versions lack it. */
  readonly results?: Counts;
}

/** What `sweep --json` prints. */
export interface SweepReport extends Findings {
  readonly scenario: string;
  /** Absent in a report that is merged from shards of an earlier version. */
  readonly timers?: TimersReport | undefined;
  readonly nemesis: boolean;
  readonly mix: boolean;
  /** No seed that was run has failed. */
  readonly ok: boolean;
  /** The seeds with nothing in `notJudged`. */
  readonly judged: number;
  readonly coverage: Coverage;
}

/** Why a run proves nothing. One that was only short, or a check that gave up on a key, still proves something. */
const VOID: readonly WhyNotJudged[] = ['memory', 'recovery', 'idle'];

/** No seed of a whole sweep has shown anything. A shard says nothing of the others. */
export function provesNothing({ seeds, notJudged, coverage }: SweepReport): boolean {
  const voided = new Set(notJudged.filter(({ why }) => VOID.includes(why)).map(({ seed }) => seed));
  return coverage.shard.of === 1 && seeds > 0 && voided.size === seeds;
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
  private readonly notJudged: Seeded<NotJudgedReport>[] = [];
  private readonly refused: Findings['refused'][number][] = [];
  private readonly counts = {
    deeds: new Map<string, number>(),
    agents: new Map<string, number>(),
    paths: new Map<string, number>(),
    results: new Map<string, number>(),
  };

  add(more: Findings): void {
    this.seeds += more.seeds;
    this.events += more.events;
    for (const each of more.failures) this.failures.push(each);
    for (const each of more.damage) this.damage.push(each);
    for (const each of more.notJudged) this.notJudged.push(each);
    for (const each of more.refused) this.refused.push(each);
    for (const field of ['deeds', 'agents', 'paths', 'results'] as const) {
      const sums = this.counts[field];
      for (const [name, count] of Object.entries(more[field] ?? {}))
        sums.set(name, (sums.get(name) ?? 0) + count);
    }
  }

  report({
    scenario,
    timers,
    nemesis,
    mix,
    coverage,
  }: Omit<SweepReport, keyof Findings | 'ok' | 'judged'>): SweepReport {
    const { deeds: actions, agents, paths, results } = this.counts;
    return {
      ...{ scenario, timers, seeds: this.seeds, events: this.events, nemesis, mix },
      ok: this.failures.length === 0,
      judged: this.seeds - new Set(this.notJudged.map(({ seed }) => seed)).size,
      results: byName(results),
      failures: bySeed(this.failures),
      damage: bySeed(this.damage),
      notJudged: bySeed(this.notJudged),
      refused: bySeed(this.refused),
      deeds: byName(actions),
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
