import { expect, test } from 'vitest';
import { must } from '../../base/assert.ts';
import type { StoreId } from '../../model/ids.ts';
import { MiniCluster, TEST_CONFIG } from '../testing/mini-cluster.ts';
import { checkedCluster } from '../testing/watched.ts';
import type { RawGet } from './msg.ts';

test('a leader renews its lease though nobody reads or writes, until it sleeps', () => {
  const c = checkedCluster({});
  c.run(1);
  const left = (): number => c.store(1).detail(1, 1, 0, c.world.now)?.leaseLeftUs ?? 0;
  for (let i = 0; i < 50; i++) {
    c.run(0.05);
    expect(left()).toBeGreaterThan(0);
  }
  const asleep = checkedCluster({
    config: { ...TEST_CONFIG, raft: { ...TEST_CONFIG.raft, hibernate: true } },
  });
  asleep.run(6);
  expect(asleep.store(1).status(asleep.world.now).peers[0]?.note).toBe('hibernated');
});

/** Returns the `stores` that would now serve a read of Region 1 under their lease. The reads go to a copy of the world. */
function readingAlone(c: MiniCluster, stores: readonly StoreId[]): number[] {
  const copy = c.world.clone();
  const alone: number[] = [];
  copy.observe({
    onRecord: ({ event }) => {
      if (event.kind === 'raft.lease-read') alone.push(event.store);
    },
  });
  for (const store of stores) {
    const epoch = c.regionOn(store, 1)?.epoch;
    if (epoch === undefined) continue;
    const get: RawGet = { kind: 'raw.get', bytes: 64, request: 0, call: 0, region: 1, epoch, key: 'a' };
    copy.external(() => copy.inject(`store-${store}`, get, 'client-1'));
  }
  return alone;
}

/** True if the frame shows a lease of Region 1. The lease's timer and the inspector must agree with it. */
function showsLease(c: MiniCluster, store: number): boolean {
  const { now } = c.world;
  const actor = c.store(store);
  const row = actor.status(now).peers.find(({ region }) => region === 1);
  const leftUs = Math.max(0, (row?.leaseUntil ?? 0) - now);
  expect(actor.detail(1, 1, 0, now)?.leaseLeftUs ?? 0).toBe(leftUs);
  for (const timer of actor.timers(now))
    if (timer.what === 'lease' && timer.region === 1) expect(timer.leftUs).toBe(leftUs);
  return leftUs > 0;
}

function stallApply(c: MiniCluster, store: number): void {
  const lane = { process: `store-${store}`, lane: 'apply', tag: 'region:1' };
  c.world.external(() => c.world.beginFault('slow', [{ type: 'lane-stalled', ...lane }]));
}

function mergeSlowly(c: MiniCluster): void {
  stallApply(c, 1);
  c.admin(1, { type: 'merge', target: must(c.regionOn(1, 2), 'Region 2') });
}

interface Case {
  readonly name: string;
  readonly off?: readonly string[];
  readonly act: (c: MiniCluster) => void;
  /** The stores that hold the lease in turn; 0 for none. */
  readonly holders: readonly number[];
}

const CASES: readonly Case[] = [
  { name: 'a merge that its leader is slow to apply', act: mergeSlowly, holders: [1, 0] },
  { name: 'the same without the rule', off: ['R-LEASE-SUSPECT-EARLY'], act: mergeSlowly, holders: [1] },
  {
    name: 'a split that is not applied before the lease runs out',
    act: (c) => {
      stallApply(c, 1);
      c.admin(1, { type: 'split', splitKeys: ['g'] });
    },
    holders: [1, 0],
  },
  {
    name: 'a transfer',
    act: (c) => c.admin(1, { type: 'transfer-leader', toStore: 2 }),
    holders: [1, 0, 2],
  },
  {
    name: 'a new leader that has not applied its term',
    act: (c) => {
      stallApply(c, 2);
      c.admin(1, { type: 'transfer-leader', toStore: 2 });
    },
    holders: [1, 0],
  },
];

/** Compares what is shown with what a read does after every event. Returns the stores that held the lease in turn. */
function holdersWithin(c: MiniCluster, seconds: number): number[] {
  const holders: number[] = [];
  const until = c.world.now + seconds * 1_000_000;
  while (c.world.now < until) {
    const up = ([1, 2, 3] as const).filter((store) => c.world.process(`store-${store}`).health === 'up');
    const shown = up.filter((store) => showsLease(c, store));
    expect(shown, `at ${c.world.now} µs`).toEqual(readingAlone(c, up));
    const [holder = 0] = shown;
    if (holder !== holders.at(-1)) holders.push(holder);
    c.world.step();
  }
  return holders;
}

test.each(CASES)('a lease is shown only while a read would use it: $name', ({ off = [], act, holders }) => {
  const c = new MiniCluster({ splitKeys: ['m'], off });
  c.run(0.5);
  act(c);
  expect(holdersWithin(c, 0.6)).toEqual(holders);
});

test('a lease that no quorum renews is shown until it runs out', () => {
  const c = new MiniCluster();
  c.run(0.5);
  c.world.external(() => [2, 3].forEach((store) => c.world.kill(`store-${store}`)));
  expect(holdersWithin(c, 1)).toEqual([1, 0]);
});

test('a read index does not bring back the lease of a transfer that failed', () => {
  const c = new MiniCluster();
  c.run(0.5);
  c.admin(1, { type: 'transfer-leader', toStore: 2 });
  while (c.count('raft.transfer-started') === 0) c.world.step();
  c.world.external(() => c.world.kill('store-2'));
  c.run(2);
  expect(c.leaderOf(1)).toBe(1);
  expect(holdersWithin(c, 0.1)).toEqual([0]);
});

test('looking at a lease changes no run', () => {
  const [seen, unseen] = [true, false].map((looks) => {
    const c = new MiniCluster();
    c.run(0.5);
    c.admin(1, { type: 'split', splitKeys: ['g'] });
    for (let i = 0; i < 30; i++) {
      c.run(0.05);
      if (looks) showsLease(c, 1);
    }
    return [c.store(1).status(c.world.now), c.trace];
  });
  expect(seen).toEqual(unseen);
});
