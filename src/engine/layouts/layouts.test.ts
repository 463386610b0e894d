// @module-tag long

import { describe, expect, test } from 'vitest';
import { partOf } from '../../../tests/matrix.ts';
import { must } from '../../base/assert.ts';
import { Rng } from '../../base/rng.ts';
import type { FailureRunResult, LayoutWorkload, LayoutRunResult } from '../../model/layouts.ts';
import { LAYOUT_OBSERVED_UNTIL } from '../../model/layouts.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import { roundTripUs } from '../../scenario/document/distances.ts';
import { parseScenario } from '../../scenario/document/parse.ts';
import { possibleFailuresOf, zonesLost } from '../../scenario/layouts/failures.ts';
import { reduceToLayout } from '../../scenario/layouts/layout.ts';
import { presetLayout } from '../../scenario/layouts/presets.ts';
import { failureReplayScenario } from '../../scenario/layouts/runs.ts';
import { decodeLink, encodeLink } from '../../scenario/link/codec.ts';
import { engineOf } from '../testing.ts';
import { simulateLayoutJob } from './play.ts';

function played(layout: ScenarioDoc, run: string, load: LayoutWorkload = 'raw'): LayoutRunResult {
  const answer = simulateLayoutJob({ layout, load, seed: 1, run });
  if (!answer.ok) throw new Error(answer.error);
  expect(answer.value.run.violated).toEqual([]);
  return answer.value.run;
}

const failed = (layout: ScenarioDoc, id: string, load?: LayoutWorkload) =>
  played(layout, id, load) as FailureRunResult;

function layoutWith(cluster: object): ScenarioDoc {
  const parsed = parseScenario({ v: 1, id: 'mine', cluster });
  const layout = parsed.ok ? reduceToLayout(parsed.value) : parsed;
  if (!layout.ok) throw new Error(layout.error);
  return layout.value;
}

/** Draws a random layout: three or five voters and as many PD members, in two or three cities, led from one zone. */
function drawLayout(rng: Rng): ScenarioDoc {
  const cities = ['a', 'b', 'c'].slice(0, rng.between(2, 3));
  const zones = cities.flatMap((city) => ['1', '2'].slice(0, rng.between(1, 2)).map((n) => city + n));
  const anyZone = () => must(zones[rng.below(zones.length)], 'a zone');
  const stores = ['a1', ...Array.from({ length: 2 * rng.between(1, 2) }, anyZone)];
  const apart = new Map(['ab', 'ac', 'bc'].map((pair) => [pair, rng.between(10, 80) * 1_000]));
  const distances = zones.flatMap((a, i) =>
    zones
      .slice(i + 1)
      .flatMap((b) => (a[0] === b[0] ? [] : { between: [a, b], roundTripUs: apart.get(`${a[0]}${b[0]}`) })),
  );
  return layoutWith({
    azs: zones.map((id) => ({ id, name: id })),
    distances,
    stores: stores.map((az) => ({ az })),
    replicas: stores.length,
    leaderAz: 'a1',
    pd: { az: 'a1', otherAzs: stores.slice(1) },
    etcd: null,
    clientAz: anyZone(),
  });
}

describe.each(partOf([1, 2, 3, 4]))('a random layout agrees with arithmetic: seed %i', (seed) => {
  const layout = drawLayout(Rng.fromSeed(seed));
  const voters = layout.cluster.stores.map(({ az }) => az);
  const majority = (voters.length + 1) / 2;

  test('a raw write takes the round trip to its leader, and from there to the nearest majority', () => {
    const toFollowers = voters
      .slice(1)
      .map((az) => roundTripUs(layout, 'a1', az))
      .sort((a, b) => a - b);
    for (const { id } of layout.cluster.azs) {
      const leastMs = (roundTripUs(layout, id, 'a1') + (toFollowers[majority - 2] ?? NaN)) / 1_000;
      expect(played(layout, `rest:${id}`), id).toSatisfy(
        (run: LayoutRunResult) =>
          run.is === 'rest' &&
          run.writeMs !== null &&
          run.writeMs > 0.95 * leastMs &&
          run.writeMs < leastMs + 6,
      );
    }
  });

  test('losing a majority of voters needs a person, and with one left nothing is lost', () => {
    for (const failure of possibleFailuresOf(layout).filter(({ kind }) => kind === 'city')) {
      const left = voters.filter((az) => !zonesLost(failure).includes(az)).length;
      const { remedy, lostWrites, withoutServiceMs, writeMsAfter } = failed(layout, failure.id);
      if (left >= majority) expect([remedy, lostWrites], failure.id).toEqual([null, 0]);
      else expect([remedy === null, withoutServiceMs, writeMsAfter], failure.id).toEqual([false, null, null]);
      if (left === 0) expect(lostWrites, failure.id).toBeGreaterThan(50);
    }
  });

  test('a store that leads costs an election timeout or more', () => {
    const { electionTicks, tickUs, heartbeatTicks } = layout.config.raft;
    // The followers last heard from the leader up to a heartbeat before it failed.
    expect(failed(layout, 'store:a1').withoutServiceMs).toBeGreaterThan(
      ((electionTicks - heartbeatTicks) * tickUs) / 1_000,
    );
  });
});

test('leaders and PD return to the preferred city when one of its zones is lost', () => {
  const run = failed(presetLayout('three-cities'), 'zone:a1', 'txn');
  expect(run).toMatchObject({ remedy: null, leaderZones: ['a2'], pdZone: 'a2' });
  // On this seed a member in city B wins PD's election, and leads until the next check of priorities.
  expect(run.curve[50]).toBeGreaterThan(1.5 * (run.writeMsAfter ?? Infinity));
});

test('Regions without a majority are recovered where PD still has its own', () => {
  const azs = ['a', 'b'].map((id) => ({ id, name: id }));
  const layout = layoutWith({
    azs,
    stores: [{ az: 'a' }, { az: 'a' }, { az: 'b' }],
    pd: { az: 'b' },
    etcd: null,
    clientAz: 'b',
  });
  const { remedy, step, lostWrites, withoutServiceMs } = failed(layout, 'zone:a', 'txn');
  expect([remedy, withoutServiceMs, step?.commands]).toEqual([
    'remove-failed-stores',
    null,
    ['removeFailedStores stores=1,2'],
  ]);
  expect(step?.writesAfterMs).toBeGreaterThan(0);
  expect(lostWrites).not.toBeNull();
});

test.each(['txn', 'raw'] as const)(
  'a standby loses the last writes, and only a redo log can be switched to: %s',
  (load) => {
    const plain = failed(presetLayout('standby'), 'city:a', load);
    expect(plain).toMatchObject({ remedy: 'switch', step: null, withoutServiceMs: null });
    expect(plain.lostWrites).toBeGreaterThan(0);
  },
);

test.each([
  ['three-zones', 'store:a2'],
  ['standby-redo', 'city:a'],
] as const)('the link of a cell replays its figures: %s, %s', async (preset, id) => {
  const layout = presetLayout(preset);
  const run = failed(layout, id, 'txn');
  const failure = must(
    possibleFailuresOf(layout).find((each) => each.id === id),
    id,
  );
  const link = await encodeLink(failureReplayScenario({ layout, load: 'txn', seed: 1 }, failure, run));
  const opened = link.ok ? await decodeLink(link.value) : link;
  const engine = engineOf(must(opened.ok ? opened.value.doc : null, 'the document'));
  engine.advance(LAYOUT_OBSERVED_UNTIL);
  const { withoutServiceMs, stalled } = engine.report().outcome.service;
  expect(stalled ? null : Math.round(withoutServiceMs)).toBe(run.withoutServiceMs);
  engine.advance(engine.doc.untilUs);
  expect([engine.refusals, engine.report().outcome.service.lost]).toEqual([[], run.lostWrites]);
});

test('the loss of the only PD needs a person, although cached timestamps keep raw writes going', () => {
  const layout = layoutWith({ azs: [{ id: 'az-1', name: 'Hall' }], stores: [{ az: 'az-1' }], replicas: 1 });
  expect(failed(layout, 'pd-leader').remedy).toBe('rebuild-pd');
});
