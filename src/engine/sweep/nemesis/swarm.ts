import type { Rng } from '../../../base/rng.ts';
import { parseSinkUri } from '../../../model/sink-uri.ts';
import type { SimTime } from '../../../model/time.ts';
import { US_PER_MS, US_PER_S } from '../../../model/time.ts';
import type { ScenarioDoc } from '../../../scenario/document/document.ts';
import { electionUsOf, oneOf, severalOf } from './chance.ts';
import type { Cue } from './cues.ts';
import { cuesOf } from './cues.ts';
import type { Trouble } from './troubles.ts';
import { hasTargetServer, troublesOf } from './troubles.ts';
import { type Branch, SOMETIMES_IDS, type SometimesId } from '../../../model/sometimes.ts';

/** Trouble begins when the cluster has elected its leaders. */
const FROM_US = 600 * US_PER_MS;

/** In election timeouts. Most failures come early, so most trials are short; some need several timeouts to pass. */
const LENGTHS = [2, 2, 3, 3, 4, 4, 4, 6, 6, 8, 8, 20] as const;
/** Enough for two rounds of a theme that waits for an election. */
const ELECTION_ROUNDS = 8;
/** Streaming clusters recover in seconds. */
const STREAMING_US = 6 * US_PER_S;
/** A sink that writes files has nothing to lose before its first flush, and shows the loss at a later one. */
const FLUSH_ROUNDS = 3;
/** Trouble goes on for so many election timeouts after the last step of a recovery is due. */
const ENDING_ELECTIONS = 2;
/** In election timeouts: a branch is about what comes right after its mark. */
const BRANCH_LENGTHS = [1, 2, 3, 4] as const;
/** Half of the seeds strike at marks, and each of them at one mark in so many. */
const MARKS_ONE_IN = 8;

/**
 * What one seed concentrates on (Groce et al., "Swarm Testing", ISSTA 2012). With every kind of trouble at once, no kind would come
 * often enough to meet another at the right moment.
 */
export interface Swarm {
  readonly fromUs: SimTime;
  readonly untilUs: SimTime;
  /** Played round after round, beside the other troubles. */
  readonly theme: Trouble | undefined;
  /** A second theme, for captures and their targets. */
  readonly downstream: Trouble | undefined;
  /** It leaves the cluster and the load alone, so that rows keep coming and the trial is cheap. */
  readonly isDownstreamOnly: boolean;
  readonly troubles: readonly Trouble[];
  readonly cues: readonly Cue[];
  /** The "sometimes" marks that it strikes at. */
  readonly marks: ReadonlySet<SometimesId>;
  /** The mean time between moves. */
  readonly gapUs: number;
  /** How many moves may last at a time: with more, nothing would happen any more. */
  readonly atOnce: number;
  /** It keeps to one Region, and mostly to one store. */
  readonly isFocused: boolean;
}

/** Unless a recovery follows, trouble stays within the first half of a run; the second is for healing and draining. */
function endOfTrouble(scenario: ScenarioDoc): SimTime {
  return Math.max(US_PER_S, Math.floor(scenario.untilUs / 2));
}

/** The longest among the sinks that write files; 0 without one. */
function flushIntervalOf({ cluster }: ScenarioDoc): number {
  const sinks = cluster.changefeeds.map(({ sink = '' }) => parseSinkUri(sink));
  return Math.max(
    0,
    ...sinks.map((sink) => (sink.ok && 'flushIntervalUs' in sink.value ? sink.value.flushIntervalUs : 0)),
  );
}

/** Seeds take the themes in turn, so that even a short sweep has them all. One in each turn has none. */
function themeOf(seed: number, all: readonly Trouble[]): Trouble | undefined {
  const themes = all.filter(({ asTheme, isDownstream }) => asTheme !== undefined && isDownstream !== true);
  return themes[seed % (themes.length + 1)];
}

/** The cluster and what is downstream of it hardly meet, so one trial can test both. Only these reach the rare cases of the latter. */
function downstreamOf(all: readonly Trouble[], rng: Rng): Trouble | undefined {
  const themes = all.filter(({ asTheme, isDownstream }) => asTheme !== undefined && isDownstream === true);
  return rng.chance(1, 4) ? undefined : oneOf(themes, rng);
}

function drawLength(
  scenario: ScenarioDoc,
  { theme, downstream, isDownstreamOnly }: Pick<Swarm, 'theme' | 'downstream' | 'isDownstreamOnly'>,
  rng: Rng,
): number {
  const electionUs = electionUsOf(scenario);
  return Math.max(
    theme?.outlastsElection === true ? ELECTION_ROUNDS * electionUs : 0,
    downstream?.outlastsElection === true ? (ELECTION_ROUNDS / 2) * electionUs : 0,
    isDownstreamOnly ? ELECTION_ROUNDS * electionUs : 0,
    oneOf(LENGTHS, rng) * electionUs,
    scenario.cluster.streaming === undefined ? 0 : STREAMING_US,
    FLUSH_ROUNDS * flushIntervalOf(scenario),
    scenario.commands.findLast((command) => command.do === 'disaster')?.at ?? 0,
  );
}

/** `endingAt`: when the last step of the script's recovery is due; 0 without one. */
export function drawSwarm(scenario: ScenarioDoc, rng: Rng, endingAt = 0, branch?: Branch): Swarm {
  const every = troublesOf(scenario);
  const downstream = downstreamOf(every, rng.fork('downstream'));
  // Any trial tests the cluster, and only a few have this kind of sink.
  const isDownstreamOnly =
    downstream !== undefined &&
    scenario.cluster.changefeeds.some(hasTargetServer) &&
    rng.fork('only').chance(2, 3);
  const all = isDownstreamOnly ? every.filter(({ isDownstream }) => isDownstream) : every;
  const theme = themeOf(branch?.salt ?? scenario.seed, all);
  const electionUs = electionUsOf(scenario);
  const lengthUs = drawLength(scenario, { theme, downstream, isDownstreamOnly }, rng);
  const fromUs = branch?.at ?? FROM_US;
  const untilUs = Math.max(
    branch === undefined
      ? Math.min(endOfTrouble(scenario), fromUs + lengthUs)
      : fromUs + oneOf(BRANCH_LENGTHS, rng) * electionUs,
    endingAt === 0 ? 0 : endingAt + ENDING_ELECTIONS * electionUs,
  );
  const weightOf = ({ weight }: Trouble) => weight;
  const possible = cuesOf(scenario);
  const ofTheme = severalOf(
    possible,
    rng.between(0, downstream === undefined ? 1 : 2),
    ({ name }) => Number([theme, downstream].some((each) => each?.alsoAt?.includes(name))),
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
  const ofMarks = rng.fork('marks');
  return {
    fromUs,
    untilUs,
    theme,
    downstream,
    isDownstreamOnly,
    marks: new Set(
      ofMarks.chance(1, 2) ? SOMETIMES_IDS.filter((id) => ofMarks.fork(id).chance(1, MARKS_ONE_IN)) : [],
    ),
    troubles: [...kinds].map((kind) => ({ ...kind, weight: oneOf([1, 2, 4], rng) })),
    cues: [...new Set([...ofTheme, ...cues])],
    // A theme needs a cluster that still serves.
    gapUs: Math.ceil((untilUs - fromUs) / oneOf(theme === undefined ? [8, 16, 32] : [2, 4, 8], rng)),
    atOnce: oneOf(theme === undefined ? [1, 2, 2, 3] : [1, 1, 2], rng),
    isFocused: rng.chance(1, 2),
  };
}
