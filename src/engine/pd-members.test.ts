// @module-tag long

import { describe, expect, test } from 'vitest';
import { US_PER_MS, US_PER_S } from '../model/time.ts';
import type { EventOf, TraceKind, TraceRecord } from '../model/trace.ts';
import { DEFAULT_CONFIG } from '../scenario/document/defaults.ts';
import type { ScenarioCommand, ScenarioDoc } from '../scenario/document/document.ts';
import type { Engine } from './index.ts';
import { engineOf, storyOf } from './testing.ts';

const { cluster } = storyOf('pd-failover-and-back');
const APART: Partial<ScenarioDoc> = {};
const INSIDE: Partial<ScenarioDoc> = { cluster: { ...cluster, etcd: null } };

/** Plays a run with a PD of three members, for cases that the stories do not show. */
function run(commands: readonly ScenarioCommand[], untilUs: number, changes = APART): Outcome {
  const engine = engineOf(storyOf('pd-failover-and-back', { commands, untilUs, ...changes }), false);
  const records: TraceRecord[] = [];
  engine.observe({ onRecord: (record) => records.push(record) });
  engine.advance(untilUs);
  return { engine, records };
}

interface Outcome {
  readonly engine: Engine;
  readonly records: readonly TraceRecord[];
}

function eventsOf<K extends TraceKind>({ records }: Outcome, kind: K): EventOf<K>[] {
  return records.flatMap(({ event }) => (event.kind === kind ? [event as EventOf<K>] : []));
}

const at = (ms: number): number => ms * US_PER_MS;

describe.each([
  ['etcd apart', APART],
  ['etcd inside', INSIDE],
] as const)('a PD of three members, %s', (_, changes) => {
  test('has one leader, and another one soon after the leader crashed', () => {
    const outcome = run([{ at: at(2_000), do: 'kill', process: 'pd-1' }], 5 * US_PER_S, changes);
    const elected = eventsOf(outcome, 'pd.elected');
    expect(elected.map((event) => event.pd)[0]).toBe('pd-1');
    expect(elected).toHaveLength(2);
    expect(elected[1]?.pd).not.toBe('pd-1');
    expect(outcome.engine.frame().pd.filter((row) => row.cluster === 'upstream' && row.leader)).toHaveLength(
      1,
    );
    expect(outcome.engine.violations).toEqual([]);
    expect(outcome.engine.report().workload.failed).toBe(0);
  });

  test('carries out orders under a new leader, which learnt the Regions from etcd and from heartbeats', () => {
    const outcome = run(
      [
        { at: at(1_000), do: 'splitRegion', region: 1, key: 'g' },
        { at: at(2_000), do: 'kill', process: 'pd-1' },
        { at: at(4_500), do: 'splitRegion', region: 1, key: 'j' },
        { at: at(5_500), do: 'transferLeader', region: 1, store: 3 },
      ],
      8 * US_PER_S,
      changes,
    );
    expect(eventsOf(outcome, 'command.refused')).toEqual([]);
    expect(eventsOf(outcome, 'pd.operator-finished').map((event) => event.says)).toHaveLength(3);
    const ids = eventsOf(outcome, 'region.split-proposed').map((event) => event.newRegion);
    expect(new Set(ids).size).toBe(2);
    expect(outcome.engine.violations).toEqual([]);
  });

  test('hands leadership over when it is asked to, and back', () => {
    const outcome = run(
      [
        { at: at(2_000), do: 'resignPd' },
        { at: at(5_000), do: 'resignPd' },
      ],
      8 * US_PER_S,
      changes,
    );
    const elected = eventsOf(outcome, 'pd.elected').map((event) => event.pd);
    expect(elected).toHaveLength(3);
    expect(elected[1]).not.toBe(elected[0]);
    expect(elected[2]).not.toBe(elected[1]);
    expect(outcome.engine.violations).toEqual([]);
    expect(outcome.engine.report().workload.failed).toBe(0);
  });
});

describe('a PD whose etcd is apart', () => {
  test('refuses orders while nobody leads, and serves again when etcd is back', () => {
    const outcome = run(
      [
        { at: at(2_000), do: 'kill', process: 'etcd-1' },
        { at: at(4_500), do: 'resignPd' },
        { at: at(5_000), do: 'restart', process: 'etcd-1' },
      ],
      9 * US_PER_S,
    );
    expect(eventsOf(outcome, 'pd.stepped-down').map((event) => event.reason)).toEqual([['pd.lease-expired']]);
    expect(eventsOf(outcome, 'command.refused').map((event) => event.reason)).toEqual([['no.pd-leader']]);
    const granted = outcome.records.filter((record) => record.event.kind === 'tso.granted');
    expect(granted.at(-1)?.at).toBeGreaterThan(8 * US_PER_S);
    expect(outcome.engine.violations).toEqual([]);
  });

  test('moves nothing under a new leader before that one knows who leads', () => {
    const story = storyOf('pd-failover-and-back');
    const splitKeys = ['c', 'f', 'i', 'l', 'o', 'r', 'u', 'x'];
    const pd = { ...story.config.pd, schedulers: ['balance-leader'] as const, tolerantSizeRatio: 1 };
    const late = (to: string): ScenarioCommand => ({
      at: at(1_900),
      do: 'fault',
      id: to,
      fault: 'slow-link',
      with: { from: 'store-3', to, ways: 'one', addUs: 800 * US_PER_MS },
    });
    const engine = engineOf(
      {
        ...story,
        cluster: { ...story.cluster, splitKeys },
        config: { ...story.config, pd },
        commands: [late('pd-2'), late('pd-3'), { at: at(2_000), do: 'kill', process: 'pd-1' }],
        untilUs: 8 * US_PER_S,
      },
      false,
    );
    const moved: string[] = [];
    const rests: string[] = [];
    engine.observe({
      onRecord: ({ event }) => {
        if (event.kind === 'pd.operator-created') moved.push(event.says[0]);
        if (event.kind === 'pd.resting') rests.push(event.reason[0]);
      },
    });
    engine.advance(8 * US_PER_S);
    expect(moved).toEqual([]);
    expect(rests).toEqual(['rest.leaders-even', 'rest.not-prepared', 'rest.leaders-even']);
  });
});

describe('a PD with etcd inside', () => {
  const REAL: Partial<ScenarioDoc> = { ...INSIDE, config: DEFAULT_CONFIG };
  const granted = ({ records }: Outcome): readonly number[] =>
    records
      .filter(({ event }) => event.kind === 'tso.granted' && event.cluster === 'upstream')
      .map((record) => record.at);

  test('grants the first timestamp at once, and with its production clocks soon after all members restarted', () => {
    const restarts = ['pd-1', 'pd-2', 'pd-3'].flatMap((process): ScenarioCommand[] => [
      { at: at(8_000), do: 'kill', process },
      { at: at(9_000), do: 'restart', process },
    ]);
    const outcome = run(restarts, 30 * US_PER_S, REAL);
    const moments = granted(outcome);
    const [saved] = outcome.records.filter(({ event }) => event.kind === 'tso.window-saved');
    expect(saved?.at).toBeLessThan(at(20));
    const back = moments.find((moment) => moment > at(9_000));
    expect(back).toBeLessThan(at(24_000));
    expect(outcome.engine.violations).toEqual([]);
  });

  test('serves soon after its leadership was moved again and again', () => {
    const moves = Array.from({ length: 15 }, (_, i): ScenarioCommand => ({
      at: at(5_000 + 2_000 * i),
      do: 'resignPd',
    }));
    const outcome = run(moves, 50 * US_PER_S, REAL);
    expect(eventsOf(outcome, 'pd.elected').length).toBeGreaterThan(10);
    const last = moves.at(-1)?.at ?? 0;
    expect(granted(outcome).find((moment) => moment > last + at(100))).toBeLessThan(last + at(15_000));
    expect(outcome.engine.violations).toEqual([]);
  });

  test('without a majority refuses orders, grants nothing, and serves again when one is back', () => {
    const outcome = run(
      [
        { at: at(2_000), do: 'kill', process: 'pd-1' },
        { at: at(2_000), do: 'kill', process: 'pd-2' },
        { at: at(4_500), do: 'resignPd' },
        { at: at(5_000), do: 'restart', process: 'pd-2' },
      ],
      9 * US_PER_S,
      INSIDE,
    );
    expect(eventsOf(outcome, 'command.refused').map((event) => event.reason)).toEqual([
      ['no.pd-majority', 1, 3],
    ]);
    const moments = granted(outcome);
    expect(moments.filter((moment) => moment > at(2_100) && moment < at(5_000))).toEqual([]);
    expect(moments.at(-1)).toBeGreaterThan(at(8_000));
    expect(outcome.engine.violations).toEqual([]);
  });

  test('cut off from the other members, its leader steps down and another one serves', () => {
    const outcome = run(
      [2, 3].map((n): ScenarioCommand => ({
        at: at(2_000),
        do: 'fault',
        id: `cut-${n}`,
        fault: 'cut-link',
        with: { from: 'pd-1', to: `pd-${n}` },
      })),
      7 * US_PER_S,
      INSIDE,
    );
    expect(eventsOf(outcome, 'pd.stepped-down').map((event) => event.pd)).toEqual(['pd-1']);
    expect(eventsOf(outcome, 'pd.elected').map((event) => event.pd === 'pd-1')).toEqual([true, false]);
    expect(granted(outcome).at(-1)).toBeGreaterThan(at(6_500));
    expect(outcome.engine.violations).toEqual([]);
  });

  test('with etcd inside: one that was frozen while it led renews nothing, and grants no old timestamp', () => {
    const commands: ScenarioCommand[] = [
      { at: at(1_000), do: 'pause', process: 'pd-1' },
      { at: at(5_555), do: 'resume', process: 'pd-1' },
    ];
    const engine = engineOf(storyOf('nemesis-tikv', { commands, untilUs: 7 * US_PER_S }), false);
    engine.advance(7 * US_PER_S);
    expect(engine.violations.map(({ check }) => check)).toEqual([]);
    expect(engine.frame().pd.find((row) => row.leader && row.cluster === 'upstream')?.process).not.toBe(
      'pd-1',
    );
  });
});

// Sixty failovers of real etcd 3.4.16 with these timers took 10.6 to 14.1 s, 11.7 s in the median, and each needed one term.
test('with the real clocks, PD has a new leader as soon as real etcd gives the lease up', () => {
  const killedAt = 5 * US_PER_S;
  const seconds = Array.from({ length: 31 }, (_, seed) => {
    const outcome = run([{ at: killedAt, do: 'kill', process: 'pd-leader' }], 20 * US_PER_S, {
      seed,
      config: DEFAULT_CONFIG,
      workload: [],
      cluster: { ...cluster, etcd: null, splitKeys: [], captures: [], changefeeds: [], recovery: null },
    });
    const elected = outcome.records.find((each) => each.at > killedAt && each.event.kind === 'pd.elected');
    return ((elected?.at ?? Infinity) - killedAt) / US_PER_S;
  }).toSorted((a, b) => a - b);
  expect(seconds[0]).toBeGreaterThan(10.4);
  expect(seconds[15]).toBeCloseTo(11.7, 0);
  expect(seconds[30]).toBeLessThan(14.5);
});
