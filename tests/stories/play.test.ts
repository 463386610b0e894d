// @module-tag long

import { env } from 'node:process';
import { expect, test } from 'vitest';
import type { Engine } from '../../src/engine/index.ts';
import { engineOf, storyOf } from '../../src/engine/testing.ts';
import { currentWaitsOf } from '../../src/model/cause.ts';
import { describeOutcome } from '../../src/model/describe-outcome.ts';
import { US_PER_MS, US_PER_S } from '../../src/model/time.ts';
import { english } from '../../src/model/words/index.ts';
import { formatStatement } from '../../src/model/words/statement.ts';
import { CATALOGUE, storyRowOf } from '../../src/scenario/library/catalogue.ts';
import { GOLDEN_MS, readGolden, runDigestOf, writeGolden } from '../goldens.ts';
import { hurriedCaptions } from './standing.ts';

/** Each story is played once to its end, without history. Add an assertion about every story here, not in another pass. */

const GOLDEN_US = GOLDEN_MS * US_PER_MS;
const CAUSES_UNTIL_US = 12 * US_PER_S;
const STEP_US = 100 * US_PER_MS;
const WAITED_MS = 1_000;

/** The seconds at which the cause of a wait is not known: the fault is healed, and only its last effect remains. */
const UNKNOWN: Readonly<Record<string, readonly number[]>> = {
  'async-commit': [3],
  'cas-sent-twice': [6],
  'ddl-job-lock': [8.3],
  'h4b-stamped-then-deposed': [5.5],
  'h8-lock-after-ts': [4],
  'late-lock': [4.7],
  'reads-follower-waits': [7, 7.1],
};

test.each(CATALOGUE.map(({ id }) => id))(
  '%s has its fingerprints, captions, causes and result',
  async (id) => {
    const engine = engineOf(storyOf(id), false);
    const unknown = playWatchingWaits(engine, GOLDEN_US);
    const early = runDigestOf(engine);
    expectCaptionsInOrder(engine);
    unknown.push(...playWatchingWaits(engine, CAUSES_UNTIL_US));
    engine.advance(engine.doc.untilUs);

    const golden = { scenario: id, untilMs: GOLDEN_MS, ...early, end: runDigestOf(engine) };
    if (env['UPDATE_GOLDEN'] === '1') writeGolden(golden);
    expect.soft(golden).toEqual(readGolden(id));
    expect.soft(unknown, 'seconds at which a wait shows no cause').toEqual(UNKNOWN[id] ?? []);
    expectEveryCaptionShown(engine);
    expect.soft(await hurriedCaptions(engine), 'captions that cannot be read').toEqual([]);
    expectResultOfItsRow(engine);
  },
);

/** Returns the seconds at which a wait shows no cause. */
function playWatchingWaits(engine: Engine, until: number): number[] {
  const seconds: number[] = [];
  for (let at = engine.at + STEP_US; at <= until && !engine.ended; at += STEP_US) {
    engine.advance(at);
    if (waitsWithoutCause(engine)) seconds.push(at / US_PER_S);
  }
  return seconds;
}

function waitsWithoutCause(engine: Engine): boolean {
  const { outcome } = engine.frame();
  const waits = currentWaitsOf(outcome);
  const isUnexplained = (outcome.service.oldestWaitingMs ?? 0) > WAITED_MS && waits.length === 0;
  return isUnexplained || waits.some(({ cause }) => cause.end === 'unknown');
}

function expectCaptionsInOrder(engine: Engine): void {
  const reported = engine.doc.beats
    .map(({ on, caption }) =>
      'at' in on ? on.at : (engine.marks().find(({ says }) => says === caption)?.at ?? Infinity),
    )
    .map((at) => Math.min(at, GOLDEN_US));
  expect.soft(reported, 'captions come in their order').toEqual(reported.toSorted((a, b) => a - b));
}

/** A caption whose event no longer happens means that the story has lost its point. */
function expectEveryCaptionShown(engine: Engine): void {
  const reported = new Set(engine.marks().map(({ says }) => says));
  const untold = engine.doc.beats.filter(({ on, caption }) => 'kind' in on && !reported.has(caption));
  expect
    .soft(
      untold.map(({ id }) => id),
      'captions that never come',
    )
    .toEqual([]);
}

/** It ends ok, unless its row in the catalogue says why not. */
function expectResultOfItsRow(engine: Engine): void {
  const { outcome } = engine.report();
  const statements = describeOutcome(outcome).map((sentence) => formatStatement(sentence, english));
  expect(engine.violations).toEqual([]);
  expect(outcome.result, statements.join(' ')).toBe(
    storyRowOf(engine.doc.id)?.degradedBy === undefined ? 'ok' : 'degraded',
  );
  expect(engine.frame().outcome).toEqual(outcome);
}
