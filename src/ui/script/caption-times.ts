import type { SimTime } from '../../model/time.ts';
import { clipCaptionTimes } from '../../scenario/document/captions.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import type { SpareEngine } from '../../worker/protocol.ts';
import { authoredCaptionTimes } from '../narration/reading.ts';

/** The worker's time budget for one call. It can be long, since this engine draws no frames. */
export const CHUNK_MS = 200;

export async function loadOrThrow(engine: SpareEngine, scenario: ScenarioDoc): Promise<void> {
  const loadResult = await engine.load(scenario);
  if (!loadResult.ok) throw new Error(loadResult.error);
}

/** Returns the time of each caption of the loaded `scenario`, as its lesson finds them; null if it does not come before `until`. */
export async function captionTimesOf(
  engine: SpareEngine,
  scenario: ScenarioDoc,
  until = Infinity,
): Promise<readonly (SimTime | null)[]> {
  let times = authoredCaptionTimes(scenario);
  while (times.at.includes(null) && times.reached < until)
    times = clipCaptionTimes(scenario, await engine.findCaptions(until, CHUNK_MS));
  return times.at;
}
