import type { Rng } from '../../base/rng.ts';
import { REPLICA_READS } from '../../model/reads.ts';
import { US_PER_MS, US_PER_S } from '../../model/time.ts';
import { TXN_MODES } from '../../model/txn.ts';
import type { WorkloadSpec } from '../../scenario/document/document.ts';
import { DEFAULT_APPEND } from '../../scenario/workloads/append.ts';
import { type BankWorkload, DEFAULT_BANK } from '../../scenario/workloads/bank.ts';
import { DEFAULT_COUNTER } from '../../scenario/workloads/counter.ts';
import { DEFAULT_JOURNAL } from '../../scenario/workloads/journal.ts';
import { DEFAULT_LOCKS } from '../../scenario/workloads/locks.ts';
import { DEFAULT_MIXED } from '../../scenario/workloads/mixed.ts';
import { DEFAULT_RANGES } from '../../scenario/workloads/ranges.ts';
import { DEFAULT_READS, type ReadsWorkload } from '../../scenario/workloads/reads.ts';
import { DEFAULT_YCSB } from '../../scenario/workloads/ycsb.ts';
import { pick } from '../random-draws.ts';
import { ZONES } from './cluster.ts';
import { randomlyIncludedFields } from './random-fields.ts';
import type { RandomScenarioOutline } from './outlines.ts';

/**
 * Draws the workloads of a random scenario. They have no end time: the fault injector ends them when its faults end, and varies the pace of
 * `mixed` and `bank`.
 */
export function drawWorkloads(plot: RandomScenarioOutline, rng: Rng): readonly WorkloadSpec[] {
  return [...writers(plot, rng), ...readers(plot, rng.fork('readers'))];
}

function writers({ data, target }: RandomScenarioOutline, rng: Rng): WorkloadSpec[] {
  return data.flatMap((kind): WorkloadSpec[] => {
    if (kind === 'raw') return rawKeys(rng);
    if (kind === 'lists') return [lists(rng)];
    if (kind === 'tables') return [journal(rng)];
    // Keep the load small for materialized views, whose cost grows with every row.
    if (target === 'views') return [{ ...bank(rng), threads: 1, accounts: 5, thinkUs: 200 * US_PER_MS }];
    if (target !== 'both-ways') return [bank(rng)];
    const halfBank = { ...bank(rng), accounts: 5 };
    return [halfBank, { ...halfBank, id: 'there', cluster: 'recovery', firstAccount: 5 }];
  });
}

/**
 * Draws the read workloads of a random scenario. One with a switchover gets none: a switchover is refused if there are read clients, since
 * they would stay behind.
 */
function readers({ data, target, ending }: RandomScenarioOutline, rng: Rng): ReadsWorkload[] {
  if (!data.includes('bank') || target === 'views' || ending === 'switchover' || rng.chance(2, 3)) return [];
  return ['one', 'other'].slice(0, rng.between(1, 2)).map((id) => {
    const stalenessUs = pick([0, 0, 300, 1_500], rng) * US_PER_MS;
    return {
      ...DEFAULT_READS,
      kind: 'reads',
      id,
      threads: rng.between(1, 2),
      thinkUs: 2 * thinkUs(rng),
      replicaRead: pick(REPLICA_READS, rng),
      keys: pick([0, 1, 2], rng),
      stalenessUs,
      bounded: stalenessUs > 0 && rng.chance(1, 3),
      ...(rng.chance(3, 4) && { az: pick(ZONES, rng) }),
      ...randomlyIncludedFields(6, rng, { labels: { host: 'h2' } }),
      ...randomlyIncludedFields(4, rng, { firstAccount: 1, accounts: 2 }),
    };
  });
}

const thinkUs = (rng: Rng): number => pick([40, 80, 160], rng) * US_PER_MS;

/** Draws the locking options of a workload. A short lock TTL lets readers resolve the locks of transactions that are only slow. */
const drawLockingOptions = (rng: Rng) => ({
  lockTtlMs: pick([20, 100, 300, 500], rng),
  asyncCommit: rng.chance(1, 3),
  onePc: rng.fork('one phase').chance(1, 3),
});

const mode = (rng: Rng) => ({ mode: pick(TXN_MODES, rng.fork('mode')) });

function bank(rng: Rng): BankWorkload {
  return {
    ...DEFAULT_BANK,
    kind: 'bank',
    id: 'bank',
    threads: rng.between(2, 4),
    thinkUs: 2 * thinkUs(rng),
    ...drawLockingOptions(rng),
    ...mode(rng),
    accounts: pick([4, 10], rng),
    sumPercent: pick([5, 20, 50], rng),
    keepAlive: rng.chance(1, 6),
    noteBytes: pick([0, 0, 300], rng),
  };
}

function lists(rng: Rng): WorkloadSpec {
  return {
    ...DEFAULT_APPEND,
    kind: 'append',
    id: 'lists',
    threads: rng.between(2, 4),
    thinkUs: 2 * thinkUs(rng),
    ...drawLockingOptions(rng),
    lists: pick([2, 5], rng),
    rotateAfter: pick([10, 50], rng),
  };
}

function journal(rng: Rng): WorkloadSpec {
  return {
    ...DEFAULT_JOURNAL,
    kind: 'journal',
    id: 'journal',
    thinkUs: thinkUs(rng),
    ...drawLockingOptions(rng),
    ...mode(rng),
    rows: pick([4, 12], rng),
    deletePercent: pick([10, 25, 60], rng),
    reloadUs: pick([100, 500], rng) * US_PER_MS,
    ...randomlyIncludedFields(6, rng, { tables: ['bank.journal'] }),
  };
}

function rawKeys(rng: Rng): WorkloadSpec[] {
  const sharedFields = { threads: rng.between(2, 4), thinkUs: thinkUs(rng) };
  const mixedWorkload: WorkloadSpec = {
    ...DEFAULT_MIXED,
    kind: 'mixed',
    id: 'keys',
    ...sharedFields,
    keys: pick([8, 48], rng),
    readPercent: pick([10, 40], rng),
    deletePercent: pick([0, 10, 40], rng),
    valueBytes: pick([16, 64, 400], rng),
  };
  const ranges = ['a', 'm'].map((from) => ({ from, puts: 2, gets: 1 }));
  const otherWorkloads: readonly [WorkloadSpec, ...WorkloadSpec[]] = [
    { ...DEFAULT_LOCKS, kind: 'locks', id: 'locks', ...sharedFields, locks: pick([1, 3], rng) },
    { ...DEFAULT_RANGES, kind: 'ranges', id: 'ranges', ...sharedFields, ranges },
    {
      ...DEFAULT_COUNTER,
      kind: 'counter',
      id: 'counter',
      ...sharedFields,
      readBack: rng.chance(3, 4),
      pauseBetweenUs: pick([0, US_PER_S], rng),
    },
    {
      ...DEFAULT_YCSB,
      kind: 'ycsb',
      id: 'ycsb',
      threads: 4,
      records: 8,
      fields: 1,
      fieldBytes: 32,
      mix: pick(['a', 'b', 'c', 'd', 'f'], rng),
      arrivals: pick(['even', 'random'], rng),
      targetOpsPerS: 30,
    },
  ];
  return rng.chance(1, 2) ? [mixedWorkload] : [mixedWorkload, pick(otherWorkloads, rng)];
}
