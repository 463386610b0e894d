import type { Rng } from '../../../base/rng.ts';
import { US_PER_MS, US_PER_S } from '../../../model/time.ts';
import { LIMITS } from '../../../scenario/document/limits.ts';
import type { ScenarioDoc, WorkloadSpec } from '../../../scenario/document/document.ts';
import type { BankWorkload } from '../../../scenario/workloads/bank.ts';
import { hasReadWorkloads } from '../../../scenario/workloads/traits.ts';
import { electionTimeoutUsOf, oneOf } from './chance.ts';
import type { FaultPrecondition } from './fault-kinds.ts';

/** The number of operations of one workload in a whole trial, so that a short trial is dense and a long one costs little more. */
const RAW_OPERATIONS = [100, 200, 400] as const;
/** The longest mean think time, in election timeouts. A thread that slept through the healing would keep the trial from becoming idle. */
const THINK_ELECTIONS = 2;
const READS_PER_TRIAL = 500;
const TXN_COUNT_CHOICES = [80, 160, 320] as const;
/**
 * The number of operations per trial for a workload that the seed's main kind of fault depends on. A lock or a proposal lives for
 * milliseconds, so many operations are needed for two to overlap.
 */
const DENSE_OPS_PER_TRIAL = 400;
/** One in this many seeds keeps the document's own load, among those whose main kind of fault needs no particular load or settings. */
const AS_GIVEN_ONE_IN = 4;
const [SHARED, READERS] = ['shared-keys', 'readers'];

/** Returns the document's workloads with random threads, keys and pace, for a trial whose load lasts `lengthUs`. */
export function drawLoad(
  scenario: ScenarioDoc,
  lengthUs: number,
  needs: readonly FaultPrecondition[],
  rng: Rng,
): { workload: readonly WorkloadSpec[]; names: string[] } {
  const scenarioWorkloads = scenario.workload;
  // Streaming clusters keep their load: the cost of views grows with every row, and their faults do not depend on the load.
  if (scenario.cluster.streaming !== undefined || (needs.length === 0 && rng.chance(1, AS_GIVEN_ONE_IN)))
    return { workload: scenarioWorkloads, names: [] };
  const names: string[] = [];
  const thinkUs = (threads: number, operations: number) =>
    Math.min(
      Math.ceil((threads * lengthUs) / operations / US_PER_MS) * US_PER_MS,
      THINK_ELECTIONS * electionTimeoutUsOf(scenario),
    );
  const banks = scenarioWorkloads.filter(({ kind }) => kind === 'bank');
  const [needsBank, needsRaw] = [needs.includes('transactions'), needs.includes('raw keys')];
  const onlyWorkloadKind = drawOnlyKind(scenario, needs, rng);
  if (onlyWorkloadKind !== null)
    names.push(onlyWorkloadKind === 'bank' ? 'transactions only' : 'raw keys only');

  const workload = scenarioWorkloads.flatMap((spec): WorkloadSpec[] => {
    if (spec.kind === 'reads' && onlyWorkloadKind === 'mixed') return [];
    if (spec.kind !== 'bank' && spec.kind !== 'mixed') return [spec];
    if (onlyWorkloadKind !== null && spec.kind !== onlyWorkloadKind) return [];
    // Use many threads if the fault depends on the load: a few would all soon be stuck on the faulty Region, leaving no requests to race.
    const threads = oneOf(needs.length > 0 ? [16, 32] : [2, 4, 8, 16], rng);
    if (spec.kind === 'mixed') {
      const keys = oneOf([spec.keys, threads, 4 * threads], rng);
      const operations = needsRaw ? DENSE_OPS_PER_TRIAL : oneOf(RAW_OPERATIONS, rng);
      return [{ ...spec, threads, keys, thinkUs: thinkUs(threads, operations) }];
    }
    const asyncCommit = spec.asyncCommit || rng.chance(1, 4);
    if (asyncCommit) names.push('async commit');
    const protocol = drawProtocol(spec, rng.fork(`protocol/${spec.id}`), names);
    return [
      {
        ...spec,
        threads,
        asyncCommit,
        ...protocol,
        // Keep the number of accounts if there is another bank workload, which more accounts would overlap, or a read workload, which needs
        // all of them.
        accounts:
          banks.length > 1 || hasReadWorkloads(scenario)
            ? spec.accounts
            : oneOf(needsBank ? [spec.accounts, 40, 40, 100] : [spec.accounts, spec.accounts, 4, 40], rng),
        thinkUs: thinkUs(threads, needsBank ? DENSE_OPS_PER_TRIAL : oneOf(TXN_COUNT_CHOICES, rng)),
        keepAlive: spec.keepAlive || rng.chance(1, 4),
        // Sometimes use a value that is too long to be stored in its lock.
        noteBytes: oneOf([spec.noteBytes, spec.noteBytes, 300], rng),
      },
    ];
  });

  const first = workload.find(({ kind }) => kind === 'mixed');
  const hasRoom =
    workload.length + 2 <= LIMITS.workloads &&
    !scenarioWorkloads.some(
      ({ id, kind }) => id === SHARED || id === READERS || kind === 'ycsb' || kind === 'locks',
    );
  if (first !== undefined && hasRoom && rng.chance(2, 3)) {
    // Add a workload with shared keys: each key of a mixed workload has one thread, so no operations on a key are concurrent.
    const sharedFields = { id: SHARED, threads: oneOf([4, 12], rng), startAtUs: first.startAtUs, endAtUs: 0 };
    const operations = oneOf(RAW_OPERATIONS, rng);
    const isCas = rng.chance(1, 4);
    names.push(isCas ? 'compare-and-swap' : 'shared keys');
    workload.push(
      isCas
        ? {
            ...sharedFields,
            kind: 'locks',
            locks: oneOf([1, 3], rng),
            thinkUs: thinkUs(sharedFields.threads, operations),
          }
        : {
            ...sharedFields,
            kind: 'ycsb',
            mix: oneOf(['a', 'a', 'b'], rng),
            records: oneOf([2, 4, 12], rng),
            fields: 1,
            fieldBytes: 32,
            operations: 0,
            arrivals: 'random',
            targetOpsPerS: Math.ceil((operations * US_PER_S) / lengthUs),
          },
    );
  }
  if (first?.kind === 'mixed' && hasRoom && (needsRaw || rng.chance(2, 3))) {
    // Add read-only threads. Threads that also write would soon all be stuck on the faulty Region, and then no request would reach its
    // leader.
    names.push('readers');
    workload.push({
      ...first,
      id: READERS,
      threads: 8,
      keys: 32,
      readPercent: 100,
      deletePercent: 0,
      thinkUs: thinkUs(8, READS_PER_TRIAL),
    });
  }
  return { workload, names: [...new Set(names)] };
}

/** For a scenario with both transactions and raw keys, draws the one kind of workload that runs; null if all run. */
function drawOnlyKind(
  { workload, commands }: ScenarioDoc,
  needs: readonly FaultPrecondition[],
  rng: Rng,
): 'bank' | 'mixed' | null {
  const hasBoth =
    workload.some(({ kind }) => kind === 'bank') && workload.some(({ kind }) => kind === 'mixed');
  if (!hasBoth || commands.length > 0) return null;
  // Draw even from a list of one: that consumes a random number, and all of the seed's later draws depend on it.
  if (needs.includes('transactions')) return oneOf(['bank'], rng);
  return oneOf(needs.includes('raw keys') ? ['mixed'] : ['bank', 'mixed', null], rng);
}

/** Draws a bank's locking mode and commit protocol, and adds their names to `names`. */
function drawProtocol(bank: BankWorkload, rng: Rng, names: string[]): Pick<BankWorkload, 'mode' | 'onePc'> {
  const mode = rng.chance(1, 3) ? 'pessimistic' : bank.mode;
  const onePc = bank.onePc || rng.chance(1, 3);
  if (mode === 'pessimistic') names.push('pessimistic locks');
  if (onePc) names.push('one-phase commit');
  return { mode, onePc };
}
