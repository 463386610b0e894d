import type { Rng } from '../../base/rng.ts';
import type { Action } from '../../model/command.ts';
import type { SimTime } from '../../model/time.ts';
import { sortCommands } from '../../scenario/document/commands.ts';
import type { ScenarioCommand, ScenarioDoc } from '../../scenario/document/document.ts';
import { logUniformUs, pick } from '../random-draws.ts';
import { drawTemporaryFault } from './faults.ts';
import { regionOperations } from './operations.ts';
import { drawFaultInjectionTarget, type FaultInjectionTarget } from './target.ts';
import { storeSpecOf, nextStoreIdOf } from '../../scenario/document/ids.ts';

/**
 * Generates random operations on neighbouring Regions, during up to three overlapping faults that are all healed at the end. Times count
 * from the first command. The commands are not tried out, so some will be impossible.
 */
export function drawRaceCommands(scenario: ScenarioDoc, rng: Rng): readonly ScenarioCommand[] {
  const durationUs = logUniformUs(500, 2, rng);
  const drawTarget = () => drawFaultInjectionTarget(scenario, rng);
  const drawSeveral = (least: number, most: number, draw: (i: number) => ScenarioCommand[]) =>
    Array.from({ length: rng.between(least, most) }, (_, i) => draw(i)).flat();
  return sortCommands([
    ...fault(drawTarget(), 'first', 0, durationUs),
    ...drawSeveral(0, 2, (i) =>
      fault(drawTarget(), `more${i}`, rng.below(durationUs), logUniformUs(250, 4, rng)),
    ),
    ...drawSeveral(2, 5, () => operation(drawTarget(), rng.below(durationUs))),
  ]);
}

/** Draws the commands that begin and end one fault. `name` makes the ids of overlapping faults unique. */
function fault(place: FaultInjectionTarget, name: string, at: SimTime, lastsUs: number): ScenarioCommand[] {
  const { begin, end } = drawTemporaryFault(place, lastsUs);
  const withUniqueFaultId = (action: Action): Action =>
    action.do === 'fault' || action.do === 'heal' ? { ...action, id: `${action.id}-${name}` } : action;
  return [
    ...begin.map((action) => ({ at, ...withUniqueFaultId(action) })),
    ...end.map((action) => ({ at: at + lastsUs, ...withUniqueFaultId(action) })),
  ];
}

/**
 * Draws the commands of one operation on a Region. PD runs one operator per Region at a time, so most steps first cancel the operator that
 * the stores may still be working on.
 */
function operation(place: FaultInjectionTarget, from: SimTime): ScenarioCommand[] {
  const { rng } = place;
  const gapUs = logUniformUs(10, 5, rng);
  return pick([...regionOperations(place), moveToNewStore(place)], rng).flatMap((step, i) => {
    const at = from + i * gapUs;
    const cancel: ScenarioCommand[] =
      'region' in step && rng.chance(2, 3) ? [{ at, do: 'removeOperator', region: step.region }] : [];
    return [...cancel, { at, ...step }];
  });
}

/**
 * Returns the actions that move a replica to a newly added store. In these small clusters every store has every Region, so there is no
 * other target.
 */
function moveToNewStore({ scenario, region, victim }: FaultInjectionTarget): readonly Action[] {
  return [
    { do: 'addStore', az: storeSpecOf(scenario.cluster, victim)?.az ?? '' },
    { do: 'movePeer', region, from: victim, to: nextStoreIdOf(scenario.cluster) },
  ];
}
