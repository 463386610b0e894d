import type { Palette } from '../../theme/palette.ts';
import type { Brush } from '../../base/canvas.ts';
import type { MapLayout } from './layout-map.ts';
import type { PeerBox } from './layout-store.ts';
import type { Known, MapOptions } from './map-scene.ts';
import { knownOf } from './map-scene.ts';
import { paintMarks } from './paint-marks.ts';
import { paintPeer } from './paint-peer.ts';
import { paintStore } from './paint-store.ts';
import { paintZone, paintClient, paintLink } from './paint-zones.ts';

/** Paints everything of the map that does not move between frames. */
export function paintMap(ctx: Brush, layout: MapLayout, options: MapOptions, colours: Palette): void {
  ctx.textBaseline = 'middle';
  for (const zone of layout.zones) paintZone(ctx, zone, options, colours);
  for (const link of layout.links) paintLink(ctx, link, colours);
  for (const client of layout.clients) paintClient(ctx, client, options, colours);
  for (const store of layout.stores) paintStore(ctx, store, options, colours);
  paintPeers(ctx, layout.peers, knownOf(layout, options), colours);
}

/** Replicas as cells or marks, whichever there is room for. */
export function paintPeers(ctx: Brush, peers: readonly PeerBox[], known: Known, colours: Palette): void {
  const marks: PeerBox[] = [];
  for (const peer of peers) {
    if (peer.detail === 'dot') marks.push(peer);
    else paintPeer(ctx, peer, known, colours);
  }
  paintMarks(ctx, marks, known, colours);
}
