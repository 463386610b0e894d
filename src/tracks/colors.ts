import type { StoreId } from '../model/ids.ts';
import type { Tracks } from '../model/tracks.ts';
import type { Color, Paint } from './shapes.ts';

/** The stores' colors. Red and orange are left for trouble. */
const STORE_COLORS: readonly Color[] = ['s1', 's4', 's2', 's6', 's3', 'deep'];

export const PAINTS = {
  lag: { color: 'ink3', opacity: 0.12 },
  lagLine: { color: 'ink3', opacity: 0.7, strokeWidth: 0.8 },
  late: { color: 's5', opacity: 0.5 },
  trouble: { color: 'bad' },
  fault: { color: 's3', opacity: 0.45 },
  highlight: { color: 'accent', opacity: 0.1 },
  grid: { color: 'hairline', strokeWidth: 1 },
  baseline: { color: 'line', strokeWidth: 1 },
} as const satisfies Record<string, Paint>;

/** Returns a store's color. The colors repeat after six stores, in a darker `round`. */
export function storeColorOf({ servers }: Tracks, store: StoreId): { color: Color; round: number } {
  const lowerIds = servers.filter(
    (each) => each.cluster === 'upstream' && each.store !== 0 && each.store < store,
  ).length;
  const { length } = STORE_COLORS;
  return { color: STORE_COLORS[lowerIds % length] ?? 'ink3', round: Math.floor(lowerIds / length) % 2 };
}

/** Returns the tint of a lane, in the color of the band below it, so that the two read as one track. */
export function lanePaintOf(color: Color): Paint {
  return { color, opacity: 0.08 };
}

/** The paint of a band that stands for a store. Text on it stays legible in every theme. */
export function storePaintOf(tracks: Tracks, store: StoreId): Paint {
  const { color, round } = storeColorOf(tracks, store);
  return { color, opacity: round === 0 ? 0.24 : 0.42 };
}
