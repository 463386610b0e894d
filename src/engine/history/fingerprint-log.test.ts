// @module-tag long

import { expect, test } from 'vitest';
import { Fingerprint } from '../../base/hash.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import { engineAt, engineOf, SHORT_STORY } from '../testing.ts';
import { FingerprintLog } from './fingerprint-log.ts';

const S = 1_000_000;
/** The scenario as a later version of the model might replay it: the disks are slower from the first write on. */
const OTHER: ScenarioDoc = {
  ...SHORT_STORY,
  config: {
    ...SHORT_STORY.config,
    disk: { ...SHORT_STORY.config.disk, fsyncUs: SHORT_STORY.config.disk.fsyncUs + 50 },
  },
};

test('a print is the same however the run was played', () => {
  const fingerprint = engineAt(SHORT_STORY, 3 * S).linkFingerprint(3 * S);
  expect(fingerprint.steps).toBe(30);

  const seeking = engineOf(SHORT_STORY);
  for (let at = 0; at < 3 * S; at += 70_000) seeking.advance(at, 1_000);
  seeking.seek(1.25 * S);
  for (let i = 0; i < 100; i++) seeking.step('event');
  seeking.advance(3.05 * S);
  seeking.seek(0);
  expect(seeking.linkFingerprint(3 * S)).toEqual(fingerprint);

  const headless = engineOf(SHORT_STORY, false);
  headless.advance(4 * S);
  expect(headless.linkFingerprint(3 * S)).toEqual(fingerprint);
  expect(headless.differsFrom(fingerprint)).toBeNull();
});

test('a run that another model replays is told from the moment on at which it is another one', () => {
  const sent = engineAt(SHORT_STORY, 3 * S);
  const opened = engineOf(OTHER);
  const fingerprint = sent.linkFingerprint(3 * S);
  expect(opened.differsFrom(fingerprint)).toBeNull();
  opened.advance(3 * S);
  const from = opened.differsFrom(fingerprint) ?? Infinity;
  // The fingerprints differ at that moment, and were equal at the step before.
  const fingerprints = (at: number) =>
    [SHORT_STORY, OTHER].map((scenario) => engineAt(scenario, at).fingerprint);
  const [a, b] = fingerprints(from);
  expect(a).not.toBe(b);
  expect(from).toBeLessThanOrEqual(0.5 * S);
});

test('what its viewer does to a run is no difference', () => {
  const fingerprint = engineAt(SHORT_STORY, 3 * S).linkFingerprint(3 * S);
  const opened = engineAt(SHORT_STORY, 2 * S);
  opened.seek(1 * S);
  expect(opened.act({ do: 'kill', process: 'store-2' })).toMatchObject({ ok: true });
  opened.advance(3 * S);
  expect(opened.differsFrom(fingerprint)).toBeNull();
  expect(opened.linkFingerprint(3 * S)).not.toEqual(fingerprint);
  expect(opened.linkFingerprint(1 * S)).toEqual(engineAt(SHORT_STORY, 1 * S).linkFingerprint(1 * S));

  opened.rewrite(SHORT_STORY.commands);
  opened.advance(3 * S);
  expect(opened.linkFingerprint(3 * S)).toEqual(fingerprint);
});

test('a run that comes to its end too early is another one; one that is asked for less is the same', () => {
  const linkFingerprint = engineAt(SHORT_STORY, 3 * S).linkFingerprint(3 * S);
  const shorter = engineOf({ ...SHORT_STORY, untilUs: 2 * S }, false);
  shorter.advance(3 * S);
  expect(shorter.ended).toBe(true);
  expect(shorter.differsFrom(linkFingerprint)).toBeNull();

  const log = new FingerprintLog();
  const fingerprint = new Fingerprint();
  for (let at = 0.1 * S; at <= 2 * S; at += 0.1 * S) {
    fingerprint.word(at);
    log.note(at, fingerprint);
  }
  const whole = log.upTo(2 * S);
  log.truncate(1.55 * S);
  expect(log.differsFrom(whole, 9 * S, null)).toBeNull();
  expect(log.differsFrom(whole, 9 * S, 1.55 * S)).toBe(1.55 * S);
});
