import type { ClusterName, ProcessId } from '../../model/ids.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';

/** The ids of the processes that others send requests to, known before any process is built. */

export const UPSTREAM_PD: ProcessId = 'pd-1';
export const RECOVERY_PD: ProcessId = 'r-pd-1';
export const ETCD: ProcessId = 'etcd-1';

/** The ids of the upstream PD's members. The first exists in every cluster. */
export function pdProcesses(count: number): ProcessId[] {
  return Array.from({ length: count }, (_, i) => `pd-${i + 1}`);
}

/** The PD members that a cluster's stores, captures and clients talk to. */
export function pdMemberIdsOf(cluster: ClusterName, scenario: ScenarioDoc): readonly ProcessId[] {
  return cluster === 'upstream' ? pdProcesses(1 + scenario.cluster.pd.otherAzs.length) : [RECOVERY_PD];
}

/** The processes through which captures reach etcd: the separate etcd, or the PD members that embed it. */
export function etcdMembersOf(scenario: ScenarioDoc): readonly ProcessId[] {
  return scenario.cluster.etcd === null ? pdMemberIdsOf('upstream', scenario) : [ETCD];
}
