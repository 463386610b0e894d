import type { Action } from '../../model/command.ts';
import type { Frame, StoreRow } from '../../model/frame.ts';
import { refTo } from '../base/refs.ts';
import { say, namesOf } from '../strings/index.ts';
import {
  offerFormAction,
  type OfferedMenuAction,
  type OfferedOneClickAction,
  offerProcessAction,
} from './offer.ts';

/** Returns the menu actions for operating whole stores, such as taking one out of service, adding one or evicting its leaders. */
export function offeredStoreActions(frame: Frame): readonly OfferedMenuAction[] {
  const stores = frame.stores.filter(({ cluster }) => cluster === 'upstream');
  const { rollingRestart, addStore } = say.offers;
  const storeRefs = stores.map(({ process }) => refTo.process(process));
  return [
    ...stores.flatMap(offersOf),
    ...offeredPdBalancingActions(frame),
    ...offeredPdSettings(frame),
    ...(stores.length === 0 ? [] : [offerProcessAction({ do: 'rollingRestart' }, rollingRestart, storeRefs)]),
    ...frame.azs.map(({ id }) =>
      offerProcessAction({ do: 'addStore', az: id }, addStore(namesOf(frame).bareZone(id)), [refTo.zone(id)]),
    ),
  ];
}

/** The PD schedulers that fill a new store and replace a dead one. */
const BALANCERS = ['balance-leader', 'balance-region', 'rule-checker'] as const;

/** Returns one menu action that switches on those of PD's `BALANCERS` that are off; none if all are on, or if PD has no leader. */
export function offeredPdBalancingActions({ pd }: Frame): readonly OfferedOneClickAction[] {
  const members = pd.filter(({ cluster }) => cluster === 'upstream');
  const enabledSchedulers = members.find(({ leader }) => leader)?.schedulers ?? BALANCERS;
  const [action, ...also] = BALANCERS.filter((name) => !enabledSchedulers.includes(name)).map(
    (name): Action => ({
      do: 'pdScheduler',
      name,
      state: 'on',
    }),
  );
  if (action === undefined) return [];
  return [
    {
      ...offerProcessAction(
        action,
        say.balance.offer,
        members.map(({ process }) => refTo.process(process)),
      ),
      also,
    },
  ];
}

function offeredPdSettings({ pd }: Frame): readonly OfferedMenuAction[] {
  const memberRefs = pd.flatMap(({ cluster, process }) =>
    cluster === 'upstream' ? refTo.process(process) : [],
  );
  const example: Action = { do: 'pdConfig', name: 'store-limit', value: '15' };
  return memberRefs.length === 0
    ? []
    : [offerFormAction('processes', { do: 'pdConfig' }, 'name', say.offers.pdConfig, memberRefs, example)];
}

function offersOf({
  id: store,
  process,
  az: zone,
  service,
  evicted,
}: StoreRow): readonly OfferedMenuAction[] {
  const words = say.offers;
  const targetRefs = [refTo.process(process), refTo.store(store)];
  const removalOffer =
    service === 'Offline'
      ? offerProcessAction({ do: 'cancelDeleteStore', store }, words.cancelDeleteStore(store), targetRefs)
      : offerProcessAction({ do: 'deleteStore', store }, words.deleteStore(store), targetRefs);
  const evictionOffer = evicted
    ? offerProcessAction({ do: 'evictLeader', store, state: 'off' }, words.letLead(store), targetRefs)
    : offerProcessAction({ do: 'evictLeader', store }, words.evictLeader(store), targetRefs);
  const reuseOffers =
    service !== 'Tombstone'
      ? []
      : [
          offerProcessAction(
            { do: 'addStore', az: zone, addressOf: store },
            words.addStoreAt(store),
            targetRefs,
          ),
        ];
  return [
    removalOffer,
    evictionOffer,
    offerFormAction('processes', { do: 'storeConfig', store }, 'name', words.storeConfig(store), targetRefs, {
      do: 'storeConfig',
      store,
      name: 'cdc.min-ts-interval',
      value: '1s',
    }),
    ...reuseOffers,
    offerProcessAction({ do: 'loseDisk', store }, words.loseDisk(store), targetRefs),
  ];
}
