import { finished, unfinished, untilDone } from '../../jobs/until-done.ts';
import type { CaptionTimes } from '../../model/experiment.ts';
import type { SimTime } from '../../model/time.ts';
import { clipCaptionTimes } from '../../scenario/document/captions.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import type { SpareEngine } from '../../worker/protocol.ts';
import { authoredCaptionTimes } from '../narration/reading.ts';

/** The worker's time budget for one call. It can be long, since this engine draws no frames. */
const CHUNK_MS = 200;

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
  const sliceOf = ({ at, reached }: CaptionTimes) =>
    at.includes(null) && reached < until ? unfinished(null) : finished(at);
  const authored = sliceOf(authoredCaptionTimes(scenario));
  if (authored.done) return authored.value;
  return untilDone(
    async () => sliceOf(clipCaptionTimes(scenario, await engine.findCaptions(until, CHUNK_MS))),
    engine.signal,
  );
}
