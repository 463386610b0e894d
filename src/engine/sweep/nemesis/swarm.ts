import type { Rng } from '../../../base/rng.ts';
import { parseSinkUri } from '../../../model/sink-uri.ts';
import type { SimTime } from '../../../model/time.ts';
import { US_PER_MS, US_PER_S } from '../../../model/time.ts';
import type { ScenarioDoc } from '../../../scenario/document/document.ts';
import { electionTimeoutUsOf, oneOf, drawSeveralByWeight } from './chance.ts';
import type { FaultTrigger } from './fault-triggers.ts';
import { faultTriggersOf } from './fault-triggers.ts';
import type { NemesisFaultKind } from './fault-kinds.ts';
import { hasTargetServer, nemesisFaultKindsOf } from './fault-kinds.ts';
import {
  type SearchBranchPoint,
  COVERAGE_POINT_IDS,
  type CoveragePointId,
} from '../../../model/coverage-points.ts';

/** Faults begin at this time, when the cluster has elected its leaders. */
const FAULTS_START_US = 600 * US_PER_MS;

/**
 * The lengths of the fault phase to draw from, in election timeouts. Most failures come early, so most trials are short; some need several
 * timeouts to pass.
 */
const PHASE_LENGTHS_ELECTIONS = [2, 2, 3, 3, 4, 4, 4, 6, 6, 8, 8, 20] as const;
/** A length of the fault phase, in election timeouts, that fits two successive faults which each last until a new leader is elected. */
const ELECTION_ROUNDS = 8;
/** The shortest length drawn for the fault phase with streaming clusters, which take seconds to recover. */
const STREAMING_MIN_PHASE_US = 6 * US_PER_S;
/**
 * The drawn length of the fault phase is at least this many flush intervals: a file sink has nothing to lose before its first flush, and
 * shows a loss at a later one.
 */
const FLUSH_ROUNDS = 3;
/** Faults continue for this many election timeouts after the last step of a recovery is due. */
const ENDING_ELECTIONS = 2;
/**
 * The lengths of the fault phase, in election timeouts, when continuing from a coverage point of an earlier run. They are short because
 * such a trial explores what follows right after that point.
 */
const BRANCH_LENGTHS = [1, 2, 3, 4] as const;
/** Half of the seeds inject faults when a coverage point (a rare branch) is reached. Each such seed uses one in this many of the points. */
const MARKS_ONE_IN = 8;

/**
 * The subset of faults that one seed concentrates on (Groce et al., "Swarm Testing", ISSTA 2012). With every kind of fault at once, no kind
 * would come often enough to meet another at the right moment.
 */
export interface SwarmFaultSelection {
  readonly fromUs: SimTime;
  readonly untilUs: SimTime;
  /** The seed's main kind of fault, which is injected round after round beside the others. */
  readonly theme: NemesisFaultKind | undefined;
  /** A second main kind of fault, aimed at captures and their targets. */
  readonly downstream: NemesisFaultKind | undefined;
  /**
   * If true, the seed keeps the document's load and draws only kinds of fault aimed at captures and their targets, so that rows keep coming
   * and the trial is cheap.
   */
  readonly isDownstreamOnly: boolean;
  readonly faultKinds: readonly NemesisFaultKind[];
  readonly cues: readonly FaultTrigger[];
  /** The coverage points (rare branches in the servers) at which the nemesis injects faults. */
  readonly marks: ReadonlySet<CoveragePointId>;
  /** The mean time between the nemesis's random actions. */
  readonly gapUs: number;
  /**
   * The limit on simultaneous faults. At the limit the nemesis injects no more at random moments, except for the seed's main kinds of
   * fault. With many more, the cluster would make no progress at all.
   */
  readonly atOnce: number;
  /**
   * If true, the seed's random faults mostly hit one Region, and often one process. This does not apply to faults that a trace event or
   * coverage point triggers.
   */
  readonly isFocused: boolean;
}

/**
 * Returns the latest time at which the nemesis stops injecting faults: the middle of the run, but at least 1 s. The second half is for
 * healing and catching up. A trial with a disaster recovery, or one that branches off from an earlier run, may go beyond it.
 */
function endOfFaults(scenario: ScenarioDoc): SimTime {
  return Math.max(US_PER_S, Math.floor(scenario.untilUs / 2));
}

/** The longest flush interval among the sinks that write files; 0 if there is none. */
function flushIntervalOf({ cluster }: ScenarioDoc): number {
  const sinks = cluster.changefeeds.map(({ sink = '' }) => parseSinkUri(sink));
  return Math.max(
    0,
    ...sinks.map((sink) => (sink.ok && 'flushIntervalUs' in sink.value ? sink.value.flushIntervalUs : 0)),
  );
}

/** Seeds take the main kinds of fault (themes) in turn, so that even a short sweep has them all. One seed in each cycle has no theme. */
function themeOf(seed: number, all: readonly NemesisFaultKind[]): NemesisFaultKind | undefined {
  const themes = all.filter(({ asTheme, isDownstream }) => asTheme !== undefined && isDownstream !== true);
  return themes[seed % (themes.length + 1)];
}

/**
 * Draws a second main kind of fault for a trial, aimed at captures and their targets. These faults hardly interact with those in the TiKV
 * cluster, so one trial can test both. They reach their rare cases only if injected round after round, as a main kind is.
 */
function downstreamOf(all: readonly NemesisFaultKind[], rng: Rng): NemesisFaultKind | undefined {
  const themes = all.filter(({ asTheme, isDownstream }) => asTheme !== undefined && isDownstream === true);
  return rng.chance(1, 4) ? undefined : oneOf(themes, rng);
}

function drawLength(
  scenario: ScenarioDoc,
  {
    theme,
    downstream,
    isDownstreamOnly,
  }: Pick<SwarmFaultSelection, 'theme' | 'downstream' | 'isDownstreamOnly'>,
  rng: Rng,
): number {
  const electionTimeoutUs = electionTimeoutUsOf(scenario);
  return Math.max(
    theme?.outlastsElection === true ? ELECTION_ROUNDS * electionTimeoutUs : 0,
    downstream?.outlastsElection === true ? (ELECTION_ROUNDS / 2) * electionTimeoutUs : 0,
    isDownstreamOnly ? ELECTION_ROUNDS * electionTimeoutUs : 0,
    oneOf(PHASE_LENGTHS_ELECTIONS, rng) * electionTimeoutUs,
    scenario.cluster.streaming === undefined ? 0 : STREAMING_MIN_PHASE_US,
    FLUSH_ROUNDS * flushIntervalOf(scenario),
    scenario.commands.findLast((command) => command.do === 'disaster')?.at ?? 0,
  );
}

/**
 * Draws the faults that a seed concentrates on. `endingAt` is when the last step of the scenario's disaster recovery is due, or 0 if it has
 * none.
 */
export function drawSwarmFaultSelection(
  scenario: ScenarioDoc,
  rng: Rng,
  endingAt = 0,
  branch?: SearchBranchPoint,
): SwarmFaultSelection {
  const allFaultKinds = nemesisFaultKindsOf(scenario);
  const downstream = downstreamOf(allFaultKinds, rng.fork('downstream'));
  // If a changefeed writes to a broker, object store or database, usually inject faults only on the changefeed's side: every trial tests
  // the cluster, but only a few have such a sink.
  const isDownstreamOnly =
    downstream !== undefined &&
    scenario.cluster.changefeeds.some(hasTargetServer) &&
    rng.fork('only').chance(2, 3);
  const eligibleFaultKinds = isDownstreamOnly
    ? allFaultKinds.filter(({ isDownstream }) => isDownstream)
    : allFaultKinds;
  const theme = themeOf(branch?.salt ?? scenario.seed, eligibleFaultKinds);
  const electionTimeoutUs = electionTimeoutUsOf(scenario);
  const faultPhaseUs = drawLength(scenario, { theme, downstream, isDownstreamOnly }, rng);
  const faultsStartUs = branch?.at ?? FAULTS_START_US;
  const faultsEndUs = Math.max(
    branch === undefined
      ? Math.min(endOfFaults(scenario), faultsStartUs + faultPhaseUs)
      : faultsStartUs + oneOf(BRANCH_LENGTHS, rng) * electionTimeoutUs,
    endingAt === 0 ? 0 : endingAt + ENDING_ELECTIONS * electionTimeoutUs,
  );
  const weightOf = ({ weight }: NemesisFaultKind) => weight;
  const possibleTriggers = faultTriggersOf(scenario);
  const ofTheme = drawSeveralByWeight(
    possibleTriggers,
    rng.between(0, downstream === undefined ? 1 : 2),
    ({ name }) => Number([theme, downstream].some((each) => each?.alsoAt?.includes(name))),
    rng,
  );
  const triggers = drawSeveralByWeight(
    possibleTriggers,
    oneOf(theme === undefined ? [0, 1, 1, 2] : [0, 1], rng),
    () => 1,
    rng,
  );
  const kinds = new Set([
    ...drawSeveralByWeight(
      eligibleFaultKinds.filter(({ isOperation }) => isOperation !== true),
      rng.between(2, 4),
      weightOf,
      rng,
    ),
    ...drawSeveralByWeight(
      eligibleFaultKinds.filter(({ isOperation }) => isOperation === true),
      rng.between(0, 2),
      weightOf,
      rng,
    ),
    ...eligibleFaultKinds.filter(({ name }) => triggers.some(({ needs }) => needs === name)),
  ]);
  const ofMarks = rng.fork('marks');
  return {
    fromUs: faultsStartUs,
    untilUs: faultsEndUs,
    theme,
    downstream,
    isDownstreamOnly,
    marks: new Set(
      ofMarks.chance(1, 2) ? COVERAGE_POINT_IDS.filter((id) => ofMarks.fork(id).chance(1, MARKS_ONE_IN)) : [],
    ),
    faultKinds: [...kinds].map((kind) => ({ ...kind, weight: oneOf([1, 2, 4], rng) })),
    cues: [...new Set([...ofTheme, ...triggers])],
    // Inject random faults less often if the seed has a main kind of fault, which needs a cluster that still serves.
    gapUs: Math.ceil(
      (faultsEndUs - faultsStartUs) / oneOf(theme === undefined ? [8, 16, 32] : [2, 4, 8], rng),
    ),
    atOnce: oneOf(theme === undefined ? [1, 2, 2, 3] : [1, 1, 2], rng),
    isFocused: rng.chance(1, 2),
  };
}
