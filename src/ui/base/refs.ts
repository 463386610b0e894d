import type { InFlightMessageRow, Frame } from '../../model/frame.ts';
import { parseRegionId, parseStoreId } from '../../model/ids.ts';
import type { EntityRef } from '../../model/inspection.ts';
import type { ProcessId, RegionId, StoreId } from '../../model/ids.ts';
import type { TrackId } from '../../model/tracks.ts';
import type { LagSampleRef, WriteId } from '../../model/waterfall.ts';

/** Builds the string references that identify entities on the page (`region:3`, `peer:3@2`, `store:2` …). */
export const refTo = {
  region: (id: RegionId): EntityRef => `region:${id}`,
  store: (id: StoreId): EntityRef => `store:${id}`,
  peer: (region: RegionId, store: StoreId): EntityRef => `peer:${region}@${store}`,
  process: (id: ProcessId): EntityRef => `process:${id}`,
  capture: (id: ProcessId): EntityRef => `capture:${id}`,
  changefeed: (id: string): EntityRef => `changefeed:${id}`,
  /** `name` includes the table's database: `bank.journal`. */
  table: (name: string): EntityRef => `table:${name}`,
  view: (stream: string, name: string): EntityRef => `view:${stream}/${name}`,
  /** Refers to a transaction by its name, or else by its start ts. */
  txn: ({ name, startTs }: { readonly name: string | null; readonly startTs: number }): EntityRef =>
    `txn:${name ?? startTs}`,
  write: ({ request, at }: WriteId): EntityRef => `write:${request}@${at}`,
  lag: ({ id, at }: LagSampleRef): EntityRef => `lag:${id}@${at}`,
  message: (id: number): EntityRef => `message:${id}`,
  zone: (id: string): EntityRef => `az:${id}`,
  link: (a: string, b: string): EntityRef => `link:${a}/${b}`,
};

/** Returns the references under which the page may draw an entity. A changefeed is drawn as its target, and a link as its zones. */
export function refsDrawnForEntity(ref: EntityRef, frame: Pick<Frame, 'targets'> | null): EntityRef[] {
  if (ref.startsWith('link:')) return ref.slice('link:'.length).split('/').map(refTo.zone);
  const targets = frame?.targets.filter(({ changefeed }) => refTo.changefeed(changefeed) === ref) ?? [];
  return [
    ref.replace(/^capture:/, 'process:').replace(/^process:(?:r-)?store-/, 'store:'),
    ...targets.map(({ process }) => refTo.process(process)),
  ];
}

/** The changefeed that a reference names, by its id or by its target; null for other things. */
export function changefeedOfRef(ref: EntityRef, frame: Pick<Frame, 'targets'> | null): string | null {
  const target = frame?.targets.find(({ process }) => refTo.process(process) === ref);
  return /^changefeed:(.+)$/.exec(ref)?.[1] ?? target?.changefeed ?? null;
}

/** The Region a reference is about, null for other things. */
export function regionOfRef(ref: EntityRef | null): RegionId | null {
  const match = /^(?:region:(\d+)|peer:(\d+)@\d+)$/.exec(ref ?? '');
  return match === null ? null : parseRegionId(match[1] ?? match[2] ?? '');
}

export function storeOfRef(ref: EntityRef | null): StoreId | null {
  const match = /^(?:store:(\d+)|peer:\d+@(\d+))$/.exec(ref ?? '');
  return match === null ? null : parseStoreId(match[1] ?? match[2] ?? '');
}

/** The process a reference is about (a store's own process for `store:2`), null for others. */
export function processOfRef(ref: EntityRef | null, frame: Frame | null): ProcessId | null {
  const store = ref?.startsWith('store:') === true ? storeOfRef(ref) : null;
  if (store !== null) return frame?.stores.find((row) => row.id === store)?.process ?? null;
  const match = /^(?:process|capture):(.+)$/.exec(ref ?? '');
  return match?.[1] ?? null;
}

/** The name or start ts of the transaction that a reference is about; null for other things. */
export function txnOfRef(ref: EntityRef | null): string | null {
  return /^txn:(.+)$/.exec(ref ?? '')?.[1] ?? null;
}

export function writeOfRef(ref: EntityRef | null): WriteId | null {
  const match = /^write:(\d+)@(\d+)$/.exec(ref ?? '');
  return match && { request: Number(match[1]), at: Number(match[2]) };
}

export function lagSampleOfRef(ref: EntityRef | null): LagSampleRef | null {
  const match = /^lag:(.+)@(\d+)$/.exec(ref ?? '');
  return match && { id: match[1] ?? '', at: Number(match[2]) };
}

/** True if the reference names a write or a lag, for which the inspector shows a waterfall chart instead of a description. */
export function hasWaterfallChart(ref: EntityRef | null): boolean {
  return (writeOfRef(ref) ?? lagSampleOfRef(ref)) !== null;
}

/** The materialized view that a reference names, with its cluster; null for other things, and for a view that is gone. */
export function materializedViewOfRef(ref: EntityRef | null, { streams }: Pick<Frame, 'streams'>) {
  const allViews = streams.flatMap((stream) => stream.views.map((view) => ({ stream, view })));
  return allViews.find(({ stream, view }) => refTo.view(stream.id, view.name) === ref) ?? null;
}

/** Returns the id of the message that a reference names, or null. All rows of a batch share the batch's id. */
export function messageOfRef(ref: EntityRef | null): number | null {
  const match = /^message:(\d+)/.exec(ref ?? '');
  return match === null ? null : Number(match[1]);
}

/** Returns the in-flight message that a reference names; null if the frame does not have that message (any more). */
export function inFlightMessageOfRef(ref: EntityRef | null, frame: Frame): InFlightMessageRow | null {
  return frame.flights.find((row) => refTo.message(row.id) === ref) ?? null;
}

/**
 * False if the reference names a Region or a store that the frame no longer has. Other references, such as messages, always count as
 * present.
 */
export function existsInFrame(ref: EntityRef, frame: Frame): boolean {
  const region = regionOfRef(ref);
  if (region !== null) return frame.regions.some((row) => row.id === region);
  const store = storeOfRef(ref);
  if (store !== null) return frame.stores.some((row) => row.id === store);
  return true;
}

export function isZoneRef(ref: EntityRef): boolean {
  return ref.startsWith(refTo.zone(''));
}

/** Returns the reference by which a caption points at a track of the Timeline: that of its entity, or else one such as `track:writes`. */
export function refOfTrack(track: TrackId): EntityRef {
  return track.includes(':') ? track.replace(/^capture:/, 'process:') : `track:${track}`;
}

/** Returns the track of the Timeline that stands for a reference. A process of either cluster has the track of its store or capture. */
export function trackOfRef(ref: EntityRef): TrackId {
  return ref
    .replace(/^process:(?=(?:r-)?capture-)/, 'capture:')
    .replace(/^process:store-/, 'store:')
    .replace(/^track:/, '');
}
