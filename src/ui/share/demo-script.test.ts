import { expect, test } from 'vitest';
import { must } from '../../base/assert.ts';
import { withTimers } from '../../scenario/document/with-timers.ts';
import { libraryDoc } from '../../scenario/library/index.ts';
import type { DemoAction } from './demo-actions.ts';
import { writeDemoScript } from './demo-script.ts';
import type { DemoPlan } from './demo-script.ts';

const STORY = must(libraryDoc('first-light'), 'a story');
const NO_SCRIPT = { ...STORY, commands: [] };

const splitAt = (at: number): DemoAction => ({
  command: { at, do: 'splitRegion', region: 4 },
  verb: { method: 'split', target: { region: 4 } },
});
const putAt = (at: number, value = 'v'): DemoAction => ({
  command: { at, do: 'put', key: 'k', value },
  verb: null,
});

function scriptOf(plan: Partial<DemoPlan>): string {
  return writeDemoScript({ scenario: STORY, actions: [], captions: [], endAt: 1e6, options: {}, ...plan });
}

test('a script opens the story by its name, plays to each action, and records a video', () => {
  const captions = [{ at: 500_000, words: "It's `here`\nnow", comesFirst: false }];
  expect(
    scriptOf({ scenario: NO_SCRIPT, actions: [splitAt(250_000), putAt(500_000, 'a "b"')], captions }).replace(
      /demo-\w{8}/,
      'demo',
    ),
  ).toBe(String.raw`import { runDemo } from 'raftide/playwright';

await runDemo('first-light', { wait: false }, async (demo) => {
  await demo.record('demo.mp4');
  await demo.playTo('0.25s');
  await demo.split({ region: 4 });
  await demo.playTo('0.5s');
  await demo.do('put key=k value="a \\"b\\""');
  await demo.caption('It\'s ${'`here`'}\nnow');
  await demo.playTo('1s');
  await demo.hold('2s');
});
`);
});

test('the scripts of two runs write two videos', () => {
  const plans = [{}, {}, { scenario: { ...STORY, seed: 8 } }, { actions: [putAt(1)] }, { endAt: 2e6 }];
  expect(new Set(plans.map((plan) => /record\(.*/.exec(scriptOf(plan))?.[0])).size).toBe(plans.length - 1);
});

test("an action says so where it treats the story's script otherwise than by default", () => {
  expect(scriptOf({ scenario: NO_SCRIPT, actions: [putAt(1)] })).toContain(
    "do('put key=k value=v', { keepScript: false })",
  );
  expect(scriptOf({ actions: [putAt(1)] })).not.toContain('keepScript');

  const [first] = STORY.commands;
  const { at } = must(first, 'a scripted command');
  const scenario = { ...STORY, commands: STORY.commands.filter((each) => each.at === at) };
  expect(
    scriptOf({ scenario, actions: [splitAt(1), splitAt(2), splitAt(at + 1)], endAt: at + 1 }).match(
      /split.*/g,
    ),
  ).toEqual([
    'split({ region: 4, keepScript: true });',
    'split({ region: 4 });',
    'split({ region: 4, keepScript: false });',
  ]);
});

test('a changed story names only what differs', () => {
  expect(scriptOf({ scenario: { ...NO_SCRIPT, seed: 8, rules: { off: ['R-SORT'] } } })).toContain(
    "const run = { ...libraryDoc('first-light'), seed: 8, rules: { off: ['R-SORT'] }, commands: [] };",
  );
  expect(scriptOf({ scenario: withTimers(STORY, 'real') })).toContain(
    "const run = withTimers('first-light', 'production').value;",
  );
});

test('most of a gap of minutes is skipped', () => {
  expect(scriptOf({ scenario: { ...STORY, rate: 0.5 }, endAt: 100e6 }).match(/(playTo|seek).*/g)).toEqual([
    "playTo('15s');",
    "seek('98.5s');",
    "playTo('100s');",
  ]);
});
