// @module-tag long

import { expect, test } from 'vitest';
import { must } from '../../src/base/assert.ts';
import { outcomeText } from '../../src/cli/outcome-text.ts';
import { changedScenario, deliveryStateById, outcomeInEnglish } from '../../src/engine/outcome/testing.ts';
import { engineOf, storyOf } from '../../src/engine/testing.ts';
import { lagAt } from '../../src/model/journal.ts';
import { isCompleteToCheckpoint } from '../../src/model/proven-wrong.ts';
import { US_PER_MS, US_PER_S } from '../../src/model/time.ts';
import { withTimers } from '../../src/scenario/document/with-timers.ts';
import { changefeedLagUs } from '../../src/ui/base/lookup.ts';
import { lagSamplesUntil } from '../../src/ui/chart/lag.ts';

const FAST = storyOf('a-store-dies', { commands: [] });
const PRODUCTION = withTimers(FAST, 'real');
const CUT = ['5s fault id=f fault=partition-az az=az-2', '25s heal id=f'];

test.each([
  ['fast', FAST, ['2s kill process=capture-b', '6s kill process=store-3'], 9],
  ['production', PRODUCTION, CUT, 30],
])('on %s timers the printed lag is the curve’s at every sample', (_, story, script, seconds) => {
  const engine = engineOf(changedScenario(story, script));
  for (let at = 130 * US_PER_MS; at <= seconds * US_PER_S; at += 130 * US_PER_MS) {
    engine.advance(at);
    const printedUs = must(changefeedLagUs(engine.frame(), 'cf-1'), 'a lag');
    const curve = must(engine.journal(at, at).lags[0], 'a curve');
    const drawn = [
      lagSamplesUntil(curve, at).at(-1)?.value,
      lagAt(must(curve.checkpoint, 'a checkpoint'), at),
    ];
    // Timestamps count whole milliseconds.
    for (const us of drawn)
      expect(Math.abs((us ?? NaN) - printedUs), `at ${at}`).toBeLessThanOrEqual(US_PER_MS);
  }
  expect(engine.refusals).toEqual([]);
});

test('keys that a scan has overtaken are told as that, and not as lag', () => {
  const engine = engineOf(changedScenario(PRODUCTION, ['5s kill process=capture-b']), false);
  engine.advance(16 * US_PER_S);
  const { outcome } = engine.frame();
  const delivery = deliveryStateById(outcome, 'cf-1');
  expect(delivery.lagMs).toBeLessThan(7_500);
  expect(delivery.overtaken).toBeGreaterThan(0);
  expect(isCompleteToCheckpoint(outcome, delivery)).toBe(false);
  expect(outcomeInEnglish(outcome)).toMatch(
    new RegExp(`has ${delivery.overtaken} keys? behind its checkpoint`),
  );
  expect(outcomeText(outcome)).toMatch(new RegExp(`${delivery.overtaken} keys? behind the checkpoint`));

  engine.advance(20 * US_PER_S);
  const later = engine.frame().outcome;
  expect(isCompleteToCheckpoint(later, deliveryStateById(later, 'cf-1'))).toBe(true);
});
