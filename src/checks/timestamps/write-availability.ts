import type { ProcessId, StoreId } from '../../model/ids.ts';
import type { SimTime } from '../../model/time.ts';
import { US_PER_MS } from '../../model/time.ts';
import type { CheckInfo, CheckSpec, CheckedRecord, ReportViolation } from '../check.ts';
import { CheckBase } from '../check.ts';

const INFO = {
  id: 'write-availability',
  title: 'Writes continue through a short PD outage',
  words:
    'During the first 250 ms of a PD outage, a store that has been accepting writes does not reject one for lack of timestamps, unless its cache has already lasted for 150 ms of the outage. This is checked only with a cache of at least the default size, if nothing else fails, and if the store has not just become a leader or flushed its cache.',
  source: 'tikv#12970',
  noticeable: true,
  only: 'a PD outage',
  kinds: [
    'fault.began',
    'fault.healed',
    'process.crashed',
    'process.paused',
    'process.started',
    'process.resumed',
    'raft.role-changed',
    'ts.flushed',
    'ts.flush-failed',
    'raw.stamped',
    'raw.refused',
  ],
} as const satisfies CheckInfo;

/**
 * For how long into a PD outage writes must keep succeeding. It is less than the time for which stores cache timestamps ahead: 300 ms with
 * fast timers, 3 s in production. A run with a smaller cache is not checked.
 */
const TOLERATED_OUTAGE_US = 250 * US_PER_MS;
/**
 * How long a store's cached timestamps must last into a PD outage for the store to pass. PD may stop just before a cache renewal, when a
 * third of the cache is used, and the load varies.
 */
const CACHE_LASTS_MIN_US = 150 * US_PER_MS;

/**
 * Checks that writes continue through a short PD outage. As a liveness check it is cautious: it reports only while a PD process is down or
 * paused and everything else runs.
 *
 *     calm ──PD stops──▶ outage, judged for the bound ──PD is back──▶ calm
 *       └──── a fault, or another process stops ────▶ silent ──all is well again──▶ calm
 */
class WriteAvailability extends CheckBase {
  private pdStopped = new Map<ProcessId, SimTime>();
  private othersStopped = new Set<ProcessId>();
  private faults = 0;
  /** When a fault last ended, or a process other than PD last came back. */
  private disturbedAt: SimTime = 0;
  /** By store: when it last gave a write a timestamp. */
  private stampedAt = new Map<StoreId, SimTime>();
  /** By store: when it last became a Region's leader or flushed its timestamp cache. Both discard the cached timestamps. */
  private emptiedAt = new Map<StoreId, SimTime>();

  constructor(private readonly isPromised: boolean) {
    super(INFO);
  }

  observe(record: CheckedRecord<typeof INFO>, report: ReportViolation): void {
    const { at, event } = record;
    switch (event.kind) {
      case 'fault.began':
        this.faults++;
        return;
      case 'fault.healed':
        this.faults--;
        this.disturbedAt = at;
        return;
      case 'process.crashed':
      case 'process.paused':
        if (!event.process.startsWith('pd-')) this.othersStopped.add(event.process);
        else if (!this.pdStopped.has(event.process)) this.pdStopped.set(event.process, at);
        return;
      case 'process.started':
      case 'process.resumed':
        this.pdStopped.delete(event.process);
        if (this.othersStopped.delete(event.process)) this.disturbedAt = at;
        return;
      case 'raft.role-changed':
        if (event.role === 'leader') this.emptiedAt.set(event.store, at);
        return;
      case 'ts.flushed':
      case 'ts.flush-failed':
        this.emptiedAt.set(event.store, at);
        return;
      case 'raw.stamped':
        if (this.outageOf(event.store, at) !== null) this.evaluations++;
        this.stampedAt.set(event.store, at);
        return;
      case 'raw.refused': {
        const outageSince = event.error === 'TsoBatchUsedUp' ? this.outageOf(event.store, at) : null;
        if (outageSince === null) return;
        this.evaluations++;
        const statement = ['write-availability.refused', event.store, at - outageSince] as const;
        report(this.violation(record, event.region, event.store, statement));
        return;
      }
    }
  }

  clone(): WriteAvailability {
    const copy = new WriteAvailability(this.isPromised);
    copy.evaluations = this.evaluations;
    copy.pdStopped = new Map(this.pdStopped);
    copy.othersStopped = new Set(this.othersStopped);
    copy.faults = this.faults;
    copy.disturbedAt = this.disturbedAt;
    copy.stampedAt = new Map(this.stampedAt);
    copy.emptiedAt = new Map(this.emptiedAt);
    return copy;
  }

  /**
   * Returns the start of the PD outage during which this store must keep taking writes. Null if there is none, or if something excuses the
   * store.
   */
  private outageOf(store: StoreId, at: SimTime): SimTime | null {
    if (!this.isPromised || this.faults > 0 || this.othersStopped.size > 0) return null;
    for (const since of this.pdStopped.values()) {
      if (at - since > TOLERATED_OUTAGE_US) continue;
      // The store must have been undisturbed before the outage: a timestamp cache is full again only after a few renewals.
      const wasUndisturbed =
        Math.max(this.disturbedAt, this.emptiedAt.get(store) ?? 0) + TOLERATED_OUTAGE_US <= since;
      const stampedAt = this.stampedAt.get(store) ?? -Infinity;
      if (
        wasUndisturbed &&
        stampedAt + TOLERATED_OUTAGE_US >= since &&
        stampedAt < since + CACHE_LASTS_MIN_US
      )
        return since;
    }
    return null;
  }
}

export const writeAvailabilityCheck: CheckSpec = {
  ...INFO,
  create: ({ hasUsualCache }) => new WriteAvailability(hasUsualCache),
};
