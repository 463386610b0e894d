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
  const leaderlessFact = makeFact('risk', ['log.leaderless', regions], [['log.leaderless-why']], {
    regions,
    symptom: 'down',
  });
  return regions.length > 0 && adjustFactForLogAge(leaderlessFact, atMs, imported);
}

function brokenRegions(imported: ImportedCluster): ConditionalList<ClusterFact> {
  const { storeDownMs } = imported.settings;
  const regionsWithoutQuorum = idsOf(imported.regions.filter((region) => !hasMajority(region, imported)));
  const regionsWithQuorum = imported.regions.filter((region) => hasMajority(region, imported));
  const leaderlessRegions = idsOf(regionsWithQuorum.filter(({ leader }) => leader === 0));
  const mayBeUnreported = isEveryStoreUp(imported) || lacksManyLeaders(imported);
  const holes = imported.whole.has('region')
    ? idsOf(imported.holes.filter(({ start }) => start !== null))
    : [];
  const affectedBy = (of: (region: Region) => readonly number[]) => ({
    regions: idsOf(regionsWithQuorum.filter((region) => of(region).length > 0)),
    stores: sortedUnique(regionsWithQuorum.flatMap(of)),
  });
  const downReplicas = affectedBy((region) => unresponsiveStoresOf(region, imported));
  const pendingReplicas = affectedBy((region) =>
    region.pending.filter((store) => replicaHealthOf(store, region, imported) === 'lags'),
  );
  const blockedRegions = idsOf(regionsWithQuorum.filter((region) => !canRegionCommit(region, imported)));
  const downMs = maxBy(regionsWithQuorum, (region) => region.downMs)?.downMs ?? 0;
  return [
    regionsWithoutQuorum.length > 0 &&
      makeFact('broken', ['region.no-majority', regionsWithoutQuorum], [['region.recover']], {
        regions: regionsWithoutQuorum,
        symptom: 'down',
      }),
    leaderlessRegions.length > 0 &&
      makeFact(
        isEveryStoreUp(imported) ? 'risk' : 'broken',
        ['region.no-leader', leaderlessRegions],
        [mayBeUnreported && ['pd.restarted']],
        {
          regions: leaderlessRegions,
        },
      ),
    blockedRegions.length > 0 &&
      makeFact('risk', ['region.waits', blockedRegions], [], { regions: blockedRegions }),
    holes.length > 0 && makeFact('risk', ['all.holes', holes], [], { regions: holes }),
    ...fewVoters(regionsWithQuorum, imported),
    downReplicas.regions.length > 0 &&
      makeFact(
        'risk',
        ['region.down', downReplicas.regions, downReplicas.stores],
        [downMs > 0 && ['store.silent', downMs], ['store.replaced', storeDownMs]],
        downReplicas,
      ),
    pendingReplicas.regions.length > 0 &&
      makeFact(
        'risk',
        ['region.pending', pendingReplicas.regions, pendingReplicas.stores],
        [],
        pendingReplicas,
      ),
  ];
}

function fewVoters(all: readonly Region[], imported: ImportedCluster): ClusterFact[] {
  const wantedVotersOf = (region: Region): number =>
    sum(rulesOfRegion(region, imported), ({ role, count }) => (role === 'learner' ? 0 : count));
  const rulesWarning = missingRulesWarning(imported);
  const underReplicated = all.filter((region) => region.voters.length < wantedVotersOf(region));
  return [...groupBy(underReplicated, wantedVotersOf)].map(([wanted, group]) => {
    const regions = idsOf(group);
    return rulesWarning === false
      ? makeFact('risk', ['region.few-voters', regions, wanted], [], { regions })
      : makeFact('unknown', ['region.counted', regions], [rulesWarning], { regions });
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
