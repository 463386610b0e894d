import { clamp, PHONE_PX } from '../base/geometry.ts';
import type { Size } from '../base/geometry.ts';
import { browserStorage } from '../storage/storage.ts';
import type { UiStore } from './store.ts';

/** The closed dock, and the row of tabs of an open one. */
export const BAR_PX = 44;
const USUAL_PX = 268;
const LEAST_PX = 170;
/** The header, the sentence, its steps and the transport, which the dock never covers. A phone also keeps its zones. */
const KEPT_PX = { wide: 216, phone: 400 };
const KEY = 'raftide.dock';

/** The height of the open dock in a window, and how far a drag can take it. `wished` is null until somebody has dragged it. */
export function dockHeights(wished: number | null, { w, h }: Size) {
  const isPhone = w <= PHONE_PX;
  const max = Math.max(LEAST_PX, h - (isPhone ? KEPT_PX.phone : KEPT_PX.wide));
  const usual = isPhone ? 0.36 * h : Math.min(Math.max(USUAL_PX, 0.26 * h), 0.3 * h);
  return { px: Math.round(clamp(wished ?? usual, LEAST_PX, max)), min: LEAST_PX, max };
}

export function storedDockHeight(): number | null {
  const px = Number(browserStorage.get(KEY));
  return px > 0 ? px : null;
}

/** Null gives the dock its usual height again. */
export function resizeDock(store: UiStore, px: number | null): void {
  store.setState({ dockPx: px });
  browserStorage.set(KEY, String(px ?? ''));
}
