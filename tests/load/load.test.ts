// @module-tag long

import { describe, expect, test } from 'vitest';
import { must } from '../../src/base/assert.ts';
import { Rng } from '../../src/base/rng.ts';
import type { Engine } from '../../src/engine/api.ts';
import { changedScenario } from '../../src/engine/outcome/testing.ts';
import { engineOf, refusalText, storyOf, withLighterLoad } from '../../src/engine/testing.ts';
import type { Action } from '../../src/model/command.ts';
import { isReadClient } from '../../src/model/reads.ts';
import { isSyncpointKey } from '../../src/model/record-key.ts';
import { US_PER_MS, US_PER_S } from '../../src/model/time.ts';
import type { TraceRecord } from '../../src/model/trace.ts';
import { parseAction } from '../../src/scenario/actions/parse-action.ts';
import type { ScenarioDoc } from '../../src/scenario/document/document.ts';
import { parseScenario } from '../../src/scenario/document/parse.ts';
import { DOCUMENT_VERSION } from '../../src/scenario/document/upgrades.ts';
import { partOf } from '../matrix.ts';
import { RUN_KINDS } from '../run-kinds.ts';

const S = US_PER_S;
const SEED = Number(process.env['PROPERTY_SEED'] ?? 1);

/** An engine without a script and without an end, and what the tests count in its trace. */
function endless(scenario: ScenarioDoc) {
  const engine = engineOf({ ...scenario, commands: [{ at: 0, do: 'continueRun' }], untilUs: 600 * S });
  const records: TraceRecord[] = [];
  engine.observe({
    onRecord: (record) => {
      if (
        /^(client\.(invoked|acked)|txn\.(began|committed)|sink\.wrote|changefeed\.checkpoint)$/.test(
          record.event.kind,
        )
      )
        records.push(record);
    },
  });
  const act = (action: Action) => expect(engine.act(action)).toEqual({ ok: true, value: null });
  /** Plays on, and returns how many operations the workloads have begun in that time. */
  const begunIn = (us: number) => {
    const from = engine.at;
    const before = issuedOf(engine);
    engine.advance(from + us);
    return issuedOf(engine) - before;
  };
  return { engine, records, act, begunIn };
}

function issuedOf(engine: Engine): number {
  const rows = engine.frame().workloads.filter(({ process }) => !isReadClient(process));
  return rows.reduce((sum, { issued }) => sum + issued, 0);
}

/** The writes that the trace shows as acknowledged to the application. */
function ackedWrites(records: readonly TraceRecord[]) {
  return records.flatMap(({ at, event }) => {
    if (event.kind === 'client.acked' && event.op !== 'get') return { at, keys: [event.key], ts: event.ts };
    const isOwn = event.kind === 'txn.committed' && event.client.startsWith('client-');
    return isOwn && event.keys.length > 0 ? { at, keys: event.keys, ts: event.commitTs } : [];
  });
}

/** Counts the acknowledged changes that the changefeed has neither written nor passed with its checkpoint. */
function waitingChanges(records: readonly TraceRecord[], changefeed: string): number {
  const own = records
    .map(({ event }) => event)
    .filter((e) => 'changefeed' in e && e.changefeed === changefeed);
  const checkpoint = own.findLast((event) => event.kind === 'changefeed.checkpoint')?.checkpoint ?? 0;
  const written = new Set(own.flatMap((e) => (e.kind === 'sink.wrote' ? `${e.key}@${e.ts}` : [])));
  return ackedWrites(records)
    .filter(({ ts }) => ts > checkpoint)
    .flatMap(({ keys, ts }) => keys.filter((key) => !isSyncpointKey(key) && !written.has(`${key}@${ts}`)))
    .length;
}

function documentWith(workload: object): ScenarioDoc {
  const tables = 'rows' in workload ? { tables: [{ name: 'orders' }] } : {};
  const parsed = parseScenario({
    v: DOCUMENT_VERSION,
    id: 'mine',
    cluster: tables,
    config: storyOf('a-store-dies').config,
    workload: [{ id: 'load', threads: 4, ...workload }],
  });
  if (!parsed.ok) throw new Error(parsed.error);
  return parsed.value;
}

describe('the factor on the load', () => {
  test.each([
    { kind: 'mixed', thinkUs: '100ms' },
    { kind: 'ranges', thinkUs: '100ms', ranges: [{ from: 'a', puts: 1, gets: 1 }] },
    { kind: 'counter', thinkUs: '100ms', keys: 1_000 },
    { kind: 'locks', thinkUs: '100ms' },
    { kind: 'ycsb', targetOpsPerS: 40, records: 20, operations: 0 },
    { kind: 'bank', thinkUs: '100ms', accounts: 500, sumPercent: 0 },
    { kind: 'append', thinkUs: '100ms', lists: 500 },
    { kind: 'journal', thinkUs: '100ms', rows: 500 },
  ])('multiplies the rate of a $kind workload, and stops it at once', (workload) => {
    const { engine, act, begunIn } = endless(documentWith(workload));
    engine.advance(S);
    const usual = begunIn(3 * S) / 3;
    expect(usual).toBeGreaterThan(25);
    act({ do: 'setLoad', times: 4 });
    act({ do: 'setLoad', times: 12 });
    const factor = (2 * begunIn(S / 2)) / usual;
    expect(factor).toBeGreaterThan(9);
    expect(factor).toBeLessThan(15);
    act({ do: 'setLoad', times: 0 });
    engine.advance(engine.at + S / 2);
    expect(begunIn(S)).toBe(0);
    act({ do: 'setLoad', times: 1 });
    expect(begunIn(2 * S) / 2 / usual).toBeCloseTo(1, 0);
    expect(engine.violations).toEqual([]);
  });

  test.each(['before', 'after'])('outlives a client that is killed %s the change', (when) => {
    const { engine, act, begunIn } = endless(documentWith({ kind: 'mixed', thinkUs: '20ms', threads: 1 }));
    engine.advance(S);
    const actions: Action[] = [
      { do: 'kill', process: 'client-1' },
      { do: 'setLoad', times: 10 },
    ];
    for (const action of when === 'before' ? actions : actions.toReversed()) act(action);
    act({ do: 'restart', process: 'client-1' });
    engine.advance(1.1 * S);
    expect(begunIn(S) / 500).toBeCloseTo(1, 0.5);
  });

  test('lets a workload end without load, and with added threads', () => {
    for (const times of [0, 3]) {
      const scenario = changedScenario(withLighterLoad(storyOf('txn-bank'), 8), [
        `1s setLoad times=${times}`,
      ]);
      const engine = engineOf({ ...scenario, stopWhenDrained: true, untilUs: 30 * S }, false);
      engine.advance(30 * S);
      expect(engine.frame().downstream).toMatchObject({ drained: true, missing: 0, stale: 0 });
    }
  });

  test('raises the conflicts of a bank whose threads hardly pause', () => {
    const { engine, act } = endless(storyOf('txn-bank'));
    engine.advance(1.5 * S);
    const before = engine.frame();
    act({ do: 'setLoad', times: 3 });
    engine.advance(2 * S);
    const { load, outcome } = engine.frame();
    expect(outcome.service.threads).toBe(3 * before.outcome.service.threads);
    expect(load.abortedShare).toBeGreaterThan(1.5 * before.load.abortedShare);
  });

  test('is refused outside its limits', () => {
    for (const times of [-1, 101, 0.5])
      expect(parseAction(`setLoad times=${times}`)).toMatchObject({
        error: expect.stringMatching(/times.* 0 .*100/) as unknown,
      });
    const engine = engineOf(documentWith({ kind: 'bank', threads: 20, thinkUs: 0 }));
    expect(refusalText(engine.impossible({ do: 'setLoad', times: 51 }))).toBe(
      '× 51 would take 1020 client threads, and a run has at most 1000',
    );
    expect(engine.impossible({ do: 'setLoad', times: 50 })).toBeNull();
  });
});

test.each(partOf(RUN_KINDS))(
  'random loads between kills and cuts keep every check, the rate and the backlog in $name',
  ({ name, scenario, busy }) => {
    const rng = Rng.fromSeed(SEED).fork(name);
    const pick = <T>(all: readonly T[]) => must(all[rng.below(all.length)], 'a choice');
    const planned = engineOf(scenario, false).frame().load.plannedPerS;
    const { engine, records, act, begunIn } = endless(withLighterLoad(scenario, Math.ceil(planned / 30)));
    const electionUs = scenario.config.raft.electionTicks * scenario.config.raft.tickUs;
    engine.advance(Math.ceil(busy.from / S) * S);
    const usual = begunIn(3 * S) / 3;

    const { stores, captures } = engine.frame();
    const upstream = stores.filter(({ cluster }) => cluster === 'upstream');
    const victims = ['client-1', ...[...upstream, ...captures].map(({ process }) => process)];
    for (let round = 0; round < 4; round++) {
      const process = pick(victims);
      const [begin, end] = pick<readonly [Action, Action]>([
        [
          { do: 'kill', process },
          { do: 'restart', process },
        ],
        [
          { do: 'fault', id: 'cut', fault: 'partition-az', with: { az: pick(upstream).az } },
          { do: 'heal', id: 'cut' },
        ],
      ]);
      for (const action of [begin, end]) {
        act({ do: 'setLoad', times: pick([0, 1, 2, 5, 10]) });
        engine.advance(engine.at + rng.below(3) * 100 * US_PER_MS);
        act(action);
        engine.advance(engine.at + rng.below(5) * 100 * US_PER_MS);
      }
    }
    act({ do: 'setLoad', times: 0 });
    engine.advance(engine.at + 3 * electionUs + 5 * S);
    expect(begunIn(S)).toBe(0);

    // A paused changefeed lets a backlog grow, whatever its target is.
    const [changefeed] = engine.frame().changefeeds;
    if (changefeed !== undefined) act({ do: 'pauseChangefeed', changefeed: changefeed.id });
    const [from, times] = [engine.at, pick([3, 5])];
    act({ do: 'setLoad', times });
    const factor = begunIn(2 * S) / 2 / usual;
    // Threads that wait for each other's locks begin fewer transactions.
    expect(factor).toBeGreaterThan(name === 'a bank with deadlocks' ? 1 : 0.6 * times);
    expect(factor).toBeLessThan(1.6 * times);
    const acked = ackedWrites(records).filter(({ at }) => at > from).length;
    expect(Math.abs(engine.frame().load.writesPerS - acked / 2)).toBeLessThanOrEqual(2 + 0.03 * acked);

    // Without load, no change is between its commit and its answer, so the trace gives the exact number.
    act({ do: 'setLoad', times: 0 });
    engine.advance(engine.at + 2 * S);
    if (changefeed !== undefined) {
      const backlog = () =>
        engine.frame().sinkBacklogs.find((row) => row.changefeed === changefeed.id)?.changes;
      expect(backlog()).toBeGreaterThan(10);
      expect(backlog()).toBe(waitingChanges(records, changefeed.id));
      act({ do: 'resumeChangefeed', changefeed: changefeed.id });
      engine.advance(engine.at + 10 * S);
      expect(backlog()).toBe(0);
    }
    expect(engine.violations).toEqual([]);

    // A seek replays from a keyframe, and compares its fingerprint with the first pass.
    const { at, fingerprint } = engine.frame();
    engine.seek(from - 3 * electionUs - 7 * S);
    engine.advance(at);
    expect(engine.frame().fingerprint).toBe(fingerprint);
  },
);

test('the backlog behind a slow sink agrees with the trace while it grows and drains', () => {
  const { engine, records, act } = endless(storyOf('a-store-dies'));
  engine.advance(2 * S);
  act({ do: 'setLoad', times: 30 });
  act({
    do: 'fault',
    id: 'slow',
    fault: 'slow-disk',
    with: { process: 'r-store-101', addUs: 500 * US_PER_MS },
  });
  const trends = [4, 5, 6, 7, 8, 9].map((second) => {
    engine.advance(second * S);
    if (second === 6) act({ do: 'heal', id: 'slow' });
    const { changes, trend } = must(engine.frame().sinkBacklogs[0], 'the backlog');
    // A write takes effect a moment before it is acknowledged.
    expect(Math.abs(changes - waitingChanges(records, 'cf-1'))).toBeLessThanOrEqual(5);
    return trend;
  });
  expect(trends.slice(0, 4)).toEqual(['losing', 'losing', 'losing', 'gaining']);
  expect(engine.violations).toEqual([]);
});
