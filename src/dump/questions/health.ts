import { MIB } from '../../model/settings/setting.ts';
import { missingRulesWarning } from '../missing-rules.ts';
import { isStoreDead, logLinesByRegion } from '../cluster.ts';
import type { ImportedCluster } from '../cluster.ts';
import { rulesOfRegion } from '../fit.ts';
import { sortedUnique, groupBy, maxBy, sum, idsOf } from '../lists.ts';
import type { Region, Store } from '../read/parsed-text.ts';
import type { Sentence } from '../words/index.ts';
import { adjustFactForLogAge } from './log-age.ts';
import { makeFact, withoutFalse } from './fact.ts';
import type { ClusterFact, ConditionalList } from './fact.ts';
import { isStoreFull } from '../store-space.ts';
import { canRegionCommit, hasMajority, unresponsiveStoresOf, replicaHealthOf } from '../voting.ts';
import { isEveryStoreUp, lacksManyLeaders } from '../unreported.ts';

/** Returns findings on the health of stores and Regions at the time when the pasted texts were captured. */
export function healthFacts(imported: ImportedCluster): ConditionalList<ClusterFact> {
  const { regions, whole } = imported;
  const stores = [...imported.stores.values()].filter(({ state }) => state !== 'Tombstone');
  const ofRegions = withoutFalse(brokenRegions(imported));
  const ofStores = withoutFalse(stores.map((store) => brokenStore(store, imported)));
  const allUp =
    whole.has('store') &&
    ofStores.length === 0 &&
    stores.every(({ state, lacks }) => state === 'Up' && !lacks?.state);
  return [
    ...ofRegions,
    ...ofStores,
    allUp &&
      regions.every(({ leader }) => leader !== 0) &&
      lacksManyLeaders(imported) &&
      makeFact('risk', ['pd.few-leaders'], [['pd.restarted']]),
    leaderless(imported),
    imported.settings.isHalted && makeFact('risk', ['all.halted']),
    allUp && makeFact('fine', ['store.up', stores.length], [], { stores: idsOf(stores) }),
    whole.has('region') &&
      ofRegions.length === 0 &&
      regions.every(({ lacks }) => !lacks?.leader && !lacks?.health) &&
      makeFact('fine', ['all.healthy', regions.length], [], { regions: idsOf(regions) }),
    ...imported.checks.map(({ what, found }) =>
      makeFact(
        found === 0 ? 'fine' : 'note',
        ['region.check', what, found],
        [what === 'down-peer' && ['region.check-late']],
      ),
    ),
  ];
}

function leaderless(imported: ImportedCluster): ClusterFact | false {
  const lines = logLinesByRegion('leaderless', imported);
  const regions = sortedUnique([...lines.keys()]);
  const atMs = maxBy([...lines.values()], (line) => line.atMs ?? 0)?.atMs ?? null;
  const found = makeFact('risk', ['log.leaderless', regions], [['log.leaderless-why']], {
    regions,
    symptom: 'down',
  });
  return regions.length > 0 && adjustFactForLogAge(found, atMs, imported);
}

function brokenRegions(imported: ImportedCluster): ConditionalList<ClusterFact> {
  const { storeDownMs } = imported.settings;
  const lost = idsOf(imported.regions.filter((region) => !hasMajority(region, imported)));
  const others = imported.regions.filter((region) => hasMajority(region, imported));
  const unled = idsOf(others.filter(({ leader }) => leader === 0));
  const mayBeUnreported = isEveryStoreUp(imported) || lacksManyLeaders(imported);
  const holes = imported.whole.has('region')
    ? idsOf(imported.holes.filter(({ start }) => start !== null))
    : [];
  const having = (of: (region: Region) => readonly number[]) => ({
    regions: idsOf(others.filter((region) => of(region).length > 0)),
    stores: sortedUnique(others.flatMap(of)),
  });
  const down = having((region) => unresponsiveStoresOf(region, imported));
  const pending = having((region) =>
    region.pending.filter((store) => replicaHealthOf(store, region, imported) === 'lags'),
  );
  const waiting = idsOf(others.filter((region) => !canRegionCommit(region, imported)));
  const downMs = maxBy(others, (region) => region.downMs)?.downMs ?? 0;
  return [
    lost.length > 0 &&
      makeFact('broken', ['region.no-majority', lost], [['region.recover']], {
        regions: lost,
        symptom: 'down',
      }),
    unled.length > 0 &&
      makeFact(
        isEveryStoreUp(imported) ? 'risk' : 'broken',
        ['region.no-leader', unled],
        [mayBeUnreported && ['pd.restarted']],
        {
          regions: unled,
        },
      ),
    waiting.length > 0 && makeFact('risk', ['region.waits', waiting], [], { regions: waiting }),
    holes.length > 0 && makeFact('risk', ['all.holes', holes], [], { regions: holes }),
    ...fewVoters(others, imported),
    down.regions.length > 0 &&
      makeFact(
        'risk',
        ['region.down', down.regions, down.stores],
        [downMs > 0 && ['store.silent', downMs], ['store.replaced', storeDownMs]],
        down,
      ),
    pending.regions.length > 0 &&
      makeFact('risk', ['region.pending', pending.regions, pending.stores], [], pending),
  ];
}

function fewVoters(all: readonly Region[], imported: ImportedCluster): ClusterFact[] {
  const wantedOf = (region: Region): number =>
    sum(rulesOfRegion(region, imported), ({ role, count }) => (role === 'learner' ? 0 : count));
  const doubt = missingRulesWarning(imported);
  const few = all.filter((region) => region.voters.length < wantedOf(region));
  return [...groupBy(few, wantedOf)].map(([wanted, group]) => {
    const regions = idsOf(group);
    return doubt === false
      ? makeFact('risk', ['region.few-voters', regions, wanted], [], { regions })
      : makeFact('unknown', ['region.counted', regions], [doubt], { regions });
  });
}

function brokenStore(store: Store, imported: ImportedCluster): ClusterFact | false {
  const { id, state, silentMs } = store;
  const { storeDownMs, lowSpaceRatio } = imported.settings;
  const says: Sentence = ['store.state', id, state, store.replicas, store.leaders];
  const stores = [id];
  if (isStoreDead(id, imported)) {
    const next: Sentence =
      state === 'Disconnected' ? ['store.replaced', storeDownMs] : ['store.being-replaced'];
    const silence: Sentence = silentMs === Infinity ? ['store.no-heartbeat'] : ['store.silent', silentMs];
    return makeFact('broken', says, [silentMs > 0 && silence, next], {
      stores,
      symptom: 'down',
    });
  }
  if (state !== 'Up') return false;
  if (isStoreFull(store, imported))
    return makeFact(
      'broken',
      ['store.full', id, store.available / MIB, store.capacity / MIB, lowSpaceRatio],
      [],
      { stores },
    );
  return imported.stores.size === 1 && !store.lacks?.state && makeFact('fine', says, [], { stores });
}
