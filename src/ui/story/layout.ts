import type { AzId, RegionId, StoreId } from '../../model/ids.ts';
import type { ProcessKind } from '../../model/servers.ts';
import type { Frame, PeerRow, ProcessRow, StoreRow } from '../../model/frame.ts';
import type { Rect } from '../scene/geometry.ts';
import { rect } from '../scene/geometry.ts';
import { storeZones, upstreamRegions } from './captions.ts';

export interface CellBox {
  readonly peer: PeerRow;
  readonly box: Rect;
}

export interface StoreBox {
  readonly row: StoreRow;
  readonly box: Rect;
  readonly cells: readonly CellBox[];
}

export interface ZoneBox {
  readonly id: AzId;
  readonly name: string;
  readonly box: Rect;
  readonly stores: readonly StoreBox[];
  /** Servers besides stores that are spoken of, below the stores. */
  readonly servers: readonly { readonly row: ProcessRow; readonly box: Rect }[];
}

/** Sizes that grow with the view, in pixels. */
export interface Measures {
  readonly zoneGap: number;
  readonly title: number;
  readonly pad: number;
  readonly cellGap: number;
  /** Height of a server that is no store. */
  readonly server: number;
}

/** A zone is a frame, a store a part of it, and each replica a cell in the order of the keys: the same place in every store. */
export function layoutStoryMap(
  frame: Frame,
  width: number,
  height: number,
  at: Measures,
  others: readonly ProcessKind[] = [],
): readonly ZoneBox[] {
  const zones = storeZones(frame);
  const besides = frame.processes.filter(
    ({ kind, cluster, az }) => others.includes(kind) && cluster === 'upstream' && zones.includes(az),
  );
  const band = besides.length === 0 ? 0 : at.server + at.cellGap;
  const present = [...upstreamRegions(frame)]
    .sort((a, b) => (a.startKey < b.startKey ? -1 : 1))
    .map(({ id }) => id);
  const drawn = new Set(frame.stores.filter(({ cluster }) => cluster === 'upstream').map(({ id }) => id));
  // Behind them, Regions that only a store which lags still has.
  const order = [
    ...new Set([
      ...present,
      ...frame.peers.filter(({ store }) => drawn.has(store)).map(({ region }) => region),
    ]),
  ];
  const zoneW = (width - at.zoneGap * (zones.length - 1)) / Math.max(1, zones.length);
  return zones.map((id, index) => {
    const box = rect(index * (zoneW + at.zoneGap), at.title, zoneW, height - at.title - band);
    const rows = frame.stores.filter((row) => row.az === id && row.cluster === 'upstream');
    const storeW = (zoneW - at.cellGap * (rows.length - 1)) / Math.max(1, rows.length);
    const stores = rows.map((row, place) => {
      const own = rect(box.x + place * (storeW + at.cellGap), box.y, storeW, box.h);
      return { row, box: own, cells: cellsOf(frame, row.id, order, own, at) };
    });
    const own = besides.filter(({ az }) => az === id);
    const serverW = (zoneW - at.cellGap * (own.length - 1)) / Math.max(1, own.length);
    const servers = own.map((row, place) => ({
      row,
      box: rect(box.x + place * (serverW + at.cellGap), height - at.server, serverW, at.server),
    }));
    return { id, name: frame.azs.find((az) => az.id === id)?.name ?? id, box, stores, servers };
  });
}

const CELL_MIN = 7;

function cellsOf(
  frame: Frame,
  store: StoreId,
  order: readonly RegionId[],
  box: Rect,
  at: Measures,
): readonly CellBox[] {
  const inner = { w: box.w - 2 * at.pad, h: box.h - 2 * at.pad };
  const columns = columnsFor(order.length, inner.w, inner.h);
  const rows = Math.max(1, Math.ceil(order.length / columns));
  const w = (inner.w - at.cellGap * (columns - 1)) / columns;
  const h = (inner.h - at.cellGap * (rows - 1)) / rows;
  // Of a thousand Regions nobody can tell one from another: the store then says how many it leads.
  if (w < CELL_MIN || h < CELL_MIN) return [];
  return frame.peers
    .filter((peer) => peer.store === store && order.includes(peer.region))
    .map((peer) => {
      const place = order.indexOf(peer.region);
      const x = box.x + at.pad + (place % columns) * (w + at.cellGap);
      const y = box.y + at.pad + Math.floor(place / columns) * (h + at.cellGap);
      return { peer, box: rect(x, y, w, h) };
    });
}

/** As many columns as make cells most nearly square. */
function columnsFor(count: number, w: number, h: number): number {
  let best = 1;
  let distance = Infinity;
  for (let columns = 1; columns <= count; columns++) {
    const ratio = w / columns / (h / Math.ceil(count / columns));
    const rows = Math.ceil(count / columns);
    // Empty places look as if something were missing.
    const off = Math.abs(Math.log(ratio / 0.9)) + 0.15 * (columns * rows - count);
    if (off < distance) [best, distance] = [columns, off];
  }
  return best;
}
