// @module-tag long

import { ok } from '../base/result.ts';
import { asRegionId, asStoreId } from '../model/ids.ts';
import type { RegionId, StoreId } from '../model/ids.ts';
import type { TraceEvent } from '../model/trace.ts';
import { english } from '../model/words/index.ts';
import { formatStatement } from '../model/words/statement.ts';
import { describe, expect, it } from 'vitest';
import { parseTimedCommand } from '../scenario/actions/parse-action.ts';
import { parseScenario } from '../scenario/document/parse.ts';
import { engineOf, storyOf, refusalText } from './testing.ts';

const S = 1_000_000;
const SIX_STORES = [1, 1, 2, 2, 3, 3].map((zone) => ({ az: `az-${zone}` }));
const FAST = storyOf('store-lost').config;

function parsed(cluster: object, pd: object = {}, store: object = {}) {
  const config = {
    ...FAST,
    pd: { ...FAST.pd, schedulers: ['joint-state-checker'], ...pd },
    store: { ...FAST.store, ...store },
  };
  const usual = { stores: SIX_STORES, splitKeys: ['c', 'f', 'm', 'q', 't'], ...cluster };
  return parseScenario({ v: 1, id: 'placement', untilUs: 120 * S, cluster: usual, config });
}

/** Starts an idle cluster on fast timers. Script lines are written as for `--do`, without `at=`. */
function started(scenario: ReturnType<typeof parsed>, ...script: string[]) {
  if (!scenario.ok) throw new Error(scenario.error);
  const commands = script.map((line) => {
    const timed = parseTimedCommand(`at=${line}`);
    if (!timed.ok) throw new Error(timed.error);
    return { at: timed.value.at, ...timed.value.action };
  });
  const engine = engineOf({ ...scenario.value, commands }, false);
  const events: TraceEvent[] = [];
  engine.observe({ onRecord: ({ event }) => void events.push(event) });
  const operators = () =>
    events.flatMap((event) =>
      event.kind === 'pd.operator-created' ? [formatStatement(event.says, english)] : [],
    );
  const at = (seconds: number) => {
    engine.advance(seconds * S);
    expect([...engine.refusals, ...engine.violations]).toEqual([]);
    return engine.frame().regions;
  };
  const leadersAt = (seconds: number) =>
    [...new Set(at(seconds).map((row) => row.leader))].sort((a, b) => a - b);
  /** Formats the stores of each Region: `*` marks the leader, and `L` a learner. */
  const layoutAt = (seconds: number) =>
    at(seconds).map(({ id, leader, stores }) => {
      const learners = engine.frame().peers.filter(({ region, learner }) => region === id && learner);
      const mark = (store: StoreId) => {
        if (store === leader) return '*';
        return learners.some((each) => each.store === store) ? 'L' : '';
      };
      return stores
        .toSorted((a, b) => a - b)
        .map((store) => `${store}${mark(store)}`)
        .join(' ');
    });
  const reasons = (region: RegionId) =>
    (engine.inspect(`region:${region}`)?.facts ?? [])
      .filter(({ name }) => name.endsWith('-checker'))
      .map(({ value }) => value);
  return { engine, events, operators, at, leadersAt, layoutAt, reasons };
}

describe('placeLeaders', () => {
  const BALANCED = { schedulers: ['balance-leader'], tolerantSizeRatio: 1 };
  const zonesOf = (stores: readonly StoreId[]) => [...new Set(stores.map((store) => Math.ceil(store / 2)))];
  const refusalOf = ({ engine }: ReturnType<typeof started>, az: string, where: 'in' | 'out' | 'any') =>
    refusalText(engine.impossible({ do: 'placeLeaders', az, where }));

  it('keeps leaders out of a zone, against a transfer and through a restart of PD, until it is lifted', () => {
    const { leadersAt, operators } = started(
      parsed({}, BALANCED),
      ...['2s placeLeaders az=az-3 where=out', '4s kill process=pd-1', '5s restart process=pd-1'],
      ...['9s transferLeader region=1 store=5', '12s placeLeaders az=az-3 where=any'],
      '13s transferLeader region=1 store=5',
    );
    expect(zonesOf(leadersAt(1.9))).toEqual([1, 2, 3]);
    expect(zonesOf(leadersAt(3.5))).toEqual([1, 2]);
    expect(zonesOf(leadersAt(11.9))).toEqual([1, 2]);
    expect(operators().filter((each) => !each.includes('leader'))).toEqual([]);
    expect(zonesOf(leadersAt(18))).toEqual([1, 2, 3]);
  });

  it('moves no leader while replica-schedule-limit is 0', () => {
    const { leadersAt } = started(
      parsed({}, { replicaScheduleLimit: 0 }),
      ...['1s placeLeaders az=az-2 where=in', '4s pdConfig name=replica-schedule-limit value=64'],
    );
    expect(zonesOf(leadersAt(3.9))).toEqual([1, 2, 3]);
    expect(zonesOf(leadersAt(6))).toEqual([2]);
  });

  it('overrules leaderAz, and the last of several requests at one instant wins', () => {
    const { leadersAt, engine } = started(
      parsed({ leaderAz: 'az-1' }),
      ...['1s placeLeaders az=az-3 where=in', '1s placeLeaders az=az-2 where=in'],
      ...['5s placeLeaders az=az-1 where=in', '5s placeLeaders az=az-1 where=out'],
    );
    expect(zonesOf(leadersAt(4.9))).toEqual([2]);
    expect(zonesOf(leadersAt(9))).not.toContain(1);
    expect(engine.frame().outcome.notCarriedOut.filter(({ state }) => state === 'waiting')).toEqual([]);
  });

  it('brings leaders back after the zone was down', () => {
    const { leadersAt } = started(
      parsed({}),
      ...['1s killAz az=az-2', '2s placeLeaders az=az-2 where=in', '4s restartAz az=az-2'],
    );
    expect(zonesOf(leadersAt(3.9))).not.toContain(2);
    expect(zonesOf(leadersAt(10))).toEqual([2]);
  });

  it('is refused as PD refuses it', () => {
    const run = started(parsed({}), '1s placeLeaders az=az-1 where=out', '1s placeLeaders az=az-2 where=out');
    expect(zonesOf(run.leadersAt(4))).toEqual([3]);
    expect(refusalOf(run, 'az-3', 'out')).toMatch(/needs at least one leader or voter/);
    expect(refusalOf(run, 'az-9', 'in')).toMatch(/rule 'leader' .* can not match any store/);
    expect(refusalOf(run, 'az-1', 'out')).toMatch(/already kept out of az-1/);
  });
});

describe('a zone that should lead', () => {
  it('leads from the start, whatever the balance, and again after an outage', () => {
    const scenario = parsed({ leaderAz: 'az-2' }, { schedulers: ['balance-leader'], tolerantSizeRatio: 1 });
    const { leadersAt } = started(scenario, '2s killAz az=az-2', '5.5s restartAz az=az-2');
    expect(leadersAt(1.9)).toEqual([3, 4]);
    expect(leadersAt(5.4).filter((store) => [0, 3, 4].includes(store))).toEqual([]);
    expect(leadersAt(10)).toEqual([3, 4]);
  });

  it('keeps one voter in each zone when a store leaves, and follows max-replicas', () => {
    const run = started(
      parsed({ leaderAz: 'az-3' }),
      '1s deleteStore store=5',
      '4s pdConfig name=max-replicas value=4',
    );
    for (const layout of run.layoutAt(3.9)) expect(layout).toMatch(/^[12] [34] 6\*$/);
    for (const layout of run.layoutAt(7)) expect(layout).toMatch(/^(1 2 [34]|[12] 3 4) 6\*$/);
  });

  it('must have a store', () => {
    expect(parsed({ leaderAz: 'moon' })).toEqual({
      ok: false,
      error: 'cluster.leaderAz: expected one of az-1, az-2, az-3, got "moon"',
    });
    expect(parsed({ leaderAz: 'az-3', stores: SIX_STORES.slice(0, 4) })).toEqual({
      ok: false,
      error: 'cluster.leaderAz: expected a zone with a store that can have leaders, got "az-3"',
    });
  });
});

const voters = (count: number, more: object = {}) => ({
  id: 'default',
  role: 'voter',
  count,
  locationLabels: ['zone'],
  ...more,
});
const inZones = (...values: string[]) => [{ key: 'zone', op: 'in', values }];
const TIFLASH = {
  group: 'tiflash',
  id: 'table',
  role: 'learner',
  count: 2,
  constraints: [{ key: 'engine', op: 'in', values: ['tiflash'] }],
};
const WITH_TIFLASH = [
  ...SIX_STORES,
  ...['az-1', 'az-2'].map((zone) => ({ az: zone, labels: { engine: 'tiflash' } })),
];

/** Builds `count` Regions of one size, all on the same stores. */
function regionsOn(stores: readonly StoreId[], count: number, mib: number) {
  return {
    splitKeys: Array.from({ length: count - 1 }, (_, i) => `k${10 + i}`),
    regions: Array.from({ length: count }, () => ({ voters: stores, leader: stores[1], mib })),
  };
}

describe('a store that leaves', () => {
  it('hands its replicas to the best isolated store, however long that takes', () => {
    const scenario = parsed(regionsOn([1, 3, 5], 5, 30), { storeLimitPerMinute: 60 });
    const run = started(scenario, '1s deleteStore store=1');
    run.at(1.5);
    expect(run.reasons(5)).toContain('Region 5 is waiting for store 2, whose store limit is exhausted');
    expect(run.layoutAt(8)).toEqual(Array(5).fill('2 3* 5'));
    expect(run.operators()).toHaveLength(5);
  });

  it('waits for a disconnected store, but not for one that is down', () => {
    const scenario = parsed(regionsOn([1, 3, 5], 1, 0), { maxStoreDownUs: 6 * S });
    const run = started(scenario, '0.1s kill process=store-2', '3s deleteStore store=1');
    expect(run.layoutAt(5)).toEqual(['1 3* 5']);
    expect(run.reasons(1)[0]).toMatch(/is waiting for store 2, .* Disconnected/);
    expect(run.layoutAt(8)).toEqual(['3* 4 5']);
  });

  it('waits for the first heartbeat of a store that has just joined', () => {
    const scenario = parsed(
      { stores: SIX_STORES.slice(1), ...regionsOn([1, 2, 4], 1, 0) },
      { maxStoreDownUs: 3 * S },
    );
    const run = started(scenario, '3.5s addStore az=az-1', '3.5s deleteStore store=1');
    expect(run.layoutAt(5.5)).toEqual(['2* 4 6']);
    expect(run.operators()).toHaveLength(1);
  });

  it('is not held to its limit of removals', () => {
    const stores = [...SIX_STORES, { az: 'az-1' }, { az: 'az-1' }];
    const scenario = parsed({ stores, ...regionsOn([1, 3, 5], 3, 30) }, { storeLimitPerMinute: 1 });
    expect(started(scenario, '1s deleteStore store=1').layoutAt(4)).toEqual(['2 3* 5', '3* 5 7', '3* 5 8']);
  });

  it('stays rather than give up the isolation level, and the report says so', () => {
    const scenario = parsed({ stores: SIX_STORES.slice(1), placement: { isolationLevel: 'zone' } });
    const run = started(scenario, '1s deleteStore store=1', '3s addStore az=az-4', '6s killAz az=az-4');
    run.at(2.9);
    expect(run.engine.report().warnings.join()).toMatch(
      /store 1 is Offline and has made no progress since .*, with 6 replicas left: no store can take a replica of Region 1/,
    );
    for (const layout of run.layoutAt(5.9)) expect(layout).toMatch(/^[23]\*? [45]\*? 6\*?$/);
    expect(run.engine.report().warnings).toEqual([]);
    run.at(6.1);
    expect(run.engine.frame().azs.map(({ id }) => id)).toEqual(['az-1', 'az-2', 'az-3', 'az-4']);
  });
});

describe('a snapshot', () => {
  const sent = (events: readonly TraceEvent[]) =>
    events.filter(({ kind }) => kind === 'raft.snapshot-sent').length;

  it('is sent once, however long it waits in the queue', () => {
    const run = started(parsed(regionsOn([1, 3, 5], 6, 200)), '1s deleteStore store=1');
    expect(run.layoutAt(15)).toEqual(Array(6).fill('2 3* 5'));
    expect(sent(run.events)).toBe(6);
    expect(run.events.filter(({ kind }) => kind === 'pd.operator-cancelled')).toEqual([]);
  });

  it.each([
    ['its receiver is down', '2s kill process=store-2', '3.5s restart process=store-2'],
    ['its sender crashes', '2s kill process=store-3', '2.2s restart process=store-3'],
    ['the link is cut', '2s fault id=f fault=partition-az az=az-1', '4s heal id=f'],
  ])('is sent again when %s', (_, ...script) => {
    const run = started(parsed(regionsOn([1, 3, 5], 1, 200)), '1s deleteStore store=1', ...script);
    expect(run.layoutAt(10).join().replace('*', '')).toBe('2 3 5');
    expect(sent(run.events)).toBe(2);
  });
});

describe('placement rules', () => {
  it('hold from the start, so that PD has nothing to do', () => {
    const rules = [
      voters(2, { constraints: inZones('az-1') }),
      { id: 'far', role: 'follower', count: 1, constraints: inZones('az-2') },
      { id: 'copy', role: 'learner', count: 1, constraints: inZones('az-3') },
      { ...TIFLASH, startKey: 'd', endKey: 'm' },
    ];
    const pd = { schedulers: ['balance-leader', 'balance-region'], tolerantSizeRatio: 1 };
    const run = started(parsed({ stores: WITH_TIFLASH, splitKeys: ['f', 'q'], placement: { rules } }, pd));
    const layouts = run.layoutAt(3);
    for (const layout of layouts) expect(layout).toMatch(/^(1\* 2|1 2\*) [34] [56]L( 7L 8L)?$/);
    expect(layouts.map((layout) => layout.includes('7L'))).toEqual([false, true, true, false, false]);
    expect(run.operators()).toEqual([]);
  });

  it('split, add, demote and transfer until Regions meet them', () => {
    const rules = [
      voters(3),
      { group: 'x', id: 'a', role: 'leader', count: 1, constraints: inZones('az-1'), startKey: 'm' },
      { group: 'x', id: 'b', role: 'follower', count: 2, constraints: inZones('az-2'), startKey: 'm' },
      { group: 'x', id: 'c', role: 'learner', count: 1, constraints: inZones('az-3'), startKey: 'm' },
    ];
    const placement = { rules, groups: [{ id: 'x', index: 1, override: true }] };
    const run = started(
      parsed({ ...regionsOn([1, 3, 5], 1, 0), placement }, { schedulers: ['merge-checker'] }),
    );
    expect(run.layoutAt(8)).toEqual(['1 3* 5', '1* 3 4 5L']);
    expect(run.reasons(run.at(8)[0]?.id ?? 0)[1]).toMatch(/is under different placement rules/);
  });

  it('replace TiFlash learners only on TiFlash stores, which get nothing else', () => {
    const scenario = parsed({
      stores: WITH_TIFLASH,
      splitKeys: [],
      placement: { rules: [voters(3), TIFLASH] },
    });
    const run = started(
      scenario,
      '1s deleteStore store=8',
      '3s addStore az=az-3 labels=engine=tiflash',
      '3.1s addStore az=az-1 labels=engine=tiflash,host=h1',
      '5s pdConfig name=max-replicas value=7',
    );
    expect(run.layoutAt(2.9)).toEqual(['1* 3 5 7L 8L']);
    expect(run.reasons(1)[0]).toBe('no store can take a replica of Region 1');
    expect(run.layoutAt(4.9)).toEqual(['1* 3 5 7L 9L']);
    expect(run.engine.inspect('store:10')?.facts.map(({ value }) => value)).toContain(
      'engine=tiflash, host=h1',
    );
    expect(run.layoutAt(9)).toEqual(['1* 2 3 4 5 6 7L 9L']);
    expect(refusalText(run.engine.impossible({ do: 'addPeer', region: 1, store: asStoreId(10) }))).toMatch(
      /can hold only learners/,
    );
    expect(refusalText(run.engine.impossible({ do: 'addStore', az: 'az-1', labels: 'zone=x' }))).toMatch(
      /^expected labels/,
    );
  });

  it('move a replica out of the way of a rule that has no other store', () => {
    const stores = SIX_STORES.map((store, i) => (i === 0 ? { ...store, labels: { disk: 'hdd' } } : store));
    const rules = [
      voters(3),
      { id: 'z', role: 'learner', count: 1, constraints: [{ key: 'disk', op: 'exists' }] },
    ];
    expect(
      started(parsed({ stores, ...regionsOn([1, 3, 5], 1, 0), placement: { rules } })).layoutAt(4),
    ).toEqual(['1L 2 3* 5']);
  });

  it('keep replicas on different hosts', () => {
    const stores = ['a', 'a', 'b', 'b', 'c', 'c'].map((host) => ({ az: 'az-1', labels: { host } }));
    const placement = { locationLabels: ['zone', 'host'] };
    const scenario = parsed(
      { stores, ...regionsOn([1, 2, 3], 1, 0), placement },
      { schedulers: ['rule-checker'] },
    );
    expect(started(scenario).layoutAt(3)).toEqual(['2* 3 5']);
  });

  it('leave max-replicas nothing to change without the default rule', () => {
    const run = started(parsed({ placement: { rules: [voters(5, { id: 'five' })] } }));
    expect(run.at(1).map(({ stores }) => stores.length)).toEqual(Array(6).fill(5));
    expect(refusalText(run.engine.impossible({ do: 'pdConfig', name: 'max-replicas', value: '3' }))).toMatch(
      /pd\/default/,
    );
  });

  it.each([
    [{ rules: [TIFLASH] }, 'rules: expected at least one leader or voter'],
    [{ rules: [voters(3, { endKey: 'm' })] }, 'leader or voter for the keys starting at "m"'],
    [{ rules: [voters(2, { role: 'leader' })] }, 'at most one leader, got 2'],
    [{ rules: [voters(3), voters(1)] }, 'rules[1].id: expected a unique ID'],
    [{ rules: [voters(4, { isolationLevel: 'zone' })] }, 'the 4 replicas of rule pd/default, got 3'],
    [{ rules: [voters(3), { ...TIFLASH, role: 'voter' }] }, 'the role learner in tiflash/table'],
    [{ rules: [voters(3, { constraints: [{ key: 'zone', op: 'in' }] })] }, 'expected values'],
    [{ isolationLevel: 'rack' }, 'isolationLevel: expected one of its locationLabels'],
  ])('are refused in one line: %j', (placement, line) => {
    const scenario = parsed({ stores: WITH_TIFLASH, placement });
    expect(scenario.ok ? '' : scenario.error).toContain(line);
  });
});

describe('the limit on removals', () => {
  const TWO_MORE = [{ az: 'az-1' }, { az: 'az-1' }];
  const REPAIRS = { schedulers: ['rule-checker'], maxStoreDownUs: 3 * S, storeLimitPerMinute: 6_000 };
  /** Store 1 has 20 replicas, and three neighbours that could take them all at once. */
  const crowded = (first: object, pd: object = {}, mib = 30) =>
    parsed(
      {
        stores: [{ az: 'az-1', ...first }, ...SIX_STORES.slice(1), ...TWO_MORE],
        ...regionsOn([1, 3, 5], 20, mib),
      },
      { ...REPAIRS, ...pd },
    );
  const begunBy = (seconds: number, run: ReturnType<typeof started>) => {
    run.at(seconds);
    return run.operators().length;
  };

  it('holds for a store that is down, where a replica counts a fifth', () => {
    const run = started(crowded({ limits: { removePeer: 12 } }), '0s kill process=store-1');
    expect([3.5, 8.5].map((seconds) => begunBy(seconds, run))).toEqual([5, 10]);
    expect(run.reasons(asRegionId(20))).toContain(
      'Region 20 is waiting for store 1, whose store limit is exhausted',
    );
  });

  it('holds for the surplus replicas of a store that is down', () => {
    const run = started(
      crowded({ limits: { removePeer: 12 } }),
      '0s kill process=store-1',
      '4s pdConfig name=max-replicas value=2',
    );
    run.at(8.5);
    const fromFirst = run.operators().filter((words) => words.includes('store 1'));
    expect(fromFirst).toHaveLength(10);
    expect(fromFirst.at(-1)).toMatch(/^remove /);
  });

  it('does not count empty Regions', () => {
    const run = started(crowded({ limits: { removePeer: 1 } }, {}, 0), '0s kill process=store-1');
    expect(begunBy(4, run)).toBe(20);
  });

  it('is lifted by store delete, and holds again after cancel-delete', () => {
    const script = ['0s kill process=store-1', '4s deleteStore store=1'];
    const slow = crowded({ limits: { removePeer: 1 } }, { replicaScheduleLimit: 6 });
    const run = started(slow, ...script);
    expect([3.9, 9].map((seconds) => begunBy(seconds, run))).toEqual([5, 20]);
    expect(begunBy(9, started(slow, ...script, '4.15s cancelDeleteStore store=1'))).toBeLessThan(12);
  });

  it('is lifted for a store that is Offline at the start, unless the document gives one', () => {
    expect(begunBy(3, started(crowded({ offline: true, limits: { addPeer: 1 } })))).toBe(20);
    expect(begunBy(3, started(crowded({ offline: true, limits: { removePeer: 1 } })))).toBe(1);
  });

  it('is overwritten by a later limit for all stores, and not by an earlier one', () => {
    const stopped = crowded({}, { replicaScheduleLimit: 0, storeLimitPerMinute: 1 });
    const limit = 'pdConfig name=store-limit value=1';
    const go = '2s pdConfig name=replica-schedule-limit value=64';
    // Each store that can take a replica takes one.
    expect(begunBy(4, started(stopped, `0.5s ${limit}`, '1s deleteStore store=1', go))).toBeGreaterThan(2);
    expect(begunBy(4, started(stopped, '0.5s deleteStore store=1', `1s ${limit}`, go))).toBe(1);
  });
});

describe('stores of unequal size', () => {
  const GIB = 1_024;
  const QUICK = { storeLimitPerMinute: 6_000 };
  const FAST_SNAPSHOTS = { snapshotBytesPerS: 2 ** 40 };
  /** Store 1 holds 24 Regions of 4 GiB with one replica each, and store 2 none. */
  const pair = (first: object, second: object, pd: object = {}) => {
    const stores = [first, second].map((own) => ({ az: 'az-1', ...own }));
    const { splitKeys, regions } = regionsOn([1], 24, 4 * GIB);
    const cluster = {
      stores,
      splitKeys,
      replicas: 1,
      regions: regions.map((each) => ({ ...each, leader: 1 })),
    };
    const scenario = parsed(
      cluster,
      { ...QUICK, schedulers: ['balance-region'], ...pd },
      { ...FAST_SNAPSHOTS, regionSplitBytes: 0 },
    );
    if (!scenario.ok) return scenario;
    const { config } = scenario.value;
    const net = { ...config.net, bandwidthBytesPerS: 2 ** 40 };
    return ok({
      ...scenario.value,
      config: { ...config, net, disk: { ...config.disk, bytesPerS: 2 ** 40 } },
    });
  };
  const heldBy = (store: StoreId, run: ReturnType<typeof started>) =>
    run.at(15).filter(({ stores }) => stores.includes(store)).length;
  const disk = (gib: number, more: object = {}) => ({ disk: { capacityMib: gib * GIB, ...more } });

  it('are balanced by their weights', () => {
    expect(heldBy(2, started(pair({}, {})))).toBe(11);
    const run = started(pair({}, { regionWeight: 3 }));
    expect(heldBy(2, run)).toBe(17);
    expect(run.events.findLast(({ kind }) => kind === 'pd.resting')).toMatchObject({
      reason: ['rest.scores-even', 1, 7 * 4 * GIB, 2, Math.round((17 * 4 * GIB) / 3)],
    });
  });

  it('are balanced by their free space, which v1 ignores while there is much', () => {
    expect(heldBy(2, started(pair(disk(4_000), disk(200))))).toBe(6);
    expect(heldBy(2, started(pair(disk(4_000), disk(200), { regionScoreFormula: 'v1' })))).toBe(11);
  });

  it('get no replicas from balancing when they are low on space, unless they have few', () => {
    const fuller = [disk(1_000, { otherMib: 890 * GIB }), disk(1_000, { otherMib: 810 * GIB })] as const;
    expect(heldBy(2, started(pair(...fuller, { fewReplicas: 0 })))).toBe(0);
    expect(heldBy(2, started(pair(...fuller)))).toBeGreaterThan(0);
  });

  it('take the replicas of a store that leaves until they are low on space, and a larger store takes the rest', () => {
    // 80 GiB of the disk may be used: other files take 20, and each replica 8.
    const scenario = pair({}, disk(100, { otherMib: 20 * GIB, ratio: 2 }), {
      schedulers: [],
      fewReplicas: 0,
    });
    const run = started(scenario, '1s deleteStore store=1', '16s addStore az=az-1 capacityGib=120');
    expect(heldBy(2, run)).toBe(8);
    expect(run.engine.report().warnings.join()).toMatch(
      /16 replicas left: Region \d+ needs store 2, which is low on space/,
    );
    expect(run.at(25).filter(({ stores }) => stores.includes(3))).toHaveLength(13);
  });

  it('are refused with figures that cannot be', () => {
    const errorOf = (scenario: ReturnType<typeof pair>) => (scenario.ok ? '' : scenario.error);
    expect(
      [
        pair({ disk: { capacityMib: 10, otherMib: 11 } }, {}),
        pair({}, { disk: { ratio: 0.5 } }),
        pair({ regionWeight: -1 }, {}),
        pair({ limits: { addPeer: 0 } }, {}),
        pair({}, {}, { lowSpacePermille: 700 }),
      ].map(errorOf),
    ).toEqual([
      'cluster.stores[0].disk.otherMib: expected at most capacityMib, 10, got 11',
      'cluster.stores[1].disk.capacityMib: required, but missing',
      'cluster.stores[0].regionWeight: expected a number from 0 to 1000000, got -1',
      'cluster.stores[0].limits.addPeer: expected a number from 0.001 to 1000000, got 0',
      'config.pd.highSpacePermille: expected less than lowSpacePermille, 700, got 700',
    ]);
  });
});

it('a store receives snapshots no faster than the snapshot rate, and each only once', () => {
  const { splitKeys, regions } = regionsOn([1, 3, 5], 9, 100);
  const led = regions.map((region, i) => ({ ...region, leader: region.voters[i % 3] }));
  const scenario = parsed({ splitKeys, regions: led }, { storeLimitPerMinute: 6_000 });
  const run = started(scenario, '1s deleteStore store=1');
  // Three stores send snapshots, one per second each.
  run.at(6);
  expect(
    run.events.filter((event) => event.kind === 'raft.snapshot-applied' && event.store === 2),
  ).toHaveLength(4);
  expect(run.at(13).filter(({ stores }) => stores.includes(1))).toEqual([]);
  expect(run.events.filter(({ kind }) => kind === 'raft.snapshot-sent')).toHaveLength(9);
});
