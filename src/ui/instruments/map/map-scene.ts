import type { Frame, PeerRow, RegionRow, StoreRow } from '../../../model/frame.ts';
import type { EntityRef } from '../../../model/inspection.ts';
import type { RegionId, StoreId } from '../../../model/ids.ts';
import type { StoreSpec } from '../../../scenario/document/document.ts';
import { refTo, regionOf } from '../../base/refs.ts';
import type { Density } from '../../state/density.ts';
import { strengthOf } from '../../state/density.ts';
import type { MapLayout } from './layout-map.ts';
import { logWindow } from './log-window.ts';
import { regionsById, storesById } from '../../base/lookup.ts';

/** What the map shows, beside where it stands. */
export interface MapOptions {
  readonly frame: Frame;
  readonly density: Density;
  readonly selection: EntityRef | null;
  readonly hovered: EntityRef | null;
  /** In an imported cluster, its stores as the document has them. */
  readonly real?: readonly StoreSpec[] | undefined;
}

/** What every cell asks for, looked up once for all of them. */
export interface Known {
  readonly stores: ReadonlyMap<StoreId, StoreRow>;
  readonly regions: ReadonlyMap<RegionId, RegionRow>;
  readonly window: ReturnType<typeof logWindow>;
  readonly strength: (region: RegionId) => number;
  readonly chosen: RegionId | null;
  readonly isHovered: (row: PeerRow) => boolean;
}

export function knownOf(layout: MapLayout, options: MapOptions): Known {
  const { frame, selection, hovered } = options;
  return {
    stores: storesById(frame.stores),
    regions: regionsById(frame.regions),
    // Only whole cells have bars.
    window: logWindow(layout.peers.filter(({ detail }) => detail === 'full').map(({ row }) => row)),
    strength: strengthOf(frame, selection, options.density),
    chosen: regionOf(selection),
    isHovered: hoveredTest(hovered),
  };
}

function hoveredTest(hovered: EntityRef | null): (row: PeerRow) => boolean {
  const region = regionOf(hovered);
  if (region === null || hovered === null) return () => false;
  if (hovered === refTo.region(region)) return (row) => row.region === region;
  return (row) => row.region === region && hovered === refTo.peer(region, row.store);
}
