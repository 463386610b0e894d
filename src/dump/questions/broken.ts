import { MIB } from '../../model/settings/setting.ts';
import { doubtOf } from '../doubt.ts';
import { hasMajority, isDead, isFull, linesByRegion, silentOf } from '../dump.ts';
import type { Dump } from '../dump.ts';
import { rulesOfRegion } from '../fit.ts';
import { ascending, groupBy, highest, sum, idsOf } from '../lists.ts';
import type { Region, Store } from '../read/reading.ts';
import type { Sentence } from '../words/index.ts';
import { dated } from './dated.ts';
import { fact, holding } from './fact.ts';
import type { Fact, Maybe } from './fact.ts';

/** What is wrong at the time of the dump. */
export function broken(dump: Dump): Maybe<Fact> {
  const { regions, whole } = dump;
  const stores = [...dump.stores.values()].filter(({ state }) => state !== 'Tombstone');
  const ofRegions = holding(brokenRegions(dump));
  const ofStores = holding(stores.map((store) => brokenStore(store, dump)));
  const allUp =
    whole.has('store') &&
    ofStores.length === 0 &&
    stores.every(({ state, lacks }) => state === 'Up' && !lacks?.state);
  return [
    ...ofRegions,
    ...ofStores,
    leaderless(dump),
    allUp && fact('fine', ['store.up', stores.length], [], { stores: idsOf(stores) }),
    whole.has('region') &&
      ofRegions.length === 0 &&
      regions.every(({ lacks }) => !lacks?.leader && !lacks?.health) &&
      fact('fine', ['all.healthy', regions.length], [], { regions: idsOf(regions) }),
    ...dump.checks.map(({ what, found }) =>
      fact(
        found === 0 ? 'fine' : 'note',
        ['region.check', what, found],
        [what === 'down-peer' && ['region.check-late']],
      ),
    ),
  ];
}

function leaderless(dump: Dump): Fact | false {
  const lines = linesByRegion('leaderless', dump);
  const regions = ascending([...lines.keys()]);
  const atMs = highest([...lines.values()], (line) => line.atMs ?? 0)?.atMs ?? null;
  const found = fact('risk', ['log.leaderless', regions], [['log.leaderless-why']], {
    regions,
    symptom: 'down',
  });
  return regions.length > 0 && dated(found, atMs, dump);
}

function brokenRegions(dump: Dump): Maybe<Fact> {
  const { storeDownMs } = dump.settings;
  const lost = idsOf(dump.regions.filter((region) => !hasMajority(region, dump)));
  const others = dump.regions.filter((region) => hasMajority(region, dump));
  const unled = idsOf(others.filter(({ leader }) => leader === 0));
  const holes = dump.whole.has('region') ? idsOf(dump.holes.filter(({ start }) => start !== null)) : [];
  const having = (of: (region: Region) => readonly number[]) => ({
    regions: idsOf(others.filter((region) => of(region).length > 0)),
    stores: ascending(others.flatMap(of)),
  });
  const down = having((region) => silentOf(region, dump));
  const pending = having((region) =>
    region.pending.filter((store) => !silentOf(region, dump).includes(store)),
  );
  const downMs = highest(others, (region) => region.downMs)?.downMs ?? 0;
  return [
    lost.length > 0 &&
      fact('broken', ['region.no-majority', lost], [['region.recover']], { regions: lost, symptom: 'down' }),
    unled.length > 0 && fact('broken', ['region.no-leader', unled], [], { regions: unled }),
    holes.length > 0 && fact('risk', ['all.holes', holes], [], { regions: holes }),
    ...fewVoters(others, dump),
    down.regions.length > 0 &&
      fact(
        'risk',
        ['region.down', down.regions, down.stores],
        [downMs > 0 && ['store.silent', downMs], ['store.replaced', storeDownMs]],
        down,
      ),
    pending.regions.length > 0 &&
      fact('risk', ['region.pending', pending.regions, pending.stores], [], pending),
  ];
}

function fewVoters(all: readonly Region[], dump: Dump): Fact[] {
  const wantedOf = (region: Region): number =>
    sum(rulesOfRegion(region, dump), ({ role, count }) => (role === 'learner' ? 0 : count));
  const doubt = doubtOf(dump);
  const few = all.filter((region) => region.voters.length < wantedOf(region));
  return [...groupBy(few, wantedOf)].map(([wanted, group]) => {
    const regions = idsOf(group);
    return doubt === false
      ? fact('risk', ['region.few-voters', regions, wanted], [], { regions })
      : fact('unknown', ['region.counted', regions], [doubt], { regions });
  });
}

function brokenStore(store: Store, dump: Dump): Fact | false {
  const { id, state, silentMs } = store;
  const { storeDownMs, lowSpaceRatio } = dump.settings;
  const says: Sentence = ['store.state', id, state, store.replicas, store.leaders];
  const stores = [id];
  if (isDead(id, dump)) {
    const next: Sentence =
      state === 'Disconnected' ? ['store.replaced', storeDownMs] : ['store.being-replaced'];
    return fact('broken', says, [silentMs > 0 && ['store.silent', silentMs], next], {
      stores,
      symptom: 'down',
    });
  }
  if (state !== 'Up') return false;
  if (isFull(store, dump))
    return fact(
      'broken',
      ['store.full', id, store.available / MIB, store.capacity / MIB, lowSpaceRatio],
      [],
      { stores },
    );
  return dump.stores.size === 1 && !store.lacks?.state && fact('fine', says, [], { stores });
}
