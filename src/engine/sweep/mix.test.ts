// @module-tag long

import { expect, test } from 'vitest';
import { ACTION_KINDS } from '../../model/actions/index.ts';
import { US_PER_S } from '../../model/time.ts';
import { QueryableTestRun, storyVariantOf } from '../recovery/testing.ts';
import { engineOf, storyOf } from '../testing.ts';
import { lightWorkloadOf, RandomActionMix } from './mix.ts';
import { runTrial } from './trial.ts';

/** One story for each subsystem. docs/internals/development.md has the command for many seeds. */
const STORIES = [
  ...['first-light', 'store-replaced', 'fr-2-2-1', 'txn-bank', 'sql-sink', 'mq-consumer', 'storage-sink'],
  ...['dr-redo', 'both-directions', 'br-restore-then-follow', 'ckpt-whole-way'],
];

test.each(STORIES)('%s: any actions in any order break no promise that they have not given up', (story) => {
  const trial = runTrial(storyOf(story, { seed: 1 }), { nemesis: false, mix: true });
  if (!trial.ok) throw new Error(trial.error);
  const { failure, possibleCauses, commands, damage } = trial.value;
  expect(possibleCauses.length > 0 ? null : failure).toBeNull();
  expect(commands).toBeGreaterThan(10);
  expect(damage.filter(({ cause }) => cause === null)).toEqual([]);
});

test('a mix can draw every kind of action, repeats actions, and gives several at one instant', () => {
  const scenario = storyOf('ckpt-whole-way', { commands: [] });
  const [engine, mix] = [engineOf(scenario, false), new RandomActionMix(scenario)];
  engine.act({ do: 'fault', id: 'f', fault: 'slow-disk', with: { process: 'store-1' } });
  engine.advance(US_PER_S / 2);
  while (engine.frame().flights.length === 0) engine.step('event');
  const frame = engine.frame();
  const drawn = (kind: (typeof ACTION_KINDS)[number]) =>
    Array.from({ length: 30 }, () => mix.draw(kind, frame)).some((action) => action?.do === kind);
  expect(ACTION_KINDS.filter((kind) => !drawn(kind))).toEqual([]);

  for (let move = 0; move < 40; move++) {
    mix.strike(engine);
    engine.advance(Math.min(mix.nextAt, engine.at + 1_000));
  }
  const { commands } = engine.doc;
  const pairs = commands.slice(1).map((command, i) => [commands[i], command] as const);
  expect(pairs.some(([a, b]) => a?.at === b.at && a.do !== b.do)).toBe(true);
  expect(pairs.some(([a, b]) => JSON.stringify({ ...a, at: 0 }) === JSON.stringify({ ...b, at: 0 }))).toBe(
    true,
  );
});

/** Failures that random mixes of actions have found, each shrunk to a story, its script, the seconds to play, and settings. */
const FOUND: Readonly<Record<string, readonly [string, readonly string[], number, (readonly string[])?]>> = {
  'a changefeed for a part of a table carries that part of each transaction': [
    'txn-bank',
    ['0.1s removeChangefeed changefeed=cf-1', '0.1s createChangefeed changefeed=cf-1 startKey=t1_r3'],
    4.5,
  ],
  'learners that are down take nothing from the quorum of a resolved ts': [
    'fr-three-az-learners',
    [
      '0.1s createChangefeed changefeed=cf-1 sink=blackhole://',
      ...[3, 4, 5, 6].map((store) => `0.5s kill process=store-${store}`),
      '0.6s splitRegion region=1',
    ],
    2.5,
    ['cluster.captures=[{"az":"az-1"}]'],
  ],
};

test.each(Object.entries(FOUND))('%s', (_, [story, script, seconds, set]) => {
  const scenario = storyVariantOf(
    story,
    script.map((line) => `at=${line}`),
    set,
  );
  const engine = engineOf({ ...scenario, workload: scenario.workload.map(lightWorkloadOf) }, false);
  engine.advance(seconds * US_PER_S);
  expect([engine.violations, engine.refusals]).toEqual([[], []]);
});

test('views whose changefeed was removed stand still with a warning', () => {
  const engine = engineOf(
    storyVariantOf('ckpt-whole-way', ['at=0.2s removeChangefeed changefeed=cf-1']),
    false,
  );
  engine.advance(US_PER_S / 2);
  expect(engine.report().warnings).toEqual([expect.stringContaining('the views of mv get nothing more')]);
});

test('nobody can resolve a lock while the Region of its primary has no majority', () => {
  const script = [
    'at=0.4s removePeer region=1 store=3',
    'at=1.02s kill process=store-1',
    'at=7.5s splitRegion region=2',
  ];
  const busy = ['endAtUs=2s', 'thinkUs=3ms', 'accounts=10', 'startAtUs=0.8s'].map(
    (each) => `workload[0].${each}`,
  );
  const run = new QueryableTestRun(storyVariantOf('sql-sink', script, busy), 8);
  expect(run.all('puller.locks-scanned').at(-1)?.locks).toBeGreaterThan(0);
  expect(run.violated).toEqual([]);
});
