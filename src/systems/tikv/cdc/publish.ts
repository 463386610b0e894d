import type { RegionId } from '../../../model/ids.ts';
import { minTs } from '../../../model/ts.ts';
import type { Ts } from '../../../model/ts.ts';
import type { ActorContext } from '../../../sim/actor.ts';
import type { StreamId } from './channel.ts';
import { sendResolved } from './event-feed.ts';
import type { Resolved } from '../resolved-ts/rounds.ts';
import type { CdcState } from './state.ts';

/** The subscriptions that share one resolved-ts message. */
interface Group {
  readonly stream: StreamId;
  readonly ts: Ts;
  readonly regions: RegionId[];
  readonly requestIds: number[];
}

/** Sends a round's resolved ts to the subscribers, in one message per stream and ts. */
export function publish(c: CdcState, { candidate, unapplied, regions }: Resolved, ctx: ActorContext): void {
  const tsCapByRegion = new Map(unapplied.map(({ region, ts }) => [region, ts]));
  const groups = new Map<string, Group>();
  for (const region of regions) {
    const delegate = c.delegates.get(region);
    if (delegate === undefined) continue;
    const tsBeforeLocks = minTs(candidate, tsCapByRegion.get(region) ?? candidate);
    // A transaction that still holds a lock may commit at any ts above its start ts.
    const ts = c.rules.trackLocks ? minTs(tsBeforeLocks, delegate.locks.minTs()) : tsBeforeLocks;
    for (const downstream of delegate.downstreams) {
      const isReady = downstream.state === 'normal' || !c.rules.noRtsBeforeInit;
      if (!isReady || ts <= downstream.resolvedTs) continue;
      delegate.update(downstream.key, { resolvedTs: ts, advancedUs: ctx.monotonicUs() });
      const { stream } = downstream;
      const name = `${ts} ${stream}`;
      let group = groups.get(name);
      if (group === undefined) {
        group = { stream, ts, regions: [], requestIds: [] };
        groups.set(name, group);
      }
      group.regions.push(region);
      group.requestIds.push(downstream.requestId);
    }
  }
  for (const { stream, ts, regions: regionIds, requestIds } of groups.values()) {
    sendResolved(c, stream, ts, { regions: regionIds, requestIds }, ctx);
  }
}

/** Returns the `regions` that have no unfinished task ahead of task number `n` in the CDC endpoint's queue (R-FIFO-ENDPOINT). */
export function withoutPendingTasks(
  c: CdcState,
  regions: readonly RegionId[],
  n: number,
): readonly RegionId[] {
  const heldRegions = new Set<RegionId>();
  for (const [task, region] of c.waiting) {
    if (task > n) break;
    heldRegions.add(region);
  }
  return heldRegions.size === 0 ? regions : regions.filter((region) => !heldRegions.has(region));
}
