/** Ids of the simulated world. Regions, peers and stores are numbers as in TiKV; processes are named. */

// The brands exist only for the compiler. `stripInternal` empties them in the package's declarations, where both ids are then `number`.
type RegionBrand = {
  /** @internal */
  readonly brand: 'RegionId';
};
type StoreBrand = {
  /** @internal */
  readonly brand: 'StoreId';
};

/** The ids that scenarios and tests may write as literals, since a literal is never a computed position. 0 means none. */
type LiteralId = 0 | 1 | 2 | 3 | 4 | 5 | 6 | 7 | 8 | 9;

/** A raft group over a key range. A plain `number`, such as an index or a count, is not assignable to it. */
export type RegionId = (number & RegionBrand) | LiteralId | 1_001 | 1_002;
/** One replica of a Region; unique in its cluster. */
export type PeerId = number;
/** A TiKV store as PD knows it. The downstream cluster's stores have other ids than the upstream's, so ids never collide in a trace. */
export type StoreId = (number & StoreBrand) | LiteralId | 101 | 102 | 103;
/** The name of a simulated process, which can crash: `store-1`, `pd-1`, `etcd-1`, `capture-a`, `client-1`, `r-store-101`, `r-pd-1`. */
export type ProcessId = string;
/** Several processes in one parameter of a message, separated by `, `. */
export type ProcessList = string;
/** One end of a network link: a process, or all processes of a zone, written as `az:az-1`. */
export type LinkEnd = string;
export type ChangefeedId = string;
/** Identity of one incarnation of a capture: each start gets a fresh one. */
export type CaptureId = string;
/** Which of the two clusters a process belongs to. */
export type ClusterName = 'upstream' | 'recovery';
export type ZoneId = string;

/** The highest id of a store or Region. An imported cluster keeps its real ids, which can exceed 32 bits. */
export const ID_MAX = 999_999_999_999_999;

/** Marks a number as a store's id. Call it only where an id enters the program or is allocated, never on a position. */
export function asStoreId(id: number): StoreId {
  return id as StoreId;
}

/** Marks a number as a Region's id, under the same rule as `asStoreId`. */
export function asRegionId(id: number): RegionId {
  return id as RegionId;
}

/** Reads a store's id from its digits, as they appear in a reference, a process name or a list. */
export function parseStoreId(digits: string): StoreId {
  return Number(digits) as StoreId;
}

export function parseRegionId(digits: string): RegionId {
  return Number(digits) as RegionId;
}

/** Counts on from `first`. Only new stores are numbered consecutively: those of an imported cluster are not. */
export function storeIdAfter(first: StoreId, steps: number): StoreId {
  return (first + steps) as StoreId;
}

/** Counts on from `first`. Only new Regions are numbered consecutively. */
export function regionIdAfter(first: RegionId, steps: number): RegionId {
  return (first + steps) as RegionId;
}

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
