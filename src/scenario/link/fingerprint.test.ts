import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { LIMITS } from '../document/limits.ts';
import type { LinkFingerprint } from './fingerprint.ts';
import {
  formatLinkFingerprint,
  parseLinkFingerprint,
  FINGERPRINT_STEP_US,
  fingerprintSteps,
} from './fingerprint.ts';

const STEPS_MAX = LIMITS.untilUs / FINGERPRINT_STEP_US;

const fingerprints: fc.Arbitrary<LinkFingerprint> = fc.integer({ min: 0, max: STEPS_MAX }).chain((steps) =>
  fc.record({
    steps: fc.constant(steps),
    digits: fc.tuple(...fingerprintSteps(steps).map(() => fc.integer({ min: 0, max: 63 }))),
  }),
);

test('a print looks at up to sixteen moments, closer together at the beginning, and at the last one', () => {
  expect(fingerprintSteps(0)).toEqual([]);
  expect(fingerprintSteps(3)).toEqual([1, 2, 3]);
  expect(fingerprintSteps(125)).toEqual([1, 2, 5, 8, 13, 18, 24, 32, 40, 49, 60, 71, 83, 96, 110, 125]);
});

test('a print reads back as it was written, in at most 21 characters', async () => {
  await fc.assert(
    fc.property(fingerprints, (fingerprint) => {
      const text = formatLinkFingerprint(fingerprint, 'first-light 7');
      expect(text.length).toBeLessThanOrEqual(21);
      expect(text).toMatch(/^[\w-]+$/);
      expect(parseLinkFingerprint(text, 'first-light 7')).toEqual(fingerprint);
    }),
  );
});

test('a spoilt print is none, but for one in some thousands', async () => {
  let taken = 0;
  await fc.assert(
    fc.property(
      fingerprints,
      fc.nat(),
      fc.string({ unit: 'grapheme', maxLength: 3 }),
      (fingerprint, place, put) => {
        const text = formatLinkFingerprint(fingerprint, 'x 1');
        const at = place % text.length;
        const spoilt = text.slice(0, at) + put + text.slice(at + 1);
        if (spoilt !== text && parseLinkFingerprint(spoilt, 'x 1') !== null) taken++;
        if (parseLinkFingerprint(text, 'x 2') !== null) taken++;
      },
    ),
    { numRuns: 2_000 },
  );
  expect(taken).toBeLessThan(5);
});
