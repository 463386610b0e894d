import { must } from '../../base/assert.ts';
import { US_PER_S, type SimTime } from '../../model/time.ts';
import { advancePlayhead, type SpeedRange } from '../narration/pace.ts';
import type { Controller } from '../state/controller.ts';
import { drawSvg, embeddedFonts, heightAboveFooter, paneElement } from '../image/export-image.ts';
import { ATTRIBUTION_HEIGHT, imageAttributionFor } from '../image/attribution.ts';
import { paneToSvg } from '../image/svg.ts';
import { limitedRangeI420 } from './limited-range.ts';

export interface VideoPlan {
  readonly from: SimTime;
  readonly to: SimTime;
  /** Simulated seconds per second of video. */
  readonly rate: number;
}

/** The video's frame rate: enough to look like motion, and low because each frame takes a few tenths of a second to render. */
export const FRAMES_PER_S = 10;
/** The most frames in an exported video. Each frame is rendered separately, so a screen recorder suits longer videos better. */
export const VIDEO_FRAMES_MAX = 1_200;

const LIMITED_RANGE = {
  primaries: 'bt709',
  transfer: 'iec61966-2-1',
  matrix: 'smpte170m',
  fullRange: false,
} as const;

/**
 * Returns the simulated times of a video's frames after the first; the last is `to`. Slow motion in `pace` is kept, but its pauses and
 * fast-forwards are not. Stops once there are more frames than a video may have.
 */
export function laterFrameTimes({ from, to, rate }: VideoPlan, pace: readonly SpeedRange[]): SimTime[] {
  const slowRanges = pace.filter((range) => range.rate > 0 && range.rate <= rate);
  const times: SimTime[] = [];
  for (let at = from; at < to && times.length < VIDEO_FRAMES_MAX; times.push(at))
    at = Math.min(
      to,
      Math.max(at + 1, Math.round(advancePlayhead(slowRanges, at, US_PER_S / FRAMES_PER_S, rate))),
    );
  return times;
}

/** A picture that the page is showing for a video. */
export interface Shot {
  /** How many frames show the picture. */
  readonly frames: number;
  /** The fraction of the video that is done after this picture. */
  readonly share: number;
}

/** Seeks to each frame's exact time in a range of the run, so that a slow machine gives the same video. */
export async function* rangeShots(controller: Controller, plan: VideoPlan): AsyncGenerator<Shot> {
  let at: SimTime | undefined = plan.from;
  for (let i = 0; at !== undefined; i++) {
    await controller.seek(at);
    await controller.idle();
    // A range of slow motion is known only once the playhead reaches it, so plan the remaining frames again. Skip it if the video would get
    // too long.
    const rest: VideoPlan = { ...plan, from: at };
    const pacedTimes = laterFrameTimes(rest, controller.store.getState().pace);
    const times: SimTime[] =
      i + pacedTimes.length < VIDEO_FRAMES_MAX ? pacedTimes : laterFrameTimes(rest, []);
    yield { frames: 1, share: (i + 1) / (i + 1 + times.length) };
    [at] = times;
  }
}

/** Renders the story view at each shot as a WebM video, or returns null if canceled. `progress` gets the fraction done. */
export async function renderVideo(
  controller: Controller,
  shots: AsyncIterable<Shot>,
  progress: (share: number) => void,
  signal: AbortSignal,
): Promise<Blob | null> {
  const [fonts, media] = await Promise.all([embeddedFonts(), import('mediabunny')]);
  const target = new media.BufferTarget();
  const output = new media.Output({ format: new media.WebMOutputFormat(), target });
  const source = new media.VideoSampleSource({ codec: 'vp8', bitrate: media.QUALITY_HIGH });
  output.addVideoTrack(source, { frameRate: FRAMES_PER_S });
  await output.start();
  let ctx: OffscreenCanvasRenderingContext2D | null = null;
  let written = 0;
  for await (const { frames, share } of shots) {
    const pane = await drawnPane(controller, signal);
    if (pane === null) break;
    ctx ??= canvasFor(pane);
    const { width, height } = ctx.canvas;
    const line = imageAttributionFor(controller.store.getState(), pane);
    await drawSvg(ctx, paneToSvg(pane, height - ATTRIBUTION_HEIGHT, fonts, line, '.lesson-foot'));
    const pixels = limitedRangeI420(ctx.getImageData(0, 0, width, height).data, width, height);
    // A still picture is encoded once a second, and again as its last frame, since a player may not show a frame that lasts longer.
    for (let left = frames; left > 0;) {
      const length = Math.min(FRAMES_PER_S, Math.max(1, left - 1));
      const sample = new media.VideoSample(pixels, {
        format: 'I420',
        codedWidth: width,
        codedHeight: height,
        colorSpace: LIMITED_RANGE,
        timestamp: written / FRAMES_PER_S,
        duration: length / FRAMES_PER_S,
      });
      await source.add(sample);
      sample.close();
      written += length;
      left -= length;
    }
    progress(share);
  }
  if (signal.aborted) {
    await output.cancel();
    return null;
  }
  await output.finalize();
  const { buffer } = target;
  if (buffer === null) throw new Error('the encoder did not produce a video');
  return new Blob([buffer], { type: 'video/webm' });
}

/** Makes the canvas for a pane's video. A lesson's buttons are left out. */
function canvasFor(pane: HTMLElement): OffscreenCanvasRenderingContext2D {
  const height = pane.matches('[data-lesson]') ? heightAboveFooter(pane) : pane.clientHeight;
  // Video encoders need an even width and height.
  const canvas = new OffscreenCanvas(pane.clientWidth & ~1, (height & ~1) + ATTRIBUTION_HEIGHT);
  return must(canvas.getContext('2d', { willReadFrequently: true }), 'a canvas');
}

/** Waits until the story view has its data and has finished drawing, and returns it; null once `signal` is aborted. */
async function drawnPane(controller: Controller, signal: AbortSignal): Promise<HTMLElement | null> {
  const painted = () => new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(resolve)));
  await controller.idle();
  do await painted();
  while (!signal.aborted && document.querySelector('[data-screen-loading]') !== null);
  const pane = paneElement('story');
  // A lesson's caption and rings arrive with a transition.
  if (pane?.matches('[data-stop]') === true) {
    const animations = pane.getAnimations({ subtree: true });
    await Promise.allSettled(
      animations.flatMap((each) => (each instanceof CSSTransition ? each.finished : [])),
    );
    await painted();
  }
  return signal.aborted ? null : must(pane, 'the story view');
}
