import { expect, test } from 'vitest';
import { US_PER_S as S } from '../../model/time.ts';
import { commandAt, tinyScenario } from '../causes/testing.ts';
import { engineOf } from '../testing.ts';

function engineAt(seconds: number, ...script: [seconds: number, action: string][]) {
  const commands = script.map(([at, action]) => commandAt(at * S, action));
  const engine = engineOf({ ...tinyScenario(), commands }, false);
  engine.advance(seconds * S);
  return engine;
}

test('a changefeed that is created again gives a checkpoint only to the Regions of its new range', () => {
  const create = (range: string) => `createChangefeed changefeed=cf sink=blackhole:// ${range}`;
  const engine = engineAt(
    16,
    [5, 'removeChangefeed changefeed=cf'],
    [10, create('startKey=n')],
    [11, create('endKey=n')],
  );
  expect(engine.refusals).toHaveLength(1);
  expect(engine.frame().regions.map(({ checkpointTs }) => checkpointTs > 0)).toEqual([false, true]);
});

test('the inspector refuses what the engine would, such as a resignation while there is no owner', () => {
  const engine = engineAt(13, [12, 'kill process=capture-a']);
  const { actions = [] } = engine.inspect('changefeed:cf') ?? {};
  expect(actions.map(({ action }) => action.do)).toContain('resignOwner');
  for (const { action, impossible } of actions)
    expect(impossible === null, action.do).toBe(engine.impossible(action) === null);
});

test('only the traffic between two zones has a price', () => {
  const engine = engineOf(tinyScenario(), true);
  engine.advance(2 * S);
  const { links } = engine.frame();
  const busy = links.filter(({ bytesPerS }) => bytesPerS > 0);
  const priced = busy.map(({ from, to, usdPerMonth }) => [from !== to, usdPerMonth > 0]);
  expect(priced).toContainEqual([true, true]);
  expect(priced.filter(([crosses, costs]) => crosses !== costs)).toEqual([]);
});
