import type { Rng } from '../../../base/rng.ts';
import type { Frame, RegionRow, StoreRow } from '../../../model/frame.ts';
import type { ProcessId, RegionId } from '../../../model/ids.ts';
import { drawByWeight, oneOf } from './chance.ts';
import { storeProcessIn } from '../../../model/ids.ts';

/** The target of a nemesis move: a Region, a process, and a second process. */
export interface NemesisTarget {
  readonly region: RegionId;
  readonly process: ProcessId;
  /** A process that `process` talks to, used as the other end of a link. */
  readonly other: ProcessId;
}

/** The cluster state, target and random stream from which the nemesis draws its next actions. */
export interface NemesisContext {
  readonly frame: Frame;
  readonly aim: NemesisTarget;
  readonly electionUs: number;
  readonly rng: Rng;
}

export function upstreamRegions({ regions }: Frame): readonly RegionRow[] {
  return regions.filter(({ cluster }) => cluster === 'upstream');
}

export function upstreamStores({ stores }: Frame): readonly StoreRow[] {
  return stores.filter(({ cluster }) => cluster === 'upstream');
}

/** The targeted Region; undefined once it has been merged into another. */
export function targetedRegion({ frame, aim }: NemesisContext): RegionRow | undefined {
  return upstreamRegions(frame).find(({ id }) => id === aim.region);
}

/** The targeted process if it is a store, or else the leader of the targeted Region, or else a random upstream store. */
export function targetedStore(ctx: NemesisContext): StoreRow | undefined {
  const { frame, aim, rng } = ctx;
  return (
    frame.stores.find(({ process }) => process === aim.process) ??
    frame.stores.find(({ id }) => id === targetedRegion(ctx)?.leader) ??
    oneOf(upstreamStores(frame), rng)
  );
}

/** Draws a Region, preferring busy ones: a fault in an idle Region races with nothing. */
function drawBusyRegion(frame: Frame, rng: Rng): RegionRow | undefined {
  return drawByWeight(
    upstreamRegions(frame),
    ({ writeQps, readQps }) => 1 + Math.ceil(writeQps + readQps / 4),
    rng,
  );
}

/** True if the Region had no read or write in the last second, or no longer exists. */
export function isRegionIdle(frame: Frame, region: RegionId | undefined): boolean {
  const row = upstreamRegions(frame).find(({ id }) => id === region);
  return row === undefined || row.writeQps + row.readQps === 0;
}

/**
 * Draws a process, with each kind of server equally likely however many it has. Clients are drawn only with `clients`, since a client's
 * crash says nothing about the system.
 */
function anyProcess({ processes }: Frame, rng: Rng, clients: boolean): ProcessId {
  const eligibleProcesses = processes.filter(({ kind }) => clients || kind !== 'client');
  const kind = oneOf([...new Set(eligibleProcesses.map((row) => row.kind))], rng);
  return (
    oneOf(
      eligibleProcesses.filter((row) => row.kind === kind),
      rng,
    )?.id ?? ''
  );
}

/** Draws the missing parts of a fault's target. More often than not, the process is the Region's leader or another of its replicas. */
export function completeNemesisTarget(given: Partial<NemesisTarget>, frame: Frame, rng: Rng): NemesisTarget {
  const region = frame.regions.find(({ id }) => id === given.region) ?? drawBusyRegion(frame, rng);
  const replicas = region?.stores.map((store) => storeProcessIn(region.cluster, store)) ?? [];
  const leader =
    region === undefined || region.leader === 0 ? undefined : storeProcessIn(region.cluster, region.leader);
  const process =
    given.process ??
    oneOf([leader, leader, oneOf(replicas, rng), undefined, undefined], rng) ??
    anyProcess(frame, rng, false);
  const peer = oneOf(
    replicas.filter((each) => each !== process),
    rng,
  );
  const isPeer = replicas.includes(process) && rng.chance(1, 2);
  const other = given.other ?? (isPeer ? peer : undefined) ?? anyProcess(frame, rng, true);
  return { region: region?.id ?? 0, process, other: other === process ? (peer ?? other) : other };
}
