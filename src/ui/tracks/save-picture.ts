import { must } from '../../base/assert.ts';
import type { Tracks } from '../../model/tracks.ts';
import { layoutTracks } from '../../tracks/layout.ts';
import type { TracksLayoutOptions } from '../../tracks/layout.ts';
import { tracksToSvg } from '../../tracks/svg.ts';
import { saveFile } from '../base/file.ts';
import { textWidth } from '../base/text-width.ts';
import { imageAttributionFor } from '../image/attribution.ts';
import type { PictureFormat } from '../image/export-image.ts';
import { formatTimeRange } from '../narration/range-table.ts';
import type { UiState } from '../state/store.ts';
import { coloursFor } from '../widgets/canvas-layer.tsx';
import { paintTracks } from './paint.ts';
import { tracksStrings, trackWords } from './words.ts';

/** A saved picture is at least this wide, even from a phone. */
const WIDTH_MIN_PX = 900;
const PNG_SCALE = 2;

/** Saves the Timeline with all its tracks, including those that are scrolled out of view. */
export async function saveTracksPicture(
  format: PictureFormat,
  tracks: Tracks,
  shown: Omit<TracksLayoutOptions, 'words' | 'height'>,
  state: UiState,
  pane: HTMLElement,
): Promise<void> {
  const { range, highlighted, mapMeasure } = shown;
  const layout = layoutTracks(tracks, {
    width: Math.max(WIDTH_MIN_PX, shown.width),
    range: range ?? tracks,
    highlighted: highlighted ?? [],
    mapMeasure: mapMeasure ?? null,
    words: trackWords(state.shown),
    footnote: imageAttributionFor(state, pane).words,
    // An SVG is shown in whichever font its viewer has, so it keeps the default, generous estimate of the texts' widths.
    ...(format === 'png' && { measure: textWidth }),
  });
  const colors = coloursFor(state.theme);
  const name = `raftide-timeline.${format}`;
  if (format === 'svg') {
    const title = tracksStrings().picture(formatTimeRange(layout.range));
    saveFile(name, tracksToSvg(layout, { title, colors }), 'image/svg+xml');
    return;
  }
  const canvas = new OffscreenCanvas(PNG_SCALE * layout.width, PNG_SCALE * layout.height);
  const ctx = must(canvas.getContext('2d'), 'a canvas');
  ctx.scale(PNG_SCALE, PNG_SCALE);
  ctx.fillStyle = colors.panel;
  ctx.fillRect(0, 0, layout.width, layout.height);
  paintTracks(ctx, layout, colors, layout.height);
  saveFile(name, await canvas.convertToBlob());
}
