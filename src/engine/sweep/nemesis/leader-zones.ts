import type { Rng } from '../../../base/rng.ts';
import type { Action } from '../../../model/command.ts';
import type { Frame } from '../../../model/frame.ts';
import { oneOf } from './chance.ts';
import { upstreamStores } from './target.ts';

export function drawLeaderZone(frame: Frame, rng: Rng): Action {
  const az = oneOf(upstreamStores(frame), rng)?.az ?? '';
  return { do: 'placeLeaders', az, where: oneOf(['in', 'out', 'out', 'any'], rng) };
}
