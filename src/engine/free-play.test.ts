// @module-tag long

import { describe, expect, test } from 'vitest';
import { must } from '../base/assert.ts';
import type { Action } from '../model/command.ts';
import { US_PER_S } from '../model/time.ts';
import type { ScenarioDoc } from '../scenario/document/document.ts';
import { performClickedAction } from './free-play.ts';
import { createEngine } from './index.ts';
import type { Engine } from './index.ts';
import { changedScenario } from './outcome/testing.ts';
import { withLighterLoad, storyOf } from './testing.ts';

const CONTINUE: Action = { do: 'continueRun' };
const ALONE = { keeps: 'nothing', continues: 'always' } as const;
const DRAINS = changedScenario(
  storyOf('full-hands', { commands: [] }),
  [],
  ['workload[0].endAtUs=1s', 'untilUs=6s'],
);
/** A lighter load, which still has more than 50 writes answered in the two seconds that a continued run lasts at least. */
const LIGHT = withLighterLoad(DRAINS, 3);

function openAt(scenario: ScenarioDoc, at: number, history = true): Engine {
  const built = createEngine(scenario, { history, isOpenEnded: true });
  const engine = must(built.ok ? built.value : null, 'an engine');
  engine.advance(at);
  return engine;
}

const answered = (engine: Engine) => engine.frame().outcome.service.answered;
const scriptOf = ({ doc }: Engine) => doc.commands.map((command) => `${command.at / US_PER_S} ${command.do}`);

describe.each([
  ['stopped when it drained', LIGHT, Infinity],
  ['drained long before its end', { ...LIGHT, stopWhenDrained: false }, Infinity],
  ['was kept from draining by its script', changedScenario(LIGHT, ['5s get key=a']), 4 * US_PER_S],
  ['is under load', LIGHT, US_PER_S / 2],
  ['has no load', storyOf('hlc-split'), Infinity],
])('a run that %s', (_, scenario, clickAt) => {
  test.each([true, false])('goes on under load, with the same past in a replay (history: %s)', (history) => {
    const engine = openAt(scenario, clickAt, history);
    const { at } = engine;
    const before = answered(engine);
    expect(engine.act(CONTINUE).ok).toBe(true);
    engine.advance(8 * US_PER_S);
    expect(answered(engine)).toBeGreaterThan(before + 50);
    expect([engine.state, engine.drained, engine.report().outcome.result]).toEqual(['running', false, 'ok']);

    const replay = openAt({ ...scenario, commands: engine.doc.commands }, at - 1, false);
    expect(replay.fingerprint).toBe(openAt(scenario, at - 1, false).fingerprint);
    replay.advance(engine.at);
    expect(replay.fingerprint).toBe(engine.fingerprint);
  });

  test('ends as before after an undo, and goes on again after a redo', () => {
    const engine = openAt(scenario, clickAt);
    performClickedAction(engine, { do: 'kill', process: 'store-3' }, ALONE);
    engine.advance(7 * US_PER_S);
    const { doc, fingerprint } = engine;
    engine.rewrite(scenario.commands);
    engine.advance(7 * US_PER_S);
    expect([engine.state, engine.fingerprint]).toEqual(['ended', openAt(scenario, Infinity).fingerprint]);
    engine.rewrite(doc.commands);
    engine.advance(7 * US_PER_S);
    expect(engine.fingerprint).toBe(fingerprint);
  });
});

test('no other action continues a run, and a refused click changes nothing', () => {
  const engine = openAt(DRAINS, Infinity);
  expect(engine.act({ do: 'kill', process: 'store-1' })).toEqual({ ok: false, error: ['no.run-left'] });
  expect(performClickedAction(engine, { do: 'restart', process: 'store-1' }, ALONE).ok).toBe(false);
  expect([engine.state, scriptOf(engine)]).toEqual(['ended', []]);
});

test.each([
  ['kill', 'restart'],
  ['pause', 'resume'],
])('a client resumes its load after a %s that hid the continuation from it', (stop, start) => {
  const engine = openAt(
    changedScenario(DRAINS, [
      `2s ${stop} process=client-1`,
      '3s continueRun',
      `4s ${start} process=client-1`,
    ]),
    4 * US_PER_S,
  );
  const before = answered(engine);
  engine.advance(5 * US_PER_S);
  expect(answered(engine)).toBeGreaterThan(before + 50);
});

describe('a click stops the script', () => {
  const scenario = changedScenario(DRAINS, [
    ...[
      '0.2s kill process=store-3',
      '0.2s fault id=f fault=slow-disk process=store-2',
      '1s pause process=store-1',
      '2s resume process=store-1',
    ],
    ...[
      '3s restart process=store-3',
      '3.5s heal id=f',
      '4s kill process=store-3',
      '5s restart process=store-3',
    ],
  ]);
  const PAST = ['0.2 kill', '0.2 fault', '0.5 continueRun'];

  test.each([0.5, 6])('with its repairs, after playing to %s s', (seconds) => {
    const engine = openAt(scenario, seconds * US_PER_S);
    engine.seek(US_PER_S / 2);
    performClickedAction(engine, { do: 'pause', process: 'store-1' }, ALONE);
    expect(scriptOf(engine)).toEqual([...PAST, '0.5 pause']);
  });
});
