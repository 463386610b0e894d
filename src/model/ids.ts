/** Ids of the simulated world. Regions, peers and stores are numbers as in TiKV; processes are named. */

/** A raft group over a key range. */
export type RegionId = number;
/** One replica of a Region; unique in its cluster. */
export type PeerId = number;
/** A TiKV store as PD knows it. The downstream cluster's stores have other ids than the upstream's, so ids never collide in a trace. */
export type StoreId = number;
/** The name of a simulated process, which can crash: `store-1`, `pd-1`, `etcd-1`, `capture-a`, `client-1`, `r-store-101`, `r-pd-1`. */
export type ProcessId = string;
export type ChangefeedId = string;
/** Identity of one incarnation of a capture: each start gets a fresh one. */
export type CaptureId = string;
/** Which of the two clusters a process belongs to. */
export type ClusterName = 'upstream' | 'recovery';
export type ZoneId = string;

/** The highest id of a store or Region. An imported cluster keeps its real ids, which can exceed 32 bits. */
export const ID_MAX = 999_999_999_999_999;

export function storeProcessIn(cluster: ClusterName, store: StoreId): ProcessId {
  return cluster === 'recovery' ? `r-store-${store}` : `store-${store}`;
}

/** Returns the cluster of a process. Stores, PD, captures and clients of the downstream cluster are named `r-…`. */
export function clusterOf(process: ProcessId): ClusterName {
  return process.startsWith('r-') ? 'recovery' : 'upstream';
}

/** Returns the name of the capture process at `index`: `capture-a` to `capture-z`, then `capture-27` and so on. */
export function captureProcess(index: number): ProcessId {
  return index < 26 ? `capture-${String.fromCharCode(97 + index)}` : `capture-${index + 1}`;
}

/** Returns the process of a capture id: `capture-a#2` is the second incarnation of the process `capture-a`. */
export function processOfCapture(capture: CaptureId): ProcessId {
  return capture.split('#')[0] ?? capture;
}

/** The number of a compute node; undefined for any other process. */
export function computeNodeNumberOf(process: string): string | undefined {
  return /-compute-(\d+)$/.exec(process)?.[1];
}
