import type { ScenarioDoc } from '../document/document.ts';
import type { BankWorkload } from './bank.ts';
import type { WorkloadSpec } from './index.ts';
import type { ReadsWorkload } from './reads.ts';

/* What the engine asks of a workload. Separate from the schemas, which the engine does not load. */

/** True if the workload goes on until the run ends. */
export function isEndless(spec: WorkloadSpec): boolean {
  return 'endAtUs' in spec && spec.endAtUs === 0 && !('operations' in spec && spec.operations > 0);
}

export function runsOnUpstreamCluster(spec: WorkloadSpec): boolean {
  return spec.kind !== 'bank' || spec.cluster !== 'recovery';
}

/** True if the workload writes table rows that have columns. */
export function writesRows({ kind }: WorkloadSpec): boolean {
  return kind === 'bank' || kind === 'journal';
}

/** True if the workload's plain puts go to keys that are named after its threads, as those of the `locks` workload are. */
export function writesPerThreadKeys({ kind }: WorkloadSpec): boolean {
  return kind === 'counter' || kind === 'mixed';
}

export function writesRawKeys(spec: WorkloadSpec): boolean {
  return !writesRows(spec) && spec.kind !== 'append' && spec.kind !== 'reads';
}

interface Workloads {
  readonly workload: readonly WorkloadSpec[];
}

export function readWorkloadsOf({ workload }: Workloads): ReadsWorkload[] {
  return workload.filter((spec) => spec.kind === 'reads');
}

export function hasTransactions({ workload }: Workloads): boolean {
  return !workload.every(writesRawKeys);
}

/** True if some transaction of the document may take a pessimistic lock. */
export function hasPessimisticTxns({
  workload,
  commands,
}: Pick<ScenarioDoc, 'workload' | 'commands'>): boolean {
  return (
    workload.some((spec) => 'mode' in spec && spec.mode === 'pessimistic') ||
    commands.some((command) => command.do === 'txnBegin')
  );
}

export function hasReadWorkloads({ workload }: Workloads): boolean {
  return workload.some(({ kind }) => kind === 'reads');
}

/** Returns the workloads other than `reads` workloads. They share the ordinary client processes. */
export function nonReadWorkloadsOf({ workload }: Workloads): Exclude<WorkloadSpec, ReadsWorkload>[] {
  return workload.filter((spec) => spec.kind !== 'reads');
}

/** Returns the first upstream bank workload, whose accounts the `reads` workloads read. */
export function firstBankWorkload({ workload }: Workloads): BankWorkload | undefined {
  return workload.filter((spec) => spec.kind === 'bank').find(runsOnUpstreamCluster);
}

export function accountRangeOfReader(
  reader: ReadsWorkload,
  { firstAccount: first = 0, accounts: all }: BankWorkload,
): { readonly firstAccount: number; readonly accounts: number } {
  const { firstAccount = first, accounts = first + all - firstAccount } = reader;
  return { firstAccount, accounts };
}
