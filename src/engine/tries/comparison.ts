import { must } from '../../base/assert.ts';
import { ok, type Result } from '../../base/result.ts';
import { RUN_PAIRS_TO_CONFIRM } from '../../model/outcome.ts';
import { US_PER_MS, type SimTime } from '../../model/time.ts';
import type { SearchCounts, TriesProgress, TriesReport } from '../../model/tries.ts';
import type { ScenarioCommand } from '../../scenario/document/document.ts';
import type { TriesRequest } from '../../scenario/document/tries.ts';
import { BranchPoint, SAME_DRAW, type Draw } from './branch-point.ts';
import { TriesJudge, type JudgedTry } from './judge.ts';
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

  constructor(
    readonly branchPoint: BranchPoint,
    readonly until: SimTime,
  ) {}

  get judge(): TriesJudge {
    return must(this.readyJudge, 'a judge');
  }

  /** Plays the run without the incident, the run without a remedy, and each remedy. With `search`, it also searches for remedies. */
  *run(request: Pick<TriesRequest, 'tries' | 'search' | 'searched'>): Generator<TriesProgress, TriesReport> {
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
      yield { done: this.done, report: this.report };
    }
  }

  *play(commands: Commands, draw: Draw = SAME_DRAW): Work<JudgedTry> {
    return this.judge.judged(yield* this.counted(this.branchPoint.play(commands, this.until, draw)));
  }

  /**
   * Like `play`, but stops early and returns null once the remedy can no longer beat doing nothing. Unless `mayActLate` is set, the run
   * also stops if `commands` have made no difference to writes or lag. With `mustRecover`, the result is null unless the run recovers.
   */
  *playWhileHopeful(
    commands: Commands,
    { mayActLate, mustRecover }: Record<'mayActLate' | 'mustRecover', boolean>,
  ): Work<JudgedTry | null> {
    const { branchPoint, until, judge } = this;
    const idleAt = (commands.at(-1)?.at ?? branchPoint.at) + IDLE_ELECTIONS * judge.electionMs * US_PER_MS;
    const work = branchPoint.playUnless(commands, until, (run, { from, to }) => {
      const isIdle = !mayActLate && from < idleAt && idleAt <= to && judge.repeatsWaiting(run);
      return isIdle || (mustRecover && !judge.canRecover(run)) || !judge.canBeatWaiting(commands, run);
    });
    const played = yield* this.counted(work);
    const judged = played && judge.judged(played);
    return mustRecover && judged?.recoveredAfterMs === null ? null : judged;
  }

  /** Ranks `tries` as the interim report for progress updates. The first of them must be doing nothing. */
  show(tries: readonly JudgedTry[], search = this.searched): void {
    this.report = this.judge.report(tries, new Set(), search);
  }

  /** True if a remedy still beats each rival when both are simulated again, with other random numbers from the remedy's start on. */
  *holdsInRepeats(each: JudgedTry, rivals: readonly JudgedTry[]): Work<boolean> {
    for (const salt of SALTS) {
      const draw: Draw = { salt, from: 'branch-point' };
      const repeated = yield* this.play(each.commands, draw);
      for (const rival of rivals) {
        // A rival that is stuck until an operator acts would be stuck with any random numbers, so it is not repeated.
        const isHopeless = rival.recoveredAfterMs === null && rival.needsAction;
        const other = isHopeless ? rival : yield* this.play(rival.commands, draw);
        if (!gainsOver(repeated, other, this.judge.electionMs)) return false;
      }
    }
    return true;
  }

  private *compare({ tries, search }: Pick<TriesRequest, 'tries' | 'search'>): Work<TriesReport> {
    const { branchPoint, until } = this;
    this.runsAhead = tries.length + 2 + (search === undefined ? 0 : RUNS_OF_A_SEARCH);
    yield* branchPoint.reach();
    const reference = yield* this.counted(branchPoint.playReference(until));
    const untouched = yield* this.counted(branchPoint.play([], until, SAME_DRAW));
    this.readyJudge = new TriesJudge(branchPoint, until, untouched, reference);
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
      for (const salt of SALTS) {
        const draw: Draw = { salt, from: 'incident' };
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
