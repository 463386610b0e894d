// @module-tag long

import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { must } from '../../src/base/assert.ts';
import { engineAt } from '../../src/engine/testing.ts';
import { US_PER_MS, US_PER_S } from '../../src/model/time.ts';
import { upstreamCities } from '../../src/scenario/builder/cities.ts';
import { cityPlacementOf } from '../../src/scenario/builder/city-rules.ts';
import { upstreamZones } from '../../src/scenario/builder/distances.ts';
import { applyEdit, type ScenarioEdit, editRefusalOf } from '../../src/scenario/builder/edits.ts';
import { newScenario, presetScenario } from '../../src/scenario/builder/presets.ts';
import { roundTripUs } from '../../src/scenario/document/distances.ts';
import type { ScenarioDoc } from '../../src/scenario/document/document.ts';
import { timersInUseOf } from '../../src/scenario/document/timers.ts';
import { PRESET_IDS, presetLayout } from '../../src/scenario/layouts/presets.ts';
import { sideEffectsOf } from './side-effects.ts';

const three = presetScenario('three-cities', '');

function edited(start: ScenarioDoc, ...edits: readonly ScenarioEdit[]): ScenarioDoc {
  return edits.reduce((scenario, edit) => {
    const next = applyEdit(scenario, edit);
    if (!next.ok) throw new Error(`${JSON.stringify(edit)}: ${JSON.stringify(next.error)}`);
    return next.value;
  }, start);
}

/** Zones are given by their places in the list, so that their ids do not count. */
function placesOf(scenario: ScenarioDoc) {
  const { azs, stores, pd, placement, replicas, clientAz, etcd } = scenario.cluster;
  const place = (zone: string) => azs.findIndex(({ id }) => id === zone);
  return {
    placement,
    replicas,
    etcd,
    priorities: pd.priorities,
    clients: place(clientAz),
    cities: azs.map(({ city }) => city),
    distances: azs.map((a) => azs.map((b) => roundTripUs(scenario, a.id, b.id))),
    stores: stores.map(({ az }) => place(az)),
    pd: [pd.az, ...pd.otherAzs].map(place),
  };
}

const rulesOf = ({ cluster }: ScenarioDoc) =>
  cluster.placement?.rules?.map(({ id, count }) => `${id} ${count}`);

test('the preset of three cities can be built from the empty cluster', () => {
  const built = edited(
    presetScenario('empty', ''),
    { do: 'addZone' },
    { do: 'addCity' },
    { do: 'addZone', city: 'b' },
    { do: 'addCity' },
    { do: 'moveCity', city: 'c', us: 60 * US_PER_MS },
    { do: 'cityReplicas', city: 'a', value: 2 },
    { do: 'cityReplicas', city: 'b', value: 1 },
    { do: 'cityReplicas', city: 'b', value: 2 },
    { do: 'cityReplicas', city: 'c', value: 1 },
    { do: 'leaderCity', city: 'a' },
    ...[2, 3, 4, 5].map((number): ScenarioEdit => ({ do: 'addServer', kind: 'pd', zone: `az-${number}` })),
  );
  expect(placesOf(built)).toEqual(placesOf(presetLayout('three-cities')));
});

test.each(PRESET_IDS)('the preset %s keeps its places, and serves writes on production timers', (id) => {
  const scenario = presetScenario(id, '');
  expect(placesOf(scenario)).toEqual(placesOf(presetLayout(id)));
  expect(cityPlacementOf(scenario)?.leaders).toBe(id.includes('cities') ? 'a' : undefined);
  expect(timersInUseOf(scenario).timers).toBe('real');
  const { service } = engineAt(scenario, 5 * US_PER_S).frame().outcome;
  expect(service.answered).toBeGreaterThan(10);
  expect(service.withoutServiceMs).toBe(0);
});

test('PD’s priorities follow the leaders and the members', () => {
  const moved = edited(three, { do: 'leaderCity', city: 'b' });
  expect(rulesOf(moved)).toEqual(['a-voter 2', 'b-leader 1', 'b-voter 1', 'c-follower 1']);
  expect(moved.cluster.pd.priorities).toEqual([2, 2, 3, 3, 1]);
  const members: readonly ScenarioEdit[] = [
    { do: 'removeServer', kind: 'pd', index: 0 },
    { do: 'addServer', kind: 'pd', zone: 'b1' },
  ];
  expect(edited(moved, ...members).cluster.pd.priorities).toEqual([2, 3, 3, 1, 3]);
  expect(edited(moved, { do: 'leaders', zone: null }).cluster.pd).not.toHaveProperty('priorities');

  const own = { ...three.cluster, pd: { ...three.cluster.pd, priorities: [9, 8, 7, 6, 5] } };
  expect(edited({ ...three, cluster: own }, ...members).cluster.pd.priorities).toEqual([8, 7, 6, 5, 7]);
});

test('a zone takes its replica to another city, and the rules go with the last but one city', () => {
  const two = edited(three, { do: 'toCity', zone: 'c1', city: 'a' });
  expect(rulesOf(two)).toEqual(['a-voter 3', 'b-follower 2']);
  expect(['a2', 'b2'].map((zone) => roundTripUs(two, 'c1', zone) / US_PER_MS)).toEqual([1, 30]);
  const { cluster } = edited(
    two,
    ...['b1', 'b2'].map((zone): ScenarioEdit => ({ do: 'toCity', zone, city: 'a' })),
  );
  expect([cluster.placement, cluster.distances, cluster.pd.priorities]).toEqual([
    undefined,
    undefined,
    undefined,
  ]);
  expect(cluster.replicas).toBe(5);
});

test('a city is removed once the others can hold all replicas', () => {
  const remove = { do: 'removeZone', zone: 'c1' } as const;
  expect(editRefusalOf(three, remove)).toBe('too-few-stores');
  expect(editRefusalOf(three, { do: 'cityReplicas', city: 'c', value: 2 })).toBe('too-few-stores');
  const emptied = edited(three, { do: 'cityReplicas', city: 'c', value: 0 });
  expect(editRefusalOf(emptied, { do: 'leaderCity', city: 'c' })).toBe('no-replica-there');
  const left = edited(emptied, remove);
  expect(rulesOf(left)).toEqual(['a-leader 1', 'a-voter 1', 'b-voter 2']);
  expect(left.cluster.pd.priorities).toEqual([3, 3, 2, 2]);
});

test('after any edits of the places, the steppers still count all replicas @full', async () => {
  const editsOf = (scenario: ScenarioDoc): readonly ScenarioEdit[] => {
    const cities = upstreamCities(scenario).map(({ id }) => id);
    return [
      { do: 'addCity' },
      { do: 'addChangefeed' },
      { do: 'removeServer', kind: 'pd', index: 0 },
      { do: 'removeServer', kind: 'store', index: 0 },
      ...upstreamZones(scenario.cluster).flatMap(({ id: zone }): ScenarioEdit[] => [
        { do: 'removeZone', zone },
        { do: 'clients', zone },
        { do: 'addServer', kind: 'pd', zone },
        ...[...cities, null].map((city): ScenarioEdit => ({ do: 'toCity', zone, city })),
      ]),
      ...cities.flatMap((city): ScenarioEdit[] => [
        { do: 'addZone', city },
        { do: 'leaderCity', city },
        { do: 'moveCity', city, us: 100 * US_PER_MS },
        ...[0, 1].map((value): ScenarioEdit => ({ do: 'cityReplicas', city, value })),
      ]),
    ];
  };
  const starts = [newScenario(''), ...PRESET_IDS.map((id) => presetScenario(id, ''))];
  const draws = fc.array(fc.noBias(fc.nat()), { minLength: 10, maxLength: 10 });
  let counted = 0;
  await fc.assert(
    fc.property(fc.constantFrom(...starts), draws, (start, sequence) => {
      let scenario = start;
      for (const draw of sequence) {
        const edits = editsOf(scenario);
        const edit = must(edits[draw % edits.length], 'an edit');
        if (editRefusalOf(scenario, edit) !== null) continue;
        scenario = edited(scenario, edit);
        if (upstreamCities(scenario).length < 2) continue;
        counted++;
        const total = cityPlacementOf(scenario)?.replicas.reduce((sum, { count }) => sum + count, 0);
        expect(total).toBe(scenario.cluster.replicas);
      }
    }),
    { numRuns: 150 },
  );
  expect(counted).toBeGreaterThan(300);
});

test('rules that the builder did not write stay', () => {
  const placement = { rules: [{ id: 'all', role: 'voter', count: 3 }] } as const;
  const own = { ...three, cluster: { ...three.cluster, placement } };
  expect(edited(own, { do: 'addCity' }).cluster.placement).toEqual(placement);
  expect(editRefusalOf(own, { do: 'leaderCity', city: 'a' })).toBe('rules-decide');
});

test('new zones are named after their city, and a second cluster gets a city of its own', () => {
  const grown = edited(three, { do: 'addZone', city: 'b' }, { do: 'addCity' }, { do: 'addChangefeed' });
  expect(grown.cluster.azs.slice(5).map(({ name, city }) => `${name} ${city}`)).toEqual([
    'B3 b',
    'D1 d',
    'Recovery site e',
  ]);
  expect(
    edited(newScenario(''), { do: 'addCity' })
      .cluster.azs.map(({ city }) => city)
      .join(''),
  ).toBe('aaabc');
});

test('the clients leave a city that is lost, and a standby’s first city is lost by a disaster', () => {
  const lose = { do: 'loseCity', city: 'a', at: 2 * US_PER_S } as const;
  const lost = edited(three, lose);
  expect([lost.cluster.clientAz, sideEffectsOf(lose, three, lost)]).toEqual([
    'b1',
    'That also changed the clients’ zone from A1 to B1.',
  ]);
  const { stores } = engineAt(lost, 3 * US_PER_S).frame();
  expect(stores.map(({ health }) => health)).toEqual(['down', 'down', 'up', 'up', 'up']);
  expect(edited(presetScenario('standby', ''), lose).commands).toEqual([{ at: lose.at, do: 'disaster' }]);
});

test('stores that are given up keep their meaning when another is removed', () => {
  const commands = [{ at: 1, do: 'removeFailedStores', stores: '2,3' }] as const;
  const before = edited({ ...newScenario(''), commands }, { do: 'addZone' });
  expect(edited(before, { do: 'removeServer', kind: 'store', index: 1 }).commands).toEqual([
    { ...commands[0], stores: '2' },
  ]);
});

test('a typed round trip stays when its zone is dragged, whatever it equals, and the others follow', () => {
  const type = (a: string, ms: number) =>
    ({ do: 'distance', between: [a, 'az-5'], us: ms * US_PER_MS }) as const;
  const drag = (ms: number) => ({ do: 'moveZone', zone: 'az-5', us: ms * US_PER_MS }) as const;
  const five = edited(
    presetScenario('empty', ''),
    ...Array.from({ length: 4 }, () => ({ do: 'addZone' }) as const),
  );
  const msTo = (scenario: ScenarioDoc) =>
    [1, 2, 3, 4].map((i) => roundTripUs(scenario, `az-${i}`, 'az-5') / US_PER_MS);
  expect(msTo(edited(five, type('az-1', 41), type('az-2', 41), drag(60)))).toEqual([60, 41, 60, 60]);
  expect(msTo(edited(five, drag(30), type('az-2', 41), drag(41), drag(60)))).toEqual([60, 41, 60, 60]);
  expect(msTo(edited(five, drag(30), type('az-3', 1), drag(1), drag(60)))).toEqual([60, 60, 1, 60]);
});
