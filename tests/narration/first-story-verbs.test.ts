// @module-tag long

import { expect, test } from 'vitest';
import { must } from '../../src/base/assert.ts';
import { performClickedAction } from '../../src/engine/free-play.ts';
import { createEngine } from '../../src/engine/index.ts';
import type { Engine } from '../../src/engine/index.ts';
import type { Action } from '../../src/model/command.ts';
import { asStoreId, regionIdAfter } from '../../src/model/ids.ts';
import { US_PER_MS as MS, US_PER_S as S } from '../../src/model/time.ts';
import type { ScenarioDoc } from '../../src/scenario/document/document.ts';
import { withTimers } from '../../src/scenario/document/with-timers.ts';
import { aStoreDiesStory } from '../../src/scenario/library/a-store-dies.ts';
import { SCREEN_TOUR_LESSON } from '../../src/scenario/library/lessons/this-screen.ts';
import { narrateRun } from '../../src/ui/narration/testing.ts';

const STORY: ScenarioDoc = { ...aStoreDiesStory, commands: [] };
const { config } = STORY;
const HLC: ScenarioDoc = {
  ...STORY,
  config: { ...config, causalTs: { ...config.causalTs, generation: 'hlc' } },
};
const SPLIT: Action = { do: 'splitRegion', region: 4 };

function engineAt(scenario: ScenarioDoc, at: number): Engine {
  const built = createEngine(scenario, { history: true });
  if (!built.ok) throw new Error(built.error);
  built.value.advance(at);
  return built.value;
}

function press(engine: Engine, action: Action): void {
  expect(
    performClickedAction(engine, action, { keeps: 'nothing', continues: 'if-ended', sendsTestWrite: true })
      .ok,
  ).toBe(true);
}

const lastAt = ({ doc }: Engine) => must(doc.commands.at(-1), 'a command').at;

function acknowledgedPuts(engine: Engine) {
  const filter = { before: engine.at, limit: 1_000, region: null, process: null, text: '' };
  const { records } = engine.trace({ ...filter, kinds: ['client.acked'] });
  return records.flatMap(({ event }) => (event.kind === 'client.acked' && event.op === 'put' ? event : []));
}

test.each([
  ['timestamps from PD', STORY],
  ['HLC', HLC],
  ['production timers', withTimers(STORY, 'real')],
])(
  'with %s, Split, Merge and Move leader make a labelled spike in 8 of 10 tries, across the Regions',
  (_, story) => {
    const engine = engineAt(story, 2 * S);
    const usual = acknowledgedPuts(engine)
      .map(({ latencyUs }) => latencyUs)
      .sort((a, b) => a - b);
    const medianUs = must(usual[usual.length >> 1], 'a write');
    // Each try is replayed three times from the keyframe before it, so the tries follow one closely.
    engine.rewrite([]);
    while (engine.keyframeAt === 0) engine.advance(engine.at + 100 * MS);
    const from = engine.keyframeAt;
    const spikes = { split: 0, merge: 0, move: 0 };
    for (let i = 0; i < 10; i++)
      for (const verb of ['split', 'merge', 'move'] as const) {
        const at = from + (i + 1) * 27_300;
        engine.rewrite([]);
        engine.seek(at);
        const { id: region, leader } = must(engine.frame().regions[i % 6], 'a Region');
        const store = asStoreId(((leader + (i % 2)) % 3) + 1);
        const actions = {
          split: { ...SPLIT, region },
          merge: { do: 'mergeRegion', region, target: region === 6 ? 5 : regionIdAfter(region, 1) },
          move: { do: 'transferLeader', region, store },
        } as const;
        press(engine, actions[verb]);
        engine.advance(lastAt(engine) + (verb === 'merge' ? 100 : 28) * MS);
        const { latencyUs } = must(
          acknowledgedPuts(engine).find(({ key }) => key.includes('-test')),
          'a test write',
        );
        const { plain, experiment } = narrateRun(engine, story, 0);
        const reported = /A test write.* ([\d.]+) ms instead of the normal ([\d.]+)\.$/.exec(plain);
        if (reported === null) continue;
        spikes[verb]++;
        expect(latencyUs).toBeGreaterThan(1.5 * medianUs);
        expect(Math.abs(Number(reported[1]) * MS - latencyUs)).toBeLessThanOrEqual(500);
        expect(Math.abs(Number(reported[2]) * MS - medianUs)).toBeLessThanOrEqual(200);
        // The chart's label.
        expect(experiment?.pair.testWrites).toMatchObject([{ withUs: latencyUs }]);
      }
    expect(spikes.split).toBeGreaterThanOrEqual(8);
    expect(spikes.merge).toBeGreaterThanOrEqual(8);
    expect(spikes.move).toBeGreaterThanOrEqual(8);
  },
);

test('after Explain and a split, a merge of the small Region has a cost, and keeps its write on other timers', () => {
  const engine = engineAt(SCREEN_TOUR_LESSON.run, 10 * S);
  press(engine, { ...SPLIT, region: 7 });
  engine.advance(12 * S);
  press(engine, { do: 'mergeRegion', region: 7 });
  engine.advance(14 * S);
  const { plain, experiment } = narrateRun(engine, SCREEN_TOUR_LESSON.run);
  expect(plain).toMatch(/^You merged Region 7 into 4\. A test write at that time had to retry/);
  expect(experiment?.pair.testWrites).toHaveLength(1);
  expect(withTimers(engine.doc, 'real').commands.at(-1)?.at).toBe(lastAt(engine) + 108 * S);
});

test('a test write goes to the new Region, leaves the split its steps, and is in both runs', () => {
  const engine = engineAt(STORY, 2.5 * S);
  press(engine, SPLIT);
  engine.advance(2.6 * S);
  const { followed, steps, experiment } = narrateRun(engine, STORY, 0);
  expect(followed?.region).toBe(7);
  expect(steps[0]?.words).toBe('proposed');
  expect(experiment?.without.writes.map(({ key }) => key)).toContain(followed?.write.key);
});

test('a second click keeps an unsent test write, and other timers keep its delay', () => {
  const engine = engineAt(STORY, 2 * S);
  press(engine, SPLIT);
  engine.advance(2_001 * MS);
  press(engine, { ...SPLIT, region: 2 });
  const moments = ({ commands }: ScenarioDoc) => commands.map(({ at }) => at / MS);
  expect(moments(engine.doc)).toEqual([2_000, 2_001, 2_002, 2_003]);
  const real = withTimers(engine.doc, 'real');
  expect(moments(real)).toEqual([20_000, 20_002, 20_010, 20_012]);
  expect(withTimers(real, 'watchable').commands).toEqual(engine.doc.commands);
});

test('a read sent during a test write is told its own answer', () => {
  const engine = engineAt(STORY, 2 * S);
  press(engine, SPLIT);
  engine.advance(2.1 * S);
  const { at } = must(narrateRun(engine, STORY, 0).experiment?.pair.testWrites[0], 'a test write');
  engine.seek(at - 1);
  press(engine, { do: 'get', key: 'm-test999' });
  engine.advance(2.1 * S);
  expect(narrateRun(engine, STORY, 0).plain).toMatch(/Result: .*test-of-region-4/);
});

test('quick splits are told by the last one, and their test writes are not blamed on the load', () => {
  const engine = engineAt(STORY, 2.5 * S);
  for (const region of [4, 4, 2, 3] as const) {
    press(engine, { ...SPLIT, region });
    engine.advance(engine.at + 50 * MS);
  }
  expect(narrateRun(engine, STORY, 0).plain).toMatch(/^You split Region 3\. A test write/);
  engine.advance(4.5 * S);
  expect(narrateRun(engine, STORY).experiment?.effects).toEqual([]);
});
