import type { Frame } from '../../model/frame.ts';
import { storeZones, upstreamRegions } from '../scene/lookup.ts';

/** Of a large cluster a small picture shows a part. */
const STORES_MAX = 4;
const CELLS_MAX = 24;

/** A store in a sketch: whether it is up, and what its replicas do (`l`eads, `f`ollows, has `n`o leader). */
export interface SketchedStore {
  readonly isUp: boolean;
  readonly cells: string;
}

/**
 * A cluster in a few letters, so that the gallery has all its pictures at once: zones by `/`, stores by `,`, each `u`p or `d`own
 * with its replicas in the order of the keys.
 */
export function sketchOf(frame: Frame): string {
  const regions = upstreamRegions(frame.regions).slice(0, CELLS_MAX);
  return storeZones(frame)
    .map((zone) =>
      frame.stores
        .filter(({ az, cluster }) => az === zone.id && cluster === 'upstream')
        .slice(0, STORES_MAX)
        .map(({ id, health }) => {
          const cells = regions
            .filter(({ stores }) => stores.includes(id))
            .map(({ leader }) => (leader === 0 ? 'n' : leader === id ? 'l' : 'f'));
          return `${health === 'up' ? 'u' : 'd'}${cells.join('')}`;
        })
        .join(','),
    )
    .join('/');
}

export function readSketch(text: string): readonly (readonly SketchedStore[])[] {
  return text
    .split('/')
    .map((zone) => zone.split(',').map((store) => ({ isUp: store.startsWith('u'), cells: store.slice(1) })));
}
