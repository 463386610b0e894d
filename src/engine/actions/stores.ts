import { must } from '../../base/assert.ts';
import { parseStoreId } from '../../model/ids.ts';
import type { ZoneId, StoreId } from '../../model/ids.ts';
import { labelOf, parseLabels } from '../../model/placement/labels.ts';
import { readStoreOption, storeOptionSpec, storeOptionText } from '../../model/settings/store-options.ts';
import { simulatedTextOf } from '../../scenario/document/real-values.ts';
import type { RefusalStatement } from '../../model/words/refusals.ts';
import { LIMITS } from '../../scenario/document/limits.ts';
import { handAddressOver } from '../../sim/connections.ts';
import type { World } from '../../sim/world.ts';
import type { RemoveFailedStores } from '../../systems/pd/msg.ts';
import type { SetStoreConfig } from '../../systems/tikv/msg.ts';
import { pdLeader, pdOf } from '../servers/pd.ts';
import { joinStore, storeIds, storeOf, storeProcess } from '../servers/stores.ts';
import { zoneIds } from '../servers/zones.ts';
import type { ActionHandlers } from './handler.ts';
import { ADMIN_MESSAGE_BYTES, tell } from './orders.ts';
import { whyPdIsUnavailable, whyProcessIsNotUp } from './refusals.ts';
import { beginRollingRestart } from './rolling-restart.ts';
import { labelsWithCity } from '../../scenario/document/cities.ts';

/** Handlers of the actions that add, remove, configure and restart stores, as `pd-ctl` and `tiup` do. */
export const STORE_HANDLERS = {
  deleteStore: {
    whyNot: ({ store }, { world }) => whyPdIsUnavailable(world) ?? pdOf(world).state.whyNotLeave(store),
    perform: ({ store }, { give }) => give(['leave', store, true]),
  },
  cancelDeleteStore: {
    whyNot: ({ store }, { world }) => whyPdIsUnavailable(world) ?? pdOf(world).state.whyNotStay(store),
    perform: ({ store }, { give }) => give(['leave', store, false]),
  },
  addStore: {
    whyNot: ({ az: zone, labels, addressOf }, { scenario, world }) => {
      const zones = zoneIds(scenario, world);
      const isAtStoreLimit = storeIds(world).length >= LIMITS.stores;
      return (
        (zones.includes(zone) || zones.length < LIMITS.azs ? null : ['no.zones-left', LIMITS.azs]) ??
        (labels === undefined ? null : whyNoLabels(labels)) ??
        (isAtStoreLimit ? ['no.store-ids-left', LIMITS.stores] : whyPdIsUnavailable(world)) ??
        (addressOf === undefined ? null : whyNoAddress(addressOf, zone, world))
      );
    },
    perform: ({ az: zone, labels, capacityGib, addressOf }, { scenario, world }) => {
      // The new store gets the compression ratio of the first store that declares a disk.
      const ratio = scenario.cluster.stores.find((each) => 'disk' in each)?.disk?.ratio ?? 1;
      const disk = capacityGib === undefined ? undefined : { capacityMib: capacityGib * 1_024, ratio };
      const placement = {
        zone,
        disk,
        labels: labelsWithCity(scenario.cluster, zone, parseLabels(labels ?? '') ?? undefined),
      };
      if (addressOf === undefined) {
        joinStore(placement, scenario, world);
        return;
      }
      // Wipe the old store's disk, as `tiup cluster prune` does.
      wipe(addressOf, world);
      const oldProcess = storeProcess(addressOf, world);
      const first =
        [...world.allProcesses()].find(({ successor }) => successor === oldProcess)?.id ?? oldProcess;
      handAddressOver(world, oldProcess, joinStore({ ...placement, address: first }, scenario, world));
    },
  },
  evictLeader: {
    whyNot: ({ store, state }, { world }) => {
      const pdRefusal = whyPdIsUnavailable(world);
      if (pdRefusal !== null) return pdRefusal;
      if (!storeIds(world).includes(store)) return ['no.store', store];
      const isEvicted = pdOf(world).state.evicted().includes(store);
      if (state === 'off') return isEvicted ? null : ['no.eviction', store];
      return isEvicted ? ['no.eviction-twice', store] : null;
    },
    perform: ({ store, state }, { give }) => give(['evict', store, state !== 'off']),
  },
  storeConfig: {
    whyNot: ({ name, value, store }, { world }) => {
      if (readStoreOption(name, value) === null) {
        const { min, max } = storeOptionSpec(name);
        return ['no.store-option-value', name, value, storeOptionText(name, min), storeOptionText(name, max)];
      }
      if (store === undefined)
        return storeIds(world).some((id) => isUp(id, world)) ? null : ['no.store-runs'];
      return storeIds(world).includes(store)
        ? whyProcessIsNotUp(storeProcess(store, world), world)
        : ['no.store', store];
    },
    says: ({ name, value, store = null }, world) => {
      const missedBy = storeIds(world).filter((id) => !isUp(id, world) && !storeOf(world, id).diskLost);
      return ['do.set-store-option', name, value, store, store === null ? missedBy : []];
    },
    // Like TiDB's `SET CONFIG`, this calls each store once, and does not retry for a store that is down.
    perform: (action, { world, scenario }) => {
      const { name, store } = action;
      const request: SetStoreConfig = {
        kind: 'kv.set-config',
        bytes: ADMIN_MESSAGE_BYTES,
        name,
        value: must(readStoreOption(name, simulatedTextOf(action, scenario)), 'a value that was judged'),
      };
      for (const id of store === undefined ? storeIds(world) : [store])
        if (isUp(id, world)) tell(storeProcess(id, world), request, world);
    },
  },
  rollingRestart: {
    whyNot: (_, { world, commandState }) =>
      commandState.rolling === null ? whyPdIsUnavailable(world) : ['no.rolling-twice'],
    perform: ({ downUs = null }, { world, commandState, give }) => {
      commandState.rolling = beginRollingRestart(storeIds(world), world.now, downUs);
      give(['rolling']);
    },
  },
  removeFailedStores: {
    whyNot: ({ stores }, { world }) =>
      whyPdIsUnavailable(world) ?? pdOf(world).state.whyNotFailed(idsOf(stores), world.now),
    perform: ({ stores }, { world }) => {
      const order: RemoveFailedStores = {
        kind: 'pd.remove-failed-stores',
        bytes: ADMIN_MESSAGE_BYTES,
        stores: idsOf(stores),
      };
      // Send this request without tracking it: the run's outcome already reports an unsafe recovery that has not finished.
      tell(pdLeader(world), order, world);
    },
  },
  loseDisk: {
    whyNot: ({ store }, { world }) => {
      if (!storeIds(world).includes(store)) return ['no.store', store];
      return storeOf(world, store).diskLost ? ['no.disk', storeProcess(store, world)] : null;
    },
    perform: ({ store }, { world }) => wipe(store, world),
  },
} satisfies Partial<ActionHandlers>;

function isUp(store: StoreId, world: World): boolean {
  return world.process(storeProcess(store, world)).health === 'up';
}

function wipe(store: StoreId, world: World): void {
  const process = world.process(storeProcess(store, world));
  if (process.health !== 'down') world.kill(process.id);
  process.actor = storeOf(world, store).withoutDisk();
}

function whyNoLabels(text: string): RefusalStatement | null {
  const labels = parseLabels(text);
  return labels === null || labelOf({ labels }, 'zone') !== '' ? ['no.labels', text] : null;
}

/** PD registers no second store at the address of one that is not Tombstone (pd: server/cluster/cluster.go). */
function whyNoAddress(store: StoreId, zone: ZoneId, world: World): RefusalStatement | null {
  if (!storeIds(world).includes(store)) return ['no.store', store];
  const { id, zone: storeZone, successor } = world.process(storeProcess(store, world));
  if (storeZone !== zone) return ['no.address-in-zone', store, storeZone];
  const isFree = successor === null && pdOf(world).state.storeStatus(store)?.state === 'Tombstone';
  return isFree ? null : ['no.free-address', successor ?? id];
}

/** Parses a list of store ids such as `2,3`. A malformed id becomes 0, which matches no store. */
function idsOf(stores: string): StoreId[] {
  return stores
    .split(',')
    .filter((each) => each.trim() !== '')
    .map((each) => (/^\s*\d{1,15}\s*$/.test(each) ? parseStoreId(each) : 0));
}
