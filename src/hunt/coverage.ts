import type { CoveragePointId } from '../model/coverage-points.ts';
import { COVERAGE_POINT_IDS } from '../model/coverage-points.ts';
import type { Counts, TrialResult } from './job.ts';

/** The coverage of some trials, which shows how much a hunt that finds no failure is worth. */
export interface HuntCoverage {
  readonly runs: number;
  /** The number of simulated events, which counts against the plan's budget. */
  readonly events: number;
  readonly deeds: Counts;
  readonly paths: Counts;
  /** The number of runs that were judged to their end. */
  readonly judged: number;
  /** How many runs reached each coverage point. */
  readonly marks: Counts;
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
    // A run without events still counts as one, so that every budget runs out.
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

export function marksNotReached({ marks }: HuntCoverage): readonly CoveragePointId[] {
  return COVERAGE_POINT_IDS.filter((id) => !(id in marks));
}

function sum(a: Counts, b: Counts): Counts {
  const sums = { ...a };
  for (const [name, count] of Object.entries(b)) sums[name] = (sums[name] ?? 0) + count;
  return sums;
}
