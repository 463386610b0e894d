import { expect, test } from 'vitest';
import { US_PER_S as S } from '../../model/time.ts';
import { changedScenario } from '../outcome/testing.ts';
import { engineAt, refusalText, storyOf, withLighterLoad } from '../testing.ts';

function played(story: string, script: readonly string[], seconds: number, set: readonly string[] = []) {
  const scenario = storyOf(story, { commands: [], untilUs: 30 * S, stopWhenDrained: false });
  return engineAt(changedScenario(withLighterLoad(scenario, 20), script, set), seconds * S);
}

test.each([
  ['1s kill process=mysql-1', true],
  ['1s pause process=mysql-1', true],
  ['1s fault id=f fault=cut-link from=capture-a to=mysql-1', true],
  ['1s fault id=f fault=cut-link from=capture-b to=mysql-1', false],
])('after %s, a changefeed can be neither updated nor created: %s', (fault, isRefused) => {
  const engine = played('sql-sink', [fault, '1s pauseChangefeed changefeed=cf-1'], 1.5);
  const update = { do: 'updateChangefeed', changefeed: 'cf-1' } as const;
  const create = { do: 'createChangefeed', changefeed: 'cf-2', sink: 'mysql://root@mysql-1:3306/' } as const;
  for (const action of [{ ...update, workerCount: 64 }, create])
    expect(refusalText(engine.impossible(action)).startsWith('mysql-1 is unreachable')).toBe(isRefused);
  expect(engine.impossible({ ...update, sink: 'blackhole://' })).toBeNull();
});

test.each([
  ['mq-consumer', 'kafka-1'],
  ['storage-sink', 's3'],
])('in %s, watermarks that %s does not answer are a warning until one is', (story, server) => {
  const script = [
    '0.8s drainCapture process=capture-a',
    `2s fault id=f fault=cut-link from=capture-a to=${server}`,
    '8s heal id=f',
  ];
  const engine = played(story, script, 2, ['cluster.changefeeds.0.spans=1']);
  const stateAt = (seconds: number) => {
    engine.advance(seconds * S);
    return engine.frame().changefeeds[0]?.state;
  };
  expect([2, 7.9, 13].map(stateAt)).toEqual(['normal', 'warning', 'normal']);
});

test('commands cannot create more changefeeds than a document may have', () => {
  const script = Array.from(
    { length: 17 },
    (_, i) => `1s createChangefeed changefeed=c${i} sink=blackhole://`,
  );
  expect(played('sql-sink', script, 1.01).refusals).toHaveLength(2);
});
