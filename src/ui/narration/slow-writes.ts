import type { ScenarioCommand } from '../../scenario/document/document.ts';
import type { Stop } from '../../scenario/library/lessons/step.ts';
import type { Stretch } from './pace.ts';

/** A healthy write is answered within this time. */
const WRITE_US = 4_000;
/** The first write is the slowest to watch, because all of it is new. */
const FIRST_RATE = 1 / 3_000;
const LATER_RATE = 1 / 1_500;

/** Each write in slow motion: at the story's speed it would be over in two pictures. */
export function slowWrites(commands: readonly ScenarioCommand[]): Stretch[] {
  return commands
    .filter((command) => command.do === 'put')
    .map(({ at }, nth) => ({
      from: at,
      to: at + WRITE_US,
      rate: nth === 0 ? FIRST_RATE : LATER_RATE,
    }));
}

/** A message between two zones then flies for about a second. */
const MESSAGE_RATE = 1 / 1_500;

/** The stretches that a lesson's stops ask to be played slowly. */
export function slowMessages(stops: readonly Stop[]): Stretch[] {
  return stops.flatMap(({ slowMotion }) => (slowMotion ? { ...slowMotion, rate: MESSAGE_RATE } : []));
}
