import type { Rng } from '../../../base/rng.ts';
import type { SimTime } from '../../../model/time.ts';
import { US_PER_MS, US_PER_S } from '../../../model/time.ts';
import type { ScenarioDoc } from '../../../scenario/document/document.ts';
import { electionUsOf, oneOf, severalOf } from './chance.ts';
import type { Cue } from './cues.ts';
import { cuesOf } from './cues.ts';
import type { Trouble } from './troubles.ts';
import { troublesOf } from './troubles.ts';

/** Trouble begins when the cluster has elected its leaders. */
export const FROM_US = 600 * US_PER_MS;

/** In election timeouts. Most failures come early, so most trials are short; some need several timeouts to pass. */
const LENGTHS = [2, 2, 3, 3, 4, 4, 4, 6, 6, 8, 8, 20] as const;
/** Enough for two rounds of a theme that waits for an election. */
const ELECTION_ROUNDS = 8;
/** Streaming clusters recover in seconds. */
const STREAMING_US = 6 * US_PER_S;
/** A script with one of these needs its load and its trouble until then. */
const LATE_ACTIONS: readonly string[] = ['disaster', 'switchover', 'backup'];

/**
 * What one seed concentrates on (Groce et al., "Swarm Testing", ISSTA 2012). With every kind of trouble at once, no kind would come
 * often enough to meet another at the right moment.
 */
export interface Swarm {
  readonly untilUs: SimTime;
  /** Played round after round, beside the other troubles. */
  readonly theme: Trouble | undefined;
  readonly troubles: readonly Trouble[];
  readonly cues: readonly Cue[];
  /** The mean time between moves. */
  readonly gapUs: number;
  /** How many moves may last at a time: with more, nothing would happen any more. */
  readonly atOnce: number;
  /** It keeps to one Region, and mostly to one store. */
  readonly isFocused: boolean;
}

/** Trouble stays within the first half of a run; the second is for healing and draining. */
export function endOfTrouble(scenario: ScenarioDoc): SimTime {
  return Math.max(US_PER_S, Math.floor(scenario.untilUs / 2));
}

/** Seeds take the themes in turn, so that even a short sweep has them all. One in each turn has none. */
function themeOf({ seed }: ScenarioDoc, all: readonly Trouble[]): Trouble | undefined {
  const themes = all.filter(({ asTheme }) => asTheme !== undefined);
  return themes[seed % (themes.length + 1)];
}

export function drawSwarm(scenario: ScenarioDoc, rng: Rng): Swarm {
  const all = troublesOf(scenario);
  const theme = themeOf(scenario, all);
  const lengthUs = Math.max(
    theme?.outlastsElection === true ? ELECTION_ROUNDS * electionUsOf(scenario) : 0,
    oneOf(LENGTHS, rng) * electionUsOf(scenario),
    scenario.cluster.streaming === undefined ? 0 : STREAMING_US,
    scenario.commands.findLast((command) => LATE_ACTIONS.includes(command.do))?.at ?? 0,
  );
  const untilUs = Math.min(endOfTrouble(scenario), FROM_US + lengthUs);
  const weightOf = ({ weight }: Trouble) => weight;
  const possible = cuesOf(scenario);
  const ofTheme = severalOf(
    possible,
    rng.between(0, 1),
    ({ name }) => Number(theme?.alsoAt?.includes(name) === true),
    rng,
  );
  const cues = severalOf(possible, oneOf(theme === undefined ? [0, 1, 1, 2] : [0, 1], rng), () => 1, rng);
  const kinds = new Set([
    ...severalOf(
      all.filter(({ isOperation }) => isOperation !== true),
      rng.between(2, 4),
      weightOf,
      rng,
    ),
    ...severalOf(
      all.filter(({ isOperation }) => isOperation === true),
      rng.between(0, 2),
      weightOf,
      rng,
    ),
    ...all.filter(({ name }) => cues.some(({ needs }) => needs === name)),
  ]);
  return {
    untilUs,
    theme,
    troubles: [...kinds].map((kind) => ({ ...kind, weight: oneOf([1, 2, 4], rng) })),
    cues: [...new Set([...ofTheme, ...cues])],
    // A theme needs a cluster that still serves.
    gapUs: Math.ceil((untilUs - FROM_US) / oneOf(theme === undefined ? [8, 16, 32] : [2, 4, 8], rng)),
    atOnce: oneOf(theme === undefined ? [1, 2, 2, 3] : [1, 1, 2], rng),
    isFocused: rng.chance(1, 2),
  };
}
