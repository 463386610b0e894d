import { describe, expect, test } from 'vitest';
import { must } from '../../base/assert.ts';
import { MIN_OBSERVATION_US } from '../../model/experiment.ts';
import { US_PER_MS as MS, US_PER_S as S } from '../../model/time.ts';
import type { ScenarioCommand, ScenarioDoc } from '../../scenario/document/document.ts';
import { commandAt, engineCoreAdvancedTo, NO_CHANGEFEED, tinyScenario } from '../causes/testing.ts';
import { storyOf } from '../testing.ts';

const AT = 500 * MS;
const IDLE = tinyScenario(NO_CHANGEFEED);
const LOADED = tinyScenario(NO_CHANGEFEED, {
  workload: [{ kind: 'mixed', id: 'w', threads: 1, keys: 26, readPercent: 0, thinkUs: '100ms' }],
});

/** Opens an experiment on the commands from `AT` on. A command given as a string runs at `AT`. */
function opened(scenario: ScenarioDoc, script: readonly (string | ScenarioCommand)[], horizonUs = 2 * S) {
  const commands = script.map((each) => (typeof each === 'string' ? commandAt(AT, each) : each));
  const engine = engineCoreAdvancedTo({ ...scenario, commands }, AT);
  expect(engine.refusals).toEqual([]);
  const own = commands.flatMap(({ at }, i) => (at >= AT ? i : []));
  return { engine, experiment: engine.experiment({ commands: own, horizonUs }) };
}

function closed(...args: Parameters<typeof opened>) {
  const { engine, experiment } = opened(...args);
  while (!experiment.advance(Infinity, 50));
  return { engine, experiment, state: experiment.view(Infinity) };
}

describe('a command without an effect', () => {
  const HARMLESS = 'kill process=store-3';

  test('is computed only as far as it is asked for, in samples of 100 ms', () => {
    const { experiment } = opened(IDLE, [HARMLESS]);
    expect([1, 2, 3, 4].map(() => experiment.advance(AT + 250 * MS, Infinity))).toEqual([
      false,
      false,
      true,
      true,
    ]);
    expect(experiment.view(Infinity)).toMatchObject({
      reached: AT + 300 * MS,
      closedAt: null,
      effects: null,
    });
    expect([0, AT + 50 * MS].map((now) => experiment.view(now).pair.with.at)).toEqual([AT, AT + 50 * MS]);
  });

  test('closes after the least time, and needs no second pair of runs', () => {
    const { experiment } = opened(IDLE, [HARMLESS]);
    let calls = 1;
    while (!experiment.advance(Infinity, Infinity)) calls++;
    expect(calls).toBe(MIN_OBSERVATION_US / (100 * MS));
    expect(experiment.view(Infinity)).toMatchObject({
      closedAt: AT + MIN_OBSERVATION_US,
      isCutShort: false,
      isPending: false,
      effects: [],
    });
  });

  test('is cut short by an earlier horizon, or by the end of the run', () => {
    expect(closed(LOADED, [HARMLESS], 300 * MS).state).toMatchObject({
      closedAt: AT + 300 * MS,
      isCutShort: true,
      hasEnded: false,
    });
    const { state } = closed({ ...LOADED, untilUs: AT + 250 * MS }, [HARMLESS]);
    expect(state).toMatchObject({ closedAt: AT + 250 * MS, isCutShort: true, hasEnded: true });
  });

  test('is followed beyond its close while the playhead is near, without changing what it has found', () => {
    const { experiment, state } = closed(IDLE, [HARMLESS], 300 * MS);
    const closedAt = AT + 300 * MS;
    expect(experiment.follow(closedAt + S, S, Infinity)).toBe(true);
    expect([1, 2, 3].map(() => experiment.follow(closedAt + 200 * MS, S, Infinity))).toEqual([
      false,
      false,
      true,
    ]);
    const { pair, latest, records } = experiment.view(Infinity);
    expect([pair.with.at, latest.with.at, records]).toEqual([closedAt, closedAt + 200 * MS, state.records]);
  });
});

test('of several commands, the last one counts for the time, and for how things stood before', () => {
  const lastAt = AT + 250 * MS;
  const { state } = closed(IDLE, ['transferLeader region=1 store=3', commandAt(lastAt, 'put key=a value=v')]);
  expect(state.closedAt).toBe(lastAt + MIN_OBSERVATION_US);
  expect(state.before?.leaders).toEqual([
    [1, 3],
    [2, 2],
  ]);
  expect(state.records.filter(({ event }) => event.kind === 'command.applied').map(({ at }) => at)).toEqual([
    AT,
    lastAt,
  ]);
  expect(state.anyway).toEqual([]);
});

test('it stays open to its horizon while an operator cannot finish', () => {
  const { state } = closed(
    IDLE,
    ['stall-lane process=store-1 lane=apply', 'splitRegion region=1 key=g'],
    3_200 * MS,
  );
  expect(state).toMatchObject({ closedAt: AT + 3_200 * MS, isPending: true, isCutShort: true });
});

test('writes that wait are an effect, and the other run has its writes', () => {
  const { state } = closed(LOADED, ['pause process=store-1', 'pause process=store-2'], S);
  expect(state).toMatchObject({ isCutShort: true, effects: [{ figure: 'withoutService', a: 0 }] });
  expect(state.without.writes.filter(({ outcome }) => outcome === 'acked').length).toBeGreaterThan(5);
});

test.each([
  ['kill process=store-3', []],
  ['transferLeader region=1 store=3', ['a']],
  ['mergeRegion region=1', ['a', 'z']],
])('only the writes of the Regions that a command names have twins: %s', (line, keys) => {
  const puts = ['a', 'z'].map((key, i) => commandAt(AT + (i + 1) * 200 * MS, `put key=${key} value=v`));
  const engine = engineCoreAdvancedTo({ ...IDLE, commands: [commandAt(AT, line), ...puts] }, AT);
  const experiment = engine.experiment({ commands: [0], horizonUs: 2 * S });
  while (!experiment.advance(AT + S, Infinity));
  const { twins, retries } = experiment.view(Infinity).pair;
  expect([...twins, ...retries]).toHaveLength(keys.length);
});

test('a test write is followed to its answer, and compared with its twin', () => {
  const write = commandAt(AT + 2 * MS, 'put key=a value=test-of-region-1');
  const engine = engineCoreAdvancedTo(
    { ...IDLE, commands: [commandAt(AT, 'transferLeader region=1 store=3'), write] },
    AT,
  );
  const experiment = engine.experiment({ commands: [0], horizonUs: 500 * MS });
  while (!experiment.advance(Infinity, Infinity));
  const { testWrite, pair, records } = experiment.view(Infinity);
  const answeredAt = must(testWrite?.attempts.at(-1)?.answeredAt, 'answer');
  expect(pair.testWrites).toMatchObject([{ key: 'a', at: answeredAt, withUs: answeredAt - write.at }]);
  expect(records.map(({ event }) => event.kind)).not.toContain('client.answered');
});

test('a delayed Raft message is watched until it arrives, or something makes up for it', () => {
  const engine = engineCoreAdvancedTo({ ...IDLE, commands: [commandAt(AT, 'put key=a value=v')] }, AT);
  const append = () => engine.frame().flights.find(({ label }) => label === 'append');
  while (append() === undefined) engine.step('event');
  const { id, from, to } = must(append(), 'append');
  expect(engine.act({ do: 'delayMessage', message: Math.floor(id), byUs: 20 * MS }).ok).toBe(true);
  const experiment = engine.experiment({ commands: [1], horizonUs: 100 * MS });
  while (!experiment.advance(Infinity, Infinity));
  expect(experiment.view(Infinity).message).toMatchObject({
    label: 'append',
    from,
    to,
    end: { how: 'arrived' },
  });
});

test('a caller that asks until `reached` passes its time gets the result, although confirming a catch-up runs further ahead', () => {
  const scenario = { ...storyOf('a-store-dies'), commands: [commandAt(2 * S, 'kill process=capture-b')] };
  const experiment = engineCoreAdvancedTo(scenario, 2 * S).experiment({ commands: [0], horizonUs: 8 * S });
  const until = 7 * S;
  while (experiment.view(until).closedAt === null && experiment.view(until).reached < until)
    experiment.advance(until, Infinity);
  const { closedAt, caughtUpAt, reached } = experiment.view(until);
  expect(closedAt).toBeLessThan(until);
  expect(reached).toBeGreaterThan(until);
  expect(reached - must(caughtUpAt, 'a catch-up')).toBe(3 * S);
});
