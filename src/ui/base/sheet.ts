import { clamp } from './geometry.ts';
import type { Size } from './geometry.ts';

/** The room that a picture has. */
export interface Sheet extends Size {
  /** The size of a label, which is the unit of all layouts. */
  readonly em: number;
  /** A thumbnail has no room for labels. */
  readonly hasLabels: boolean;
}

export function sheetOf({ w, h }: Size, hasLabels: boolean): Sheet {
  return { w, h, hasLabels, em: hasLabels ? clamp(Math.min(w / 35, h / 21), 11, 22) : w / 30 };
}
