import type { CaptionSpec, ScenarioCommand } from '../../scenario/document/document.ts';
import type { SpeedRange } from './pace.ts';

/** A healthy write is answered within this time. */
const HEALTHY_WRITE_MAX_US = 4_000;
/** The playback speed of the first write. It is slower than that of later writes, because every step is new to the viewer. */
const FIRST_RATE = 1 / 3_000;
const LATER_RATE = 1 / 1_500;

/** Returns a slow-motion range for each `put`: at the story's speed a write would be over in two frames. */
export function writeSlowMotion(commands: readonly ScenarioCommand[]): SpeedRange[] {
  return commands
    .filter((command) => command.do === 'put')
    .map(({ at }, nth) => ({
      from: at,
      to: at + HEALTHY_WRITE_MAX_US,
      rate: nth === 0 ? FIRST_RATE : LATER_RATE,
    }));
}

/** The playback speed at which a message between two zones flies for about a second. */
const MESSAGE_RATE = 1 / 1_500;

/** Returns the slow-motion ranges that a lesson's stops ask for. */
export function lessonSlowMotion(stops: readonly CaptionSpec[]): SpeedRange[] {
  return stops.flatMap(({ slowMotion }) => (slowMotion ? { ...slowMotion, rate: MESSAGE_RATE } : []));
}
