import { clamp } from './geometry.ts';
import type { Size } from './geometry.ts';

/** The room that a picture has. */
export interface Sheet extends Size {
  /** The size of a label, which is the unit of all layouts. */
  readonly em: number;
  /** A thumbnail has no room for labels. */
  readonly hasLabels: boolean;
}

/** The largest letters, which a picture has on a full screen. */
export const EM_MAX = 30;

export function sheetOf({ w, h }: Size, hasLabels: boolean): Sheet {
  return { w, h, hasLabels, em: hasLabels ? clamp(Math.min(w / 35, h / 21), 11, EM_MAX) : w / 30 };
}
