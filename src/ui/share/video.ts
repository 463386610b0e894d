import { US_PER_S, type SimTime } from '../../model/time.ts';
import { advancePlayhead, type SpeedRange } from '../narration/pace.ts';
import { drawSvg, embeddedFonts } from '../image/export-image.ts';
import { ATTRIBUTION_HEIGHT, type Attribution } from '../image/attribution.ts';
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

/**
 * Renders a pane as a WebM video, or returns null if cancelled. The run seeks to each frame's exact time, so a slow machine gives the same
 * video. `show` seeks, and resolves once the frame is drawn, with its source line and the page's speed ranges there. `progress` gets the fraction done.
 */
export async function renderVideo(
  pane: HTMLElement,
  plan: VideoPlan,
  show: (at: SimTime) => Promise<{ line: Attribution; pace: readonly SpeedRange[] }>,
  progress: (share: number) => void,
  signal: AbortSignal,
): Promise<Blob | null> {
  const [fonts, media] = await Promise.all([embeddedFonts(), import('mediabunny')]);
  // Video encoders need an even width and height.
  const [width, height] = [pane.clientWidth & ~1, pane.clientHeight & ~1];
  const canvas = new OffscreenCanvas(width, height + ATTRIBUTION_HEIGHT);
  const ctx = canvas.getContext('2d', { willReadFrequently: true });
  if (ctx === null) throw new Error('the browser could not create a canvas');
  const target = new media.BufferTarget();
  const output = new media.Output({ format: new media.WebMOutputFormat(), target });
  const source = new media.VideoSampleSource({ codec: 'vp8', bitrate: media.QUALITY_HIGH });
  output.addVideoTrack(source, { frameRate: FRAMES_PER_S });
  await output.start();
  let at: SimTime | undefined = plan.from;
  for (let i = 0; at !== undefined; i++) {
    if (signal.aborted) {
      await output.cancel();
      return null;
    }
    const { line, pace } = await show(at);
    await drawSvg(ctx, paneToSvg(pane, height, fonts, line));
    const { data } = ctx.getImageData(0, 0, canvas.width, canvas.height);
    const sample = new media.VideoSample(limitedRangeI420(data, canvas.width, canvas.height), {
      format: 'I420',
      codedWidth: canvas.width,
      codedHeight: canvas.height,
      colorSpace: LIMITED_RANGE,
      timestamp: i / FRAMES_PER_S,
      duration: 1 / FRAMES_PER_S,
    });
    await source.add(sample);
    sample.close();
    // A range of slow motion is known only once the playhead reaches it, so plan the remaining frames again. Skip it if the video would get
    // too long.
    const rest: VideoPlan = { ...plan, from: at };
    const pacedTimes = laterFrameTimes(rest, pace);
    const times: SimTime[] =
      i + pacedTimes.length < VIDEO_FRAMES_MAX ? pacedTimes : laterFrameTimes(rest, []);
    progress((i + 1) / (i + 1 + times.length));
    [at] = times;
  }
  await output.finalize();
  const { buffer } = target;
  if (buffer === null) throw new Error('the encoder did not produce a video');
  return new Blob([buffer], { type: 'video/webm' });
}
