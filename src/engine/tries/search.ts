import { isDeepEqual } from '../../base/deep-equal.ts';
import type { SimTime } from '../../model/time.ts';
import { TRIES_MAX, type SearchCounts, type SearchScope, type TryRun } from '../../model/tries.ts';
import { isMissingCommand } from '../../scenario/actions/missing-command.ts';
import type { ScenarioCommand } from '../../scenario/document/document.ts';
import { SAME_DRAW } from './branch-point.ts';
import { candidatesOf, NEXT_COMMAND, type Candidate } from './candidates.ts';
import type { Comparison } from './comparison.ts';
import { expectedEndMsOf } from './diagnosis.ts';
import type { JudgedTry } from './judge.ts';
import { canBeBeaten, forceOf, gainsOver, isMild, losesTo, rankTries } from './rank.ts';
import { serverGroupsOf, suspectsOf } from './suspects.ts';

/**
 * Searches for mitigations. It plays the candidates that address a suspected cause, then combinations of them. It plays all
 * others on request, or if nothing has helped.
 */

const CURES_SHOWN = 4;
const PARTIAL_CURES_SHOWN = 2;
const PAIRS_MAX = 12;

type Work<T> = Generator<SimTime, T>;

interface Plan extends Candidate {
  /** The candidates that this plan combines, if it is not a single one. */
  readonly parts?: readonly Plan[];
}

/** Returns the best remedies found, and counts of the rest. `given` are the remedies that are listed anyway, doing nothing first. */
export function* searchRemedies(
  comparison: Comparison,
  given: readonly JudgedTry[],
  scope: SearchScope,
): Work<{ remedies: JudgedTry[]; counts: SearchCounts }> {
  const search = new Search(comparison, given);
  yield* search.run(scope);
  return search.result();
}

/**
 * Returns the plans that apply one mitigation to every server of `group` at once. While servers share a fault, moving the work off one of
 * them only hands it to the next.
 */
function forWholeGroup(group: readonly string[], singles: readonly Plan[]): Plan[] {
  const own = singles.filter(({ about }) => about.length === 1 && group.includes(about[0] ?? ''));
  const byShape = Map.groupBy(own, ({ steps }) =>
    steps.map((step) => (typeof step === 'number' ? step : step.do)).join(),
  );
  return [...byShape.values()]
    .filter((parts) => parts.length === group.length)
    .map((parts) => ({
      steps: (parts[0]?.steps ?? []).flatMap((step, i) =>
        typeof step === 'number' ? step : parts.flatMap(({ steps }) => steps[i] ?? []),
      ),
      about: [],
      parts,
    }));
}

class Search {
  private readonly nothing: JudgedTry;
  private readonly electionMs: number;
  private readonly singles: readonly Plan[];
  /** The result of each remedy that was simulated; null if it changed nothing, was only lucky, or was no better than its parts. */
  private readonly results = new Map<Plan, JudgedTry | null>();
  /** The combinations that beat doing nothing, but not each of their parts. */
  private readonly redundant = new Set<Plan>();
  /** The plans that the search will play in the end, whatever it finds until then. */
  private certain: readonly Plan[] = [];

  constructor(
    private readonly comparison: Comparison,
    private readonly given: readonly JudgedTry[],
  ) {
    const { branchPoint, judge, until } = comparison;
    this.nothing = judge.nothing;
    this.electionMs = judge.electionMs;
    const isWorthIt = branchPoint.isReached && canBeBeaten(this.nothing, 'none', this.electionMs);
    this.singles = (isWorthIt ? candidatesOf(branchPoint.start.run) : []).filter((plan) =>
      this.commandsOf(plan).every(({ at }) => at < until),
    );
  }

  *run(scope: SearchScope): Work<void> {
    const { branchPoint, judge } = this.comparison;
    const suspects = suspectsOf(judge.symptoms, branchPoint.incident, branchPoint.start.run.world);
    const placeOf = ({ about, lifts }: Plan) =>
      lifts ? -1 : Math.min(...about.map((each) => suspects.indexOf(each)).filter((place) => place >= 0));
    const forSuspects = this.singles
      .filter((plan) => placeOf(plan) < Infinity)
      .sort((a, b) => placeOf(a) - placeOf(b));
    const groups = serverGroupsOf(suspects, branchPoint.start.run.world);
    const likely = [...forSuspects, ...groups.flatMap((group) => forWholeGroup(group, forSuspects))];
    const withForce = (force: string) => likely.filter((plan) => forceOf(this.commandsOf(plan)) === force);
    const [gentle, stops, kills] = [withForce('none'), withForce('stop'), withForce('kill')];
    const lifts = gentle.filter((plan) => plan.lifts);
    this.comparison.runsAhead = likely.length;
    this.certain = scope === 'all' ? this.singles : [];
    yield* this.playAll(gentle);
    yield* this.playAll(this.pairsOf(lifts, gentle), 'if they can win');
    yield* this.playAll([...stops, ...kills], 'if they can win');
    const helpers = gentle.filter((plan) => !plan.lifts && this.helps(plan));
    // Moving the work off a server before stopping that server spares the writes the wait for an election.
    const onSameServer = (a: Plan, b: Plan) => a.about[0] === b.about[0] && b.steps.length === 1;
    yield* this.playAll(this.pairsOf(helpers, [...stops, ...kills], onSameServer), 'if they can win');
    yield* this.playAll(this.pairsOf(helpers, gentle), 'if they can win');
    if (scope === 'all') yield* this.playAll(this.singles);
    // Among so many unlikely candidates, some lower the lag a little by chance, so only a full recovery counts.
    else if (this.isAtALoss) yield* this.playAll(this.singles, 'if they recover');
  }

  /** True if the run neither recovers nor is about to, and no mitigation played so far brings it back. */
  private get isAtALoss(): boolean {
    const played = [...this.given, ...this.results.values()];
    const recovers = (each: JudgedTry | null) =>
      each !== null && (each.recoveredAfterMs !== null || each.isUnconfirmed);
    return !played.some(recovers) && expectedEndMsOf(this.nothing) === null;
  }

  result(): { remedies: JudgedTry[]; counts: SearchCounts } {
    const isNew = (each: JudgedTry) =>
      !this.given.some(({ commands }) => isDeepEqual(commands, each.commands));
    const plans = [...this.results.keys()];
    const useful = this.ranked(plans.filter((plan) => this.helps(plan)));
    const cures = useful.filter(
      (each) => gainsOver(each, this.nothing, this.electionMs) && each.barred === null,
    );
    const firstBarred = (why: JudgedTry['barred']) =>
      useful.filter(({ barred }) => barred === why).slice(0, 1);
    const winner = plans.find((plan) => this.results.get(plan) === cures[0]);
    const shown = new Set([
      ...cures.slice(0, CURES_SHOWN),
      // List both parts of a winning pair of remedies, to show why one step is not enough.
      ...(winner?.parts ?? []).flatMap((part) => this.results.get(part) ?? []),
      ...firstBarred('no-command'),
      ...(cures.length > 0 ? [] : firstBarred('last-resort')),
      ...(cures.length > 0
        ? []
        : useful.filter(({ barred }) => barred === null).slice(0, PARTIAL_CURES_SHOWN)),
    ]);
    const remedies = [...shown].filter(isNew).slice(0, TRIES_MAX + 1 - this.given.length);
    const unlisted = plans.filter((plan) => {
      const result = this.results.get(plan) ?? null;
      return result === null || (isNew(result) && !remedies.includes(result));
    });
    const weakerTries = useful
      .filter((each) => isNew(each) && !remedies.includes(each))
      .map(({ commands }) => commands);
    const redundantTries = unlisted
      .filter((plan) => this.redundant.has(plan))
      .map((plan) => this.commandsOf(plan));
    const inVainTries = unlisted
      .filter((plan) => !this.helps(plan) && !this.redundant.has(plan))
      .map((plan) => this.commandsOf(plan));
    const untried = this.singles.filter((plan) => !this.results.has(plan)).length;
    return {
      remedies,
      counts: {
        weaker: weakerTries.length,
        redundant: redundantTries.length,
        inVain: inVainTries.length,
        untried,
        weakerTries,
        redundantTries,
        inVainTries,
      },
    };
  }

  private *playAll(plans: readonly Plan[], only?: 'if they can win' | 'if they recover'): Work<void> {
    const { comparison, results, electionMs } = this;
    const left = plans.filter((plan) => !results.has(plan));
    comparison.runsAhead = Math.max(comparison.runsAhead, left.length);
    const isWorthPlaying = (plan: Plan) => {
      const isSettled = (each: JudgedTry | null) =>
        each?.barred === null && !comparison.judge.canBeat(each, this.commandsOf(plan));
      return only !== 'if they can win' || ![this.nothing, ...results.values()].some(isSettled);
    };
    const runOf = (plan: Plan) => this.runOf(plan, only === 'if they recover');
    for (const [i, plan] of left.entries()) {
      if (!isWorthPlaying(plan)) continue;
      const later = this.certain.filter((each) => !results.has(each));
      comparison.expect([...left.slice(i).filter(isWorthPlaying), ...later].map(runOf));
      const result = yield* comparison.playRun(runOf(plan));
      const beatsParts = (each: JudgedTry) =>
        this.partsOf(plan).every((part) => gainsOver(each, part, electionMs));
      const carriedOut = result?.isRefused === false ? result : null;
      if (carriedOut !== null && !beatsParts(carriedOut) && gainsOver(carriedOut, this.nothing, electionMs))
        this.redundant.add(plan);
      results.set(plan, carriedOut !== null && beatsParts(carriedOut) ? carriedOut : null);
      this.show();
    }
    yield* this.confirmLeader();
  }

  private runOf(plan: Plan, mustRecover: boolean): TryRun {
    const mayActLate = (plan.lifts ?? plan.isSlow ?? plan.parts) !== undefined;
    return this.comparison.runOf(this.commandsOf(plan), SAME_DRAW, { mayActLate, mustRecover });
  }

  /**
   * Confirms the best remedy by repeating its run with other random numbers. If it fails to beat doing nothing, or a two-step remedy fails
   * to beat each step alone, it is discarded and the next best is checked.
   */
  private *confirmLeader(): Work<void> {
    const { comparison, results, nothing } = this;
    const [leader] = this.ranked([...results.keys()]);
    const plan = [...results.keys()].find((each) => results.get(each) === leader);
    if (leader?.barred !== null || plan === undefined || !gainsOver(leader, nothing, this.electionMs)) return;
    if (yield* comparison.holdsInRepeats(leader, [nothing, ...this.partsOf(plan)])) {
      // The table also shows each step of a winning two-step remedy alone, so finish any such run that was abandoned early.
      for (const part of plan.parts ?? [])
        results.set(part, results.get(part) ?? (yield* comparison.play(this.commandsOf(part))));
      return;
    }
    if (plan.parts?.some((part) => this.helps(part)) === true) this.redundant.add(plan);
    results.set(plan, null);
    this.show();
    yield* this.confirmLeader();
  }

  private show(): void {
    const { remedies, counts } = this.result();
    this.comparison.show([...this.given, ...remedies], counts);
  }

  private pairsOf(
    firsts: readonly Plan[],
    seconds: readonly Plan[],
    fits = (a: Plan, b: Plan) => a !== b,
  ): Plan[] {
    const { scenario } = this.comparison.branchPoint.start.run;
    const isUsable = (plan: Plan) =>
      !this.commandsOf(plan).some(
        (each) => each.do === 'removeFailedStores' || each.do === 'sql' || isMissingCommand(each, scenario),
      );
    return firsts
      .filter(isUsable)
      .flatMap((a, i, usable) =>
        seconds
          .filter((b) => isUsable(b) && fits(a, b) && !usable.slice(0, i).includes(b))
          .map((b) => ({ steps: [...a.steps, NEXT_COMMAND, ...b.steps], about: [], parts: [a, b] })),
      )
      .filter((plan) => this.commandsOf(plan).every(({ at }) => at < this.comparison.until))
      .slice(0, PAIRS_MAX);
  }

  private partsOf({ parts = [] }: Plan): JudgedTry[] {
    return parts.flatMap((part) => this.results.get(part) ?? []);
  }

  /** True if a remedy clearly outranks doing nothing, or improves an unrecovered cluster without stopping anything. */
  private helps(plan: Plan): boolean {
    const { nothing, electionMs } = this;
    const result = this.results.get(plan) ?? null;
    if (result === null || gainsOver(result, nothing, electionMs)) return result !== null;
    const isHarmless = result.force === 'none' && result.prices.every(isMild);
    return isHarmless && nothing.recoveredAfterMs === null && losesTo(nothing, result, electionMs);
  }

  private ranked(plans: readonly Plan[]): JudgedTry[] {
    const results = plans.flatMap((plan) => this.results.get(plan) ?? []);
    return rankTries([this.nothing, ...results], this.electionMs).order.filter(
      (each) => each !== this.nothing,
    );
  }

  private commandsOf({ steps }: Plan): ScenarioCommand[] {
    let { at } = this.comparison.branchPoint;
    return steps.flatMap((step) => {
      if (typeof step !== 'number') return { at, ...step };
      at += Math.round(step * this.comparison.branchPoint.start.run.watch.thresholds.electionUs);
      return [];
    });
  }
}
