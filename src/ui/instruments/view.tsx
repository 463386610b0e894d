import { lazy, Suspense } from 'react';
import type { ComponentType } from 'react';
import { PANEL_COMPONENTS } from '../panels/details-panel.tsx';
import type { ViewId } from '../state/views.ts';
import { late } from '../widgets/late.ts';
import { LatencyView } from '../chart/latency-view.tsx';
import { MapView } from './map/map-view.tsx';
import { TideView } from '../tide/tide-view.tsx';

/** What draws each view. All but those of the first picture are fetched when they are first looked at. */
const COMPONENTS: Readonly<Record<ViewId, ComponentType>> = {
  map: MapView,
  spacetime: late(async () => (await import('./spacetime/spacetime-view.tsx')).SpaceTimeView),
  heat: late(async () => (await import('./heat/heat-view.tsx')).HeatView),
  // Not fetched ahead: most documents have no streaming cluster.
  streams: lazy(async () => ({ default: (await import('../streams/streams-view.tsx')).StreamsView })),
  recovery: late(async () => (await import('../recovery/recovery-view.tsx')).RecoveryView),
  stores: lazy(async () => ({ default: (await import('../cluster/board/census-views.tsx')).StoresView })),
  regions: lazy(async () => ({ default: (await import('../cluster/board/census-views.tsx')).RegionsView })),
  tide: TideView,
  latency: LatencyView,
  ...PANEL_COMPONENTS,
};

export function View({ id }: { id: ViewId }) {
  const Shown = COMPONENTS[id];
  return (
    <Suspense fallback={null}>
      <Shown />
    </Suspense>
  );
}
