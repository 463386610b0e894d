import { must } from '../../base/assert.ts';
import type { RegionId, StoreId } from '../../model/ids.ts';
import { describeBoundary, encodeRawKey } from '../../model/key.ts';
import type { Region } from '../../model/region.ts';
import { peerOnStore } from '../../model/region.ts';
import type { RefusalStatement } from '../../model/words/refusals.ts';
import type { World } from '../../sim/world.ts';
import type { Order, Step } from '../../systems/pd/msg.ts';
import { storeIds, storeProcess } from '../servers/stores.ts';
import { pdOf } from '../servers/pd.ts';
import type { ActionHandlers, ActionPreconditionState, ActionContext } from './handler.ts';
import { whyProcessIsNotUp, whyPdIsUnavailable } from './refusals.ts';

/** Handlers of the actions that ask PD to change a Region, as `pd-ctl operator add` does. */
export const REGION_HANDLERS = {
  splitRegion: {
    whyNot: ({ region: id, key }, { world }) => {
      const pdRefusal = whyPdIsUnavailable(world);
      if (pdRefusal !== null) return pdRefusal;
      const region = regionKnownToPd(id, world);
      if (region !== null && key !== undefined && !isInside(region, encodeRawKey(key)))
        return keyOutside(key, region);

      return whyPd(id, splitAt(key), world);
    },
    perform: ({ region, key }, ctx) => ask(region, splitAt(key), ctx),
  },
  mergeRegion: {
    whyNot: ({ region, target }, { world }) => {
      const pdRefusal = whyPdIsUnavailable(world);
      if (pdRefusal !== null) return pdRefusal;
      if (regionKnownToPd(region, world) === null) return ['no.region', region];
      const targetRegion = targetOf(region, target, world);
      if (targetRegion === null)
        return target === undefined ? ['no.region-after', region] : ['no.region', target];
      return whyPd(region, { type: 'merge', target: targetRegion }, world);
    },
    perform: ({ region, target }, ctx) => {
      const targetRegion = must(targetOf(region, target, ctx.world), 'merge target');
      ask(region, { type: 'merge', target: targetRegion }, ctx);
    },
    says: ({ region, target }, world) => [
      'do.merge-region',
      region,
      target ?? must(defaultMergeTarget(region, world), 'target').id,
    ],
  },
  transferLeader: {
    whyNot: ({ region: id, store }, { world }) => {
      const pdRefusal = whyPdIsUnavailable(world);
      if (pdRefusal !== null) return pdRefusal;
      const region = regionKnownToPd(id, world);
      if (region === null) return ['no.region', id];
      if (peerOnStore(region, store) === null) return ['no.peer', id, store];
      return (
        whyProcessIsNotUp(storeProcess(store, world), world) ??
        whyPd(id, { type: 'transfer-leader', toStore: store }, world)
      );
    },
    perform: ({ region, store }, ctx) => ask(region, { type: 'transfer-leader', toStore: store }, ctx),
  },
  addPeer: {
    whyNot: ({ region, store }, state) => whyChangePeers(region, { type: 'add-peer', store }, store, state),
    perform: ({ region, store }, ctx) => ask(region, { type: 'add-peer', store }, ctx),
  },
  removePeer: {
    whyNot: ({ region, store }, state) => whyChangePeers(region, { type: 'remove-peer', store }, null, state),
    perform: ({ region, store }, ctx) => ask(region, { type: 'remove-peer', store }, ctx),
  },
  movePeer: {
    whyNot: ({ region, from, to }, state) =>
      whyChangePeers(region, { type: 'move-peer', from, to }, to, state),
    perform: ({ region, from, to }, ctx) => ask(region, { type: 'move-peer', from, to }, ctx),
  },
} satisfies Partial<ActionHandlers>;

function ask(id: RegionId, step: Step | Order, { world, give }: ActionContext): void {
  give(['operator', must(regionKnownToPd(id, world), 'a Region that PD knows'), step]);
}

/** Returns the default target of a merge, which is the next Region in key order; null if there is none. */
export function defaultMergeTarget(id: RegionId, world: World): Region | null {
  const source = regionKnownToPd(id, world);
  if (source === null || source.endKey === '') return null;
  const rightNeighbour = pdOf(world)
    .state.regions()
    .find(({ region }) => region.startKey === source.endKey);
  return rightNeighbour?.region ?? null;
}

function targetOf(id: RegionId, target: RegionId | undefined, world: World): Region | null {
  return target === undefined ? defaultMergeTarget(id, world) : regionKnownToPd(target, world);
}

/** Returns a Region as PD knows it; null if PD does not. */
export function regionKnownToPd(id: RegionId, world: World): Region | null {
  return pdOf(world).state.regionById(id)?.region ?? null;
}

function splitAt(key: string | undefined): Step {
  return { type: 'split', splitKeys: key === undefined ? [] : [encodeRawKey(key)] };
}

/** Why a Region's peers cannot be changed now. `target` is the store that gets a replica, or null if none does. */
function whyChangePeers(
  id: RegionId,
  order: Order,
  target: StoreId | null,
  { world }: ActionPreconditionState,
): RefusalStatement | null {
  const pdRefusal = whyPdIsUnavailable(world);
  if (pdRefusal !== null) return pdRefusal;
  const region = regionKnownToPd(id, world);
  if (region === null) return ['no.region', id];
  if (target !== null && peerOnStore(region, target) === null) {
    if (!storeIds(world).includes(target)) return ['no.store', target];
    // A new replica on a store that cannot answer would never catch up.
    const unavailableReason = whyProcessIsNotUp(storeProcess(target, world), world);
    if (unavailableReason !== null) return unavailableReason;
  }
  return whyPd(id, order, world);
}

/** Why PD would refuse the step, or the Region has no running leader to carry it out; null otherwise. */
function whyPd(id: RegionId, step: Step | Order, world: World): RefusalStatement | null {
  const pd = pdOf(world).state;
  const refusal = pd.refusal(id, step);
  if (refusal !== null) return refusal;
  const leader = pd.regionById(id)?.leaderStore ?? 0;
  if (leader === 0) return ['no.leader', id];
  const process = storeProcess(leader, world);
  const { health } = world.process(process);
  return health === 'up' ? null : ['no.leader-running', id, process, health];
}

function isInside(region: Region, key: string): boolean {
  return key > region.startKey && (region.endKey === '' || key < region.endKey);
}

function keyOutside(key: string, { id, startKey, endKey }: Region): RefusalStatement {
  const bounds = [describeBoundary(startKey, 'start'), describeBoundary(endKey, 'end')] as const;
  return ['no.key-in-region', key, id, ...bounds];
}
