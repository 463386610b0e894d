import type { ZoneId, StoreId } from '../ids.ts';
import { DISK_GIB_MAX } from '../placement/store-spec.ts';
import { STORE_OPTIONS } from '../settings/store-options.ts';
import type { TranslationsFor } from '../words/statement.ts';
import { declareAction, choiceParam, optional, param, rangeParam, SCALE_PARAM } from './declaration.ts';

/** Actions that add, remove or restart whole stores, evict their leaders, or change their settings. */

const PD_CTL = 'pd: tools/pd-ctl/pdctl/command';
const TIUP = 'tiup: components/cluster/command';

const STORE = param('store', 'the store');

export const STORE_ACTIONS = {
  deleteStore: declareAction({
    words:
      'Scale in a store (pd-ctl store delete). PD moves its replicas away, and then it becomes Tombstone.',
    params: { store: STORE },
    says: ({ store }) => ['do.delete-store', store],
    example: 'deleteStore store=2',
    source: `${PD_CTL}/store_command.go`,
  }),
  cancelDeleteStore: declareAction({
    words: 'Cancel the removal of an Offline store (pd-ctl store cancel-delete).',
    params: { store: STORE },
    says: ({ store }) => ['do.cancel-delete-store', store],
    example: 'cancelDeleteStore store=2',
    source: `${PD_CTL}/store_command.go`,
  }),
  addStore: declareAction({
    words: 'Add a new, empty store to a zone (tiup cluster scale-out).',
    params: {
      az: param('az', 'the zone, for example az-2; it may be a new one'),
      addressOf: optional(
        param('store', 'a Tombstone store in that zone, whose machine it reuses; a new machine when omitted'),
      ),
      labels: optional(param('text', 'its other labels, for example host=h7,engine=tiflash')),
      capacityGib: optional(
        rangeParam('number', 1, DISK_GIB_MAX, 'the size of its disk; it never fills when omitted'),
      ),
    },
    says: ({ az: zone, addressOf }) =>
      addressOf === undefined ? ['do.add-store', zone] : ['do.add-store-at', addressOf],
    example: 'addStore az=az-2',
    source: `${TIUP}/scale_out.go`,
  }),
  evictLeader: declareAction({
    words:
      'Evict all leaders from a store (pd-ctl scheduler add evict-leader-scheduler), or stop evicting them.',
    params: {
      store: STORE,
      state: optional(choiceParam(['on', 'off'], 'on, or off to stop evicting; on when omitted')),
    },
    says: ({ store, state }) => (state === 'off' ? ['do.let-lead', store] : ['do.evict-leaders', store]),
    example: 'evictLeader store=2',
    source: `${PD_CTL}/scheduler.go`,
  }),
  storeConfig: declareAction({
    words:
      'Change a TiKV setting online (SET CONFIG tikv). The change survives a restart, but a store that is down or paused misses it.',
    params: {
      name: choiceParam(STORE_OPTIONS, `one of ${STORE_OPTIONS.join(', ')}`),
      value: param(
        'text',
        'a number, a time such as 200ms, or a size such as 64MiB; 0 removes a speed limit',
      ),
      store: optional(param('store', 'the store; all upstream stores when omitted')),
      scale: SCALE_PARAM,
    },
    says: ({ name, value, store = null }) => ['do.set-store-option', name, value, store, []],
    example: 'storeConfig name=cdc.incremental-scan-speed-limit value=256MiB',
    source: 'tikv: src/config/mod.rs',
  }),
  rollingRestart: declareAction({
    words: 'Do a rolling restart of all stores, evicting leaders first (tiup cluster reload).',
    params: {
      downUs: optional(
        rangeParam('duration', 1, 3_600_000_000, 'how long each is down; three Raft ticks when omitted'),
      ),
    },
    says: () => ['do.rolling-restart'],
    example: 'rollingRestart',
    source: `${TIUP}/reload.go`,
  }),
  removeFailedStores: declareAction({
    words:
      'Declare stores permanently lost, so that Regions without a majority recover from their remaining replicas (pd-ctl unsafe remove-failed-stores).',
    params: { stores: param('text', 'their IDs, for example 2,3') },
    says: ({ stores }) => ['do.remove-failed-stores', stores],
    example: 'removeFailedStores stores=2,3',
    source: `${PD_CTL}/unsafe_command.go`,
  }),
  loseDisk: declareAction({
    words: 'Destroy the disk of a store and all data on it. The store cannot restart.',
    params: { store: STORE },
    says: ({ store }) => ['do.lose-disk', store],
    example: 'loseDisk store=3',
    source: 'jepsen: jepsen/src/jepsen/nemesis.clj',
  }),
};

export type StoreActionSentences = {
  'do.delete-store': [store: StoreId];
  'do.cancel-delete-store': [store: StoreId];
  'do.add-store': [az: ZoneId];
  'do.add-store-at': [store: StoreId];
  'do.let-lead': [store: StoreId];
  'do.evict-leaders': [store: StoreId];
  'do.set-store-option': [name: string, value: string, store: StoreId | null, missedBy: readonly StoreId[]];
  'do.rolling-restart': [];
  'do.remove-failed-stores': [stores: string];
  'do.lose-disk': [store: StoreId];
};

export const storeActionWords: TranslationsFor<StoreActionSentences> = {
  'do.delete-store': (store) => (n) => `scale in ${n.store(store)}`,
  'do.cancel-delete-store': (store) => (n) => `cancel the scale-in of ${n.store(store)}`,
  'do.add-store': (zone) => (n) => `add a store in ${n.zone(zone)}`,
  'do.add-store-at': (store) => (n) => `add a store at the address of ${n.store(store)}`,
  'do.let-lead': (store) => (n) => `stop evicting leaders from ${n.store(store)}`,
  'do.evict-leaders': (store) => (n) => `evict leaders from ${n.store(store)}`,
  'do.set-store-option': (name, value, store, missedBy) => (n) =>
    `set ${name} to ${value} on ${store === null ? 'all stores' : `${n.store(store)}`}` +
    (missedBy.length === 0
      ? ''
      : ` except ${missedBy.map((id) => `${n.store(id)}`).join(', ')} (not running)`),
  'do.rolling-restart': 'do a rolling restart of all stores',
  'do.remove-failed-stores': (stores) => `declare stores ${stores} permanently lost`,
  'do.lose-disk': (store) => (n) => `destroy the disk of ${n.store(store)}`,
};
