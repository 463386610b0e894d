// @module-tag long

import { expect, test } from 'vitest';
import { must } from '../../src/base/assert.ts';
import { engineOf, storyOf } from '../../src/engine/testing.ts';
import type { Frame } from '../../src/model/frame.ts';
import { US_PER_MS, US_PER_S } from '../../src/model/time.ts';
import type { StoryId } from '../../src/scenario/library/catalogue.ts';
import { quorumTallyCellMark } from '../../src/ui/causes/quorum-marks.ts';
import { lineToRootCause } from '../../src/ui/causes/root-cause-line.ts';
import { statusNotesInFrame } from '../../src/ui/causes/status-notes.ts';
import { cellsOf } from './cells.ts';

const STEP_US = 100 * US_PER_MS;

test('an entry of an older term is not said to lack its disks', () => {
  const scenario = storyOf('old-term-entry');
  const engine = engineOf(scenario, false);
  engine.advance(6.3 * US_PER_S);
  expect(cellsOf(engine.frame())['1@1']).toBe('entry of an older term: 2 of 3, not committed');
});

function frameOf(id: StoryId, seconds: number): Frame {
  const engine = engineOf(storyOf(id), false);
  engine.advance(Math.round(seconds * US_PER_S));
  return engine.frame();
}

test('a split vote is two counts that both fall short', () => {
  const rounds = frameOf('split-vote', 3.6).rounds.filter(
    ({ what, ended }) => what === 'vote' && ended === null,
  );
  expect(
    rounds
      .map((round) => quorumTallyCellMark(round, round.term, '').dots)
      .sort((a, b) => (a.join() < b.join() ? -1 : 1)),
  ).toEqual([[['none', 'no', 'yes']], [['none', 'yes', 'no']]]);
});

test('a Region stays in the picture while its leader has not applied the split', () => {
  const { regions, peers } = frameOf('split-behind-leader', 6.3);
  expect(regions.filter(({ cluster }) => cluster === 'upstream')).toMatchObject([
    { id: 2, leader: 3 },
    { id: 1, leader: 1, endKey: '' },
  ]);
  expect(peers.find(({ region, store }) => region === 1 && store === 1)?.own).toMatchObject({
    startKey: '',
    endKey: '',
  });
});

test.each([
  ['stale-leader', 6],
  ['merge-resolved-ts', 4.3],
  ['split-behind-leader', 6.3],
] as const)('in %s the Line ends at the former leader', (id, seconds) => {
  const frame = frameOf(id, seconds);
  const cause = must(frame.outcome.delivery[0]?.cause, 'a cause');
  expect(lineToRootCause(frame, cause).ends).toContain('store-1');
});

test.each([
  ['store-lost', 4.5, /^store 3: PD marks it Down in \d/],
  ['store-replaced', 2.8, /^store 2: Offline/],
  ['slow-disk-evicted', 3.9, /^store 1: leaders evicted by PD/],
  ['slow-capture', 3.9, /^store 1: CDC quota \d+% used/],
] as const)('in %s the store says what is happening to it', (id, seconds, words) => {
  expect(statusNotesInFrame(frameOf(id, seconds)).map(({ sentence }) => sentence)).toContainEqual(
    expect.stringMatching(words),
  );
});

test('PD’s wait for a dead store is not shown where no other could replace it', () => {
  const frame = frameOf('a-store-dies', 6.5);
  expect(frame.timers).toMatchObject([{ what: 'store-down', of: 'store-3' }]);
  expect(statusNotesInFrame(frame)).toEqual([]);
});

test('the memory lock of a transaction names its row', () => {
  expect(frameOf('async-commit', 2.8).regions[0]?.heldBy?.slice(0, 2)).toEqual([
    'held.memory-lock',
    expect.stringMatching(/^t1_r\d$/),
  ]);
});

test('a healthy cluster has no mark', () => {
  const scenario = storyOf('first-light');
  const engine = engineOf(scenario, false);
  for (let at = STEP_US; at < (scenario.commands[0]?.at ?? 0); at += STEP_US / 3) {
    engine.advance(Math.round(at));
    expect([cellsOf(engine.frame()), statusNotesInFrame(engine.frame())], `${at} µs`).toEqual([{}, []]);
  }
});
