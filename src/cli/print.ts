import { AssertionError } from '../base/assert.ts';
import type { SimTime } from '../model/time.ts';
import { US_PER_S } from '../model/time.ts';
import type { ScenarioDoc } from '../scenario/document/document.ts';
import type { RunPrint } from '../scenario/link/run-print.ts';
import type { Parts } from './parts.ts';

/** A link without a moment is played from the beginning: this much is compared. */
const BEGINNING_US = 10 * US_PER_S;
/** A few seconds of work. The print ends where they are used up. */
const ITEMS_MAX = 100_000;

/** The print of a run up to the moment of its link; null where it cannot be run. */
export function printOf(
  scenario: ScenarioDoc,
  at: SimTime | null,
  { createEngine }: Pick<Parts, 'createEngine'>,
): RunPrint | null {
  try {
    const built = createEngine(scenario, { history: false });
    if (!built.ok) return null;
    const until = at ?? BEGINNING_US;
    built.value.advance(until, ITEMS_MAX);
    return built.value.print(until);
  } catch (error) {
    // The link is wanted all the more.
    if (error instanceof AssertionError) return null;
    throw error;
  }
}
