import { lazy, Suspense } from 'react';
import type { ComponentType } from 'react';
import { PANEL_COMPONENTS } from '../panels/details-panel.tsx';
import type { PaneId } from '../state/panes.ts';
import { late } from '../widgets/late.ts';
import { LatencyPane } from '../chart/latency-pane.tsx';
import { MapPane } from './map/map-pane.tsx';
import { TidePane } from '../tide/tide-pane.tsx';

/** What draws each pane. All but those of the first picture are fetched when they are first looked at. */
const COMPONENTS: Readonly<Record<PaneId, ComponentType>> = {
  map: MapPane,
  spacetime: late(async () => (await import('./spacetime/spacetime-pane.tsx')).SpaceTimePane),
  heat: late(async () => (await import('./heat/heat-pane.tsx')).HeatPane),
  // Not fetched ahead: most documents have no streaming cluster.
  streams: lazy(async () => ({ default: (await import('../streams/streams-pane.tsx')).StreamsPane })),
  recovery: late(async () => (await import('../recovery/recovery-pane.tsx')).RecoveryPane),
  stores: lazy(async () => ({ default: (await import('../cluster/board/imported-panes.tsx')).StoresPane })),
  regions: lazy(async () => ({ default: (await import('../cluster/board/imported-panes.tsx')).RegionsPane })),
  tide: TidePane,
  latency: LatencyPane,
  ...PANEL_COMPONENTS,
};

export function Pane({ id }: { id: PaneId }) {
  const Shown = COMPONENTS[id];
  return (
    <Suspense fallback={null}>
      <Shown />
    </Suspense>
  );
}
