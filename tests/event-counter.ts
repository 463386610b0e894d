import { World } from '../src/sim/world.ts';

let events = 0;
const { step } = World.prototype;
World.prototype.step = function countedStep(this: World) {
  events++;
  step.call(this);
};

/** How many events all worlds of this process have handled, replays included. */
export const simulatedEvents = (): number => events;
