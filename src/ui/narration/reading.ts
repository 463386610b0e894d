import type { TimeAxisMark } from '../../model/series.ts';
import { US_PER_S } from '../../model/time.ts';
import type { SimTime } from '../../model/time.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import { widthInLetters } from '../strings/format.ts';
import { authoredCaptionsSoFar } from './narrate.ts';
import type { SpeedRange } from './pace.ts';
import type { CaptionTimes } from '../../model/experiment.ts';
import { stripMarkup } from './markup.ts';

/** The shortest time for which a caption is shown. Like the other durations here, it is real time, in µs. */
const READ_MIN_US = 3 * US_PER_S;
const READ_LETTER_US = 50_000;
/** Playback returns to the story's own speed this much real time before a command. */
const COMMAND_LEAD_IN_US = 500_000;
const AFTER_COMMAND_HOLD_US = 2 * US_PER_S;
/**
 * The idle time between two captions or commands is fast-forwarded to take at most this much real time, unless `BLIND_SPEED_MAX` limits the
 * speed.
 */
const IDLE_VIEWING_MAX_US = 2.5 * US_PER_S;
/**
 * The largest fast-forward factor while it is unknown when playback must slow down again: a caption may wait for an event, or the run may
 * end by itself.
 */
const BLIND_SPEED_MAX = 16;

/** Returns the real time needed to read a sentence, in µs, at about 200 words a minute. */
export function readingTimeUs(words: string): number {
  return Math.max(READ_MIN_US, widthInLetters(stripMarkup(words)) * READ_LETTER_US);
}

/** Returns the captions' times as far as the scenario alone gives them. A caption that waits for an event has null. */
export function authoredCaptionTimes({ beats }: ScenarioDoc): CaptionTimes {
  const at = beats.map(({ on }) => ('at' in on ? on.at : null));
  return { at, reached: at.includes(null) ? -1 : Infinity };
}

/**
 * Returns the playback speed range that leaves time to read the caption shown at `now`, by slowing playback until the next caption. The
 * range ends at `times.reached` at the latest, since later captions have not been searched for. If the caption appeared before `shownFrom`,
 * its reading time starts at `shownFrom`.
 */
export function captionReadingPace(
  scenario: ScenarioDoc,
  marks: readonly TimeAxisMark[],
  times: CaptionTimes,
  now: SimTime,
  rate: number,
  shownFrom: SimTime = 0,
): SpeedRange[] {
  if (times.reached <= now) return [{ from: 0, to: Number.MAX_SAFE_INTEGER, rate: 0 }];
  const to = Math.min(times.reached, ...times.at.flatMap((at) => (at !== null && at > now ? at : [])));
  if (to === Infinity) return [];
  const caption = authoredCaptionsSoFar(scenario, marks, now, Infinity).at(-1);
  const stopRange = { from: to, to, rate };
  if (caption === undefined) return [stopRange];
  const from = Math.max(caption.at, shownFrom);
  const readingRate = (to - from) / readingTimeUs(caption.words);
  return [readingRate < rate ? { from, to, rate: readingRate } : stopRange];
}

/** How far playback has got through a story's captions and commands. */
export interface StoryProgress {
  /** The time by which the newest caption has been read, and the newest command watched. */
  readonly seenAt: SimTime;
  /** The time of the next command or timed caption; null if there is none. */
  readonly nextAt: SimTime | null;
  readonly awaitsEvent: boolean;
}

export function storyProgressAt(
  scenario: ScenarioDoc,
  marks: readonly TimeAxisMark[],
  now: SimTime,
  shownFrom: SimTime = 0,
): StoryProgress {
  const captions = authoredCaptionsSoFar(scenario, marks, now, Infinity);
  const { at = 0, words = '' } = captions.at(-1) ?? {};
  const lastCommandAt = scenario.commands.findLast((command) => command.at <= now)?.at ?? 0;
  const captionTimes = scenario.beats.flatMap(({ on }) => ('at' in on ? [on.at] : []));
  const upcomingTimes = [...captionTimes, ...scenario.commands.map((command) => command.at)].filter(
    (moment) => moment > now,
  );
  return {
    seenAt: Math.max(
      Math.max(at, shownFrom) + readingTimeUs(words) * scenario.rate,
      lastCommandAt + AFTER_COMMAND_HOLD_US * scenario.rate,
    ),
    nextAt: upcomingTimes.length === 0 ? null : Math.min(...upcomingTimes),
    awaitsEvent:
      captions.length + captionTimes.filter((moment) => moment > now).length < scenario.beats.length,
  };
}

/**
 * True if all of a story's captions and commands have been shown. Always false for a run that ends by itself, whose result is known only at
 * its end.
 */
export function isStoryOver(
  scenario: ScenarioDoc,
  { seenAt, nextAt, awaitsEvent }: StoryProgress,
  now: SimTime,
): boolean {
  return !scenario.stopWhenDrained && nextAt === null && !awaitsEvent && now >= seenAt;
}

/** Returns the range to fast-forward: from the end of the current caption or command to the script's next one. */
export function fastForwardRanges(scenario: ScenarioDoc, progress: StoryProgress): SpeedRange[] {
  const { seenAt: from, nextAt, awaitsEvent } = progress;
  if (isStoryOver(scenario, progress, from)) return [];
  const to = nextAt === null ? scenario.untilUs : nextAt - COMMAND_LEAD_IN_US * scenario.rate;
  const neededRate = (to - from) / IDLE_VIEWING_MAX_US;
  const rate =
    awaitsEvent || nextAt === null ? Math.min(neededRate, BLIND_SPEED_MAX * scenario.rate) : neededRate;
  // Round up to a whole multiple of the story's playback speed, which is easier to read on the speed control.
  return rate > scenario.rate ? [{ from, to, rate: Math.ceil(rate / scenario.rate) * scenario.rate }] : [];
}
