// @module-tag long

import { expect, test } from 'vitest';
import { Rng } from '../../base/rng.ts';
import { type SyntheticRegion, encodedTidbRowKey, type SyntheticCluster } from '../synthetic-cluster.ts';
import { diagnoseCluster } from '../questions/index.ts';
import { configShowText, planForTest } from './testing.ts';

/** Tests plans for random unhealthy and unequal clusters against a second calculation that shares no code with the planner. */

const ZONES = ['a', 'b', 'c'];
const MIB = 512;

interface Store {
  readonly id: number;
  readonly zone: string;
  readonly state: string;
  readonly weight: number;
  readonly capacity: number;
  readonly free: number;
  /** The space that one replica takes on the store's disk, in MiB. */
  readonly each: number;
  readonly held: number;
}

function draw(seed: number): { stores: Store[]; regions: SyntheticRegion[]; removed: number } {
  const rng = Rng.fromSeed(seed);
  const any = <T>(items: readonly [T, ...T[]] | T[]): T => items[rng.below(items.length)] as T;
  const isSick = seed % 4 !== 0;
  let id = 0;
  const ids = ZONES.map(() => Array.from({ length: rng.between(2, 3) }, () => ++id));
  const stateOf = ids.flat().map(() => (isSick && rng.chance(1, 12) ? any(['Down', 'Disconnected']) : 'Up'));
  const sickness = isSick ? any(['down', 'pending', 'joint', 'no majority', 'no leader', 'none']) : 'none';
  const regions = Array.from({ length: rng.between(150, 400) }, (_, i): SyntheticRegion => {
    const voters = ids.map(any);
    const odd = any(voters);
    const is = (kind: string): boolean => kind === sickness && rng.chance(1, 40);
    const down = is('no majority') ? voters.filter((each) => each !== odd) : [odd].filter(() => is('down'));
    const former = ids.find((zone) => zone.includes(odd))?.find((each) => each !== odd) ?? 0;
    const leader = voters.find((each) => stateOf[each - 1] === 'Up' && !down.includes(each)) ?? 0;
    return {
      id: 100 + i,
      start: i === 0 ? '' : encodedTidbRowKey(i),
      mib: MIB,
      voters,
      down,
      leader: is('no leader') ? 0 : leader,
      pending: is('pending') && odd !== leader ? [odd] : [],
      outgoing: is('joint') ? voters.map((each) => (each === odd ? former : each)) : [],
    };
  });
  const stores = ids.flatMap((zone, z) =>
    zone.map((each): Store => {
      const held = regions.filter(({ voters, outgoing }) =>
        [...voters, ...(outgoing ?? [])].includes(each),
      ).length;
      const size = any([128, 256, 512, 1_024]);
      const free = any([60, 100, 200, 1_000]) * 1_024 + 1;
      return {
        id: each,
        zone: ZONES[z] ?? '',
        state: stateOf[each - 1] ?? '',
        weight: any([1, 1, 3]),
        held,
        each: size,
        free,
        capacity: held * size + free + any([0, 50]) * 1_024,
      };
    }),
  );
  return { stores, regions, removed: any(ids.flat()) };
}

const sketchOf = ({ stores, regions }: ReturnType<typeof draw>): SyntheticCluster => ({
  regions,
  stores: stores.map(({ id, zone, state, weight, capacity, free, each, held }) => ({
    id,
    state,
    labels: { zone, host: `h${id}` },
    status: {
      capacity: `${capacity}MiB`,
      available: `${free}MiB`,
      used_size: `${held * each}MiB`,
      region_weight: weight,
    },
  })),
});

/** Whether a Region has a majority without the stores that are `gone`. */
function works(
  { voters, outgoing = [], down = [] }: SyntheticRegion,
  stores: Store[],
  gone: number[],
): boolean {
  const answers = (id: number) => stores[id - 1]?.state === 'Up' && !down.includes(id) && !gone.includes(id);
  return [voters, outgoing].every((set) => set.length === 0 || set.filter(answers).length >= 2);
}

/** How many replicas a store takes until less than a fifth of its disk is free. */
function roomOf({ capacity, free, each, held }: Store): number {
  const isLow = (more: number) =>
    free - more * each < capacity / 5 && (held + more >= 50 || free - more * each <= 8_192);
  let more = 0;
  while (!isLow(more)) more++;
  return more;
}

const SEEDS = Array.from({ length: 120 }, (_, seed) => seed);
const BY_ZONE = configShowText({ 'isolation-level': 'zone' });

test('a restart is unsafe for just the Regions that some store’s absence stops @full', () => {
  const verdicts = SEEDS.map((seed) => {
    const cluster = draw(seed);
    const { stores, regions } = cluster;
    const stopping = regions.filter(
      (region) => region.leader === 0 || stores.some(({ id }) => !works(region, stores, [id])),
    );
    const waiting = regions.filter((region) => !stopping.includes(region) && region.pending?.length === 1);
    const { facts, json } = planForTest(sketchOf(cluster), 'restart', BY_ZONE);
    expect(json.restart?.regions, `seed ${seed}`).toEqual(
      regions.filter((each) => stopping.includes(each) || waiting.includes(each)).map(({ id }) => id),
    );
    const lesser = waiting.length > 0 ? 'risk' : 'fine';
    expect(facts[0]?.state, `seed ${seed}`).toBe(stopping.length > 0 ? 'broken' : lesser);
    return facts[0]?.state;
  });
  expect(new Set(verdicts)).toEqual(new Set(['broken', 'risk', 'fine']));
});

test('a scale-in agrees about what stops and what fits, and is no calmer than the facts @full', () => {
  const verdicts = SEEDS.map((seed) => {
    const cluster = draw(seed);
    const { stores, regions, removed } = cluster;
    const { json, facts, imported } = planForTest(sketchOf(cluster), `remove ${removed}`, BY_ZONE);
    const losses = diagnoseCluster(imported, 0, ['loss']).sections[0]?.facts ?? [];
    const joint = regions.filter(({ outgoing }) => outgoing?.length !== 0).length;
    const zones = ZONES.map((zone, z) => {
      const own = stores.filter((store) => store.zone === zone);
      const ids = own.map(({ id }) => id);
      const stopping = regions.filter((region) => works(region, stores, []) && !works(region, stores, ids));
      expect(json.zones[z]?.before, `seed ${seed}`).toBe(stopping.length);
      const said = losses.find((each) => each.outage?.zone === zone);
      expect(said?.regions ?? [], `seed ${seed}`).toEqual(stopping.map(({ id }) => id));

      // With one replica in each zone, the replicas of a leaving store can only go to other stores of the same zone.
      const leaving = own.filter(({ id, state }) => id === removed || state === 'Down').map(({ id }) => id);
      const moving = regions.filter(({ voters }) => voters.some((id) => leaving.includes(id)));
      const led = moving.filter((region) => region.leader !== 0 && works(region, stores, []));
      const room = own.reduce((total, store) => total + (leaving.includes(store.id) ? 0 : roomOf(store)), 0);
      const expected = moving.length - Math.min(led.length, room);
      const counted = json.stores.reduce(
        (total, { id, after }) => total + (leaving.includes(id) ? (after.replicas ?? NaN) : 0),
        0,
      );
      return { expected, counted, isFull: room < led.length + joint };
    });
    for (const zone of zones) {
      // The outgoing replica of a joint change frees its disk space sooner or later.
      expect(zone.counted, `seed ${seed}`).toBeGreaterThanOrEqual(zone.expected - joint);
      // A replica for which no store has room can block the moves of its Region's other replicas.
      const isHeldUp = zones.some((other) => other !== zone && other.isFull);
      expect(zone.counted, `seed ${seed}`).toBeLessThanOrEqual(isHeldUp ? Infinity : zone.expected + joint);
    }
    const calm = facts.filter(({ state }) => state === 'fine').map(({ says }) => says[0]);
    if (losses.some(({ state, outage }) => state !== 'fine' && outage?.zone !== undefined))
      expect(calm, `seed ${seed}`).not.toContain('plan.zones-safe');
    if (zones.some(({ expected }) => expected > joint)) {
      expect([facts[0]?.state, json.least.ms], `seed ${seed}`).toEqual(['broken', null]);
      expect(calm, `seed ${seed}`).not.toContain('plan.fits');
    }
    return `${facts[0]?.says[0]} ${calm.includes('plan.zones-safe')}`;
  });
  expect([...new Set(verdicts)]).toEqual(
    expect.arrayContaining(['plan.moves true', 'plan.moves false', 'plan.stays false']),
  );
});
