import type { SimTime } from '../../model/time.ts';
import type { TraceRecord } from '../../model/trace.ts';
import type { Journal } from '../journal/journal.ts';
import type { Run } from '../run/run.ts';
import { part } from '../parts/index.ts';

/** The age of every materialized view at one moment, by its name. */
export interface Ages {
  readonly at: SimTime;
  readonly us: ReadonlyMap<string, number>;
}

/** A copy of a run that goes its own way. Nobody judges it; only its journal is kept. */
export class Branch {
  readonly journal: Journal;
  readonly ages: Ages[] = [];

  /** `journal` is the one of the run that was copied. */
  constructor(
    readonly run: Run,
    journal: Journal,
    onRecord: (record: TraceRecord) => void = () => undefined,
  ) {
    this.journal = journal.branch(run.world.traceLength);
    run.listener = (record) => {
      this.journal.note(record);
      onRecord(record);
    };
  }

  /** Runs at most `itemsMax` items towards `until`; true once it is there, or has ended. */
  advance(until: SimTime, itemsMax: number): boolean {
    return this.run.advance(until, itemsMax) < itemsMax;
  }

  sampleAges(): void {
    const { scenario, world } = this.run;
    if (scenario.cluster.streaming === undefined) return;
    const clusters = part('streaming').streamRows(scenario, world);
    const us = new Map<string, number>();
    for (const { id, views } of clusters)
      for (const { name, ageUs } of views)
        if (ageUs !== null) us.set(clusters.length > 1 ? `${id}/${name}` : name, ageUs);
    this.ages.push({ at: world.now, us });
  }
}
