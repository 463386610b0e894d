import type { FaultKind, FaultParam } from '../../../faults/index.ts';
import type { ActionOf } from '../../../model/command.ts';
import type { NemesisContext } from './target.ts';
import { drawDuration, oneOf } from './chance.ts';

/** The upper bound, in election timeouts, of a randomly drawn delay or clock error. The lower bound is a few milliseconds. */
const ELECTIONS_MAX = 4;
const OCTAVES = 10;

/** Draws the parameters of a fault of the catalogue, aimed at the Region and processes in `scene.aim`. */
export function drawFault(kind: FaultKind, id: string, ctx: NemesisContext): ActionOf['fault'] {
  const paramEntries = kind.params.map((param) => [param.name, valueOf(param, ctx)] as const);
  return { do: 'fault', id, fault: kind.id, with: Object.fromEntries(paramEntries) };
}

function valueOf(param: FaultParam, { frame, aim, electionUs, rng }: NemesisContext): string | number {
  const zoneOf = (process: string): string => frame.processes.find(({ id }) => id === process)?.az ?? '';
  switch (param.type) {
    case 'az':
      return zoneOf(aim.process);
    case 'process':
      return aim.process;
    case 'endpoint': {
      const process = param.name === 'from' ? aim.process : aim.other;
      return rng.chance(1, 4) ? `az:${zoneOf(process)}` : process;
    }
    case 'choice':
      return oneOf(param.choices, rng) ?? '';
    case 'duration':
      return Math.min(param.max, drawDuration(ELECTIONS_MAX * electionUs, OCTAVES, rng));
    case 'offset':
      return (
        oneOf([-1, 1], rng) * Math.min(param.max, drawDuration(ELECTIONS_MAX * electionUs, OCTAVES / 2, rng))
      );
    case 'number':
      if (param.drawn === 'region') return oneOf([0, aim.region], rng);
      return oneOf(param.drawn ?? [], rng) ?? param.min;
  }
}
