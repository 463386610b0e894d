// @module-tag long

import { expect, test } from 'vitest';
import { must } from '../../src/base/assert.ts';
import { changedScenario, deliveryStateById } from '../../src/engine/outcome/testing.ts';
import { engineAt, storyOf } from '../../src/engine/testing.ts';
import { US_PER_MS, US_PER_S } from '../../src/model/time.ts';
import type { ScenarioDoc } from '../../src/scenario/document/document.ts';
import { withTimers } from '../../src/scenario/document/with-timers.ts';
import { resultLabel } from '../../src/ui/state/outcome-labels.ts';
import { namesOf, tell as tellStatement } from '../../src/ui/strings/index.ts';
import { spansPictureAt } from '../../src/ui/subjects/spans.ts';
import { smallOf } from '../light.ts';
import { tellerOf } from '../narration/teller.ts';

/** What the page says once a story's script is left. */

function momentOf(story: ScenarioDoc, seconds: number, ...clicks: string[]) {
  const engine = engineAt(changedScenario(story, clicks), Math.round(seconds * US_PER_S));
  const frame = engine.frame();
  const tell = tellerOf(engine, story);
  const { cause, lagMs } = deliveryStateById(frame.outcome, 'cf-1');
  return {
    engine,
    frame,
    tell,
    lagMs,
    root: cause && tellStatement(cause.says, namesOf(frame)),
    steps: () => tell().steps.map(({ words }) => words),
  };
}

const FIRST = storyOf('a-store-dies', { commands: [] });
const KILL_B = '3s kill process=capture-b';
const KILL_A = '3s kill process=capture-a';

test('after a capture’s death no store or Region is ever blamed', () => {
  const { engine } = momentOf(FIRST, 3, KILL_B);
  const roots = new Set<string>();
  while (engine.at < 8 * US_PER_S) {
    engine.advance(engine.at + 100_000);
    const frame = engine.frame();
    const { cause } = deliveryStateById(frame.outcome, 'cf-1');
    roots.add(cause === null ? '' : tellStatement(cause.says, namesOf(frame)));
  }
  expect([...roots].slice(0, 2)).toEqual(['capture B is down', 'capture A is taking over a span']);
  expect([...roots].join()).not.toMatch(/Region|store/);
  expect([...roots].at(-1)).toBe('');
});

test('the death of PD’s leader is told with what it holds back', () => {
  const { root, tell } = momentOf(FIRST, 4, '3s kill process=pd-1');
  expect([root, tell().plain]).toEqual([
    'pd-1 is down',
    'You killed pd-1. Changefeed cf-1 is waiting for PD to elect a leader.',
  ]);
});

test('a cut link is not said to have spans', () => {
  const cuts = [1, 2, 3].map((n) => `3s fault id=f${n} fault=cut-link from=capture-b to=pd-${n}`);
  expect(momentOf(FIRST, 4, ...cuts.toReversed()).tell().plain).toMatch(
    /\. Changefeed cf-1 is waiting for a lease to expire\.$/,
  );
});

test('a capture whose lease ran out long ago is not blamed', () => {
  expect(momentOf(FIRST, 13.3, KILL_B, KILL_A, '13s restart process=capture-b').root).toMatch(/capture B/);
});

test('without captures nothing is promised, and the worst lag is the present one', () => {
  expect(momentOf(FIRST, 4, KILL_B, KILL_A).steps()).toEqual(['capture A crashes']);
  const { engine, tell, lagMs } = momentOf(smallOf(FIRST), 14, KILL_B, KILL_A);
  expect(tell().plain).toMatch(/is waiting for a restart: capture A and capture B are down\.$/);
  const figures = must(tell(0, Infinity).experiment, 'an experiment').latest.with;
  expect(figures.lags[0]?.worstUs).toBeCloseTo((lagMs ?? 0) * US_PER_MS);
  expect(JSON.stringify(engine.inspect('changefeed:cf-1')?.facts)).not.toContain('no owner');
});

test('without a majority no election is promised', () => {
  const { tell, steps } = momentOf(FIRST, 3.5, '3s kill process=store-1', '3s kill process=store-2');
  expect(tell().plain).toContain('Every Region has lost quorum: store 1 and store 2 are down.');
  expect(steps()).toEqual(['store 2 crashes']);
});

test('a merge names the dead store within a second', () => {
  const { tell, steps } = momentOf(
    FIRST,
    9,
    '2s kill process=store-3',
    '5s splitRegion region=4',
    '8s mergeRegion region=4',
  );
  expect(tell().plain).toMatch(/every replica to catch up, but store 3 is down\.$/);
  expect(steps()).toEqual([]);
});

test('the badge says that writes wait before the result changes', () => {
  const { outcome } = momentOf(
    withTimers(FIRST, 'real'),
    17,
    '10s fault id=f fault=partition-az az=az-2',
  ).frame;
  expect([outcome.result, resultLabel(outcome)]).toEqual(['ok', 'Writes stalled']);
});

test('the report follows a Region’s resolved ts to its root', () => {
  const { outcome } = momentOf(storyOf('stuck-quorum'), 7.5).engine.report();
  const { why, cause } = deliveryStateById(outcome, 'cf-1');
  expect(why).toEqual([
    'cause.several',
    [
      ['cause.worker-stalled', 'store-2', 'apply'],
      ['cause.worker-stalled', 'store-3', 'check-leader'],
    ],
  ]);
  expect(cause?.chain.map(([kind]) => kind)).toEqual(['via.span', 'via.resolved-ts', 'via.majority']);
});

test('without an owner, a span that is still written has its own lag', () => {
  const { frame } = momentOf(FIRST, 5, KILL_A);
  expect(frame.changefeeds[0]?.state).toBe('no owner');
  const lags = spansPictureAt(frame).columns.map(({ lagUs }) => lagUs ?? Infinity);
  expect(lags).toHaveLength(2);
  // The changefeed's checkpoint has stood for the two seconds since the kill.
  expect(Math.max(...lags)).toBeLessThan(2 * US_PER_S);
});

test('the tables of a dead owner have no lag, since nobody knows it', () => {
  const { columns } = spansPictureAt(momentOf(storyOf('capture-joins', { commands: [] }), 3.1, KILL_A).frame);
  expect(columns.map(({ lagUs }) => lagUs)).toEqual(Array.from({ length: 6 }, () => null));
});

test('healthy spans are not late on production timers', () => {
  const { columns } = spansPictureAt(momentOf(withTimers(storyOf('owner-switch'), 'real'), 19).frame);
  expect(columns.map(({ lagUs, isLate }) => [(lagUs ?? 0) > 2 * US_PER_S, isLate])).toEqual(
    columns.map(() => [true, undefined]),
  );
});
