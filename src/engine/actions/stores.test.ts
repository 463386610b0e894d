// @module-tag long

import { describe, expect, it } from 'vitest';
import type { Action } from '../../model/command.ts';
import type { StoreId } from '../../model/ids.ts';
import type { TraceEvent } from '../../model/trace.ts';
import { english } from '../../model/words/index.ts';
import { formatStatement } from '../../model/words/statement.ts';
import type { Engine } from '../api.ts';
import { changedScenario } from '../outcome/testing.ts';
import { engineAt, engineOf, storyOf } from '../testing.ts';

const S = 1_000_000;
const STORY = changedScenario(
  storyOf('ycsb-a', { untilUs: 30 * S }),
  [],
  ['workload.records=100', 'workload.targetOpsPerS=100'],
);

function after(until: number, ...actions: readonly (readonly [number, Action])[]): [Engine, TraceEvent[]] {
  const engine = engineOf(STORY);
  const events: TraceEvent[] = [];
  engine.observe({ onRecord: ({ event }) => void events.push(event) });
  for (const [at, action] of actions) {
    engine.advance(at * S);
    expect(engine.act(action), action.do).toEqual({ ok: true, value: null });
  }
  engine.advance(until * S);
  return [engine, events];
}

const why = (engine: Engine, action: Action): string => {
  const reason = engine.impossible(action);
  return reason === null ? '' : formatStatement(reason, english);
};
const store = (engine: Engine, id: StoreId) => engine.frame().stores.find((row) => row.id === id);
const placed = (engine: Engine, id: StoreId): number =>
  engine.frame().regions.filter((row) => row.cluster === 'upstream' && row.stores.includes(id)).length;
const states = (events: readonly TraceEvent[]): string[] =>
  events.flatMap((event) => (event.kind === 'pd.store-state' ? [`${event.store} ${event.state}`] : []));

describe('a store that leaves', () => {
  it('is refused while too few would be left for the replicas, and says what to do', () => {
    const engine = engineAt(STORY, 2 * S);
    expect(why(engine, { do: 'deleteStore', store: 2 })).toBe(
      'removing store 2 would leave 2 stores for 3 replicas: add a store first',
    );
    expect(why(engine, { do: 'deleteStore', store: 9 })).toMatch(/no store 9/);
    expect(why(engine, { do: 'cancelDeleteStore', store: 2 })).toBe('store 2 is not being removed');
  });

  it('is emptied onto a new one, and then gone for good; the run replays from its link', () => {
    const [engine, events] = after(
      8,
      [1, { do: 'addStore', az: 'az-2' }],
      [2, { do: 'deleteStore', store: 2 }],
    );
    expect(states(events)).toEqual(['2 Offline', '2 Tombstone']);
    expect([placed(engine, 2), placed(engine, 4)]).toEqual([0, 4]);
    expect(store(engine, 2)?.service).toBe('Tombstone');
    expect(engine.violations).toEqual([]);
    expect(why(engine, { do: 'cancelDeleteStore', store: 2 })).toBe('store 2 is already Tombstone');
    expect(why(engine, { do: 'addPeer', region: 1, store: 2 })).toMatch(/removed permanently$/);
    const replayed = engineOf(engine.doc, false);
    replayed.advance(8 * S);
    expect(replayed.fingerprint).toBe(engine.fingerprint);
    // Seek to before the new store joined, and forward again.
    engine.seek(0.5 * S);
    expect(store(engine, 4)).toBeUndefined();
    engine.seek(8 * S);
    expect(engine.fingerprint).toBe(replayed.fingerprint);
  });

  it('stays where that is asked for in time; PD says what keeps it', () => {
    const engine = engineOf(STORY);
    engine.advance(S);
    engine.act({ do: 'addStore', az: 'az-2' });
    engine.advance(1.1 * S);
    engine.act({ do: 'kill', process: 'store-4' });
    engine.advance(4 * S);
    engine.act({ do: 'deleteStore', store: 2 });
    engine.advance(6 * S);
    expect(placed(engine, 2)).toBe(4);
    const reported = engine.inspect('store:2')?.facts.filter(({ group }) => group === 'still present') ?? [];
    expect(reported.map(({ value }) => value)).toContain(
      'Region 1 is waiting for store 4, which offers the best isolation but is Disconnected',
    );
    expect(engine.act({ do: 'cancelDeleteStore', store: 2 }).ok).toBe(true);
    engine.act({ do: 'restart', process: 'store-4' });
    engine.advance(9 * S);
    expect([store(engine, 2)?.service, placed(engine, 2)]).toEqual(['Up', 4]);
  });
});

describe('leaders', () => {
  it('leave a store that is to be kept free of them, and may come back afterwards', () => {
    const [engine] = after(3, [1, { do: 'evictLeader', store: 1 }]);
    expect(store(engine, 1)).toMatchObject({ leaders: 0, evicted: true });
    expect(why(engine, { do: 'evictLeader', store: 1 })).toBe(
      'leaders are already being evicted from store 1',
    );
    expect(engine.act({ do: 'evictLeader', store: 1, state: 'off' }).ok).toBe(true);
    expect(engine.act({ do: 'transferLeader', region: 1, store: 1 }).ok).toBe(true);
    engine.advance(4 * S);
    expect(store(engine, 1)).toMatchObject({ leaders: 1, evicted: false });
  });

  it('stay where PD may transfer none, and it says so', () => {
    const [engine, events] = after(
      4,
      [1, { do: 'pdConfig', name: 'leader-schedule-limit', value: '0' }],
      [2, { do: 'evictLeader', store: 1 }],
    );
    expect(store(engine, 1)?.leaders).toBeGreaterThan(0);
    const rests = events.flatMap((event) =>
      event.kind === 'pd.resting' ? [formatStatement(event.reason, english)] : [],
    );
    expect(rests).toEqual(['leader-schedule-limit (0) has been reached']);
    expect(why(engine, { do: 'pdConfig', name: 'max-store-down-time', value: 'soon' })).toMatch(
      /^max-store-down-time cannot be "soon": expected a value with its unit, from \d/,
    );
  });
});

describe('evict-slow-store', () => {
  const DISK: Action = { do: 'fault', id: 'd', fault: 'stall-disk', with: { process: 'store-1' } };

  it('takes the leaders of a store whose disk hangs, and gives none back before it is quick again', () => {
    const [engine] = after(6, [1, { do: 'pdScheduler', name: 'evict-slow-store', state: 'on' }], [2, DISK]);
    expect(store(engine, 1)).toMatchObject({ leaders: 0, evicted: true, slowScore: 100 });
    const { issued } = engine.report().workload;
    engine.advance(7 * S);
    expect(engine.report().workload.issued).toBeGreaterThan(issued);
    expect(engine.act({ do: 'heal', id: 'd' }).ok).toBe(true);
    engine.advance(9 * S);
    expect(store(engine, 1)?.evicted).toBe(true);
  });

  it('does nothing where two are slow, and says so', () => {
    const other: Action = { do: 'fault', id: 'e', fault: 'stall-disk', with: { process: 'store-2' } };
    const [engine, events] = after(
      6,
      [1, { do: 'pdScheduler', name: 'evict-slow-store', state: 'on' }],
      [2, DISK],
      [2, other],
    );
    expect(engine.frame().stores.filter((row) => row.evicted)).toEqual([]);
    expect(events.flatMap((event) => (event.kind === 'pd.resting' ? [event.reason[0]] : []))).toEqual([
      ...['rest.no-slow-store', 'rest.several-slow-stores'],
    ]);
  });
});

describe('a rolling restart', () => {
  it('takes one store after the other, each without leaders, and no write fails', () => {
    const [engine, events] = after(8, [1, { do: 'rollingRestart' }]);
    const order = events.flatMap((event) =>
      event.kind === 'process.crashed' || (event.kind === 'process.started' && event.incarnation > 1)
        ? [`${event.kind === 'process.crashed' ? 'stop' : 'start'} ${event.process}`]
        : [],
    );
    expect(order).toEqual([1, 2, 3].flatMap((id) => [`stop store-${id}`, `start store-${id}`]));
    expect(engine.frame().stores.filter((row) => row.evicted)).toEqual([]);
    expect(engine.report().workload.failed).toBe(0);
    expect(engine.violations).toEqual([]);
  });
});

describe('a store whose disk is lost', () => {
  it('cannot start again; a new one takes its place', () => {
    const [engine, events] = after(
      10,
      [1, { do: 'loseDisk', store: 3 }],
      [2, { do: 'addStore', az: 'az-3' }],
      [3, { do: 'deleteStore', store: 3 }],
    );
    expect(why(engine, { do: 'restart', process: 'store-3' })).toBe(
      'the disk of store-3 is lost: add a new store, and remove this one',
    );
    expect(states(events)).toEqual(['3 Offline', '3 Tombstone']);
    expect(placed(engine, 4)).toBe(4);
    expect(engine.violations).toEqual([]);
  });

  it('does not take the newcomer with it, whichever store is lost', () => {
    const [engine] = after(2, [1, { do: 'loseDisk', store: 1 }], [1, { do: 'addStore', az: 'az-1' }]);
    expect(engine.act({ do: 'kill', process: 'store-4' }).ok).toBe(true);
    expect(store(engine, 4)?.diskLost).toBe(false);
    expect(engine.act({ do: 'restart', process: 'store-4' }).ok).toBe(true);
  });
});

describe('two of three replicas that are lost for good', () => {
  const LOST: readonly (readonly [number, Action])[] = [
    [1.5, { do: 'loseDisk', store: 2 }],
    [1.5, { do: 'loseDisk', store: 3 }],
  ];
  const leaderless = (engine: Engine): number =>
    engine.frame().regions.filter((row) => row.cluster === 'upstream' && row.leader === 0).length;

  it('leave their Regions without a leader until the stores are given up', () => {
    const [engine, events] = after(5, ...LOST);
    expect(leaderless(engine)).toBe(4);
    expect(why(engine, { do: 'removeFailedStores', stores: '1' })).toBe(
      'PD still receives heartbeats from store 1: it has not failed',
    );
    expect(why(engine, { do: 'removeFailedStores', stores: 'two' })).toMatch(/^there is no store 0/);
    expect(engine.act({ do: 'removeFailedStores', stores: '2,3' }).ok).toBe(true);
    engine.advance(8 * S);
    expect(leaderless(engine)).toBe(0);
    expect(states(events)).toEqual(['2 Tombstone', '3 Tombstone']);
    const said = events.flatMap((event) => (event.kind === 'pd.unsafe-recovery' ? [event.says[0]] : []));
    expect(said).toEqual(['recovery.begun', 'recovery.forced', 'recovery.finished']);
    expect(engine.violations).toEqual([]);
  });
});
