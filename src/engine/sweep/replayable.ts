import { AssertionError } from '../../base/assert.ts';
import type { SimTime } from '../../model/time.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import type { LinkFingerprint } from '../../scenario/link/fingerprint.ts';
import type { Engine } from '../api.ts';
import { createEngine } from '../engine.ts';

/** The checks that `expectRecovery` needs. They also run in a trial that selects only a few checks. */
const OF_RECOVERY: readonly string[] = ['not-drained', 'replicas-differ'];

export function withRecoveryChecks(checks: readonly string[] | undefined): readonly string[] | undefined {
  return checks && [...new Set([...checks, ...OF_RECOVERY])];
}

/** The indexes of the commands that were refused. */
export function refusedCommandIndexes({ refusals }: Engine): readonly number[] {
  return refusals.map(({ id }) => Number(id.slice(1)) - 1);
}

/**
 * Returns a scenario that replays a failed run, with the fingerprint for its link. Commands that the run refused are left out: they change
 * nothing, and `open` would treat them as bad input. `scenario` must have the commands that `played` had up to `at`.
 */
export function replayableFailure(
  scenario: ScenarioDoc,
  played: Engine,
  at: SimTime,
): { readonly scenario: ScenarioDoc; readonly linkFingerprint: LinkFingerprint; readonly events: number } {
  const refusedIndexes = refusedCommandIndexes(played);
  if (refusedIndexes.length === 0)
    return { scenario, linkFingerprint: played.linkFingerprint(at), events: 0 };
  const withoutRefused = {
    ...scenario,
    commands: scenario.commands.filter((_, i) => !refusedIndexes.includes(i)),
  };
  // Replay without the refused commands to get the new fingerprint, since each refusal had left a trace record.
  const engineResult = createEngine(withoutRefused, { history: false });
  if (!engineResult.ok) throw new AssertionError(engineResult.error);
  try {
    engineResult.value.advance(at);
  } catch {
    // The failure may be an error in a server or a check, which the fingerprint stops short of.
  }
  return {
    scenario: withoutRefused,
    linkFingerprint: engineResult.value.linkFingerprint(at),
    events: engineResult.value.events,
  };
}
