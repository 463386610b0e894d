import type { SimTime } from '../../model/time.ts';
import { hasReadWorkloads } from '../../scenario/workloads/traits.ts';
import { CauseSearchContext } from '../causes/search-context.ts';
import { readsOutcome } from '../reads/index.ts';
import type { Run } from '../run/run.ts';
import { clientActor, clientProcesses } from '../servers/clients.ts';
import { changefeedLags, viewLags } from './delivery.ts';
import type { WriteEvent } from './service.ts';

/** How a run is doing at one of its samples. Counts are totals since time 0. */
export interface HealthSample {
  readonly at: SimTime;
  /** The lag of each changefeed and view that has not ended. */
  readonly lagsUs: ReadonlyMap<string, number>;
  readonly answered: number;
  /** The writes and reads that have failed. */
  readonly failed: number;
  readonly withoutServiceUs: number;
  /** The latency of the slowest write that has ended since the last sample, or still waits; null if there is none. */
  readonly slowestUs: number | null;
  readonly hasReadGap: boolean;
  /** The threads that have work left, weighted by the factor of the load. */
  readonly load: number;
}

/** Records a run's health. Call `noteWrite` with each of its write events, and `sample` at each of its samples. */
export class HealthLog {
  private slowestUs: number | null = null;

  constructor(readonly samples: HealthSample[] = []) {}

  noteWrite(event: WriteEvent): void {
    if (event.is === 'ended') this.slowestUs = Math.max(this.slowestUs ?? 0, event.tookUs);
  }

  sample(run: Run): void {
    const { world, watch, schedule } = run;
    const service = watch.service.report(world);
    const reads = hasReadWorkloads(run.scenario) ? readsOutcome(run, new CauseSearchContext(run)) : null;
    const lags = [...changefeedLags(run), ...viewLags(run)];
    const busyClients = clientProcesses(world)
      .filter((process) => watch.service.counts(process))
      .map(clientActor)
      .filter(({ hasWorkLeft }) => hasWorkLeft);
    const waitingUs = watch.service.oldestWaitingUs(world.now);
    this.samples.push({
      at: world.now,
      lagsUs: new Map(lags.map(([id, { ageUs }]) => [id, ageUs])),
      answered: service.writes.answered,
      failed: service.failed + service.failedReads + (reads?.failed ?? 0),
      withoutServiceUs: watch.service.withoutServiceUs(world.now),
      slowestUs: waitingUs === null ? this.slowestUs : Math.max(waitingUs, this.slowestUs ?? 0),
      hasReadGap: (reads?.openGaps.length ?? 0) > 0,
      load:
        busyClients.reduce((sum, { threads }) => sum + threads, 0) * Math.min(1, schedule.load?.times ?? 1),
    });
    this.slowestUs = null;
  }

  clone(): HealthLog {
    return Object.assign(new HealthLog([...this.samples]), { slowestUs: this.slowestUs });
  }
}
