import type { CoveragePointId } from '../model/coverage-points.ts';
import { COVERAGE_POINT_IDS } from '../model/coverage-points.ts';
import type { CountsByName, TrialResult } from './job.ts';

/** What the trials of a search for failures have exercised, which shows how much a search that finds nothing is worth. */
export interface HuntCoverage {
  readonly runs: number;
  /** The number of simulated events, which counts against the search's budget. */
  readonly events: number;
  readonly deeds: CountsByName;
  readonly paths: CountsByName;
  /** The number of runs that ended with a verdict of the checks. */
  readonly judged: number;
  /** How many runs reached each coverage point (a counter at a rare branch or a limit). */
  readonly marks: CountsByName;
}

export const EMPTY_COVERAGE: HuntCoverage = {
  runs: 0,
  events: 0,
  deeds: {},
  paths: {},
  judged: 0,
  marks: {},
};

export function coverageOfTrial(played: TrialResult): HuntCoverage {
  return {
    runs: 1,
    // A run without events still counts as one event, so that every budget runs out.
    events: Math.max(1, played.events),
    deeds: played.actions,
    paths: played.paths,
    judged: Number(played.isJudged),
    marks: Object.fromEntries(played.marks.map(({ mark }) => [mark, 1])),
  };
}

export function addCoverage(a: HuntCoverage, b: HuntCoverage): HuntCoverage {
  return {
    runs: a.runs + b.runs,
    events: a.events + b.events,
    deeds: sum(a.deeds, b.deeds),
    paths: sum(a.paths, b.paths),
    judged: a.judged + b.judged,
    marks: sum(a.marks, b.marks),
  };
}

export function unreachedCoveragePoints({ marks }: HuntCoverage): readonly CoveragePointId[] {
  return COVERAGE_POINT_IDS.filter((id) => !(id in marks));
}

function sum(a: CountsByName, b: CountsByName): CountsByName {
  const sums = { ...a };
  for (const [name, count] of Object.entries(b)) sums[name] = (sums[name] ?? 0) + count;
  return sums;
}
