import type { TimeAxisMark } from '../../src/model/series.ts';
import type { SimTime } from '../../src/model/time.ts';
import type { ScenarioDoc } from '../../src/scenario/document/document.ts';
import { authoredCaptionsSoFar } from '../../src/ui/narration/narrate.ts';
import { playbackRateAt } from '../../src/ui/narration/pace.ts';
import {
  captionReadingPace,
  fastForwardRanges,
  isStoryOver,
  storyProgressAt,
} from '../../src/ui/narration/reading.ts';

/** How long a story takes to watch, in µs, given the marks of its whole run. */
export function watchDurationUs(
  scenario: ScenarioDoc,
  marks: readonly TimeAxisMark[],
  endAt: SimTime,
): number {
  const times = {
    at: authoredCaptionsSoFar(scenario, marks, endAt, Infinity).map(({ at }) => at),
    reached: Infinity,
  };
  let viewingTimeUs = 0;
  for (let now = 0; now < endAt;) {
    const progress = storyProgressAt(scenario, marks, now);
    if (isStoryOver(scenario, progress, now)) break;
    const speedRanges = [
      ...captionReadingPace(scenario, marks, times, now, scenario.rate),
      ...fastForwardRanges(scenario, progress),
    ];
    const boundaryTimes = [
      endAt,
      progress.seenAt,
      progress.nextAt ?? endAt,
      ...speedRanges.map(({ to }) => to),
    ];
    const next = Math.min(...boundaryTimes.filter((edge) => edge > now));
    viewingTimeUs += (next - now) / playbackRateAt(speedRanges, now, scenario.rate);
    now = next;
  }
  return viewingTimeUs;
}
