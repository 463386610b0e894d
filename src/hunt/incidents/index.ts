import type { Rng } from '../../base/rng.ts';
import { faultStatementOf } from '../../faults/index.ts';
import type { Action } from '../../model/command.ts';
import { targetsOf } from '../../model/fault-targets.ts';
import type { SimTime } from '../../model/time.ts';
import { US_PER_S } from '../../model/time.ts';
import { sortCommands } from '../../scenario/document/commands.ts';
import type { ScenarioCommand, ScenarioDoc } from '../../scenario/document/document.ts';
import { logUniformUs, pick } from '../random-draws.ts';
import { drawTemporaryFault } from './faults.ts';
import { drawOperation, regionOperations } from './operations.ts';
import { drawFaultInjectionTarget, type FaultInjectionTarget } from './target.ts';

/** Draws the commands of an incident (an operation, a fault, or both), with times relative to the first command. */
type Incident = (place: FaultInjectionTarget) => readonly ScenarioCommand[];

/** The duration of a long random fault that is injected on its own. It is long because a liveness check reports only after several timeouts. */
const MAX_DURATION_US = 20 * US_PER_S;

/** Turns actions into commands: the first at `from`, and the others `gapUs` apart. */
function timed(actions: readonly Action[], from: SimTime, gapUs = 0): ScenarioCommand[] {
  return actions.map((action, i) => ({ at: from + i * gapUs, ...action }));
}

function hindrance(place: FaultInjectionTarget, lastsUs: number): ScenarioCommand[] {
  const { begin, end } = drawTemporaryFault(place, lastsUs);
  return [...timed(begin, 0), ...timed(end, lastsUs)];
}

const operationAlone: Incident = (place) => timed(drawOperation(place), 0, logUniformUs(125, 4, place.rng));

const hindranceAlone: Incident = (place) =>
  hindrance(place, pick([MAX_DURATION_US, logUniformUs(2_000, 2, place.rng)], place.rng));

/** Draws one or two operations during a fault. Their last step may come after the fault has healed. */
const hinderedOperations: Incident = (place) => {
  const { rng } = place;
  const durationUs = logUniformUs(1_000, 3, rng);
  const steps = Array.from({ length: rng.between(1, 2) }, () => drawOperation(place)).flat();
  const gapUs = Math.floor(durationUs / (steps.length + pick([-0.5, 1, 4], rng)));
  const from = Math.min(gapUs, logUniformUs(50, 3, rng));
  return sortCommands([...hindrance(place, durationUs), ...timed(steps, from, gapUs)]);
};

const INCIDENTS = [operationAlone, hindranceAlone, ...Array<Incident>(4).fill(hinderedOperations)];

/** Draws one incident for a cluster from its scenario alone: an operation, a fault, or operations during a fault. */
export function drawIncident(scenario: ScenarioDoc, rng: Rng): readonly ScenarioCommand[] {
  return pick(INCIDENTS, rng)(drawFaultInjectionTarget(scenario, rng));
}

/** The most attempts to draw a fault that affects a given process. */
const DRAWS_MAX = 30;

/**
 * Draws a replacement for a script's operation on a Region, or for a fault and its end. Empty for any other command, and if no drawn fault
 * affects the same process.
 */
export function drawReplacementCommands(
  unit: readonly ScenarioCommand[],
  scenario: ScenarioDoc,
  rng: Rng,
): readonly ScenarioCommand[] {
  const [first, last = first] = unit;
  if (first === undefined || last === undefined) return [];
  const faultedProcesses = scenario.commands.flatMap(processesOf);
  if ('region' in first) {
    const injectionTarget = drawFaultInjectionTarget(scenario, rng, first.region, faultedProcesses);
    return timed(pick(regionOperations(injectionTarget), rng), 0, logUniformUs(300, 1, rng));
  }
  const [process] = processesOf(first);
  if (process === undefined) return [];
  const durationUs = (last === first ? scenario.untilUs : last.at) - first.at;
  for (let draw = 0; draw < DRAWS_MAX; draw++) {
    const faultCommands = hindrance(
      drawFaultInjectionTarget(scenario, rng, undefined, [process]),
      durationUs,
    );
    if (faultCommands.some((command) => processesOf(command)[0] === process)) return faultCommands;
  }
  return [];
}

/** Returns the processes that a command kills, pauses or injects a fault into. */
function processesOf(command: ScenarioCommand): readonly string[] {
  if (command.do === 'kill' || command.do === 'terminate' || command.do === 'pause') return [command.process];
  const fault = command.do === 'fault' ? faultStatementOf(command) : null;
  return fault === null ? [] : targetsOf(fault).processes;
}
