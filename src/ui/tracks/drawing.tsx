import { useCallback, useLayoutEffect, useMemo, useRef } from 'react';
import type { Tracks } from '../../model/tracks.ts';
import { layoutTracks } from '../../tracks/layout.ts';
import type { TracksLayout, TracksLayoutOptions } from '../../tracks/layout.ts';
import type { Size } from '../base/geometry.ts';
import { textWidth } from '../base/text-width.ts';
import { usePage, useUi } from '../state/context.ts';
import type { UiState } from '../state/store.ts';
import { CanvasLayer, useFontLoads } from '../widgets/canvas-layer.tsx';
import type { CanvasPaintFunction } from '../widgets/canvas-layer.tsx';
import { paintTracks } from './paint.ts';
import { trackWords } from './words.ts';
import './tracks.css';

/** A narrower box has no room for a track's name and a plot. */
const WIDTH_MIN_PX = 160;

/** Returns a query's resolution for a width. It changes in steps, so that resizing does not fetch the tracks for every pixel. */
export function columnsFor(width: number): number {
  return 50 * Math.ceil(width / 100);
}

/** Lays out the tracks with the page's language and fonts. `options` must keep its identity while it is unchanged. */
export function useTracksLayout(
  tracks: Tracks | null,
  options: Omit<TracksLayoutOptions, 'words' | 'measure'>,
): TracksLayout | null {
  const { store } = usePage();
  const [fontLoads, language] = [useFontLoads(), useUi((state) => state.language)];
  // A font that loads late, or another language, changes the width of every text. A new identity makes the layout measure them again.
  const text = useMemo(() => ({ fontLoads, language, measure: textWidth }), [fontLoads, language]);
  return useMemo(
    () =>
      tracks === null || options.width < WIDTH_MIN_PX
        ? null
        : layoutTracks(tracks, {
            ...options,
            words: trackWords(store.getState().shown),
            measure: text.measure,
          }),
    [tracks, options, store, text],
  );
}

const NO_DEPENDENCIES = () => [];

/** Draws a layout of the Timeline, `scale` times as large, under the playhead and the selected range. */
export function TracksDrawing({
  layout,
  size,
  scale = 1,
  scrollTop = 0,
}: {
  layout: TracksLayout;
  size: Size;
  scale?: number;
  scrollTop?: number;
}) {
  const { store } = usePage();
  const playhead = useRef<HTMLDivElement>(null);
  const selected = useRef<HTMLDivElement>(null);
  const paint = useCallback<CanvasPaintFunction>(
    (ctx, _, colors, { h }) => {
      ctx.scale(scale, scale);
      paintTracks(ctx, layout, colors, h / scale, scrollTop);
    },
    [layout, scale, scrollTop],
  );
  // The playhead moves in every animation frame, so it is an element that neither React nor the canvas has to update.
  useLayoutEffect(() => {
    const { range } = layout;
    const xOf = (at: number) => scale * layout.xOfTime(Math.max(range.from, Math.min(range.to, at)));
    const place = ({ cursor, draggedRange, range: chosen }: UiState) => {
      const { from = Infinity, to = -Infinity } = draggedRange ?? chosen ?? {};
      if (playhead.current === null || selected.current === null) return;
      playhead.current.hidden = cursor < range.from || cursor > range.to;
      playhead.current.style.translate = `${xOf(cursor)}px`;
      selected.current.hidden = from > range.to || to < range.from || (from <= range.from && to >= range.to);
      selected.current.style.left = `${xOf(from)}px`;
      selected.current.style.width = `${xOf(to) - xOf(from)}px`;
    };
    place(store.getState());
    const unsubscribe = store.subscribe(place);
    return unsubscribe;
  }, [store, layout, scale]);
  const height = Math.min(size.h, scale * layout.height) - scale * layout.foot.height;
  return (
    <>
      <CanvasLayer size={size} paint={paint} depends={NO_DEPENDENCIES} className="absolute inset-0" />
      <div ref={selected} className="tracks-range" style={{ top: 15 * scale, height: height - 15 * scale }} />
      <div
        ref={playhead}
        className="tracks-playhead"
        style={{ top: 15 * scale, height: height - 15 * scale }}
      />
    </>
  );
}
