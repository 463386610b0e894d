import type { ClusterName, ProcessId } from '../../model/ids.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';

/** Names of the processes that others ask, known before any of them is built. */

export const UPSTREAM_PD: ProcessId = 'pd-1';
export const RECOVERY_PD: ProcessId = 'r-pd-1';
export const ETCD: ProcessId = 'etcd-1';

/** The members of the upstream PD, the first of which is there in every cluster. */
export function pdProcesses(count: number): ProcessId[] {
  return Array.from({ length: count }, (_, i) => `pd-${i + 1}`);
}

/** Whom stores, captures and clients of a cluster ask. */
export function membersOf(cluster: ClusterName, scenario: ScenarioDoc): readonly ProcessId[] {
  return cluster === 'upstream' ? pdProcesses(1 + scenario.cluster.pd.otherAzs.length) : [RECOVERY_PD];
}

/** Whom captures ask for etcd: its own process, or the members of PD that have it inside. */
export function etcdMembersOf(scenario: ScenarioDoc): readonly ProcessId[] {
  return scenario.cluster.etcd === null ? membersOf('upstream', scenario) : [ETCD];
}
