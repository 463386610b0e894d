import type { Rng } from '../../../base/rng.ts';
import type { Action } from '../../../model/command.ts';
import type { Frame } from '../../../model/frame.ts';
import { workerCountChange } from '../../../scenario/document/clicks.ts';
import { oneOf } from './chance.ts';

/** Draws the actions that give an SQL sink another number of workers; none if there is no such sink. */
export function drawSinkWorkers({ targets }: Frame, rng: Rng): readonly Action[] {
  const target = oneOf(
    targets.filter(({ kind }) => kind === 'sql-server'),
    rng,
  );
  return target === undefined ? [] : workerCountChange(target.changefeed, oneOf([1, 2, 16, 64], rng));
}
