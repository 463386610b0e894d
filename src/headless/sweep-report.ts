import type { NotJudgedReport, DamageReport } from '../model/report.ts';
import type { WhyNotJudged } from '../model/verdict.ts';
import type { TimersReport } from '../model/timers.ts';

/** An inclusive range of seeds. */
export interface SeedRange {
  readonly from: number;
  readonly to: number;
}

/** The most seeds in a sweep. A larger sweep would never finish, so it is taken for a typo. */
export const SEEDS_MAX = 10_000_000;

/** A part of a sweep: the seeds for which `seed % of` equals `index`. */
export interface Shard {
  readonly index: number;
  readonly of: number;
}

export const ALL_SEEDS_SHARD: Shard = { index: 0, of: 1 };

/**
 * The seeds, options and scenario that a sweep report covers. Two reports can be merged only if they differ in nothing but their first
 * seed, their shard index and their progress.
 */
export interface SweepCoverage extends SeedRange {
  readonly shard: Shard;
  /** True if no seed of the range belongs to the shard. */
  readonly empty: boolean;
  readonly complete: boolean;
  /** The first seed of the shard that was not run; null when complete. */
  readonly next: number | null;
  /** The sweep's options. `checks` is null if all checks ran. */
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
  /** The commands that gave up a guarantee before the failure, and so may have caused it. Absent if there are none. */
  readonly possibleCauses?: readonly string[];
  readonly atMs: number;
  readonly commands: readonly string[];
  readonly link: string;
}

export type WithSeed<T> = T & { readonly seed: number };
type Counts = Readonly<Record<string, number>>;

/** The combined results of some seeds of a sweep. */
export interface SweepFindings {
  readonly seeds: number;
  readonly events: number;
  readonly failures: readonly FailedSeed[];
  readonly damage: readonly WithSeed<DamageReport>[];
  readonly notJudged: readonly WithSeed<NotJudgedReport>[];
  /** The commands of the scenario's script that were refused, with their seeds. */
  readonly refused: readonly WithSeed<{ readonly command: string }>[];
  readonly deeds: Counts;
  readonly agents: Counts;
  readonly paths: Counts;
  /** How many seeds ended with each result. Absent in the reports of earlier versions. */
  readonly results?: Counts;
}

/** What `sweep --json` prints. */
export interface SweepReport extends SweepFindings {
  readonly scenario: string;
  /** Which set of timeouts and intervals the runs used. Absent in a report that is merged from shards of an earlier version. */
  readonly timers?: TimersReport | undefined;
  readonly nemesis: boolean;
  readonly mix: boolean;
  /** False whenever `raftide sweep` exits with 1: a seed has failed, or no seed was judged. */
  readonly ok: boolean;
  /** The number of seeds on which the checks reached a verdict: those with no entry in `notJudged`. */
  readonly judged: number;
  readonly coverage: SweepCoverage;
}

/** The reasons for a missing verdict that an outage explains. */
const OF_OUTAGE: readonly WhyNotJudged[] = ['rest', 'check'];

/** True if a sweep's only verdicts are those of seeds that ended degraded, and that their outage kept from being judged to the end. */
export function isJudgedInPart({ seeds, judged, results, notJudged }: SweepReport): boolean {
  const unjudgedSeeds = new Set(
    notJudged.filter(({ why }) => !OF_OUTAGE.includes(why)).map(({ seed }) => seed),
  );
  return judged === 0 && (results?.['degraded'] ?? 0) > 0 && unjudgedSeeds.size < seeds;
}

/** True if a sweep reached a verdict on none of its seeds. Always false for a single shard, since the other shards may have verdicts. */
function isSweepInconclusive(report: SweepReport): boolean {
  const { seeds, judged, coverage } = report;
  return coverage.shard.of === 1 && seeds > 0 && judged === 0 && !isJudgedInPart(report);
}

/** The first seed from `from` on that belongs to the shard. */
export function firstSeedOfShard(from: number, { index, of }: Shard): number {
  return from + ((index - (from % of) + of) % of);
}

export function seedCount({ from, to }: SeedRange, shard: Shard): number {
  return Math.floor((to - firstSeedOfShard(from, shard)) / shard.of) + 1;
}

/** Adds up the results of seeds, or of whole shards, into a sweep report. The report does not depend on their order. */
export class SweepTotals {
  seeds = 0;
  readonly failures: FailedSeed[] = [];
  private events = 0;
  private readonly damage: WithSeed<DamageReport>[] = [];
  private readonly notJudged: WithSeed<NotJudgedReport>[] = [];
  private readonly refused: SweepFindings['refused'][number][] = [];
  private readonly counts = {
    deeds: new Map<string, number>(),
    agents: new Map<string, number>(),
    paths: new Map<string, number>(),
    results: new Map<string, number>(),
  };

  add(more: SweepFindings): void {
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
  }: Omit<SweepReport, keyof SweepFindings | 'ok' | 'judged'>): SweepReport {
    const { deeds: actions, agents, paths, results } = this.counts;
    const report = {
      scenario,
      timers,
      seeds: this.seeds,
      events: this.events,
      nemesis,
      mix,
      ok: this.failures.length === 0,
      judged: this.seeds - new Set(this.notJudged.map(({ seed }) => seed)).size,
      results: byName(results),
      failures: bySeed(this.failures),
      damage: bySeed(this.damage),
      notJudged: bySeed(this.notJudged),
      refused: bySeed(this.refused),
      deeds: byName(actions),
      // Keep the order of the follower-replication counters instead of sorting them by name: every seed has all of them, with causes before
      // effects.
      agents: Object.fromEntries(agents),
      paths: byName(paths),
      coverage,
    };
    return { ...report, ok: report.ok && !isSweepInconclusive(report) };
  }
}

function bySeed<T>(list: readonly WithSeed<T>[]): WithSeed<T>[] {
  return list.toSorted((a, b) => a.seed - b.seed);
}

function byName(counts: ReadonlyMap<string, number>): Counts {
  return Object.fromEntries([...counts].sort(([a], [b]) => (a < b ? -1 : 1)));
}
