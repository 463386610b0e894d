import process from 'node:process';
import { paramOf, routeOf } from '../scenario/link/route.ts';
import { TOOL_PANEL_IDS } from '../scenario/link/viewpoint.ts';
import { checkArguments } from './arguments.ts';
import { Demo } from './demo.ts';
import type { Appearance } from './demo.ts';
import { DemoError, parseMicroseconds } from './errors.ts';
import { launchPage } from './launch.ts';
import type { LaunchOptions } from './launch.ts';

export type { Appearance, Demo } from './demo.ts';
export { DemoError } from './errors.ts';
export type { ActionOptions } from './presenter.ts';
export type { VideoOptions } from './recorder.ts';
export type { RemoteApi } from './remote.ts';

export interface DemoOptions extends Appearance, LaunchOptions {
  /** The moment to start at, such as `'3s'`. Default: the link's moment, or else the beginning. */
  readonly at?: string;
  /** Scales the duration of pointer movements and of all pauses for the audience; 0 removes them. Default: 1. */
  readonly pace?: number;
  /**
   * The longest that one step may wait, `playTo` and `hold` excepted. While a video is recorded, playing the run counts in the video's
   * time, and other waits in real time. Default: `'2m'`.
   */
  readonly timeout?: string;
  /**
   * With `false`, the run stays paused after each action instead of playing to its outcome, unless the action says `wait: true`. Default:
   * `true`.
   */
  readonly wait?: boolean;
}

/** Opens a story, a link or a document in a browser, paused. Default: the story view at 1440 × 900. */
export async function openDemo(run: string | object, options: DemoOptions = {}): Promise<Demo> {
  checkArguments('openDemo', [run, options]);
  const { at, pace = 1, timeout = '2m', wait = true, ...rest } = options;
  const { url: _url, page: _page, headed: _headed, ...appearance } = rest;
  if (!(Number.isFinite(pace) && pace >= 0))
    throw new DemoError(`pace: expected a number of at least 0, got ${String(pace)}`);
  const timeoutMs = parseMicroseconds('timeout', timeout) / 1_000;
  const demo = new Demo(await launchPage(options, { width: 1440, height: 900 }), { pace, timeoutMs, wait });
  try {
    await demo.open(run);
    if (at !== undefined) await demo.seek(at);
    const params = routeOf(typeof run === 'string' ? run : '')?.params ?? [];
    const view = TOOL_PANEL_IDS.find((tool) => tool === paramOf(params, 'tool'));
    const look = paramOf(params, 'look') === 'instruments' ? 'instruments' : 'story';
    await demo.show({
      ...((look !== 'story' || (await demo.page.locator('[data-lesson]').count()) === 0) && { look }),
      ...(view === undefined || appearance.look === 'story' ? {} : { view }),
      ...appearance,
    });
    return demo;
  } catch (error) {
    await demo.close();
    throw error;
  }
}

/**
 * Opens a demo, runs its `steps`, and closes it, for a script that does nothing else. A `DemoError`, such as a missing Chromium or
 * ffmpeg, is printed as one line, and the script then exits with 1.
 */
export async function runDemo(
  run: string | object,
  options: DemoOptions,
  steps: (demo: Demo) => Promise<unknown>,
): Promise<void> {
  try {
    checkArguments('runDemo', [run, options, steps]);
    const demo = await openDemo(run, options);
    try {
      await steps(demo);
    } finally {
      await demo.close();
    }
  } catch (error) {
    if (!(error instanceof DemoError)) throw error;
    process.stderr.write(`${error.message}\n`);
    process.exitCode = 1;
  }
}
