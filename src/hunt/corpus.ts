import type { Rng } from '../base/rng.ts';
import {
  type SearchBranchPoint,
  type CoverageHit,
  COVERAGE_POINT_IDS,
  type CoveragePointId,
} from '../model/coverage-points.ts';
import { US_PER_MS } from '../model/time.ts';
import type { ScenarioCommand, ScenarioDoc } from '../scenario/document/document.ts';
import { migrationCommandsOf } from '../scenario/document/migration-commands.ts';
import { pick } from './random-draws.ts';
import type { TrialResult } from './job.ts';
import { must } from '../base/assert.ts';

/** A trial that has reached a rare code branch (coverage point), from which new trials can branch off. */
interface Lead {
  readonly scenario: ScenarioDoc;
  readonly reached: CoverageHit;
  /** How often this coverage point was used: the number of trials that were kept for reaching it, plus those that branched off there. */
  readonly uses: number;
}

const SALT_RANGE = 1_000_000;
/**
 * The possible lead times, in ms, by which a new trial branches off an earlier one before the rare code branch (coverage point) that it
 * reached. Branching a little early explores similar cases.
 */
const BRANCH_LEAD_TIMES_MS = [0, 0, 0, 5, 50, 500] as const;
/**
 * The weight of a coverage point that has been used once, in the random choice of the next point to branch a trial from. Weights fall with
 * the square of the number of uses.
 */
const WEIGHT_MAX = 10_000;

/** A coverage point is rare if fewer than one in this many trials has reached it. */
const RARE_ONE_IN = 16;

/**
 * For each rare code branch (coverage point), keeps the newest trial that reached it before `expectRecovery` and did not fail. The fewer
 * trials have reached a point, the more often new trials branch off there.
 */
export class CoverageGuidedCorpus {
  private readonly byMark = new Map<CoveragePointId, Lead>();

  private readonly reaches = new Map<CoveragePointId, number>();
  private trials = 0;

  /** The coverage points that few trials have reached. Empty during the first trials, when all would count as rare. */
  get rare(): readonly CoveragePointId[] {
    if (this.trials < RARE_ONE_IN) return [];
    return COVERAGE_POINT_IDS.filter((id) => (this.reaches.get(id) ?? 0) * RARE_ONE_IN < this.trials);
  }

  get isEmpty(): boolean {
    return this.byMark.size === 0;
  }

  note({ scenario, marks, finding }: TrialResult): void {
    this.trials++;
    for (const { mark } of marks) this.reaches.set(mark, (this.reaches.get(mark) ?? 0) + 1);
    if (finding !== null) return;
    const demandedAt = scenario.commands.find((command) => command.do === 'expectRecovery')?.at ?? Infinity;
    for (const coverageHit of marks.filter(({ at }) => at < demandedAt))
      this.byMark.set(coverageHit.mark, {
        scenario,
        reached: coverageHit,
        uses: (this.byMark.get(coverageHit.mark)?.uses ?? 0) + 1,
      });
  }

  follow(rng: Rng): ReturnType<typeof trialBranchingFrom> {
    const leads = [...this.byMark.values()];
    const weightOf = ({ uses }: Lead): number => Math.ceil(WEIGHT_MAX / (uses * uses));
    let remainingWeight = rng.below(leads.reduce((sum, lead) => sum + weightOf(lead), 0));
    const drawnLead = leads.find((each) => {
      remainingWeight -= weightOf(each);
      return remainingWeight < 0;
    });
    const lead = must(drawnLead, 'a lead');
    this.byMark.set(lead.reached.mark, { ...lead, uses: lead.uses + 1 });
    const at = Math.max(0, lead.reached.at - pick(BRANCH_LEAD_TIMES_MS, rng) * US_PER_MS);
    return trialBranchingFrom(lead.scenario, { ...lead.reached, at }, rng);
  }
}

/**
 * Returns a trial that replays the scenario `played` up to a given time, and branches off there. Of the later commands it keeps only those
 * of the final migration or recovery, each step once.
 */
export function trialBranchingFrom(
  played: ScenarioDoc,
  { at, process, region }: Omit<SearchBranchPoint, 'salt'>,
  rng: Rng,
): { readonly scenario: ScenarioDoc; readonly branch: SearchBranchPoint } {
  const migrationCommands = migrationCommandsOf(played);
  const isLastOfEnding = (command: ScenarioCommand): boolean =>
    migrationCommands.findLast((step) => step.do === command.do) === command;
  const commands = played.commands.filter((command) =>
    migrationCommands.includes(command) || command.at > at
      ? isLastOfEnding(command)
      : command.do !== 'expectRecovery',
  );
  // A workload that is still running when the new trial branches off continues until that trial's faults end.
  const workload = played.workload.map((spec) =>
    'endAtUs' in spec && spec.endAtUs > at ? { ...spec, endAtUs: 0 } : spec,
  );
  return {
    scenario: {
      ...played,
      commands,
      workload,
      stopWhenDrained: false,
      untilUs: Math.max(played.untilUs, commands.at(-1)?.at ?? 0),
    },
    branch: { at, process, region, salt: 1 + rng.below(SALT_RANGE) },
  };
}
