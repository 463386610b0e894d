import type { StoreId } from '../../model/ids.ts';
import type { SimTime } from '../../model/time.ts';
import type { Run } from '../run/run.ts';
import { SAMPLE_INTERVAL_US } from '../run/rates.ts';
import { pdLeader, pdOf } from '../servers/pd.ts';
import { storeIds } from '../servers/stores.ts';

export interface StoreStateChange {
  readonly at: SimTime;
  readonly store: StoreId;
  readonly state: 'Disconnected' | 'Down';
}

/**
 * Records when PD starts to consider a store Disconnected or Down. PD derives both states from the age of the last heartbeat, so the trace
 * has no record of them.
 */
export class StoreLivenessLog {
  readonly changes: StoreStateChange[] = [];
  /** The stores that PD has stopped hearing from, with the time at which each is due to be Down. */
  private readonly silent = new Map<StoreId, { readonly downAt: SimTime; readonly isDown: boolean }>();
  private leader = { id: '', since: 0 };

  /** Call at each of the run's samples. */
  sample({ world, scenario }: Run): void {
    const { now } = world;
    const id = pdLeader(world);
    const pd = pdOf(world, id);
    if (world.process(id).health !== 'up' || !pd.serving) {
      this.leader = { id: '', since: now };
      return;
    }
    if (id !== this.leader.id) this.leader = { id, since: now };
    const { storeDisconnectedUs } = scenario.config.pd;
    // A new leader assumes that every store is up until it has waited for their heartbeats itself.
    const knowsStores = now - this.leader.since > storeDisconnectedUs;
    const sinceLastSample = (at: SimTime) => (at > now - SAMPLE_INTERVAL_US && at <= now ? at : now);
    for (const store of storeIds(world)) {
      const [known, timer] = [this.silent.get(store), pd.state.downTimerOf(store, now)];
      if (timer !== null) {
        const downAt = now + timer.leftUs;
        this.silent.set(store, { downAt, isDown: known?.isDown ?? false });
        if (known === undefined)
          this.changes.push({
            at: sinceLastSample(downAt - timer.fullUs + storeDisconnectedUs),
            store,
            state: 'Disconnected',
          });
      } else if (pd.state.needsDownPeerReports(store, now)) {
        if (known?.isDown === true) continue;
        this.silent.set(store, { downAt: now, isDown: true });
        this.changes.push({ at: sinceLastSample(known?.downAt ?? now), store, state: 'Down' });
      } else if (knowsStores) this.silent.delete(store);
    }
  }
}
