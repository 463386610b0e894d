// @module-tag long

import { expect, test } from 'vitest';
import { must } from '../../src/base/assert.ts';
import type { EngineCore } from '../../src/engine/core.ts';
import { performClickedAction } from '../../src/engine/free-play.ts';
import { changedScenario } from '../../src/engine/outcome/testing.ts';
import { storyOf } from '../../src/engine/testing.ts';
import type { SorterView } from '../../src/model/sorter-view.ts';
import { US_PER_S } from '../../src/model/time.ts';
import type { ScenarioDoc } from '../../src/scenario/document/document.ts';
import { withTimers } from '../../src/scenario/document/with-timers.ts';
import {
  PUBLISHED_DESIGN_IDS,
  publishedDesignOfStory,
  type PublishedDesignId,
} from '../../src/scenario/library/designs.ts';
import { scenarioOfLesson } from '../../src/scenario/library/path-runs.ts';
import { stepHref, stepsOfLearningPath } from '../../src/scenario/library/paths.ts';
import { readAddress, runAddress, writeAddress } from '../../src/scenario/link/address.ts';
import type { CommitHistoriesPicture } from '../../src/ui/subjects/histories.ts';
import { partOf } from '../matrix.ts';
import { engineOf, verbClicks } from './moment.ts';
import { pictureAt, wrongPictures } from './pictures.ts';

const runOf = (design: PublishedDesignId, step: number) => must(scenarioOfLesson({ design, step }), 'a step');

function engineAt(scenario: ScenarioDoc, seconds: number): EngineCore {
  const engine = engineOf(scenario);
  engine.advance(seconds * US_PER_S, Infinity, true);
  return engine;
}

async function historiesAt(engine: EngineCore): Promise<CommitHistoriesPicture> {
  const picture = await pictureAt(engine);
  return must(picture.is === 'histories' ? picture : null, 'two histories');
}

test.each(PUBLISHED_DESIGN_IDS)(
  'each step of %s has an address, a run that fits a link, and a story on its card',
  async (design) => {
    for (const { step } of stepsOfLearningPath(design)) {
      const run = runOf(design, step);
      expect(await readAddress(stepHref({ design, step }))).toMatchObject({
        value: { address: { kind: 'path', design, step } },
      });
      expect((await writeAddress(runAddress(run))).ok).toBe(true);
      expect(publishedDesignOfStory(run.id), run.id).toBe(design);
    }
  },
);

test.each([
  ['#/design/redo', /expected one of basics, rawkv-cdc, ticdc, undo/],
  ['#/design/undo/6', /expected a step from 1 to 5 after #\/design\/undo\//],
  ['#/design/undo/1/2', /expected a step/],
])('%s is refused', async (address, error) => {
  expect(await readAddress(address)).toEqual({ ok: false, error: expect.stringMatching(error) });
});

test('undo walks the sum back, commit by commit', async () => {
  const engine = engineAt(runOf('undo', 3), 7.19);
  expect(await historiesAt(engine)).toMatchObject({
    counts: { whole: 4, torn: 10, missing: 8 },
    crossing: 0,
  });
  const sums = new Set<number | null>();
  while (engine.at < 7_230_000) {
    engine.advance(engine.at + 1_000);
    sums.add((await historiesAt(engine)).sum);
  }
  expect([...sums]).toEqual([967, 985, 995, 998, 1000]);
});

test('a pair that is written again is crossed, which the judge notices', async () => {
  expect(await wrongPictures(engineAt(runOf('undo', 4), 6.9))).toContainEqual(
    expect.stringMatching(/rows cross/),
  );
});

test('a late Region leaves transfers half in the sorter, and without the gate half in MySQL', () => {
  const [whole, broken] = [2, 3].map((step) => engineAt(runOf('ticdc', step), 5.35).sorter('cf-1', ''));
  const statesOf = (view?: SorterView) =>
    view?.lines.map(({ rows }) => rows.map(({ state }) => state).join());
  expect(statesOf(whole)).toEqual([
    'waiting,waiting',
    'waiting,waiting',
    'waiting,coming',
    'coming,waiting',
    'coming,waiting',
  ]);
  expect(whole?.sent[0]?.rows[0]?.text).toBe('UPDATE accounts SET balance = 125 WHERE id = 3;');
  expect(statesOf(broken)).toContain('early,coming');
  expect(broken?.sent[0]?.rows[0]).toEqual({ key: 't1_r4', text: null });
});

test('a dead capture has no sorter, until its successor has', () => {
  const engine = engineAt(
    changedScenario(storyOf('a-store-dies', { commands: [] }), ['2s kill process=capture-b']),
    3,
  );
  expect(engine.sorter('cf-1', 'h')).toMatchObject({ process: null, lines: [] });
  engine.advance(7 * US_PER_S);
  expect(engine.sorter('cf-1', 'h').process).toBe('capture-a');
});

test('a merge hands the max ts on, and the leader’s clock jumps past it', async () => {
  const picture = await pictureAt(engineAt(storyOf('hlc-merge'), 3.3));
  expect(picture.is === 'clocks' && picture.clocks[1]).toMatchObject({
    jumpMs: 1_500,
    tag: { from: 'merge' },
  });
});

const VARIANTS: readonly (readonly [string, (run: ScenarioDoc) => ScenarioDoc])[] = [
  ['as written', (run) => run],
  ['on another seed', (run) => ({ ...run, seed: 77 })],
  ['on production timers', (run) => withTimers(run, 'real')],
];
const STEPS = [
  ['ticdc', 4.5],
  ['undo', 5.5],
  ['partial-checkpoints', 7.7],
  ['rawkv-cdc', 3.8],
] as const;

test.each(
  partOf(
    STEPS.flatMap((step) => VARIANTS.map((variant) => [...step, ...variant] as const)),
    4,
  ),
)(
  'the picture of %s at %f s, %s, agrees with the trace after each verb, and after a seek back',
  { timeout: 240_000 },
  async (design, seconds, name, vary) => {
    const run = vary(runOf(design, 2));
    const from = seconds * (name.includes('production') ? 5 : 1);
    for (const actions of partOf(verbClicks(engineAt(run, from)), 2)) {
      const engine = engineAt(run, from);
      for (const action of actions)
        performClickedAction(engine, action, { keeps: 'nothing', continues: 'always' });
      const at = engine.at + 430_000;
      const seen = async () => [await pictureAt(engine), engine.sorter('cf-1', ''), engine.frame().streams];
      engine.advance(at, Infinity, true);
      const first = await seen();
      expect(await wrongPictures(engine)).toEqual([]);
      engine.advance(at + 2 * US_PER_S);
      engine.seek(at);
      expect(await seen()).toEqual(first);
    }
  },
);

test('the loss and the downtime are reported as soon as a recovery has ended', () => {
  const engine = engineOf(storyOf('dr-undo'));
  engine.advance(8.206 * US_PER_S, Infinity, true);
  expect(engine.frame().recovery).toMatchObject({ lostTxns: 22, tornTxns: 0, rtoMs: null });
  engine.advance(8.212 * US_PER_S, Infinity, true);
  expect(engine.frame().recovery?.rtoMs).toBeCloseTo(2_312, -1);
});
