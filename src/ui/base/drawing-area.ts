import { clamp } from './geometry.ts';
import type { Size } from './geometry.ts';

/** The drawing area of a picture: its size, and the size of its labels. */
export interface DrawingArea extends Size {
  /** The font size of a label in pixels, which is the unit of all layouts. */
  readonly em: number;
  /** False for a thumbnail, which has no room for labels. */
  readonly hasLabels: boolean;
}

/** The largest font size of a picture's labels, in pixels. A picture reaches it in full-screen mode. */
export const LABEL_FONT_MAX_PX = 30;

export function drawingAreaOf(size: Size, hasLabels: boolean): DrawingArea {
  // Layouts divide by the width and the height, so neither may be 0.
  const [w, h] = [Math.max(1, size.w), Math.max(1, size.h)];
  return { w, h, hasLabels, em: hasLabels ? clamp(Math.min(w / 35, h / 21), 11, LABEL_FONT_MAX_PX) : w / 30 };
}
