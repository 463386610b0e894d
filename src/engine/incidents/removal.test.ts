// @module-tag long

import { describe, expect, test } from 'vitest';
import { QueryableTestRun, SECOND_US, storyVariantOf } from '../recovery/testing.ts';

const REMOVE = 'removeChangefeed changefeed=cf-1';
const CREATE = 'createChangefeed changefeed=cf-1';
const OTHER_TOPIC = 'startTs=beginning sink=kafka://kafka-1:9092/other?protocol=canal-json';

function play(
  story: string,
  untilS: number,
  script: readonly string[],
  off: readonly string[] = [],
): QueryableTestRun {
  const commands = script.map((line) => `at=${line}`);
  const scenario = storyVariantOf(story, commands, [], off);
  const run = new QueryableTestRun(
    { ...scenario, untilUs: untilS * SECOND_US, stopWhenDrained: false },
    untilS,
  );
  expect(run.engine.refusals).toEqual([]);
  return run;
}

const states = (run: QueryableTestRun) => run.all('changefeed.state-changed').map(({ state }) => state);
const newestCheckpointAt = (run: QueryableTestRun) => run.all('changefeed.checkpoint').at(-1)?.at ?? 0;

describe('a removed changefeed owes nothing', () => {
  test('the run drains only after it is gone', () => {
    const scenario = storyVariantOf('rawkv-case-3-1-split', null);
    const removal = storyVariantOf('rawkv-case-3-1-split', [`at=1500ms ${REMOVE}`]).commands;
    const commands = [...scenario.commands, ...removal].toSorted((a, b) => a.at - b.at);
    const run = new QueryableTestRun({ ...scenario, commands }, 10);
    expect(run.violated).toEqual([]);
    expect(states(run).at(-1)).toBe('removed');
    expect(run.engine.drained).toBe(true);
  });

  test.each([
    ['first-light', CREATE],
    ['dr-redo', CREATE],
    ['dr-redo', 'createChangefeed changefeed=cf-2'],
    ['dr-syncpoint', CREATE],
    ['sql-sink', `${CREATE} sink=mysql://root@mysql-1:3306/?transaction-atomicity=table`],
  ])('%s: nor does its successor owe the gap (%s)', (story, create) => {
    const run = play(story, 7, [`2s ${REMOVE}`, `3s ${create}`]);
    expect(run.violated).toEqual([]);
    expect(newestCheckpointAt(run)).toBeGreaterThan(6 * SECOND_US);
  });

  test('a removal outlasts the death of the owner', () => {
    const owner = play('owner-switch', 1, []).all('owner.elected')[0]?.process;
    const run = play('owner-switch', 14, [`2s ${REMOVE}`, `2s kill process=${owner}`]);
    expect(states(run)).toEqual(['normal', 'removed']);
    expect(run.violated).toEqual([]);
  });
});

describe('a changefeed that is made again under its name is a new one', () => {
  test.each(['2s', '2.1s', '2.2s'])('at %s it writes to its own topic alone', (at) => {
    const run = play('mq-consumer', 4, [`2s ${REMOVE}`, `${at} ${CREATE} ${OTHER_TOPIC}`]);
    const createdAt = run.all('changefeed.state-changed').at(-1)?.at ?? 0;
    const topics = run.all('queue.appended').flatMap((each) => (each.at > createdAt ? [each.topic] : []));
    expect(states(run)).toEqual(['normal', 'removed', 'normal']);
    expect([...new Set(topics)]).toEqual(['other']);
    expect(run.violated).toEqual([]);
  });

  test('orders of one instant are carried out in their order', () => {
    const script = [REMOVE, CREATE, REMOVE, CREATE, 'pauseChangefeed changefeed=cf-1'];
    const run = play(
      'first-light',
      6,
      script.map((line) => `2s ${line}`),
    );
    expect(states(run)).toEqual(['normal', 'removed', 'normal', 'removed', 'normal', 'stopped']);
    expect(run.violated).toEqual([]);
  });

  test('it does not inherit the checkpoint', () => {
    const run = play('first-light', 6, [`2s ${REMOVE}`, `2.1s ${CREATE}`]);
    expect(run.violated).toEqual([]);
    expect(newestCheckpointAt(run)).toBeGreaterThan(5 * SECOND_US);
  });
});

describe('a removed changefeed leaves no redo log', () => {
  test.each([
    ['running', []],
    ['paused', ['2.5s pauseChangefeed changefeed=cf-1']],
  ])('%s', (_, before) => {
    const run = play('dr-redo', 9, [...before, `3s ${REMOVE}`, '6s disaster', '7s recover way=redo']);
    const pathsOf = (kind: 'storage.put' | 'storage.deleted') =>
      new Set(run.all(kind).map(({ path }) => path));
    expect([...pathsOf('storage.put')].some((path) => path.endsWith('.log'))).toBe(true);
    expect(pathsOf('storage.deleted')).toEqual(pathsOf('storage.put'));
    expect(run.all('recovery.refused').map(({ reason }) => reason[0])).toEqual(['tool.no-redo-log']);
    expect(run.violated).toEqual([]);
  });
});
