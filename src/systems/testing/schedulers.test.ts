// @module-tag long

import { describe, expect, it } from 'vitest';
import type { PdSchedulerName } from '../../model/config.ts';
import { isInJointConsensus } from '../../model/region.ts';
import type { PdActor } from '../pd/index.ts';
import type { RemoveOperator, SwitchScheduler } from '../pd/msg.ts';
import { counter, TEST_CONFIG } from './mini-cluster.ts';
import type { MiniCluster, MiniOptions } from './mini-cluster.ts';
import { checkedCluster } from './watched.ts';
import { english } from '../../model/words/index.ts';
import { formatStatement } from '../../model/words/statement.ts';

/** Tests of PD's schedulers on the kernel, with real stores, real replica moves and all checks. */

const REMOVE: RemoveOperator = { kind: 'pd.remove-operator', bytes: 64, region: 1 };

const EIGHT = ['d', 'g', 'j', 'm', 'p', 's', 'v'];

function scheduled(schedulers: readonly PdSchedulerName[], options: MiniOptions = {}): MiniCluster {
  const config = {
    ...TEST_CONFIG,
    ...options.config,
    pd: { ...TEST_CONFIG.pd, ...options.config?.pd, schedulers, storeLimitPerMinute: 6_000 },
    store: { ...TEST_CONFIG.store, regionHeartbeatUs: 200_000, storeHeartbeatUs: 200_000 },
  };
  return checkedCluster({ workloads: [counter(4, 30)], ...options, config });
}

const pd = (c: MiniCluster): PdActor => c.world.process('pd-1').actor as PdActor;
const spread = (counts: readonly number[]): number => Math.max(...counts) - Math.min(...counts);

function leaders(c: MiniCluster, stores: number): number[] {
  return Array.from(
    { length: stores },
    (_, i) =>
      pd(c)
        .state.regions()
        .filter((route) => route.leaderStore === i + 1).length,
  );
}

function peers(c: MiniCluster, stores: number): number[] {
  return Array.from(
    { length: stores },
    (_, i) =>
      pd(c)
        .state.regions()
        .filter((route) => route.region.peers.some((peer) => peer.storeId === i + 1)).length,
  );
}

function created(c: MiniCluster, words: RegExp): number {
  return c.trace.filter(
    ({ event }) => event.kind === 'pd.operator-created' && words.test(formatStatement(event.says, english)),
  ).length;
}

/** Transfers all leaders to store 1. */
function gather(c: MiniCluster): void {
  c.run(1);
  for (const { region } of pd(c).state.regions())
    if (region.id !== 1) c.admin(region.id, { type: 'transfer-leader', toStore: 1 });
}

/** The reasons traced by a scheduler that did nothing, in words. */
function rests(c: MiniCluster, name: string): string[] {
  return c.trace.flatMap(({ event }) =>
    event.kind === 'pd.resting' && event.scheduler === name ? [formatStatement(event.reason, english)] : [],
  );
}

function switchOn(c: MiniCluster, name: PdSchedulerName): void {
  const order: SwitchScheduler = { kind: 'pd.switch-scheduler', bytes: 64, name, on: true };
  c.world.external(() => c.world.inject('pd-1', order));
}

describe('balance-leader', () => {
  it('moves leaders only where two stores differ by more than ten, and says so', () => {
    const keys = Array.from({ length: 13 }, (_, i) => String.fromCharCode(98 + i));
    const c = scheduled(['balance-leader'], { splitKeys: keys });
    gather(c);
    c.run(6);
    expect(leaders(c, 3).reduce((a, b) => a + b)).toBe(14);
    expect(leaders(c, 3)[0]).toBeGreaterThan(8);
    expect(spread(leaders(c, 3))).toBe(10);
    const before = created(c, /^balance leaders/);
    expect(before).toBeGreaterThan(0);
    c.run(3);
    expect(created(c, /^balance leaders/)).toBe(before);
    expect(rests(c, 'balance-leader').at(-1)).toMatch(/PD moves leaders only if the difference exceeds 10$/);
  });

  it('is as strict as tolerant-size-ratio says', () => {
    const config = { ...TEST_CONFIG, pd: { ...TEST_CONFIG.pd, tolerantSizeRatio: 1 } };
    const c = scheduled([], { splitKeys: EIGHT, config });
    gather(c);
    c.run(3);
    expect(leaders(c, 3)).toEqual([8, 0, 0]);
    switchOn(c, 'balance-leader');
    c.run(5);
    expect(spread(leaders(c, 3))).toBe(2);
  });
});

describe('balance-region', () => {
  it('moves replicas until no store has two Regions more than another, through joint consensus', () => {
    const c = scheduled(['balance-region', 'joint-state-checker'], {
      splitKeys: EIGHT,
      stores: 5,
      replicas: 3,
    });
    c.run(15);
    expect(peers(c, 5).reduce((a, b) => a + b)).toBe(24);
    expect(spread(peers(c, 5))).toBe(2);
    expect(
      pd(c)
        .state.regions()
        .some((route) => isInJointConsensus(route.region)),
    ).toBe(false);
    expect(c.count('workload.finished')).toBe(1);
  });
});

describe('replica-checker', () => {
  it('makes the replicas of a store up when it has been away for max-store-down-time, not before', () => {
    const c = scheduled(['replica-checker', 'joint-state-checker'], {
      stores: 4,
      replicas: 3,
      splitKeys: ['m'],
    });
    c.run(2);
    c.world.external(() => c.world.kill('store-3'));
    c.run(4);
    expect(created(c, /is down/)).toBe(0);
    c.run(8);
    expect(created(c, /is down/)).toBe(2);
    for (const { region } of pd(c).state.regions())
      expect(region.peers.map((peer) => peer.storeId).sort((a, b) => a - b)).toEqual([1, 2, 4]);
    expect(c.count('workload.finished')).toBe(1);
  });

  it('removes an extra replica, and a learner that a cancelled operator left', () => {
    const c = scheduled(['replica-checker', 'joint-state-checker'], { stores: 5, replicas: 3 });
    c.run(1);
    c.admin(1, { type: 'change-peer', change: 'add-learner', store: 4, peer: 0 });
    c.run(4);
    expect(peers(c, 5)).toEqual([1, 1, 1, 0, 0]);
    c.admin(1, { type: 'add-peer', store: 5 });
    c.run(8);
    expect(peers(c, 5).reduce((a, b) => a + b)).toBe(3);
  });
});

describe('merge-checker', () => {
  it('merges small Regions when they are old enough', () => {
    const c = scheduled(['merge-checker'], { splitKeys: ['d', 'm', 's'] });
    c.run(10);
    expect(pd(c).state.regions()).toHaveLength(1);
    expect(c.count('workload.finished')).toBe(1);
  });

  it('merges one after the other: only a split makes a Region wait', () => {
    const c = scheduled(['merge-checker'], { splitKeys: ['d', 'm', 's'] });
    const merged = (): number[] =>
      c.trace.flatMap(({ at, event }) => (event.kind === 'pd.operator-finished' ? [at] : []));
    c.run(10);
    const [first = 0, , last = 0] = merged();
    // Merges wait for split-merge-interval once, after PD's start, and not again after each merge.
    expect(first).toBeGreaterThan(TEST_CONFIG.pd.splitMergeIntervalUs);
    expect(last - first).toBeLessThan(TEST_CONFIG.pd.splitMergeIntervalUs);
    expect(merged()).toHaveLength(3);
  });

  it('leaves what was split lately', () => {
    const c = scheduled(['merge-checker'], {
      config: { ...TEST_CONFIG, pd: { ...TEST_CONFIG.pd, splitMergeIntervalUs: 3_000_000 } },
    });
    c.run(4);
    c.admin(1, { type: 'split', splitKeys: [] });
    c.run(1);
    expect(pd(c).state.regions()).toHaveLength(2);
    const [, merge] = pd(c).state.idleAbout(1, c.world.now);
    expect(merge?.[1][0]).toBe('rest.split-lately');
    c.run(5);
    expect(pd(c).state.regions()).toHaveLength(1);
  });
});

describe('operators', () => {
  it('are forgotten when they are removed by hand', () => {
    const c = scheduled([], { stores: 4, replicas: 3 });
    c.run(1);
    c.world.external(() => c.world.kill('store-4'));
    c.admin(1, { type: 'add-peer', store: 4 });
    c.run(0.5);
    expect(pd(c).state.isBusy(1)).toBe(true);
    c.world.external(() => c.world.inject('pd-1', REMOVE));
    expect(pd(c).state.isBusy(1)).toBe(false);
  });
});
