// @module-tag long

import { expect, test } from 'vitest';
import { must } from '../../src/base/assert.ts';
import { changedScenario } from '../../src/engine/outcome/testing.ts';
import { storyOf } from '../../src/engine/testing.ts';
import type { RaftMessageRow } from '../../src/model/journal.ts';
import { US_PER_S } from '../../src/model/time.ts';
import { narrateRun } from '../../src/ui/narration/testing.ts';
import { offeredPdBalancingActions } from '../../src/ui/offers/store-offers.ts';
import { engineOf } from '../figures/moment.ts';
import { withLightLoad } from '../light.ts';

const STORY = withLightLoad(storyOf('a-store-dies', { commands: [] }), 10);

function runOf(seconds: number, ...clicks: string[]) {
  const engine = engineOf(changedScenario(STORY, clicks));
  engine.advance(seconds * US_PER_S);
  return engine;
}

function stepsAt(seconds: number, ...clicks: string[]): string[] {
  return narrateRun(runOf(seconds, ...clicks), STORY).steps.map(({ words, at }) =>
    (at ?? Infinity) <= seconds * US_PER_S ? words : `(${words})`,
  );
}

const WAY = [
  'ts assigned',
  'on two of three disks',
  'acknowledged',
  'resolved',
  'replicated',
  'checkpointed',
];
const PUT = '2.1s put key=mango value=1';

test('a write is followed to the checkpoint, and its answer has the stage’s form of a timestamp', () => {
  expect(stepsAt(4, PUT)).toEqual(WAY);
  expect(stepsAt(4, '2.1s delete key=mango')).toEqual(WAY);
  expect(narrateRun(runOf(4, PUT), STORY).plain).toMatch(
    /Response: OK, at ts \d,\d{3}#\d+\. It was replicated after/,
  );
});

test('its steps stop at a dead leader, and go on after the election', () => {
  expect(stepsAt(2.6, '2s kill process=store-1', PUT)).toEqual(['(waiting: store 1 is down)']);
  expect(stepsAt(7, '2s kill process=store-1', PUT)).toEqual(WAY);
});

test('they stop at its own dead capture, and only the checkpoint waits for another', () => {
  const stops = ['a', 'b'].map((capture) =>
    stepsAt(3.4, PUT, `2.12s kill process=capture-${capture}`).includes('replicated'),
  );
  expect(stops).toEqual([true, false]);
  expect(stepsAt(3.4, PUT, '2.12s kill process=capture-b').at(-1)).toBe('(waiting: capture B is down)');
});

test('a later click that frees the write keeps its steps, and one after its end does not', () => {
  const stuck = ['2s pauseChangefeed changefeed=cf-1', PUT, '5s resumeChangefeed changefeed=cf-1'];
  expect(stepsAt(8, ...stuck)).toEqual(WAY);
  expect(stepsAt(5, PUT, '4.5s kill process=store-2')).toContain('store 2 crashes');
});

test('a write that is refused ends with its failure', () => {
  expect(stepsAt(8, '1s kill process=pd-1', '1s killAz az=az-2', '7s put key=mango value=1').join()).toMatch(
    /it fails|waiting: pd-1/,
  );
});

test.each([
  [
    'append',
    [],
    /dropped the append from store \d to store \d\. After .*, store \d had resent its entries\./,
  ],
  ['heartbeat', [], /The next message superseded it after/],
  ['append reply', [], /The next message superseded it after/],
  ['vote', ['2s transferLeader region=4 store=2'], /The other votes were enough for store 2\./],
  [
    'vote',
    ['2s kill process=store-1'],
    /dropped the vote request .* It took another election, which store [23] won after [12]\.\d s\./,
  ],
])('after a dropped %s (%j), the sentence says what Raft did', (label, clicks, words) => {
  const engine = runOf(2, ...clicks);
  const isWanted = (row: RaftMessageRow) =>
    row.label === label &&
    !row.doomed &&
    row.region === 4 &&
    (label !== 'append' || engine.raftMessage(row)?.entries === 1);
  const wanted = () => engine.delivered(2 * US_PER_S, 4).find(isWanted);
  while (wanted() === undefined && engine.at < 5 * US_PER_S) engine.advance(engine.at + 5_000);
  const { seq, sentAt } = must(wanted(), 'such a message');
  const dropped = runOf(sentAt / US_PER_S + 3, ...clicks, `${sentAt}us dropMessage message=${seq}`);
  expect(narrateRun(dropped, STORY).plain).toMatch(words);
});

test.each([
  ['fills', [], /^You let PD balance\. Store 4 has [1-5] replicas?\./],
  ['replaces a dead one', ['1s kill process=store-1'], /Store 4 has 6 replicas\./],
])('an added store %s after one more click', (_, clicks, words) => {
  const engine = runOf(6, ...clicks, '4s addStore az=az-1');
  expect(narrateRun(engine, STORY).plain).toContain(
    'The store stays empty because PD scheduling is disabled.',
  );
  const { action, also = [] } = must(offeredPdBalancingActions(engine.frame())[0], 'the offer');
  for (const each of [action, ...also]) expect(engine.act(each).ok).toBe(true);
  engine.advance(12 * US_PER_S);
  expect(narrateRun(engine, STORY).plain).toMatch(words);
  expect(offeredPdBalancingActions(engine.frame())).toEqual([]);
});
