// @module-tag long

import { expect, test } from 'vitest';
import { must } from '../../src/base/assert.ts';
import type { EngineCore } from '../../src/engine/core.ts';
import { performClickedAction } from '../../src/engine/free-play.ts';
import { US_PER_S } from '../../src/model/time.ts';
import { actionsOfButtonPress, replayedCommands } from '../../src/scenario/library/lessons/switches.ts';
import { learningStepAt, scenarioOfLesson } from '../../src/scenario/library/path-runs.ts';
import type { PathStepRef } from '../../src/scenario/library/paths.ts';
import { timestampScaleOf } from '../../src/ui/pictures/clocks-scale.ts';
import { accountSpansByCapture } from '../../src/ui/subjects/accounts.ts';
import { engineOf } from './moment.ts';
import { pictureAt } from './pictures.ts';

const engineFor = (place: PathStepRef) => engineOf(must(scenarioOfLesson(place), 'a step'));

function yourTurn(place: PathStepRef) {
  const { on, switches = [] } = must(learningStepAt(place)?.stops.at(-1), 'a stop');
  const engine = engineFor(place);
  engine.advance(must('at' in on ? on.at : null, 'a moment'), Infinity, true);
  return { engine, switches };
}

async function clocksOf(engine: EngineCore) {
  const picture = await pictureAt(engine);
  return must(picture.is === 'clocks' ? picture : null, 'clocks');
}

test('a clock that stands still keeps its place', async () => {
  const engine = engineFor({ design: 'rawkv-cdc', step: 1 });
  const places = new Set<number>();
  for (const seconds of [0.45, 1.5, 2.99, 3.29]) {
    engine.advance(seconds * US_PER_S, Infinity, true);
    const picture = await clocksOf(engine);
    places.add(timestampScaleOf(picture, 0, 1_000, 50)(must(picture.clocks[1], 'store 2').ts));
  }
  expect(places.size).toBe(1);
});

test.each([
  ['Transfer leader, Write', false],
  ['Split, Transfer leader, Write', false],
  ['Disconnect store 2, Merge, Write', false],
  ['Merge, Write, Write, Write, Write', true],
  // The switch first reconnects store 2, which must hear PD to give its leadership back.
  ['Transfer leader, Disconnect store 2, Transfer leader, Disconnect store 2, Write, Merge, Write', true],
])('after %s, the last timestamp has gone back: %s', async (presses, isBack) => {
  const { engine, switches } = yourTurn({ design: 'rawkv-cdc', step: 3 });
  for (const name of presses.split(', ')) {
    const found = switches.find(({ label }) => label === name);
    const pressed = must(found && !('replays' in found) ? found : null, name);
    for (const action of actionsOfButtonPress(pressed, engine.frame(), engine.doc.commands))
      expect(performClickedAction(engine, action, { keeps: 'nothing', continues: 'always' }).ok).toBe(true);
    engine.advance(engine.at + 3 * US_PER_S, Infinity, true);
  }
  const picture = await clocksOf(engine);
  const last = must(picture.versions.at(-1), 'a version');
  expect(engine.doc.commands.at(-1)).toMatchObject({ value: last.value });
  expect(picture.versions.some(({ ts }) => ts > last.ts)).toBe(isBack);
  // Nobody but the reader writes.
  expect(picture.clocks.map(({ tag }) => tag?.ts)).toEqual([last.ts, last.ts, last.ts]);
  const x = timestampScaleOf(picture, 0, 160, 35);
  for (const { ts } of picture.versions.slice(0, -1))
    expect(Math.abs(x(ts) - x(last.ts))).toBeGreaterThanOrEqual(35);
});

test('each capture stands above the accounts that it copies', async () => {
  const engine = engineFor({ design: 'undo', step: 1 });
  engine.advance(2 * US_PER_S, Infinity, true);
  const picture = await pictureAt(engine);
  expect(picture.is === 'accounts' && accountSpansByCapture(engine.frame(), picture.accounts).spans).toEqual([
    { process: 'capture-a', first: 5, count: 5 },
    { process: 'capture-b', first: 0, count: 5 },
  ]);
});

test('the reader’s disaster loses the time since the last written syncpoint, so the latest loses least', () => {
  const { engine, switches } = yourTurn({ design: 'undo', step: 5 });
  const { at, doc } = engine;
  const lost = switches
    .filter((each) => 'replays' in each)
    .map((each) => {
      engine.seek(at);
      engine.rewrite(replayedCommands(each, doc.commands, at));
      engine.advance(at + 3 * US_PER_S, Infinity, true);
      return engine.frame().recovery;
    });
  expect(lost).toMatchObject(
    [3_800 - 2_000, 4_700 - 2_000, 5_300 - 4_000].map((ms) => ({
      rpoMs: expect.closeTo(ms, -1),
      tornTxns: 0,
      rtoMs: expect.any(Number),
    })),
  );
});
