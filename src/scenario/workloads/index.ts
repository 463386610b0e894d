import * as v from 'valibot';
import type { ScenarioDoc } from '../document/document.ts';
import { appendSchema, DEFAULT_APPEND } from './append.ts';
import type { AppendWorkload } from './append.ts';
import { bankProblem, bankSchema, DEFAULT_BANK } from './bank.ts';
import type { BankWorkload } from './bank.ts';
import { counterSchema, DEFAULT_COUNTER } from './counter.ts';
import type { CounterWorkload } from './counter.ts';
import { DEFAULT_JOURNAL, journalSchema } from './journal.ts';
import type { JournalWorkload } from './journal.ts';
import { DEFAULT_LOCKS, locksSchema } from './locks.ts';
import type { LocksWorkload } from './locks.ts';
import { DEFAULT_MIXED, mixedProblem, mixedSchema } from './mixed.ts';
import type { MixedWorkload } from './mixed.ts';
import { DEFAULT_RANGES, rangesProblem, rangesSchema } from './ranges.ts';
import type { RangesWorkload } from './ranges.ts';
import { DEFAULT_READS, readsProblem, readsSchema } from './reads.ts';
import type { ReadsWorkload } from './reads.ts';
import { DEFAULT_YCSB, ycsbProblem, ycsbSchema } from './ycsb.ts';
import type { YcsbWorkload } from './ycsb.ts';
import { endTimeProblem } from './parts.ts';
import type { WorkloadProblem } from './parts.ts';

/**
 * The kinds of workload that a document may name. Each has its own file, and a line in each list here. The simulated client implements
 * them.
 */
export type WorkloadSpec =
  | CounterWorkload
  | LocksWorkload
  | MixedWorkload
  | YcsbWorkload
  | BankWorkload
  | RangesWorkload
  | AppendWorkload
  | JournalWorkload
  | ReadsWorkload;

export const workloadSchema = v.variant('kind', [
  counterSchema,
  locksSchema,
  mixedSchema,
  ycsbSchema,
  bankSchema,
  rangesSchema,
  appendSchema,
  journalSchema,
  readsSchema,
]);

/** What is needed of a workload besides its schema: its defaults, its number of keys, and any validation problem. */
interface KindRow {
  /** The default values, which a sparse document leaves out. */
  readonly defaults: object;
  /** The number of keys that the workload counts against `LIMITS.keysTotal`, for all threads together. */
  readonly keys: number;
  readonly problem: WorkloadProblem | null;
}

function row(spec: WorkloadSpec): KindRow {
  switch (spec.kind) {
    case 'append':
      return { defaults: DEFAULT_APPEND, keys: spec.lists, problem: endTimeProblem(spec) };
    case 'journal':
      return { defaults: DEFAULT_JOURNAL, keys: spec.rows, problem: endTimeProblem(spec) };
    case 'reads':
      return { defaults: DEFAULT_READS, keys: 0, problem: null };
    case 'counter':
      return { defaults: DEFAULT_COUNTER, keys: spec.threads * spec.keys, problem: null };
    case 'locks':
      return { defaults: DEFAULT_LOCKS, keys: spec.locks, problem: null };
    case 'bank':
      return {
        defaults: DEFAULT_BANK,
        keys: spec.accounts,
        problem: bankProblem(spec),
      };
    case 'mixed':
      return {
        defaults: DEFAULT_MIXED,
        keys: spec.keys,
        problem: mixedProblem(spec),
      };
    case 'ranges':
      return {
        defaults: DEFAULT_RANGES,
        keys: spec.ranges.length * spec.threads,
        problem: rangesProblem(spec),
      };
    case 'ycsb':
      return {
        defaults: DEFAULT_YCSB,
        keys: spec.records,
        problem: ycsbProblem(spec),
      };
  }
}

export function workloadDefaults(spec: WorkloadSpec): object {
  return row(spec).defaults;
}

export function workloadKeyCount(spec: WorkloadSpec): number {
  return row(spec).keys;
}

export function workloadProblem(spec: WorkloadSpec, scenario: ScenarioDoc): WorkloadProblem | null {
  return spec.kind === 'reads' ? readsProblem(spec, scenario) : row(spec).problem;
}
