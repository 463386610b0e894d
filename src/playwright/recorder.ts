import { execFile } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import process from 'node:process';
import { promisify } from 'node:util';
import type { Page } from 'playwright-core';
import { DemoError, firstLine, microseconds, positive } from './errors.ts';

export interface VideoOptions {
  /** In pixels. Default: the page's. */
  readonly width?: number;
  /** Default: 30, and 10 for a GIF or WebP. */
  readonly fps?: number;
  /** Speeds the video up or slows it down to this length, such as `'15s'`. Default: as long as the demo took. */
  readonly length?: string;
}

export interface Recording {
  /** Writes the video. */
  stop(): Promise<void>;
}

interface Format {
  /** An animation stores what changes between frames, so it needs frames without JPEG's noise. */
  readonly frames: 'jpeg' | 'png';
  readonly fps: number;
  readonly filter: string;
  readonly args: string;
}

const VIDEO = { frames: 'jpeg', fps: 30, filter: 'format=yuv420p' } as const;
const FORMATS: Readonly<Record<string, Format>> = {
  '.mp4': { ...VIDEO, args: '-c:v libx264 -preset veryfast -crf 20 -movflags +faststart' },
  '.webm': { ...VIDEO, args: '-c:v libvpx-vp9 -deadline realtime -cpu-used 8 -crf 28 -b:v 0' },
  '.gif': {
    frames: 'png',
    fps: 10,
    filter: 'split[a][b];[a]palettegen=max_colors=64[p];[b][p]paletteuse=dither=none:diff_mode=rectangle',
    args: '-loop 0',
  },
  '.webp': { frames: 'png', fps: 10, filter: 'format=bgra', args: '-c:v libwebp_anim -quality 70 -loop 0' },
};

/**
 * Keeps the frames that Chromium paints, and has ffmpeg encode them afterwards, when it no longer slows the page. Playwright's own
 * recorder needs a download of its own, and writes only WebM.
 */
export async function startRecording(page: Page, file: string, options: VideoOptions): Promise<Recording> {
  const format = FORMATS[path.extname(file).toLowerCase()];
  if (format === undefined)
    throw new DemoError(
      `record: expected a file that ends in ${Object.keys(FORMATS).join(', ')}, got ${file}`,
    );
  const lengthMs =
    options.length === undefined ? null : positive('length', microseconds('length', options.length)) / 1_000;
  const fps = positive('fps', options.fps ?? format.fps);
  const width = options.width === undefined ? 'iw' : positive('width', options.width);
  // What is missing is said now, not after the talk.
  await ffmpeg(['-version']);
  mkdirSync(path.dirname(file), { recursive: true });
  const session = await page
    .context()
    .newCDPSession(page)
    .catch(() => Promise.reject(new DemoError('record: only Chromium can be recorded')));

  const folder = mkdtempSync(path.join(tmpdir(), 'raftide-frames-'));
  const remove = () => rmSync(folder, { recursive: true, force: true });
  process.once('exit', remove);
  const frames: { readonly name: string; readonly ms: number }[] = [];
  const first = new Promise((resolve) => session.once('Page.screencastFrame', resolve));
  session.on('Page.screencastFrame', ({ data, sessionId, metadata }) => {
    const name = `${frames.length}.${format.frames}`;
    writeFileSync(path.join(folder, name), data, 'base64');
    frames.push({ name, ms: metadata.timestamp === undefined ? Date.now() : metadata.timestamp * 1_000 });
    // The last frame may arrive while the session closes.
    session.send('Page.screencastFrameAck', { sessionId }).catch(() => undefined);
  });
  await session.send('Page.startScreencast', { format: format.frames, quality: 92 });
  await first;

  return {
    async stop() {
      const endMs = Date.now();
      // A page that is already closed still gets its video.
      await session.detach().catch(() => undefined);
      try {
        const list = path.join(folder, 'frames.txt');
        writeFileSync(list, concatList(frames, endMs, lengthMs));
        const filter = `fps=${fps},scale=trunc(${width}/2)*2:-2:flags=lanczos,${format.filter}`;
        const input = ['-y', '-v', 'error', '-f', 'concat', '-i', list];
        await ffmpeg([...input, '-filter_complex', filter, ...format.args.split(' '), path.resolve(file)]);
      } finally {
        process.off('exit', remove);
        remove();
      }
    },
  };
}

/** Chromium sends a frame only when the picture changes, so each lasts until the next. ffmpeg ignores the last entry's duration. */
function concatList(
  frames: readonly { name: string; ms: number }[],
  endMs: number,
  lengthMs: number | null,
): string {
  const inOrder = frames.toSorted((a, b) => a.ms - b.ms);
  const speed = lengthMs === null ? 1 : Math.max(1, endMs - (inOrder[0]?.ms ?? 0)) / lengthMs;
  const entries = inOrder.map(({ name, ms }, i) => {
    const seconds = Math.max(1, (inOrder[i + 1]?.ms ?? endMs) - ms) / 1_000 / speed;
    return `file ${name}\nduration ${seconds.toFixed(6)}\n`;
  });
  return `${entries.join('')}file ${inOrder.at(-1)?.name ?? ''}\n`;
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
        : `record: ffmpeg failed: ${firstLine(stderr || error)}`,
    );
  }
}
