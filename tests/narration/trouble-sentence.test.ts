// @module-tag long

import { expect, test } from 'vitest';
import { changedScenario } from '../../src/engine/outcome/testing.ts';
import { engineOf, storyOf } from '../../src/engine/testing.ts';
import { US_PER_S } from '../../src/model/time.ts';
import { narrateRun } from '../../src/ui/narration/testing.ts';
import { smallOf } from '../light.ts';

const FIRST_LIGHT = storyOf('first-light');
const STORY = smallOf(FIRST_LIGHT);

function sentenceAt(seconds: number, script: readonly string[], story = STORY) {
  const engine = engineOf(changedScenario(story, script));
  engine.advance(seconds * US_PER_S);
  return [engine.frame().outcome.result, narrateRun(engine, story).plain];
}

test.each([
  [['3s kill process=client-1'], 'You killed client-1. No writes are being sent.'],
  [
    ['3s fault id=a fault=stall-disk process=store-1', '3s fault id=b fault=stall-disk process=store-2'],
    'Writes are unavailable. Every Region has lost quorum: the disk on store 1 is stalled, and the disk on store 2 is stalled.',
  ],
  [['3s pauseChangefeed changefeed=cf-1'], 'While cf-1 is paused'],
  [
    ['3s fault id=f fault=stall-disk process=r-store-101'],
    'the downstream store. Changefeed cf-1 is waiting for a fault to be healed.',
  ],
])('the script’s next step does not hide trouble: %j', (script, words) => {
  expect(sentenceAt(12, script)).toEqual(['degraded', expect.stringContaining(words)]);
});

test('a harmless click gets its answer, and the trouble follows it', () => {
  const [, sentence] = sentenceAt(7.5, ['1s pauseChangefeed changefeed=cf-1', '5s get key=a']);
  expect(sentence).toMatch(/^You .*\. While cf-1 is paused, its checkpoint does not advance\.$/);
});

test('trouble that the answer to a click has told is not told twice', () => {
  const [, sentence] = sentenceAt(8, ['1s kill process=client-1']);
  expect(sentence?.match(/A client/g)).toHaveLength(1);
});

test('no write is said to wait while the client is dead', () => {
  const [, sentence] = sentenceAt(13.5, ['1s kill process=client-1', '5s reroll salt=1'], {
    ...STORY,
    commands: [],
  });
  expect(sentence).toMatch(/\)\. A client has stopped sending writes: client-1 is down\.$/);
});

test('views that were behind already are not said to have kept up', () => {
  const story = { ...storyOf('ckpt-whole-way'), commands: [], untilUs: 20 * US_PER_S };
  const [, sentence] = sentenceAt(18, ['1s pause process=mv-compute-1', '9s reroll salt=1'], story);
  expect(sentence).toMatch(/waiting for a timeout: node 1 of “mv” is paused\.$/);
  expect(sentence).not.toContain('no view');
});

const READERS = storyOf('reads-three-ways');
const CUT = '6s fault id=cut fault=partition-az az=az-3';

test.each([
  [
    8,
    [CUT],
    'degraded',
    /^You isolated AZ 3\. Two readers have had no response, the first since \d\.\d s\.$/,
  ],
  [10, [CUT], 'degraded', /ended too soon to measure the full impact\. Two readers have had no response/],
  [
    9,
    [CUT, '6s kill process=store-2'],
    'degraded',
    /Every Region has lost quorum: store 2 is down, and store 3 is isolated in AZ 3\. Two readers have had no response/,
  ],
  [10, [CUT, '7s heal id=cut'], 'ok', /Reader “\w+” got no response for \d\.\d s/],
  [
    9,
    ['6s setReads reader=stale stalenessUs=200ms'],
    'ok',
    /Reads by “stale” take \d\d ms on average instead of 0\.\d ms; a read/,
  ],
])('at %i s after %j the sentence speaks of readers', (seconds, script, result, words) => {
  expect(sentenceAt(seconds, script, READERS)).toEqual([result, expect.stringMatching(words)]);
});

test('no votes are counted for a Region that has been merged away since', () => {
  const script = ['3s mergeRegion region=1', '3s kill process=store-1', '3.1s restart process=store-1'];
  const [, sentence] = sentenceAt(4.4, script, { ...FIRST_LIGHT, commands: [] });
  expect(sentence).toMatch(/^You restarted store 1\./);
  expect(sentence).not.toContain('to become leader of Region 1');
});

test.each([4.7, 5, 5.2])(
  'at %d s, a dead store’s election is not told as the result of killing a capture',
  (seconds) => {
    const [, sentence] = sentenceAt(seconds, ['4.5s kill process=capture-b'], storyOf('a-store-dies'));
    expect(sentence).toMatch(/^You killed capture B\./);
    expect(sentence).not.toContain('votes');
  },
);
