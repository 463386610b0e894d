import { isNoOpChange } from '../../base/no-op-change.ts';
import type { PdSchedulerName } from '../../model/config.ts';
import type { RegionId, StoreId } from '../../model/ids.ts';
import { whereLeadersAre, zoneWithLeaders } from '../../model/placement/leader-zones.ts';
import { isInJointConsensus, isVoter, peerOnStore, rangeCovers } from '../../model/region.ts';
import type { Region } from '../../model/region.ts';
import type { RefusalStatement } from '../../model/words/refusals.ts';
import type { World } from '../../sim/world.ts';
import { requested } from '../../systems/pd/index.ts';
import type { PdDisk } from '../../systems/pd/index.ts';
import type { Order, PdMessage, PlaceLeaders, SetPdConfig, Step } from '../../systems/pd/msg.ts';
import { pdLeader, pdOf } from '../servers/pd.ts';
import { upstreamStores } from '../servers/regions.ts';
import { buildPdAdminRequest, ADMIN_MESSAGE_BYTES as bytes } from './orders.ts';
import type { AdminOrderPlan } from './plan.ts';
import { whyPdIsUnavailable } from './refusals.ts';

/** The plans for requests that `pd-ctl` and `tiup` send to PD: how each is sent, and how its effect is detected. */
export const PD_ADMIN_ORDER_PLANS = {
  operator,
  leave,
  evict: (store: StoreId, on: boolean) =>
    setting(
      `evict/${store}`,
      { kind: 'pd.evict-leader', bytes, store, on },
      ({ schedule }) => schedule?.evicted.includes(store) === on,
    ),
  label: (store: StoreId, zone: string) =>
    setting(
      `label/${store}`,
      { kind: 'pd.label-store', bytes, store, zone },
      ({ stores }) => stores.get(store)?.zone === zone,
    ),
  scheduler: (name: PdSchedulerName, on: boolean) =>
    setting(
      `scheduler/${name}`,
      { kind: 'pd.switch-scheduler', bytes, name, on },
      ({ schedule }) => schedule?.schedulers.includes(name) === on,
    ),
  leaders: (zone: string, where: PlaceLeaders['where'], keptInBefore: string | undefined) =>
    setting(`leaders/${zone}`, { kind: 'pd.place-leaders', bytes, zone, where }, ({ schedule }) => {
      const saved = schedule?.leaderZones ?? [];
      // Leaders can be kept in only one zone, so this request also counts as done if a later one for another zone has replaced it.
      return where === 'in'
        ? (zoneWithLeaders(saved) ?? keptInBefore) !== keptInBefore
        : whereLeadersAre(saved, zone) === where;
    }),
  config: (name: string, settings: SetPdConfig['settings']) =>
    setting(`config/${name}`, { kind: 'pd.set-config', bytes, settings }, ({ schedule }) =>
      isNoOpChange(schedule?.settings ?? {}, settings),
    ),
  /** Waits for a rolling restart to end. The restart's steps are in `rolling-restart.ts`. */
  rolling: (): AdminOrderPlan => ({
    send: () => {},
    look: ({ world, commandState }) =>
      commandState.rolling === null ? 'done' : { waits: whyPdIsUnavailable(world) ?? ['no.rolling-end'] },
  }),
};

/**
 * Returns the plan for an admin request that changes a PD setting. The request is done once PD has saved the setting; if the leader dies
 * first, it is sent to the next leader.
 */
function setting(
  subject: string,
  message: PdMessage,
  isSaved: (disk: Readonly<PdDisk>) => boolean,
  whyNot: (world: World) => RefusalStatement | null = () => null,
): AdminOrderPlan {
  return {
    subject: `pd/${subject}`,
    replaces: true,
    repeats: true,
    send({ world }) {
      if (whyPdIsUnavailable(world) === null) world.inject(pdLeader(world), message);
    },
    look({ world }) {
      if (isSaved(pdOf(world).saved)) return 'done';
      const unavailableReason = whyPdIsUnavailable(world);
      const refusal = unavailableReason === null ? whyNot(world) : null;
      return refusal === null ? { waits: unavailableReason ?? ['no.saved-by-pd'] } : { fails: refusal };
    },
  };
}

function leave(store: StoreId, leaving: boolean): AdminOrderPlan {
  return setting(
    `leaving/${store}`,
    { kind: 'pd.set-leaving', bytes, store, leaving },
    ({ stores }) => stores.has(store) && (stores.get(store)?.leaving !== undefined) === leaving,
    (world) => {
      const { state } = pdOf(world);
      if ((state.storeStatus(store)?.state !== 'Up') === leaving) return null;
      return leaving ? state.whyNotLeave(store) : state.whyNotStay(store);
    },
  );
}

/**
 * Returns the plan for an admin request that adds a PD operator. The operator exists only in the memory of PD's leader. If it is lost, it
 * is not added again, just as with `pd-ctl`.
 */
function operator(before: Region, step: Step | Order): AdminOrderPlan {
  const { id } = before;
  const message = buildPdAdminRequest(id, step);
  const requestKey = requested(id, step).join();
  return {
    send: ({ world }) => world.inject(pdLeader(world), message),
    hear(event) {
      if (event.kind !== 'pd.operator-finished' && event.kind !== 'pd.operator-cancelled') return null;
      if (event.says.join() !== requestKey) return null;
      return event.kind === 'pd.operator-finished' ? 'done' : { fails: event.reason };
    },
    look({ scenario, world }, ageUs) {
      const isSameRequest = (statement: readonly unknown[]) => statement.join() === requestKey;
      const unavailableReason = whyPdIsUnavailable(world);
      if (hasHappened(before, step, world)) return 'done';
      if (unavailableReason === null && pdOf(world).state.operators().some(isSameRequest))
        return { waits: ['no.operator-end'] };
      // Although PD has lost the operator, keep waiting until it would time out: a store may still carry out the step that it was given.
      const mayHappen = ageUs < scenario.config.pd.operatorTimeoutUs;
      return mayHappen
        ? { waits: unavailableReason ?? ['no.operator-kept'] }
        : { fails: ['no.operator-kept'] };
    },
  };
}

/** True if any store's replica shows the effect of `step`, whether or not PD has heard of it. */
function hasHappened(before: Region, step: Step | Order, world: World): boolean {
  const watchedRegion: RegionId = step.type === 'merge' ? step.target.id : before.id;
  return upstreamStores(world).some(({ store }) => {
    const replica = store.replica(watchedRegion);
    if (replica === null || !replica.initialized) return false;
    if (step.type === 'transfer-leader') return replica.isLeader && store.storeId === step.toStore;
    return shows(replica.region, before, step);
  });
}

function shows(region: Region, before: Region, step: Step | Order): boolean {
  const hasVoter = (store: StoreId) => region.peers.some((peer) => peer.storeId === store && isVoter(peer));
  const hasNewPeers = region.epoch.confVer > before.epoch.confVer && !isInJointConsensus(region);
  switch (step.type) {
    case 'split':
      return region.epoch.version > before.epoch.version && !rangeCovers(region, before);
    case 'merge':
      return region.epoch.version > step.target.epoch.version && rangeCovers(region, before);
    case 'add-peer':
      return hasNewPeers && hasVoter(step.store);
    case 'remove-peer':
      return hasNewPeers && peerOnStore(region, step.store) === null;
    case 'move-peer':
      return hasNewPeers && hasVoter(step.to) && peerOnStore(region, step.from) === null;
    default:
      return false;
  }
}
