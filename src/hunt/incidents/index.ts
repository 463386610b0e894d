import type { Rng } from '../../base/rng.ts';
import type { Action } from '../../model/command.ts';
import type { SimTime } from '../../model/time.ts';
import { US_PER_S } from '../../model/time.ts';
import { inOrder } from '../../scenario/document/commands.ts';
import type { ScenarioCommand, ScenarioDoc } from '../../scenario/document/document.ts';
import { octave, pick } from '../chance.ts';
import { drawHindrance } from './hindrances.ts';
import { drawOperation, ofRegions } from './operations.ts';
import { drawPlace, type Place } from './place.ts';

/** Commands whose times count from the first. */
type Incident = (place: Place) => readonly ScenarioCommand[];

/** A check of liveness speaks only after several timeouts. */
const LONGEST_US = 20 * US_PER_S;

/** The first at `from`, and the others `gapUs` apart. */
function timed(actions: readonly Action[], from: SimTime, gapUs = 0): ScenarioCommand[] {
  return actions.map((action, i) => ({ at: from + i * gapUs, ...action }));
}

function hindrance(place: Place, lastsUs: number): ScenarioCommand[] {
  const { begin, end } = drawHindrance(place, lastsUs);
  return [...timed(begin, 0), ...timed(end, lastsUs)];
}

const operationAlone: Incident = (place) => timed(drawOperation(place), 0, octave(125, 4, place.rng));

const hindranceAlone: Incident = (place) =>
  hindrance(place, pick([LONGEST_US, octave(2_000, 2, place.rng)], place.rng));

/** One or two operations while something is wrong. Their last step may come after the healing. */
const hinderedOperations: Incident = (place) => {
  const { rng } = place;
  const lastsUs = octave(1_000, 3, rng);
  const steps = Array.from({ length: rng.between(1, 2) }, () => drawOperation(place)).flat();
  const gapUs = Math.floor(lastsUs / (steps.length + pick([-0.5, 1, 4], rng)));
  const from = Math.min(gapUs, octave(50, 3, rng));
  return inOrder([...hindrance(place, lastsUs), ...timed(steps, from, gapUs)]);
};

const INCIDENTS = [operationAlone, hindranceAlone, ...Array<Incident>(4).fill(hinderedOperations)];

/** One thing that happens to a cluster, drawn from its document alone. */
export function incident(scenario: ScenarioDoc, rng: Rng): readonly ScenarioCommand[] {
  return pick(INCIDENTS, rng)(drawPlace(scenario, rng));
}

/** Hindrances are drawn until one concerns the process. */
const DRAWS_MAX = 30;

/** What may take the place of a script's operation, or of a hindrance with its end. Empty for any other command. */
export function insteadOf(
  unit: readonly ScenarioCommand[],
  scenario: ScenarioDoc,
  rng: Rng,
): readonly ScenarioCommand[] {
  const [first, last = first] = unit;
  if (first === undefined || last === undefined) return [];
  const hindered = scenario.commands.flatMap(processesOf);
  if ('region' in first) {
    const place = drawPlace(scenario, rng, first.region, hindered);
    return timed(pick(ofRegions(place), rng), 0, octave(300, 1, rng));
  }
  const [process] = processesOf(first);
  if (process === undefined) return [];
  const lastsUs = (last === first ? scenario.untilUs : last.at) - first.at;
  for (let draw = 0; draw < DRAWS_MAX; draw++) {
    const drawn = hindrance(drawPlace(scenario, rng, undefined, [process]), lastsUs);
    if (drawn.some((command) => processesOf(command)[0] === process)) return drawn;
  }
  return [];
}

/** Those that a command hinders. */
function processesOf(command: ScenarioCommand): readonly string[] {
  if (command.do === 'kill' || command.do === 'pause') return [command.process];
  if (command.do !== 'fault') return [];
  return ['process', 'from', 'to'].flatMap((name) => command.with[name]?.toString() ?? []);
}
