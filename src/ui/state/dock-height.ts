import { clamp, PHONE_BREAKPOINT_PX } from '../base/geometry.ts';
import type { Size } from '../base/geometry.ts';
import { hasWaterfallChart } from '../base/refs.ts';
import { isWhatIf, tabOf } from '../base/tool-keys.ts';
import { browserStorage } from '../storage/storage.ts';
import type { UiState, UiStore } from './store.ts';

/** The height in pixels of the closed tool panel (dock), and of an open one's row of tabs. */
export const DOCK_TAB_BAR_PX = 44;
const DEFAULT_HEIGHT_PX = 268;
/** The bottom panel's default height for the What if? tab, which shows a verdict and a table. */
const WHAT_IF_HEIGHT_PX = 380;
/** A window lower than this has no room for the whole cluster diagram and a usable bottom panel, so the panel gets half the window. */
const LOW_WINDOW_PX = 740;
/** The bottom panel's default height in a low window if it is read together with what is above it: a waterfall chart, or Script under a preview. */
const LOW_SHARED_PX = 226;
/** Half of a low window leaves room for three stores. A larger cluster gets this much more. */
const MORE_STORES_PX = 60;
/** The height that the Timeline would like, the least with which it is useful, and what it leaves for the cluster diagram. */
const TIMELINE_PX = { wanted: 620, least: 420, leftAbove: 470 };
const MIN_HEIGHT_PX = 170;
/**
 * The height that the tool panel (dock) leaves free, unless the window is very low: the header, the narration and the playback controls. On
 * a phone, also the zones.
 */
const RESERVED_HEIGHT_PX = { wide: 216, phone: 400 };
const STORAGE_KEY = 'raftide.dock';

type DockContent = 'what-if' | 'timeline' | 'waterfall' | 'preview' | 'of-many-stores' | 'other';

/** Returns what the open tool panel (dock) shows, as far as its default height depends on that. */
export function dockContentOf({
  tool,
  selection,
  scenario,
  chosenPicture,
}: Pick<UiState, 'tool' | 'selection' | 'scenario' | 'chosenPicture'>): DockContent {
  if (isWhatIf(tool)) return 'what-if';
  if (tool !== null && tabOf(tool) === 'tracks') return 'timeline';
  if (tool === 'inspector' && hasWaterfallChart(selection)) return 'waterfall';
  if (tool === 'script' && chosenPicture !== null) return 'preview';
  return (scenario?.cluster.stores.length ?? 0) > 3 ? 'of-many-stores' : 'other';
}

/**
 * Returns the height of the open tool panel (dock) in a window, and the limits for dragging it. `wished` is null until the user has dragged
 * it.
 */
export function dockHeights(wished: number | null, { w, h }: Size, content: DockContent = 'other') {
  const isPhone = w <= PHONE_BREAKPOINT_PX;
  const max = Math.max(MIN_HEIGHT_PX, h - (isPhone ? RESERVED_HEIGHT_PX.phone : RESERVED_HEIGHT_PX.wide));
  const tallPx =
    content === 'what-if' ? WHAT_IF_HEIGHT_PX : Math.min(Math.max(DEFAULT_HEIGHT_PX, 0.26 * h), 0.3 * h);
  const halfPx = h / 2 + DOCK_TAB_BAR_PX - (content === 'of-many-stores' ? MORE_STORES_PX : 0);
  const lowPx = content === 'waterfall' || content === 'preview' ? LOW_SHARED_PX : halfPx;
  const usualPx = h < LOW_WINDOW_PX ? lowPx : tallPx;
  const timelinePx = Math.min(TIMELINE_PX.wanted, h - TIMELINE_PX.leftAbove);
  const widePx = content === 'timeline' ? Math.max(usualPx, timelinePx) : usualPx;
  const px = Math.ceil(clamp(wished ?? (isPhone ? 0.36 * h : widePx), MIN_HEIGHT_PX, max));
  return { px, min: MIN_HEIGHT_PX, max };
}

/** True if a window has room for both the cluster diagram and a useful Timeline. */
export function hasRoomForTimeline({ w, h }: Size): boolean {
  return w > PHONE_BREAKPOINT_PX && h >= TIMELINE_PX.least + TIMELINE_PX.leftAbove;
}

export function storedDockHeight(): number | null {
  const storedHeightPx = Number(browserStorage.get(STORAGE_KEY));
  return storedHeightPx > 0 ? storedHeightPx : null;
}

/** Sets and saves the height of the tool panel (dock). Null restores the default. */
export function resizeDock(store: UiStore, px: number | null): void {
  store.setState({ dockPx: px, isDockTall: false });
  browserStorage.set(STORAGE_KEY, String(px ?? ''));
}
