import type { Rng } from '../../../base/rng.ts';
import type { Frame, RegionRow, StoreRow } from '../../../model/frame.ts';
import type { ProcessId, RegionId } from '../../../model/ids.ts';
import { storeProcess } from '../../../engine/servers/stores.ts';
import { byWeight, oneOf } from './chance.ts';

/** What a move is directed at. */
export interface Aim {
  readonly region: RegionId;
  readonly process: ProcessId;
  /** Whom that process deals with: the other end of a link. */
  readonly other: ProcessId;
}

/** What a move is drawn from. */
export interface Scene {
  readonly frame: Frame;
  readonly aim: Aim;
  readonly electionUs: number;
  readonly rng: Rng;
}

export function upstreamRegions({ regions }: Frame): readonly RegionRow[] {
  return regions.filter(({ cluster }) => cluster === 'upstream');
}

export function upstreamStores({ stores }: Frame): readonly StoreRow[] {
  return stores.filter(({ cluster }) => cluster === 'upstream');
}

/** Undefined once it has been merged away. */
export function aimedRegion({ frame, aim }: Scene): RegionRow | undefined {
  return upstreamRegions(frame).find(({ id }) => id === aim.region);
}

/** The process aimed at if it is a store, or else the leader of the Region. */
export function aimedStore(scene: Scene): StoreRow | undefined {
  const { frame, aim, rng } = scene;
  return (
    frame.stores.find(({ process }) => process === aim.process) ??
    frame.stores.find(({ id }) => id === aimedRegion(scene)?.leader) ??
    oneOf(upstreamStores(frame), rng)
  );
}

/** Mostly one that is in use: what happens to an idle Region races with nothing. */
export function busyRegion(frame: Frame, rng: Rng): RegionRow | undefined {
  return byWeight(
    upstreamRegions(frame),
    ({ writeQps, readQps }) => 1 + Math.ceil(writeQps + readQps / 4),
    rng,
  );
}

/** Nobody has read or written it in the last second, or it is gone. */
export function isIdle(frame: Frame, region: RegionId | undefined): boolean {
  const row = upstreamRegions(frame).find(({ id }) => id === region);
  return row === undefined || row.writeQps + row.readQps === 0;
}

/** Each kind of server is as likely, however many there are of it. Clients are no victims: their crash says nothing of the system. */
function anyProcess({ processes }: Frame, rng: Rng, clients: boolean): ProcessId {
  const all = processes.filter(({ kind }) => clients || kind !== 'client');
  const kind = oneOf([...new Set(all.map((row) => row.kind))], rng);
  return (
    oneOf(
      all.filter((row) => row.kind === kind),
      rng,
    )?.id ?? ''
  );
}

/** Fills in what is not given: more often than not with the Region's leader or another of its replicas. */
export function completeAim(given: Partial<Aim>, frame: Frame, rng: Rng): Aim {
  const region = frame.regions.find(({ id }) => id === given.region) ?? busyRegion(frame, rng);
  const replicas = (region?.stores ?? []).map(storeProcess);
  const leader = region === undefined || region.leader === 0 ? undefined : storeProcess(region.leader);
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
