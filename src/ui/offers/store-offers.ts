import type { Frame, StoreRow } from '../../model/frame.ts';
import { refTo } from '../base/refs.ts';
import { zoneInSentence } from '../base/zone-name.ts';
import { say } from '../strings/index.ts';
import { offer } from './offer.ts';
import type { Offer } from './offer.ts';

/** What operators do with whole stores: take one out of service, add one, keep one free of leaders. */
export function storeOffers(frame: Frame): readonly Offer[] {
  const stores = frame.stores.filter(({ cluster }) => cluster === 'upstream');
  const { rollingRestart, addStore } = say.offers;
  const all = stores.map(({ process }) => refTo.process(process));
  return [
    ...stores.flatMap(offersOf),
    ...(stores.length === 0 ? [] : [offer('processes', { do: 'rollingRestart' }, rollingRestart, '', all)]),
    ...frame.azs.map(({ id }) =>
      offer('processes', { do: 'addStore', az: id }, addStore(zoneInSentence(frame, id)), '', [
        refTo.zone(id),
      ]),
    ),
  ];
}

function offersOf({ id: store, process, az: zone, service, evicted, diskLost }: StoreRow): readonly Offer[] {
  const { why, ...words } = say.offers;
  const about = [refTo.process(process), refTo.store(store)];
  const gone = service === 'Tombstone' ? why.gone : '';
  const stays =
    service === 'Offline'
      ? offer('processes', { do: 'cancelDeleteStore', store }, words.cancelDeleteStore(store), '', about)
      : offer('processes', { do: 'deleteStore', store }, words.deleteStore(store), gone, about);
  const leads = evicted
    ? offer('processes', { do: 'evictLeader', store, state: 'off' }, words.letLead(store), '', about)
    : offer('processes', { do: 'evictLeader', store }, words.evictLeader(store), gone, about);
  const lost = diskLost ? why.diskLost : '';
  const reuse =
    gone === ''
      ? []
      : [
          offer(
            'processes',
            { do: 'addStore', az: zone, addressOf: store },
            words.addStoreAt(store),
            '',
            about,
          ),
        ];
  return [
    stays,
    leads,
    ...reuse,
    offer('processes', { do: 'loseDisk', store }, words.loseDisk(store), lost, about),
  ];
}
