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
export function endOfTrouble(doc: ScenarioDoc): SimTime {
  return Math.max(US_PER_S, Math.floor(doc.untilUs / 2));
}

export function drawSwarm(doc: ScenarioDoc, rng: Rng): Swarm {
  const lengthUs = Math.max(
    oneOf(LENGTHS, rng) * electionUsOf(doc),
    doc.cluster.streaming === undefined ? 0 : STREAMING_US,
    doc.commands.findLast((command) => LATE_ACTIONS.includes(command.do))?.at ?? 0,
  );
  const untilUs = Math.min(endOfTrouble(doc), FROM_US + lengthUs);
  const all = troublesOf(doc);
  const weightOf = ({ weight }: Trouble) => weight;
  const cues = severalOf(cuesOf(doc), oneOf([0, 1, 1, 2], rng), () => 1, rng);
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
    troubles: [...kinds].map((kind) => ({ ...kind, weight: oneOf([1, 2, 4], rng) })),
    cues,
    gapUs: Math.ceil((untilUs - FROM_US) / oneOf([8, 16, 32], rng)),
    atOnce: oneOf([1, 2, 2, 3], rng),
    isFocused: rng.chance(1, 2),
  };
}
