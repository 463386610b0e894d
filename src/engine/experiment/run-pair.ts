import type { ExperimentFigures, RunPairComparison, WriteLatencyInBothRuns } from '../../model/experiment.ts';
import type { Effect } from '../../model/outcome.ts';
import type { KeyRange } from '../../model/region.ts';
import { US_PER_MS, US_PER_S } from '../../model/time.ts';
import type { SimTime } from '../../model/time.ts';
import type { TraceRecord } from '../../model/trace.ts';
import { testWriteOf } from '../../scenario/document/test-write.ts';
import type { WriteAndLagJournal } from '../journal/journal.ts';
import { metricDifferencesOf } from '../outcome/effects.ts';
import type { Run } from '../run/run.ts';
import { RunBranch } from './branch.ts';
import { matchWritesAcrossRuns } from './matched-writes.ts';
import type { TestWriteSetup } from './matched-writes.ts';

/** The normal write latency is the median over this long before the commands. */
const USUAL_OVER_US = 3 * US_PER_S;

/** Two copies of a run that advance in step, one with some commands and one without. */
export class WithAndWithoutRuns {
  readonly with: RunBranch;
  readonly without: RunBranch;
  reached: SimTime;
  private readonly tests: TestWriteSetup;

  /** `run` must be just before `from`, the time of the first command. `commands` are indexes into the commands of its document. */
  constructor(
    run: Run,
    journal: WriteAndLagJournal,
    commands: readonly number[],
    private readonly from: SimTime,
    onRecord?: (record: TraceRecord, side: 'with' | 'without') => void,
  ) {
    const { scenario } = run;
    const keys = commands.flatMap(
      (index) => testWriteOf(scenario.commands[index], scenario.commands)?.key ?? [],
    );
    const medianMs =
      keys.length === 0 || from === 0
        ? null
        : journal.window(run, Math.max(0, from - USUAL_OVER_US), from - 1).figures.writeP50Ms;
    this.tests = { keys, medianUs: medianMs === null ? null : medianMs * US_PER_MS };
    const baselineRun = run.clone();
    // The copy of the run without the measured commands may finish its work sooner, but must keep running for the comparison.
    baselineRun.scenario = {
      ...scenario,
      stopWhenDrained: false,
      commands: scenario.commands.filter((_, index) => !commands.includes(index)),
    };
    this.with = new RunBranch(run, journal, from, (record) => onRecord?.(record, 'with'));
    this.without = new RunBranch(baselineRun, journal, from, (record) => onRecord?.(record, 'without'));
    this.reached = from - 1;
  }

  get hasEnded(): boolean {
    return this.with.run.state !== 'running';
  }

  /**
   * Handles at most `itemsMax` queue items in each copy of the run towards the time `next`, and samples both there. Returns true once that
   * is done.
   */
  advance(next: SimTime, itemsMax: number): boolean {
    if (!this.with.advance(next, itemsMax)) return false;
    const targetAt = this.hasEnded ? this.with.run.world.now : next;
    if (!this.without.advance(targetAt, itemsMax)) return false;
    this.with.sample();
    this.without.sample();
    this.reached = targetAt;
    return true;
  }

  /** Compares the two runs up to `to`. `ranges` are the key ranges of the Regions that the commands name. */
  upTo(to: SimTime, ranges: readonly KeyRange[]): RunPairComparison {
    const figures = { with: this.with.figuresAt(to), without: this.without.figuresAt(to) };
    const writesOf = ({ journal }: RunBranch) =>
      ranges.length + this.tests.keys.length === 0 ? [] : journal.writes.between(this.from + 1, to);
    // Report a change in cross-zone traffic only under follower replication, whose purpose is to reduce it. Any action may shift that
    // traffic a little.
    const isNew = ({ figure }: Effect) =>
      figure !== 'crossZoneBytes' || this.with.run.scenario.config.replication.mode !== 'leader';
    const twins = matchWritesAcrossRuns(writesOf(this.with), writesOf(this.without), ranges, this.tests);
    const { waitsUs } = this.with.journal;
    const ofLoad = withoutDelays(
      figures.with,
      twins.testWrites.filter(({ withUs }) => withUs <= waitsUs),
    );
    return {
      ...figures,
      ...twins,
      differences: metricDifferencesOf(figures.without, ofLoad, waitsUs).filter(isNew),
    };
  }
}

/**
 * Subtracts from the mean latencies the delays of the test writes that are sent along with a command. Under a light load, one delayed
 * probe would suggest that all writes were slower.
 */
function withoutDelays(
  figures: ExperimentFigures,
  testWrites: readonly WriteLatencyInBothRuns[],
): ExperimentFigures {
  const { writes, waitedWrites, meanWriteMs, quickWriteMs } = figures;
  const delayMs = testWrites.reduce((sum, { withUs, withoutUs }) => sum + withUs - withoutUs, 0) / US_PER_MS;
  const withoutTestDelay = (meanMs: number | null, count: number) =>
    meanMs === null ? null : meanMs - delayMs / Math.max(1, count);
  return {
    ...figures,
    meanWriteMs: withoutTestDelay(meanWriteMs, writes),
    quickWriteMs: withoutTestDelay(quickWriteMs, writes - waitedWrites),
  };
}
