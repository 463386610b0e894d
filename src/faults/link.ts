import type { FaultEffect } from '../model/fault-effect.ts';
import type { LinkDirections } from '../model/words/faults.ts';
import type { FaultParam, FaultParams } from './fault.ts';
import { choiceParam, endpointParam, paramText } from './fault.ts';

/** The parameters that all link faults share: two ends and a direction. */
export function linkParams(): FaultParam[] {
  return [
    endpointParam('from', 'one end: a process, or a zone as az:az-1'),
    endpointParam('to', 'the other end'),
    choiceParam('ways', 'both ways, or only from → to', ['both', 'one'], 'both'),
  ];
}

/** Returns a link fault's two ends and direction, as arguments for the message that describes the fault. */
export function linkEndsAndDirection(
  params: FaultParams,
): readonly [from: string, to: string, ways: LinkDirections] {
  return [
    paramText(params, 'from'),
    paramText(params, 'to'),
    paramText(params, 'ways') === 'one' ? 'one' : 'both',
  ];
}

/** Returns a link fault's effect for one or both directions, as its `ways` parameter says. */
export function linkEffectsPerDirection(
  params: FaultParams,
  effect: (from: string, to: string) => FaultEffect,
): FaultEffect[] {
  const from = paramText(params, 'from');
  const to = paramText(params, 'to');
  return paramText(params, 'ways') === 'one' ? [effect(from, to)] : [effect(from, to), effect(to, from)];
}
