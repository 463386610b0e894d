import type { SimTime } from '../model/time.ts';
import { US_PER_S } from '../model/time.ts';
import type { ScenarioDoc } from '../scenario/document/document.ts';
import type { LinkFingerprint } from '../scenario/link/fingerprint.ts';
import type { CliDependencies } from './dependencies.ts';

/** How much simulated time a link's fingerprint covers if the link names no time, and so plays from the beginning. */
const DEFAULT_UNTIL_US = 10 * US_PER_S;
/**
 * The most simulation events that are run to compute a link's fingerprint: a few seconds of work. The fingerprint covers no more than
 * those.
 */
const ITEMS_MAX = 100_000;

/** Returns the fingerprint digits of a run up to the moment of its link; null if the scenario cannot be run. */
export function linkFingerprintOf(
  scenario: ScenarioDoc,
  at: SimTime | null,
  { createEngine }: Pick<CliDependencies, 'createEngine'>,
): LinkFingerprint | null {
  try {
    const engineResult = createEngine(scenario, { history: false });
    if (!engineResult.ok) return null;
    const until = at ?? DEFAULT_UNTIL_US;
    engineResult.value.advance(until, ITEMS_MAX);
    return engineResult.value.linkFingerprint(until);
  } catch {
    // If the simulator hits a bug, the link is needed all the more, so go on without a fingerprint.
    return null;
  }
}
