import type { Workload, WorkloadContext } from '../workload.ts';
import { AppendWorkload } from './append.ts';
import type { AppendSpec } from './append.ts';
import { BankWorkload } from './bank.ts';
import type { BankSpec } from './bank.ts';
import { CounterWorkload } from './counter.ts';
import type { CounterSpec } from './counter.ts';
import { JournalWorkload } from './journal.ts';
import type { JournalSpec } from './journal.ts';
import { LocksWorkload } from './locks.ts';
import type { LocksSpec } from './locks.ts';
import { MixedWorkload } from './mixed.ts';
import type { MixedSpec } from './mixed.ts';
import { RangesWorkload } from './ranges.ts';
import type { RangesSpec } from './ranges.ts';
import { YcsbWorkload } from './ycsb.ts';
import type { YcsbSpec } from './ycsb.ts';

export type { BankSpec, CounterSpec };

/** The spec of any workload, in the same shape as in a scenario document. */
export type WorkloadSpec =
  | CounterSpec
  | LocksSpec
  | MixedSpec
  | YcsbSpec
  | BankSpec
  | RangesSpec
  | AppendSpec
  | JournalSpec;

/** Creates the workload for a spec. Each kind of workload has its own file, and one case here. */
export function makeWorkload(spec: WorkloadSpec, place: WorkloadContext): Workload {
  switch (spec.kind) {
    case 'append':
      return new AppendWorkload(spec, place);
    case 'bank':
      return new BankWorkload(spec, place);
    case 'counter':
      return new CounterWorkload(spec, place);
    case 'journal':
      return new JournalWorkload(spec, place);
    case 'locks':
      return new LocksWorkload(spec, place);
    case 'mixed':
      return new MixedWorkload(spec, place);
    case 'ranges':
      return new RangesWorkload(spec, place);
    case 'ycsb':
      return new YcsbWorkload(spec, place);
  }
}
