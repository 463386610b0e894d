import { useEffect, useLayoutEffect, useRef, useState, useSyncExternalStore } from 'react';
import type { RefObject } from 'react';
import { usePage } from '../state/context.ts';
import type { UiState } from '../state/store.ts';
import { readPalette } from '../theme/palette.ts';
import type { Palette } from '../theme/palette.ts';
import { forgetWidths } from '../base/text-width.ts';
import type { Size } from '../base/geometry.ts';
import { cancelPaint, queuePaint, type Painter } from '../base/paint-queue.ts';

/** The callbacks that repaint each canvas, and re-render each text-measuring component, after a font has loaded. */
const allPainters = new Set<Painter>();

let palette: { theme: string; colours: Palette } | null = null;

export function coloursFor(theme: string): Palette {
  if (palette?.theme !== theme) palette = { theme, colours: readPalette(document.documentElement) };
  return palette.colours;
}

// A canvas does not fetch the fonts that it names, so these are loaded explicitly, and canvases are then repainted with the right widths.
const FONTS = ["600 12px 'Inter'", "400 11px 'JetBrains Mono'", "italic 500 16px 'Newsreader'"];
let fontLoads = 0;
function repaintAll(): void {
  fontLoads++;
  forgetWidths();
  for (const redraw of allPainters) redraw();
}
document.fonts.addEventListener('loadingdone', repaintAll);
let fontsAsked = false;

/** Loads the canvases' fonts, once. Call this only after the style sheet has loaded; before that the fonts are not found. */
function askForFonts(): void {
  if (fontsAsked) return;
  fontsAsked = true;
  void Promise.allSettled(FONTS.map((font) => document.fonts.load(font))).then(repaintAll);
}

function onFonts(redraw: Painter): () => void {
  allPainters.add(redraw);
  return () => allPainters.delete(redraw);
}

/** Renders again when a font has loaded, since texts then have other widths. */
export function useFontLoads(): number {
  return useSyncExternalStore(onFonts, () => fontLoads);
}

/** Returns an element's size in CSS pixels, zero before it is laid out. Also re-renders when a font loads, so that text is fitted again. */
export function useSize(ref: RefObject<HTMLElement | null>): Size {
  useFontLoads();
  const [size, setSize] = useState<Size>({ w: 0, h: 0 });
  const observedElement = useRef<{ element: HTMLElement; observer: ResizeObserver } | null>(null);
  // This effect runs after every render: the ref may point at another element than when the component mounted.
  useEffect(() => {
    const element = ref.current;
    if (element === (observedElement.current?.element ?? null)) return;
    observedElement.current?.observer.disconnect();
    observedElement.current = null;
    if (element === null) return;
    const measure = () => {
      const { clientWidth: w, clientHeight: h } = element;
      setSize((before) => (before.w === w && before.h === h ? before : { w, h }));
    };
    measure();
    const observer = new ResizeObserver(measure);
    observer.observe(element);
    observedElement.current = { element, observer };
  });
  useEffect(
    () => () => {
      observedElement.current?.observer.disconnect();
      observedElement.current = null;
    },
    [],
  );
  return size;
}

export type CanvasPaintFunction = (
  ctx: CanvasRenderingContext2D,
  state: UiState,
  colours: Palette,
  size: Size,
) => void;

/**
 * A canvas that repaints when a value returned by `depends` has changed. It subscribes to the store itself, so React does no work per
 * frame.
 */
export function CanvasLayer({
  size,
  paint,
  depends,

  className,
}: {
  size: Size;
  paint: CanvasPaintFunction;
  depends: (state: UiState) => readonly unknown[];

  className?: string;
}) {
  const { store } = usePage();
  const canvas = useRef<HTMLCanvasElement>(null);
  const { w, h } = size;
  // A layout effect, so that a resized canvas never shows its old picture under the new layout.
  useLayoutEffect(() => {
    const element = canvas.current;
    const ctx = element?.getContext('2d') ?? null;
    if (element === null || ctx === null || w < 1 || h < 1) return;
    const scale = Math.min(3, window.devicePixelRatio || 1);
    const [width, height] = [Math.round(w * scale), Math.round(h * scale)];
    // Setting a canvas's size allocates it again, even when the size is the same.
    const isResized = element.width !== width || element.height !== height;
    if (isResized) Object.assign(element, { width, height });

    const draw = () => {
      const state = store.getState();
      ctx.setTransform(scale, 0, 0, scale, 0, 0);
      ctx.clearRect(0, 0, w, h);
      paint(ctx, state, coloursFor(state.theme), { w, h });
    };
    const redraw = () => queuePaint(draw);
    let lastDependencies: readonly unknown[] = [];
    const redrawIfChanged = (state: UiState) => {
      const now = [state.theme, ...depends(state)];
      if (
        now.length === lastDependencies.length &&
        now.every((value, index) => Object.is(value, lastDependencies[index]))
      )
        return;
      lastDependencies = now;
      queuePaint(draw);
    };
    allPainters.add(redraw);
    askForFonts();
    redrawIfChanged(store.getState());
    // Resizing clears a canvas, so repaint it now, before the browser shows it empty.
    if (isResized) {
      cancelPaint(draw);
      draw();
    }
    const unsubscribe = store.subscribe(redrawIfChanged);
    return () => {
      unsubscribe();
      allPainters.delete(redraw);
      cancelPaint(draw);
    };
  }, [store, w, h, paint, depends]);
  return <canvas ref={canvas} aria-hidden="true" className={className} style={{ width: w, height: h }} />;
}
