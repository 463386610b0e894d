// @module-tag long

import { describe, expect, it } from 'vitest';
import { must } from '../base/assert.ts';
import type { ScenarioCommand, ScenarioDoc } from '../scenario/document/document.ts';
import type { TraceRecord } from '../model/trace.ts';
import { engineOf, withLoadEndingAt, storyOf } from './testing.ts';

const MS = 1_000;
const S = 1_000 * MS;
/** When the fault of each test case begins; the cluster has settled by then. */
const FAULT = 600 * MS;

/** A story without its script. Its load outlasts the last repair, and the replicas then have time to catch up. */
function briefly(id: string): ScenarioDoc {
  return withLoadEndingAt(storyOf(id, { commands: [], beats: [], untilUs: FAULT + 4 * S }), FAULT + 2.6 * S);
}

/** The healthy scenario: two voters in each of zones 1 and 2, and one in zone 3. Store 1 leads, and store 3 relays to store 4. */
const CALM = briefly('fr-2-2-1');
const { config } = CALM;
const HEARTBEAT = config.raft.tickUs * config.raft.heartbeatTicks;
const ELECTION = config.raft.tickUs * config.raft.electionTicks;
/** A bound for one round of replication: a round trip between zones, both disks, and the long tail of latency. */
const ROUND_TRIP = 2 * config.net.crossAzUs + 5 * MS;
/** Four threads write at random, so this long may pass without a write. */
const CALM_GAP = 60 * MS;

interface Lag {
  readonly at: number;
  readonly us: number;
}

interface Outcome {
  /** For each store, a point whenever it persisted new entries: their age since they entered a leader's log. */
  readonly lags: ReadonlyMap<number, readonly Lag[]>;
  readonly leaders: readonly number[];
  readonly records: readonly TraceRecord[];
}

/** Runs to the end and requires that every check held and that all replicas hold the same log. */
function run(scenario: ScenarioDoc): Outcome {
  const engine = engineOf(scenario, false);
  const records: TraceRecord[] = [];
  engine.observe({ onRecord: (record) => void records.push(record) });
  engine.advance(scenario.untilUs);
  const report = engine.report();
  expect(report.checks.filter((check) => check.violations > 0)).toEqual([]);
  expect(report.workload).toMatchObject({ failed: 0, unknown: 0 });
  const lasts = engine.frame().peers.map((peer) => [peer.last, peer.persisted, peer.applied]);
  expect(new Set(lasts.flat()).size).toBe(1);

  const lags = new Map<number, Lag[]>(scenario.cluster.stores.map((_, i) => [i + 1, []]));
  const entered = new Map<number, number>();
  const leaders: number[] = [];
  for (const { at, event } of records) {
    if (event.kind === 'raft.role-changed' && event.role === 'leader') leaders.push(event.store);
    else if (event.kind === 'raft.appended' && event.store === leaders.at(-1))
      event.terms.forEach((_, i) => entered.set(event.from + i, at));
    else if (event.kind === 'raft.persisted')
      lags.get(event.store)?.push({ at, us: at - (entered.get(event.index) ?? at) });
  }
  return { lags, leaders, records };
}

/** Returns the lengths of the periods between `from` and `until` in which a store persisted nothing. */
function gaps(outcome: Outcome, store: number, from: number, until: number): number[] {
  const moments = (outcome.lags.get(store) ?? []).map(({ at }) => at).filter((at) => at > from && at < until);
  return [from, ...moments].map((at, i) => (moments[i] ?? until) - at);
}

function link(from: number, to: number): ScenarioCommand {
  const ends = { from: `store-${from}`, to: `store-${to}`, ways: 'both' };
  return { at: FAULT, do: 'fault', id: 'f', fault: 'cut-link', with: ends };
}

/** Returns commands that cut every link between these stores and the others. */
function apart(...stores: readonly number[]): readonly ScenarioCommand[] {
  const others = [1, 2, 3, 4, 5].filter((store) => !stores.includes(store));
  return stores.flatMap((from) =>
    others.map((to): ScenarioCommand => ({ ...link(from, to), id: `f${from}${to}` }) as ScenarioCommand),
  );
}

function withSettings(
  scenario: ScenarioDoc,
  replication: Partial<ScenarioDoc['config']['replication']>,
): ScenarioDoc {
  return {
    ...scenario,
    config: { ...scenario.config, replication: { ...scenario.config.replication, ...replication } },
  };
}

/** A scenario with one voter per zone on stores 1 to 3, and a learner beside each on stores 4 to 6. */
const LEARNERS = briefly('fr-three-az-learners');

/** A test case: what goes wrong, which store it affects, and the bounds on how long that store gets no entries. */
interface Row {
  readonly event: string;
  /** The scenario, if not the default with five voters. */
  readonly scenario?: ScenarioDoc;
  readonly commands: readonly ScenarioCommand[];
  readonly store: number;
  readonly silentUs: readonly [least: number, most: number];
}

const MATRIX: readonly Row[] = [
  {
    event: 'the agent dies: the next write shows the gap',
    commands: [{ at: FAULT, do: 'kill', process: 'store-3' }],
    store: 4,
    silentUs: [0, 3 * ROUND_TRIP + 20 * MS],
  },
  {
    event: 'the agent does not hear the leader, and nobody says so: a heartbeat shows the gap',
    commands: [link(1, 3)],
    store: 4,
    silentUs: [HEARTBEAT / 2, HEARTBEAT + 3 * ROUND_TRIP],
  },
  {
    event: 'the agent does not reach its target: a heartbeat shows the gap',
    commands: [link(3, 4)],
    store: 4,
    silentUs: [HEARTBEAT / 2, HEARTBEAT + 3 * ROUND_TRIP],
  },
  {
    event: 'the agent is paused: a heartbeat shows the gap',
    commands: [{ at: FAULT, do: 'pause', process: 'store-3' }],
    store: 4,
    silentUs: [HEARTBEAT / 2, HEARTBEAT + 3 * ROUND_TRIP],
  },
  {
    event: 'the disk of the agent stands still: it passes on all the same',
    commands: [{ at: FAULT, do: 'fault', id: 'f', fault: 'stall-disk', with: { process: 'store-3' } }],
    store: 4,
    silentUs: [0, 3 * ROUND_TRIP + 20 * MS],
  },
  {
    event: 'the disk of the agent stands still, and it passes on only what is on it: a tick shows the gap',
    scenario: withSettings(CALM, { relayAfter: 'fsync' }),
    commands: [{ at: FAULT, do: 'fault', id: 'f', fault: 'stall-disk', with: { process: 'store-3' } }],
    store: 4,
    silentUs: [HEARTBEAT / 2, HEARTBEAT + 3 * ROUND_TRIP],
  },
  {
    event:
      'the agent comes back and lacks what went on without it: both are served directly until it has that',
    commands: [
      { at: FAULT, do: 'kill', process: 'store-3' },
      { at: FAULT + S / 2, do: 'restart', process: 'store-3' },
    ],
    store: 4,
    silentUs: [0, 3 * ROUND_TRIP + 20 * MS],
  },
  {
    event:
      'no voter of the zone answers: its learner is found behind at heartbeats, and then served directly',
    scenario: LEARNERS,
    commands: [{ at: FAULT, do: 'pause', process: 'store-2' }],
    store: 5,
    silentUs: [HEARTBEAT / 2, HEARTBEAT + 3 * ROUND_TRIP],
  },
  {
    event:
      'the leader is cut off together with its agent: the others elect one, and both lose what only they had',
    commands: apart(1, 3),
    store: 4,
    silentUs: [ELECTION / 2, 4 * ELECTION],
  },
  {
    event: 'the leader dies: the next one has agents of its own',
    commands: [{ at: FAULT, do: 'kill', process: 'store-1' }],
    store: 4,
    silentUs: [ELECTION / 2, 4 * ELECTION],
  },
];

/** Returns commands that repair, two seconds after the fault, whatever is still broken. */
function mends(commands: readonly ScenarioCommand[]): readonly ScenarioCommand[] {
  const at = FAULT + 2 * S;
  return commands.flatMap((broken): readonly ScenarioCommand[] => {
    if (broken.do === 'fault') return [{ at, do: 'heal', id: broken.id }];
    if (broken.do === 'pause') return [{ at, do: 'resume', process: broken.process }];
    const back = commands.some((other) => other.do === 'restart');
    return broken.do === 'kill' && !back ? [{ at, do: 'restart', process: broken.process }] : [];
  });
}

describe('when one copy serves a zone and', () => {
  it('nothing goes wrong, all get everything at once', () => {
    const outcome = run(CALM);
    for (const store of [2, 3, 4, 5])
      expect(Math.max(...gaps(outcome, store, FAULT, FAULT + 2 * S))).toBeLessThan(CALM_GAP);
  });

  it.each(MATRIX)('$event', (row) => {
    const outcome = run({ ...(row.scenario ?? CALM), commands: [...row.commands, ...mends(row.commands)] });
    const silent = Math.max(...gaps(outcome, row.store, FAULT, FAULT + 2 * S));
    expect(silent).toBeGreaterThanOrEqual(row.silentUs[0]);
    expect(silent).toBeLessThanOrEqual(row.silentUs[1]);
  });

  it('PD leaves the learners alone that stores of their own hold', () => {
    const all = ['balance-leader', 'balance-region', 'hot-region', 'rule-checker', 'merge-checker'] as const;
    const pd = { ...config.pd, schedulers: all };
    const scenario = storyOf('fr-three-az-learners', { config: { ...config, pd }, untilUs: 4 * S });
    const { records } = run({ ...scenario, workload: [] });
    expect(records.filter(({ event }) => event.kind === 'pd.operator-created')).toEqual([]);
  });

  it.each([
    ['again', 1.5 * S, 2 * S],
    ['direct', 0, 3 * (HEARTBEAT + 3 * ROUND_TRIP)],
  ] as const)(
    'a target that misses something is served %s: how long it is behind',
    (afterMiss, least, most) => {
      const commands = [link(3, 4), ...mends([link(3, 4)])];
      const outcome = run({ ...withSettings(CALM, { afterMiss }), commands });
      const behind = gaps(outcome, 4, FAULT, FAULT + 2 * S).filter((us) => us > CALM_GAP);
      const sum = behind.reduce((total, us) => total + us, 0);
      expect(sum).toBeGreaterThanOrEqual(least);
      expect(sum).toBeLessThanOrEqual(most);
    },
  );
});

describe('without a fault, no target is thought to have missed', () => {
  const modes = ['broadcast', 'ranges', 'forward', 'pull'] as const;
  const rows = [
    ...modes.map(
      (mode) => ({ mode, relayAfter: 'fsync', leaderLeaseUs: config.raft.leaderLeaseUs }) as const,
    ),
    // Without a lease, every read sends a heartbeat.
    { mode: 'broadcast', relayAfter: 'append', leaderLeaseUs: 0 } as const,
  ];

  it.each(rows)(
    '$mode after $relayAfter, with a lease of $leaderLeaseUs µs',
    ({ leaderLeaseUs, ...settings }) => {
      const scenario = withSettings(LEARNERS, settings);
      // Many heartbeats in a short run, and a disk that is slower than a round trip.
      const raft = { ...config.raft, tickUs: 20 * MS, leaderLeaseUs: Math.min(leaderLeaseUs, 180 * MS) };
      const disk = { ...config.disk, fsyncUs: 2 * MS };
      const workload = scenario.workload.map((each) => ({ ...each, readPercent: 50, thinkUs: 5 * MS }));
      const engine = engineOf({ ...scenario, config: { ...scenario.config, raft, disk }, workload }, false);
      engine.advance(S);
      const { relayed, fallbacks } = must(engine.report().replication, 'the traffic');
      expect(relayed).toBeGreaterThan(100);
      expect(fallbacks['missed']).toBeUndefined();
    },
  );
});

describe('a zone whose replicas were away for longer than the log reaches back', () => {
  /** Stores 3 and 4 are away for two seconds; 4 returns half a second after 3. */
  const AWAY: readonly ScenarioCommand[] = [
    { at: FAULT, do: 'kill', process: 'store-3' },
    { at: FAULT, do: 'kill', process: 'store-4' },
    { at: FAULT + 2 * S, do: 'restart', process: 'store-3' },
    { at: FAULT + 2.5 * S, do: 'restart', process: 'store-4' },
  ];

  it.each([
    ['leader', [1, 1]],
    ['agent', [1, 3]],
    ['nearest', [1, 3]],
  ] as const)('gets its snapshots from: %s', (snapshotFrom, senders) => {
    const scenario = withSettings(CALM, { snapshotFrom });
    const raft = { ...config.raft, logGcCountLimit: 60 };
    const { records } = run({ ...scenario, config: { ...scenario.config, raft }, commands: AWAY });
    const sent = records.map(({ event }) => event).filter((event) => event.kind === 'raft.snapshot-sent');
    expect(sent.map(({ store, to }) => [store, to])).toEqual([
      [senders[0], 3],
      [senders[1], 4],
    ]);
  });
});

describe('group commit', () => {
  /** A scenario with three voters, two of them in the leader's zone, so that a majority needs no other zone. */
  const NEAR = withLoadEndingAt({ ...CALM, untilUs: 2 * S }, 1.5 * S);
  const cluster = {
    ...NEAR.cluster,
    stores: [{ az: 'az-1' }, { az: 'az-1' }, { az: 'az-2' }],
    replicas: 3,
  };

  /** For each commit of the leader, the number of zones that had the entry on disk by then. */
  function zonesAtCommit(mode: 'leader' | 'broadcast', groupCommit: boolean): readonly number[] {
    const { records } = run({ ...withSettings(NEAR, { mode, groupCommit }), cluster });
    const disks = [0, 0, 0];
    const counts: number[] = [];
    for (const { at, event } of records) {
      if (event.kind === 'raft.persisted') disks[event.store - 1] = event.index;
      // Skip the first second, in which the stores learn each other's zones.
      if (event.kind !== 'raft.committed' || event.store !== 1 || at < S) continue;
      const zones = new Set(
        cluster.stores.filter((_, i) => (disks[i] ?? 0) >= event.index).map(({ az: zone }) => zone),
      );
      counts.push(zones.size);
    }
    expect(counts.length).toBeGreaterThan(100);
    return counts;
  }

  it.each(['leader', 'broadcast'] as const)('waits for a copy in a second zone: %s', (mode) => {
    expect(Math.min(...zonesAtCommit(mode, true))).toBe(2);
    expect(Math.min(...zonesAtCommit(mode, false))).toBe(1);
  });
});
