import type { Pair } from '../../model/experiment.ts';
import type { Effect } from '../../model/outcome.ts';
import type { KeyRange } from '../../model/region.ts';
import type { SimTime } from '../../model/time.ts';
import type { TraceRecord } from '../../model/trace.ts';
import type { Journal } from '../journal/journal.ts';
import { differencesOf } from '../outcome/effects.ts';
import type { Run } from '../run/run.ts';
import { Branch } from './branch.ts';
import { twinsOf } from './twins.ts';

/** Two copies of a run that advance in step, one with some commands and one without. */
export class RunPair {
  readonly with: Branch;
  readonly without: Branch;
  reached: SimTime;

  /** `run` stands just before `from`, the moment of the first of the commands. These are given by their places in its document. */
  constructor(
    run: Run,
    journal: Journal,
    commands: readonly number[],
    private readonly from: SimTime,
    onRecord?: (record: TraceRecord, side: 'with' | 'without') => void,
  ) {
    const { scenario } = run;
    const ghost = run.clone();
    // Without the commands it may drain sooner, and must still go on.
    ghost.scenario = {
      ...scenario,
      stopWhenDrained: false,
      commands: scenario.commands.filter((_, index) => !commands.includes(index)),
    };
    this.with = new Branch(run, journal, from, (record) => onRecord?.(record, 'with'));
    this.without = new Branch(ghost, journal, from, (record) => onRecord?.(record, 'without'));
    this.reached = from - 1;
  }

  get hasEnded(): boolean {
    return this.with.run.state !== 'running';
  }

  /** Runs at most `itemsMax` items in each copy towards `next`, and samples both there; true once that is done. */
  advance(next: SimTime, itemsMax: number): boolean {
    if (!this.with.advance(next, itemsMax)) return false;
    const goal = this.hasEnded ? this.with.run.world.now : next;
    if (!this.without.advance(goal, itemsMax)) return false;
    this.with.sample();
    this.without.sample();
    this.reached = goal;
    return true;
  }

  /** `ranges`: the keys of the Regions that the commands name. */
  upTo(to: SimTime, ranges: readonly KeyRange[]): Pair {
    const figures = { with: this.with.figuresAt(to), without: this.without.figuresAt(to) };
    const writesOf = ({ journal }: Branch) =>
      ranges.length === 0 ? [] : journal.writes.between(this.from + 1, to);
    // Any click may move traffic a little. Only under follower replication is that what the visitor asks about.
    const isNews = ({ figure }: Effect) =>
      figure !== 'crossZoneBytes' || this.with.run.scenario.config.replication.mode !== 'leader';
    return {
      ...figures,
      ...twinsOf(writesOf(this.with), writesOf(this.without), ranges),
      differences: differencesOf(figures.without, figures.with, this.with.journal.waitsUs).filter(isNews),
    };
  }
}
