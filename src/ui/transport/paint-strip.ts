import type { SimTime } from '../../model/time.ts';
import type { CanvasContext } from '../base/canvas.ts';
import { roundRect, strokeRoundRect } from '../base/canvas.ts';
import { rect } from '../base/geometry.ts';
import { timelineMarkColour } from '../base/mark-colour.ts';
import { cssFont } from '../base/text-width.ts';
import type { TimeWindow } from '../state/chart-window.ts';
import { seconds } from '../strings/format.ts';
import { say } from '../strings/index.ts';
import type { Palette } from '../theme/palette.ts';
import { END_LABEL_WIDTH, LABEL_Y, PENNANT_PX } from './layout-strip.ts';
import type { StripAxis, StripFlag } from './layout-strip.ts';

export const FLAG_FONT = { px: 11, weight: 500 };

/** The progress of a run as the timeline strip shows it: how far it is computed, and where the playhead is. */
export interface TimelineProgress {
  readonly newest: SimTime;
  readonly cursor: SimTime;
  /** The time window that the chart shows; null while the run is still seeking to the cursor. */
  readonly window: TimeWindow | null;
}

/** Paints the timeline's track with its computed and its played part, a frame around the chart's time window, and the playhead. */
export function paintTrack(
  ctx: CanvasContext,
  axis: StripAxis,
  { newest, cursor, window }: TimelineProgress,
  colours: Palette,
): void {
  const { track } = axis;
  const fillTrackTo = (to: number, colour: string) => {
    ctx.fillStyle = colour;
    roundRect(ctx, { ...track, w: Math.max(0, to - track.x) }, 3);
    ctx.fill();
  };
  fillTrackTo(track.x + track.w, colours.hairline);
  fillTrackTo(axis.xOf(newest), colours.shallow);
  if (window !== null) {
    fillTrackTo(axis.xOf(cursor), colours.water);
    const from = axis.xOf(window.from);
    ctx.strokeStyle = colours.ink3;
    ctx.globalAlpha = 0.55;
    strokeRoundRect(ctx, rect(from - 2, track.y - 4, axis.xOf(window.to) - from + 4, track.h + 8), 5);
    ctx.globalAlpha = 1;
  }
  ctx.beginPath();
  ctx.arc(axis.xOf(cursor), track.y + track.h / 2, 6, 0, 2 * Math.PI);
  ctx.fillStyle = window === null ? colours.panel : colours.ink;
  ctx.strokeStyle = window === null ? colours.ink : colours.panel;
  ctx.lineWidth = 1.5;
  ctx.fill();
  ctx.stroke();
}

/** Paints a flag for each command, hollow while it is still to come, and for each notable event that no command caused. */
export function paintFlags(
  ctx: CanvasContext,
  axis: StripAxis,
  flags: readonly StripFlag[],
  colours: Palette,
): void {
  const { track, horizonUs } = axis;
  ctx.textBaseline = 'middle';
  ctx.fillStyle = colours.ink3;
  ctx.font = cssFont({ px: 11, mono: true });
  ctx.textAlign = 'right';
  if (flags.every(({ x }) => x < track.x + track.w - END_LABEL_WIDTH))
    ctx.fillText(seconds(horizonUs), track.x + track.w, LABEL_Y);
  ctx.textAlign = 'left';
  ctx.font = cssFont(FLAG_FONT);
  ctx.fillStyle = colours.ink2;
  ctx.fillText(say.dock.run, 0, track.y + track.h / 2);
  ctx.lineWidth = 1.2;
  for (const { flag, x, text, textX } of flags) {
    const colour =
      flag.command === null || flag.kind === 'refused'
        ? timelineMarkColour(flag.kind, colours)
        : colours.accent;
    ctx.strokeStyle = colour;
    ctx.fillStyle = colour;
    ctx.beginPath();
    ctx.moveTo(x, track.y + track.h);
    ctx.lineTo(x, LABEL_Y - 5);
    ctx.lineTo(x + PENNANT_PX, LABEL_Y - 1);
    ctx.lineTo(x, LABEL_Y + 3);
    if (!flag.pending) ctx.fill();
    ctx.stroke();
    ctx.fillStyle = flag.kind === 'violation' ? colours.bad : colours.ink2;
    ctx.fillText(text, textX, LABEL_Y);
  }
}
