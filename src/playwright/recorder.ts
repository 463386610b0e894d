import { execFile } from 'node:child_process';
import { linkSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import process from 'node:process';
import { promisify } from 'node:util';
import type { Page } from 'playwright-core';
import { FrameByFrameRecorder } from './camera.ts';
import { DemoError, firstLineOfError, parseMicroseconds, requirePositive } from './errors.ts';
import { remoteApi } from './remote.ts';

export interface VideoOptions {
  /** The video's width in pixels. Default: the page's width. */
  readonly width?: number;
  /** Frames per second. Default: 30, and 10 for a GIF or WebP. */
  readonly fps?: number;
  /** Speeds the video up or slows it down to this length, such as `'15s'`. Default: as long as the demo takes for an audience. */
  readonly length?: string;
}

export interface Recording {
  readonly camera: FrameByFrameRecorder;
  /** Ends the recording and writes the video file. */
  stop(): Promise<void>;
}

interface Format {
  /** The image format of the captured frames. GIF and WebP store what changes between frames, so they need frames without JPEG's noise. */
  readonly frames: 'jpeg' | 'png';
  readonly fps: number;
  readonly filter: string;
  readonly args: string;
}

const VIDEO_FORMAT = { frames: 'jpeg', fps: 30, filter: 'format=yuv420p' } as const;
const FORMATS: Readonly<Record<string, Format>> = {
  '.mp4': { ...VIDEO_FORMAT, args: '-c:v libx264 -preset veryfast -crf 20 -movflags +faststart' },
  '.webm': { ...VIDEO_FORMAT, args: '-c:v libvpx-vp9 -deadline realtime -cpu-used 8 -crf 28 -b:v 0' },
  '.gif': {
    frames: 'png',
    fps: 10,
    filter: 'split[a][b];[a]palettegen=max_colors=64[p];[b][p]paletteuse=dither=none:diff_mode=rectangle',
    args: '-loop 0',
  },
  '.webp': { frames: 'png', fps: 10, filter: 'format=bgra', args: '-c:v libwebp_anim -quality 70 -loop 0' },
};

/**
 * Starts a recording that saves a screenshot for each frame, and has ffmpeg encode them afterwards. Playwright's own recorder follows the
 * wall clock, needs a separate download, and writes only WebM.
 */
export async function startRecording(page: Page, file: string, options: VideoOptions): Promise<Recording> {
  const format = FORMATS[path.extname(file).toLowerCase()];
  if (format === undefined)
    throw new DemoError(
      `record: expected a file that ends in ${Object.keys(FORMATS).join(', ')}, got ${file}`,
    );
  const lengthMs =
    options.length === undefined
      ? null
      : requirePositive('length', parseMicroseconds('length', options.length)) / 1_000;
  const fps = requirePositive('fps', options.fps ?? format.fps);
  const width = options.width === undefined ? 'iw' : requirePositive('width', options.width);
  // Check for ffmpeg now, so that a missing one is reported before the demo and not after it.
  await ffmpeg(['-version']);
  mkdirSync(path.dirname(file), { recursive: true });
  const session = await page
    .context()
    .newCDPSession(page)
    .catch(() => Promise.reject(new DemoError('record: only Chromium can be recorded')));

  const folder = mkdtempSync(path.join(tmpdir(), 'raftide-frames-'));
  const removeFolder = () => rmSync(folder, { recursive: true, force: true });
  process.once('exit', removeFolder);
  const framePathOf = (frame: number | '%d') => path.join(folder, `${frame}.${format.frames}`);
  let [count, last] = [0, ''];
  const captureFrame = async () => {
    const screenshotOptions = { format: format.frames, quality: 92, optimizeForSpeed: true };
    const { data } = await session.send('Page.captureScreenshot', screenshotOptions);
    writeFileSync(framePathOf(count++), data, 'base64');
    const isNewFrame = data !== last;
    last = data;
    return isNewFrame;
  };
  const repeatLastFrame = () => linkSync(framePathOf(count - 1), framePathOf(count++));
  const raftide = remoteApi(page);
  await raftide.stepClock(0);
  const recorder = new FrameByFrameRecorder(
    raftide,
    { shoot: captureFrame, repeat: repeatLastFrame },
    1_000 / fps,
  );

  return {
    camera: recorder,
    async stop() {
      try {
        const failure = await recorder.stop();
        // The video is written even if the page has already been closed.
        if (!page.isClosed()) {
          if (failure !== undefined)
            throw new DemoError(`record: a frame could not be taken (${firstLineOfError(failure)})`);
          if (count === 0) await captureFrame();
          await session.detach();
        }
        const takenFps = lengthMs === null ? fps : (1_000 * count) / lengthMs;
        const filter = `fps=${fps},scale=trunc(${width}/2)*2:-2:flags=lanczos,${format.filter}`;
        const ffmpegInputArgs = [
          '-y',
          '-v',
          'error',
          '-framerate',
          String(takenFps),
          '-i',
          framePathOf('%d'),
        ];
        await ffmpeg([
          ...ffmpegInputArgs,
          '-filter_complex',
          filter,
          ...format.args.split(' '),
          path.resolve(file),
        ]);
        // Standard output is left to the script.
        process.stderr.write(`Wrote ${path.resolve(file)}\n`);
      } finally {
        process.off('exit', removeFolder);
        removeFolder();
      }
    },
  };
}

async function ffmpeg(args: readonly string[]): Promise<void> {
  const program = process.env['FFMPEG_PATH'] || 'ffmpeg';
  try {
    await promisify(execFile)(program, args);
  } catch (error) {
    const { code, stderr } = error as { code?: unknown; stderr?: string };
    throw new DemoError(
      code === 'ENOENT'
        ? `record: ${program} was not found: install ffmpeg, or set FFMPEG_PATH`
        : `record: ffmpeg failed: ${firstLineOfError(stderr || error)}`,
    );
  }
}
