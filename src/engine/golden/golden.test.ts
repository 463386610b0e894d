import { expect, test } from 'vitest';
import { GOLDEN_MS, readGolden, runDigestOf, THOROUGH } from '../../../tests/goldens.ts';
import { US_PER_MS } from '../../model/time.ts';
import { Run } from '../run/run.ts';
import { RunMonitors } from '../run/monitors.ts';
import { buildWorld } from '../servers/build.ts';
import { storyOf } from '../testing.ts';

/** Checks the fingerprints of the stories that `npm test` covers. `tests/stories/play.test.ts` checks and records those of all stories. */
test.each(THOROUGH)('%s has its fingerprint, even when it goes on in clones', (id) => {
  const scenario = storyOf(id);
  const untilUs = GOLDEN_MS * US_PER_MS;
  const built = buildWorld(scenario);
  if (!built.ok) throw new Error(built.error);
  let run = new Run(scenario, built.value, new RunMonitors(scenario, false));
  for (const stop of [0.1, 0.4, 0.9]) {
    run.advance(Math.floor(untilUs * stop), Infinity);
    const copy = run.clone();
    // Advance the original further, which must not affect the copy.
    run.advance(Math.floor(untilUs * stop) + 50_000, Infinity);
    run = copy;
  }
  run.advance(untilUs, Infinity);
  const { fingerprint, handled } = run.world;
  expect({ fingerprint: fingerprint.hex(), events: handled }).toEqual(runDigestOf(readGolden(id)));
});
