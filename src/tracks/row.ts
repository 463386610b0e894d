import type { TrackId } from '../model/tracks.ts';
import { LINE_PX } from './pen.ts';
import type { Pen } from './pen.ts';
import type { Color } from './shapes.ts';

/** A track before it has a place. */
export interface Row {
  readonly id: TrackId;
  /** The track's name, longest form first. */
  readonly names: readonly string[];
  /** What follows the name if there is room, such as a Region's keys. */
  readonly detail: string;
  /** The color that stands for the track in other tracks, as a store's does in the Regions that it is the leader of. */
  readonly swatch?: Color;
  readonly height: { readonly least: number; readonly usual: number; readonly most: number };
  /** How much happens in the track. If there is no room for all tracks, those with the least are left out. */
  readonly interest: number;
  readonly draw: (pen: Pen, y: number, h: number) => void;
}

/** Tracks that belong together. Those that explain themselves need no heading. */
export interface RowGroup {
  readonly heading: {
    /** Returns the heading's names, longest first, given how many of its tracks are shown. */
    readonly names: (shown: number) => readonly string[];
    readonly notes: readonly string[];
    /** What the values in the right margin are. */
    readonly scale?: string;
  } | null;
  readonly rows: readonly Row[];
}

/** The interest of a track that is never left out before a Region or a server. */
export const ESSENTIAL = 1_000;

/** Returns the top of the band in a track that has a lane above its band. */
export function bandTopOf(y: number, h: number): number {
  return y + h - LINE_PX - 1;
}
