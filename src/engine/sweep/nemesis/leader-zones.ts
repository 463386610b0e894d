import type { Rng } from '../../../base/rng.ts';
import type { Action } from '../../../model/command.ts';
import type { Frame } from '../../../model/frame.ts';
import type { ScenarioDoc } from '../../../scenario/document/document.ts';
import { oneOf } from './chance.ts';
import { upstreamStores } from './target.ts';

/** Leaders' zones are changed at random only if the script changes one, so that a seed of any other document keeps its run. */
export function placesLeaders({ commands }: ScenarioDoc): boolean {
  return commands.some((command) => command.do === 'placeLeaders');
}

export function drawLeaderZone(frame: Frame, rng: Rng): Action {
  const az = oneOf(upstreamStores(frame), rng)?.az ?? '';
  return { do: 'placeLeaders', az, where: oneOf(['in', 'out', 'out', 'any'], rng) };
}
