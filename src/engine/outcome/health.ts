import { currentWaitsOf, waitNeedsUserAction } from '../../model/cause.ts';
import { isDeliveryStuck, isLockWaitGap, type Outcome } from '../../model/outcome.ts';
import type { StoreId } from '../../model/ids.ts';
import type { SimTime } from '../../model/time.ts';
import { WHOLE_CLUSTER } from '../../model/tries.ts';
import { hasReadWorkloads } from '../../scenario/workloads/traits.ts';
import { impendingFailures } from '../causes/changefeed.ts';
import { CauseSearchContext } from '../causes/search-context.ts';
import { readsOutcome } from '../reads/index.ts';
import type { Run } from '../run/run.ts';
import { clientProcesses } from '../servers/clients.ts';
import { pdOf } from '../servers/pd.ts';
import { changefeedLags, viewLags } from './delivery.ts';
import { destinationsOf, type Destinations } from './destinations.ts';
import type { WriteEvent } from './service.ts';

/**
 * A wait is `lasting` if it needs an operator, has gone on for longer than a failover takes, or is bound to end in an error. Otherwise it is
 * `passing`.
 */
type WaitKind = 'passing' | 'lasting';

/** A run's lags, latency and throughput at one moment. Counts are totals since time 0. */
export interface HealthSample {
  readonly at: SimTime;
  /** The lag of each changefeed and view that has not ended. */
  readonly lagsUs: ReadonlyMap<string, number>;
  readonly destinations: Destinations;
  /** The factor on the scenario's load, lowered in proportion to the clients that are not running. */
  readonly load: number;
  readonly answered: number;
  /** How many writes have ended, and the sum of their latencies. */
  readonly ended: number;
  readonly totalLatencyUs: number;
  /** How many writes and reads have failed so far. */
  readonly failed: number;
  /** The latency of the slowest write that has ended since the last sample, or still waits; null if there is none. */
  readonly slowestUs: number | null;
  /** True if some keys or a reader have no service. A wait for a row lock does not count. */
  readonly hasOutage: boolean;
  readonly shortRegions: number;
  /** The stores that are being scaled in. */
  readonly offlineStores: readonly StoreId[];
  /** The kind of wait of each changefeed or view that is late, by its id. The key `WHOLE_CLUSTER` stands for writes and reads. */
  readonly waits: ReadonlyMap<string, WaitKind>;
}

/** How many times per election timeout causes are searched for while nothing waits. The search is too costly for every sample. */
const SEARCHES_PER_ELECTION = 2;

/** Records a run's health. Call `noteWrite` with each of its write events, and `sample` at each of its samples. */
export class HealthLog {
  private slowestUs: number | null = null;
  private ended = 0;
  private totalLatencyUs = 0;
  private searchedAt: SimTime = 0;

  constructor(readonly samples: HealthSample[] = []) {}

  noteWrite(event: WriteEvent): void {
    if (event.is !== 'ended') return;
    this.slowestUs = Math.max(this.slowestUs ?? 0, event.tookUs);
    this.ended++;
    this.totalLatencyUs += event.tookUs;
  }

  /** Records a health sample of the run now. The sample lists what waits only if `outcomeNow` is given. */
  sample(run: Run, outcomeNow?: () => Outcome): void {
    const { world, watch } = run;
    const service = watch.service.report(world);
    const reads = hasReadWorkloads(run.scenario) ? readsOutcome(run, new CauseSearchContext(run)) : null;
    const lags = [...changefeedLags(run), ...viewLags(run)];
    const waitingUs = watch.service.oldestWaitingUs(world.now);
    const isSearchDue =
      (this.samples.at(-1)?.waits.size ?? 0) > 0 ||
      world.now - this.searchedAt >= watch.thresholds.electionUs / SEARCHES_PER_ELECTION;
    const outcome = isSearchDue ? outcomeNow?.() : undefined;
    if (outcome !== undefined) this.searchedAt = world.now;
    this.samples.push({
      at: world.now,
      lagsUs: new Map(lags.map(([id, { ageUs }]) => [id, ageUs])),
      destinations: destinationsOf(run),
      load: offeredLoadOf(run),
      answered: service.writes.answered,
      ended: this.ended,
      totalLatencyUs: this.totalLatencyUs,
      failed: service.failed + service.failedReads + (reads?.failed ?? 0),
      slowestUs: waitingUs === null ? this.slowestUs : Math.max(waitingUs, this.slowestUs ?? 0),
      hasOutage:
        (reads?.openGaps.length ?? 0) > 0 ||
        service.gaps.some((gap) => gap.untilMs === null && !isLockWaitGap(gap)),
      shortRegions: watch.shortages.at(-1)?.regions ?? 0,
      offlineStores: pdOf(world).state.offlineStores(),
      waits: outcome === undefined ? NO_WAITS : waitsOf(outcome, run),
    });
    this.slowestUs = null;
  }

  clone(): HealthLog {
    const { slowestUs, ended, totalLatencyUs, searchedAt } = this;
    return Object.assign(new HealthLog([...this.samples]), { slowestUs, ended, totalLatencyUs, searchedAt });
  }
}

const NO_WAITS: HealthSample['waits'] = new Map();

export function offeredLoadOf({ schedule, world }: Run): number {
  const clients = clientProcesses(world);
  const running = clients.filter(({ health }) => health === 'up').length;
  return (schedule.load?.times ?? 1) * (clients.length === 0 ? 1 : running / clients.length);
}

function waitsOf(outcome: Outcome, run: Run): HealthSample['waits'] {
  const waits = new Map<string, WaitKind>();
  for (const delivery of outcome.delivery) {
    const { id, cause } = delivery;
    if (isDeliveryStuck(delivery) || (cause !== null && waitNeedsUserAction(cause))) waits.set(id, 'lasting');
    else if (cause !== null) waits.set(id, 'passing');
  }
  for (const { changefeed } of impendingFailures(new CauseSearchContext(run)))
    waits.set(changefeed, 'lasting');
  const { service, reads } = outcome;
  const needsAction = currentWaitsOf({ ...outcome, delivery: [], notCarriedOut: [] }).some(({ cause }) =>
    waitNeedsUserAction(cause),
  );
  if (needsAction || service.stalled || (reads?.stuck ?? 0) > 0) waits.set(WHOLE_CLUSTER, 'lasting');
  return waits;
}
