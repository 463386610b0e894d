import { env } from 'node:process';
import { expect, test } from 'vitest';
import type { Engine } from '../../src/engine/index.ts';
import { engineOf, storyOf } from '../../src/engine/testing.ts';
import { tellOutcome } from '../../src/model/tell-outcome.ts';
import { US_PER_MS, US_PER_S } from '../../src/model/time.ts';
import { english } from '../../src/model/words/index.ts';
import { put } from '../../src/model/words/statement.ts';
import { CATALOGUE, rowOf } from '../../src/scenario/library/catalogue.ts';
import { upstreamRegions } from '../../src/ui/base/lookup.ts';
import { known, pdNowMs, stuckAfterUs, tsMs } from '../../src/ui/base/timestamps.ts';
import { holdOf } from '../../src/ui/causes/line.ts';
import { say } from '../../src/ui/strings/index.ts';
import { GOLDEN_MS, readGolden, runDigestOf, writeGolden } from '../goldens.ts';
import { cellsOf } from './cells.ts';

/** Each story is played once to its end, without history. Add an assertion about every story here, not in another pass. */

const GOLDEN_US = GOLDEN_MS * US_PER_MS;
const CAUSES_UNTIL_US = 12 * US_PER_S;
const STEP_US = 100 * US_PER_MS;
const WAITED_MS = 500;

/**
 * Waits whose cause has no mark: a write that outlasts the fault that delayed it, and a
 * resolved ts between the release of its lock and the next round.
 */
const UNMARKED: Readonly<Record<string, readonly number[]>> = {
  'h10-failed-flush': [6.1, 6.2, 6.3, 6.4, 6.5, 6.6, 6.7, 6.8],
  'late-lock': [4.5, 4.6, 4.7],
  'ddl-job-lock': [8, 8.1, 8.2, 8.3, 8.4, 8.5],
  'reads-follower-waits': [2.7],
  'txn-lock-holds-resolved-ts': [7.5],
};

test.each(CATALOGUE.map(({ id }) => id))('%s has its fingerprints, captions, causes and result', (id) => {
  const engine = engineOf(storyOf(id), false);
  const unmarked = playWatchingWaits(engine, GOLDEN_US);
  const early = runDigestOf(engine);
  expectCaptionsInOrder(engine);
  unmarked.push(...playWatchingWaits(engine, CAUSES_UNTIL_US));
  engine.advance(engine.doc.untilUs);

  const golden = { scenario: id, untilMs: GOLDEN_MS, ...early, end: runDigestOf(engine) };
  if (env['UPDATE_GOLDEN'] === '1') writeGolden(golden);
  expect.soft(golden).toEqual(readGolden(id));
  expect.soft(unmarked, 'seconds at which a wait shows no cause').toEqual(UNMARKED[id] ?? []);
  expectEveryCaptionTold(engine);
  expectResultOfItsRow(engine);
});

/** Returns the seconds at which a wait shows no cause. */
function playWatchingWaits(engine: Engine, until: number): number[] {
  const seconds: number[] = [];
  for (let at = engine.at + STEP_US; at <= until && !engine.ended; at += STEP_US) {
    engine.advance(at);
    if (waitsWithoutCause(engine)) seconds.push(at / US_PER_S);
  }
  return seconds;
}

/** A write has waited half a second or a resolved ts is stuck, and the stage shows no reason. */
function waitsWithoutCause(engine: Engine): boolean {
  const frame = engine.frame();
  const oldestMs = pdNowMs(frame, frame.at) - stuckAfterUs(engine.doc) / US_PER_MS;
  const isStuck = upstreamRegions(frame.regions).some(
    (region) =>
      known(region.resolvedTs) &&
      tsMs(region.resolvedTs) < oldestMs &&
      holdOf(frame, region).names === say.causes.line.unknown,
  );
  if (!isStuck && (frame.outcome.service.oldestWaitingMs ?? 0) < WAITED_MS) return false;
  const isDown = frame.processes.some(({ health }) => health !== 'up');
  return !isDown && frame.faults.length + Object.keys(cellsOf(frame)).length === 0;
}

function expectCaptionsInOrder(engine: Engine): void {
  const told = engine.doc.beats
    .map(({ on, caption }) =>
      'at' in on ? on.at : (engine.marks().find(({ says }) => says === caption)?.at ?? Infinity),
    )
    .map((at) => Math.min(at, GOLDEN_US));
  expect.soft(told, 'captions come in their order').toEqual(told.toSorted((a, b) => a - b));
}

/** A caption whose event no longer happens means that the story has lost its point. */
function expectEveryCaptionTold(engine: Engine): void {
  const told = new Set(engine.marks().map(({ says }) => says));
  const untold = engine.doc.beats.filter(({ on, caption }) => 'kind' in on && !told.has(caption));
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
  const told = tellOutcome(outcome).map((sentence) => put(sentence, english));
  expect(engine.violations).toEqual([]);
  expect(outcome.result, told.join(' ')).toBe(
    rowOf(engine.doc.id)?.degradedBy === undefined ? 'ok' : 'degraded',
  );
  expect(engine.frame().outcome).toEqual(outcome);
}
