// @module-tag long

import { describe, expect, test } from 'vitest';
import { must } from '../../base/assert.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import { differencesBetweenRuns } from '../index.ts';
import { engineAt, withLighterLoad, storyOf } from '../testing.ts';
import { storyWithoutCommands, changedScenario, playToEnd } from './testing.ts';

/** Returns the differences that the UI finds between the runs with and without the action `line`. */
function click(without: ScenarioDoc, line: string) {
  const scenario = changedScenario(without, [line]);
  const index = scenario.commands.findIndex(
    (command, i) => JSON.stringify(command) !== JSON.stringify(without.commands[i]),
  );
  const experiment = engineAt(scenario, must(scenario.commands[index], 'the click').at).experiment({
    commands: [index],
    horizonUs: 8_000_000,
  });
  while (!experiment.advance(Infinity, 5_000)) expect(experiment.view(Infinity).effects).toBeNull();
  return experiment.view(Infinity);
}

describe('a click', () => {
  test('is not blamed for chance during an election @full', () => {
    const salts = [1, 2, 3, 4].map((salt) => click(storyOf('first-light'), `55.9s reroll salt=${salt}`));
    expect(salts.map(({ effects }) => effects)).toEqual([[], [], [], []]);
    expect(salts.some(({ pair }) => pair.with.waitedWrites !== pair.without.waitedWrites)).toBe(true);
  });

  test('costs latency although no write waits', () => {
    const { effects } = click(
      storyOf('first-light'),
      '3s fault id=z fault=slow-link from=client-1 to=store-2 addUs=10ms',
    );
    expect(effects).toEqual([
      { figure: 'latency', subject: null, a: expect.closeTo(3.2, 0), b: expect.closeTo(7.6, -0.5) },
    ]);
  });

  test('shifts the latency of the Region that it names, beside a retry', () => {
    const { effects, pair } = click(storyOf('first-light'), '2.3s transferLeader region=6 store=1');
    expect(effects).toMatchObject([{ figure: 'latency', subject: 'region:6' }]);
    expect(effects?.every(({ a, b }) => b < a)).toBe(true);
    expect(pair.retries).toHaveLength(1);
  });

  test('costs lag before the first checkpoint', () => {
    const { effects } = click(withLighterLoad(storyOf('txn-bank'), 20), '1.2s kill process=capture-a');
    expect(effects?.map(({ figure, a, b }) => [figure, b > a])).toEqual([['lag', true]]);
  });

  test('that pauses PD stops the writes, and does not bring the lag down', () => {
    const { effects } = click(storyOf('dr-redo'), '1.5s pause process=pd-1');
    expect(effects?.[0]?.figure).toBe('withoutService');
    expect(effects?.filter(({ a, b }) => b < a)).toEqual([]);
  });
});

describe('two variants', () => {
  const between = (a: ScenarioDoc, b: ScenarioDoc) => {
    const runOf = (scenario: ScenarioDoc) => ({ ...playToEnd(scenario).report(), scenario });
    const effects = differencesBetweenRuns(runOf(a), runOf(b));
    if (!effects.ok) throw new Error(effects.error);
    return effects.value;
  };

  test('an unfair queue is slower, although it serves a few writes sooner', () => {
    const fair = storyOf('txn-fair-queue');
    const unfair = { ...fair, config: { ...fair.config, txn: { ...fair.config.txn, fairLocking: false } } };
    const { a, b } = must(
      between(fair, unfair).find(({ figure }) => figure === 'latency'),
      'an effect',
    );
    expect(b).toBeGreaterThan(a);
  });

  test('a cut link is worse, although its percentiles are better', () => {
    const calm = storyWithoutCommands('first-light', 4);
    const cut = changedScenario(calm, ['1s fault id=f fault=cut-link from=client-1 to=store-2']);
    // The gap begins with the first write that needs the link, and lasts to the end.
    expect(between(calm, cut)).toEqual([
      { figure: 'withoutService', subject: null, a: 0, b: expect.closeTo(2_954, -1) },
    ]);
    expect(between(cut, calm)).toMatchObject([{ figure: 'withoutService', b: 0 }]);
  });

  test('writes that are all slow are told, although a gap comes in only some pairs', () => {
    const quick = storyOf('ddl-every-kind', { untilUs: 6_000_000 });
    const slow = { ...quick, config: { ...quick.config, disk: { ...quick.config.disk, fsyncUs: 20_200 } } };
    expect(between(quick, slow)).toMatchObject([
      { figure: 'latency', a: expect.closeTo(9, -0.5), b: expect.closeTo(82, -1) },
    ]);
  });

  test('the same scenario, and another seed, make no difference @full', () => {
    const calm = storyWithoutCommands('first-light', 15);
    expect([between(calm, calm), between(calm, { ...calm, seed: 99 })]).toEqual([[], []]);
  });

  test('lost data is always told', () => {
    const undo = storyOf('dr-undo');
    expect(between({ ...undo, commands: [] }, undo)).toContainEqual({
      figure: 'lost',
      subject: null,
      a: 0,
      b: 22,
    });
  });
});
