import type { WaiterWithCause } from '../../model/cause.ts';
import type { ProcessId, RegionId, StoreId } from '../../model/ids.ts';
import { encodeRawKey } from '../../model/key.ts';
import type { SimTime } from '../../model/time.ts';
import { CauseSearchContext } from '../causes/search-context.ts';
import { slowWritesCause } from '../causes/slow-writes.ts';
import type { RunRecorder } from '../history/run-recorder.ts';
import { WaitCauseTrack } from '../journal/cause-log.ts';
import type { RecordedWait } from '../journal/waits.ts';
import type { WriteEvent } from '../outcome/service.ts';
import type { Run, RunObserver } from '../run/run.ts';
import { pdRegionOfKey } from '../servers/pd.ts';
import { storeProcess } from '../servers/stores.ts';
import { fromMs, sortedIds } from './numbers.ts';

/** A wait of the journal, with what an incident report says about it. */
export interface WaitPeriod extends WaiterWithCause {
  readonly from: SimTime;
  readonly to: SimTime;
  /** The blocked Regions, each with its leader if the cause is at that store. */
  readonly regions: ReadonlyMap<RegionId, StoreId | null>;
  readonly captures: ReadonlySet<ProcessId>;
  /** The Regions whose leader was at the cause, each with whether a write has been sent to it since the cause began. */
  readonly exposed: ReadonlyMap<RegionId, boolean>;
}

/**
 * Reads the waits from the journal and the leaders from the tracks. It records only what those do not: why writes were slow without being
 * blocked, and which Regions escaped a failure because nothing was written to them. It must observe the run after `past` does.
 */
export class IncidentWaits implements RunObserver {
  private readonly slowdowns = new WaitCauseTrack('writes', '');
  private readonly writtenAt = new Map<RegionId, SimTime>();
  private readonly exposed = new Map<RecordedWait, Map<RegionId, boolean>>();
  private slowdown: { readonly at: SimTime; readonly wait: WaiterWithCause | null } | null = null;
  private sampledAt: SimTime = 0;

  constructor(
    private readonly run: Run,
    private readonly past: RunRecorder,
  ) {}

  onWrite(event: WriteEvent): void {
    if (event.is !== 'began') return;
    const region = pdRegionOfKey(encodeRawKey(event.key), 'upstream', this.run.world);
    if (region !== null) this.writtenAt.set(region.id, event.at);
  }

  onSample(): void {
    const [previous, { now }] = [this.sampledAt, this.run.world];
    if (now <= previous) return;
    this.sampledAt = now;
    const writes = this.past.journal.causes.tracks.find(({ of }) => of === 'writes');
    const blocked = writes?.waitsAt(now) ?? [];
    for (const wait of blocked.length > 0 ? blocked : this.noteSlowdown(previous, now))
      this.noteExposed(wait);
  }

  /** Returns every wait so far, in order of their starts. */
  periods(): WaitPeriod[] {
    return [...this.past.journal.causes.tracks, this.slowdowns]
      .flatMap((track) => track.waits.map((wait) => this.periodOf(wait, track)))
      .sort((a, b) => a.from - b.from);
  }

  private periodOf(wait: RecordedWait, { of, id }: WaitCauseTrack): WaitPeriod {
    const { cause, from, to, regions, captures, isRefusal } = wait;
    return {
      what: of === 'writes' ? ['waiter.writes', sortedIds(regions.keys())] : [`waiter.${of}`, id],
      cause,
      ...(isRefusal && { refused: true }),
      from,
      to,
      regions: new Map(
        [...regions].map(([region, foundAt]) => [
          region,
          this.leaderAtCause(region, wait, Math.min(foundAt, fromMs(cause.sinceMs)), foundAt),
        ]),
      ),
      captures: new Set(captures.keys()),
      exposed: this.exposed.get(wait) ?? new Map(),
    };
  }

  /** Returns the last of a Region's leaders in a time range that is at the root of a wait; null if there is none. */
  private leaderAtCause(
    region: RegionId,
    { cause }: RecordedWait,
    from: SimTime,
    to: SimTime,
  ): StoreId | null {
    const leaders = this.past.tracks.regions.leadersDuring(region, { from, to });
    return leaders.findLast((store) => cause.who.includes(storeProcess(store, this.run.world))) ?? null;
  }

  private noteSlowdown(previous: SimTime, now: SimTime): RecordedWait[] {
    // The search visits every Region, so its result is reused for a while.
    if (this.slowdown === null || now - this.slowdown.at >= this.run.watch.thresholds.electionUs / 2)
      this.slowdown = { at: now, wait: slowWritesCause(new CauseSearchContext(this.run)) };
    if (this.slowdown.wait === null) return [];
    const { what, cause } = this.slowdown.wait;
    const wait = this.slowdowns.note(cause, previous, now, previous);
    if (what[0] === 'waiter.writes' && typeof what[1] !== 'number') wait.noteRegions(what[1]);
    return [wait];
  }

  private noteExposed(wait: RecordedWait): void {
    const exposed = this.exposed.get(wait) ?? new Map<RegionId, boolean>();
    this.exposed.set(wait, exposed);
    for (const { id } of this.past.tracks.regions.current)
      if (this.leaderAtCause(id, wait, wait.to, wait.to) !== null)
        exposed.set(id, (this.writtenAt.get(id) ?? -1) >= fromMs(wait.cause.sinceMs));
  }
}
