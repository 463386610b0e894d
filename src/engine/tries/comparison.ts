import { must } from '../../base/assert.ts';
import { ok, type Result } from '../../base/result.ts';
import { RUN_PAIRS_TO_CONFIRM } from '../../model/outcome.ts';
import { US_PER_MS, type SimTime } from '../../model/time.ts';
import type { AbandonRule, Draw, SearchCounts, TriesReport, TriesStep, TryRun } from '../../model/tries.ts';
import type { ScenarioCommand } from '../../scenario/document/document.ts';
import type { TriesRequest } from '../../scenario/document/tries.ts';
import { BranchPoint, keyOf, SAME_DRAW } from './branch-point.ts';
import { TriesJudge, type JudgedTry } from './judge.ts';
import type { PlayedTry } from './played-try.ts';
import { gainsOver, isAhead, isWithinLuck, rankTries } from './rank.ts';
import { searchRemedies } from './search.ts';

type Commands = readonly ScenarioCommand[];
type Work<T> = Generator<SimTime, T>;

const SALTS = Array.from({ length: RUN_PAIRS_TO_CONFIRM - 1 }, (_, i) => i + 1);
/** How long after a remedy's last command, in election timeouts, the search checks whether the remedy has had any effect. */
const IDLE_ELECTIONS = 2;

/** Simulates and ranks alternative remedies from one moment, and repeats the winner with other random numbers to rule out luck. */
export class Comparison {
  /** An estimate of how many runs remain to be played. Only the progress bar uses it. */
  runsAhead = 0;
  private runsDone = 0;
  private done = 0;
  private report: TriesReport | null = null;
  /** The counts of an earlier search, which reports have until a new search replaces them. */
  private searched: SearchCounts | null = null;
  private readyJudge: TriesJudge | null = null;
  private upcoming: readonly TryRun[] = [];
  /** The results that other threads have delivered, by the keys of their runs. */
  private readonly delivered = new Map<string, PlayedTry | null>();

  constructor(
    readonly branchPoint: BranchPoint,
    readonly until: SimTime,
  ) {}

  get judge(): TriesJudge {
    return must(this.readyJudge, 'a judge');
  }

  /** Plays the run without the incident, the run without a remedy, and each remedy. With `search`, it also searches for remedies. */
  *run(request: Pick<TriesRequest, 'tries' | 'search' | 'searched'>): Generator<TriesStep, TriesReport> {
    const { at } = this.branchPoint;
    this.searched = request.searched ?? null;
    const work = this.compare(request);
    for (let step = work.next(); ; step = work.next()) {
      if (step.done === true) return step.value;
      const runUs = this.until - at;
      // The time before the remedies counts as progress only in the first run, since the later runs share that part.
      const now = this.runsDone === 0 ? step.value : Math.max(at, step.value);
      const totalUs = at + (this.runsDone + this.runsAhead + SALTS.length) * runUs;
      this.done = Math.max(this.done, Math.min(0.99, (this.runsDone * runUs + now) / totalUs));
      yield { done: this.done, report: this.report, upcoming: this.upcoming };
    }
  }

  /** Plays the runs that every mitigation is measured against: the one without the incident, and the one without a mitigation. */
  *prepare(): Work<void> {
    const { branchPoint, until } = this;
    yield* branchPoint.reach();
    const reference = yield* this.counted(branchPoint.playReference(until));
    const untouched = must(yield* this.counted(this.resultOf(this.runOf([]))), 'a run that is not abandoned');
    this.readyJudge = new TriesJudge(branchPoint, until, untouched, reference);
  }

  runOf(commands: Commands, draw = SAME_DRAW, abandon: AbandonRule | null = null): TryRun {
    return { key: keyOf(commands, this.until, draw) + JSON.stringify(abandon), commands, draw, abandon };
  }

  /** Announces the runs that will probably be needed next, in order, so that other threads can start on them. */
  expect(runs: readonly TryRun[]): void {
    this.upcoming = runs.filter((run) => !this.branchPoint.played.has(this.cacheKeyOf(run)));
  }

  /** Takes the results of runs that other threads have simulated. One is used only if this comparison asks for exactly that run. */
  deliver(results: ReadonlyMap<string, PlayedTry | null>): void {
    for (const [key, played] of results) this.delivered.set(key, played);
  }

  *play(commands: Commands, draw = SAME_DRAW): Work<JudgedTry> {
    return must(yield* this.playRun(this.runOf(commands, draw)), 'a run that is not abandoned');
  }

  /** Returns a run's result; null if the run was abandoned, or had to recover and did not. */
  *playRun(run: TryRun): Work<JudgedTry | null> {
    const played = yield* this.counted(this.resultOf(run));
    const judged = played && this.judge.judged(played);
    return run.abandon?.mustRecover === true && judged?.recoveredAfterMs === null ? null : judged;
  }

  /** Simulates a run without looking at any earlier result. Returns null if the run is abandoned. */
  simulate({ commands, draw, abandon }: TryRun): Work<PlayedTry | null> {
    const { branchPoint, until } = this;
    if (abandon === null) return branchPoint.playUnless(commands, until, () => false, draw);
    const { judge } = this;
    const idleAt = (commands.at(-1)?.at ?? branchPoint.at) + IDLE_ELECTIONS * judge.electionMs * US_PER_MS;
    const isHopeless: Parameters<BranchPoint['playUnless']>[2] = (run, { from, to }) =>
      (!abandon.mayActLate && from < idleAt && idleAt <= to && judge.repeatsWaiting(run)) ||
      (abandon.mustRecover && !judge.canRecover(run)) ||
      !judge.canBeatWaiting(commands, run);
    return branchPoint.playUnless(commands, until, isHopeless, draw);
  }

  /** Ranks `tries` as the interim report for progress updates. The first of them must be doing nothing. */
  show(tries: readonly JudgedTry[], search = this.searched): void {
    this.report = this.judge.report(tries, new Set(), search);
  }

  /** True if a remedy still beats each rival when both are simulated again, with other random numbers from the remedy's start on. */
  *holdsInRepeats(each: JudgedTry, rivals: readonly JudgedTry[]): Work<boolean> {
    // A rival that is stuck until an operator acts would be stuck with any random numbers, so it is not repeated.
    const repeatedRivals = rivals.filter((rival) => rival.recoveredAfterMs !== null || !rival.needsAction);
    const draws = SALTS.map((salt): Draw => ({ salt, from: 'branch-point' }));
    const repeats = draws.flatMap((draw) =>
      [each, ...repeatedRivals].map(({ commands }) => this.runOf(commands, draw)),
    );
    this.expect([...repeats, ...this.upcoming]);
    for (const draw of draws) {
      const repeated = yield* this.play(each.commands, draw);
      for (const rival of rivals) {
        const other = repeatedRivals.includes(rival) ? yield* this.play(rival.commands, draw) : rival;
        if (!gainsOver(repeated, other, this.judge.electionMs)) return false;
      }
    }
    return true;
  }

  private *compare({ tries, search }: Pick<TriesRequest, 'tries' | 'search'>): Work<TriesReport> {
    const { branchPoint } = this;
    this.runsAhead = tries.length + 2 + (search === undefined ? 0 : RUNS_OF_A_SEARCH);
    yield* this.prepare();
    const played = [this.judge.nothing];
    // If the memory budget has stopped the run before the remedies are due, none can be simulated.
    if (branchPoint.start.run.state === 'full') return this.judge.report(played, new Set(), this.searched);
    this.show(played);
    for (const commands of tries) {
      played.push(yield* this.play(commands));
      this.show(played);
    }
    const found = search === undefined ? null : yield* searchRemedies(this, played, search);
    this.runsAhead = 0;
    const all = yield* this.withLuckMarked([...played, ...(found?.remedies ?? [])]);
    return this.judge.report(all, yield* this.tiesOf(all), found?.counts ?? this.searched);
  }

  /** Returns a run's result from the cache, from its simulation here, or from another thread if that one finishes first. */
  private *resultOf(run: TryRun): Work<PlayedTry | null> {
    const { played } = this.branchPoint;
    this.upcoming = this.upcoming.filter(({ key }) => key !== run.key);
    let result = played.get(this.cacheKeyOf(run)) ?? this.delivered.get(run.key);
    for (const work = this.simulate(run); result === undefined;) {
      const step = work.next();
      if (step.done !== true) yield step.value;
      result = step.done === true ? step.value : this.delivered.get(run.key);
    }
    if (result !== null) played.set(this.cacheKeyOf(run), result);
    return result;
  }

  private cacheKeyOf({ commands, draw }: TryRun): string {
    return keyOf(commands, this.until, draw);
  }

  private *counted<T>(work: Work<T>): Work<T> {
    const result = yield* work;
    this.runsDone++;
    this.runsAhead = Math.max(0, this.runsAhead - 1);
    // A cached run yields nothing, so yield once here to let the caller report progress or cancel.
    yield this.branchPoint.at;
    return result;
  }

  /** Marks the winner as `barred: 'luck'` if it does not beat doing nothing in repeats, and then checks the next winner likewise. */
  private *withLuckMarked(tries: readonly JudgedTry[]): Work<readonly JudgedTry[]> {
    const { nothing } = this.judge;
    const { order, best } = rankTries(tries, this.judge.electionMs);
    const [winner] = order;
    if (winner === undefined || best === 0 || order.slice(0, best).includes(nothing)) return tries;
    if (yield* this.holdsInRepeats(winner, [nothing])) return tries;
    return yield* this.withLuckMarked(tries.with(tries.indexOf(winner), { ...winner, barred: 'luck' }));
  }

  /**
   * Returns the remedies that tie with the winner because the winner's lead vanishes with other random election timeouts. The timeouts that
   * are pending when a remedy starts were drawn earlier, so these repeats start at the incident.
   */
  private *tiesOf(tries: readonly JudgedTry[]): Work<Set<JudgedTry>> {
    const { electionMs } = this.judge;
    const { order, best } = rankTries(tries, electionMs);
    const [winner] = order;
    const tied = new Set<JudgedTry>();
    if (winner === undefined || best === 0) return tied;
    for (const other of order.slice(best)) {
      if (!(winner.hasTimedOut || other.hasTimedOut) || !isWithinLuck(winner, other, electionMs)) continue;
      const draws = SALTS.map((salt): Draw => ({ salt, from: 'incident' }));
      this.expect(draws.flatMap((draw) => [winner, other].map(({ commands }) => this.runOf(commands, draw))));
      for (const draw of draws) {
        const [a, b] = [yield* this.play(winner.commands, draw), yield* this.play(other.commands, draw)];
        if (isAhead(a.recoveredAfterMs, b.recoveredAfterMs, electionMs)) continue;
        tied.add(other);
        break;
      }
    }
    return tied;
  }
}

/** The typical number of runs in a search for remedies. The progress bar assumes it until the real number is known. */
const RUNS_OF_A_SEARCH = 6;

/** Plays and ranks remedies without pausing. Fails if the cluster cannot be built. */
export function compareTries(request: TriesRequest): Result<TriesReport> {
  const branchPoint = BranchPoint.of(request);
  return branchPoint.ok
    ? ok(toEnd(new Comparison(branchPoint.value, request.until).run(request)))
    : branchPoint;
}

export function toEnd<T>(work: Generator<unknown, T>): T {
  for (let step = work.next(); ; step = work.next()) if (step.done === true) return step.value;
}
