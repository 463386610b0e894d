import type { MarkRow } from '../../model/series.ts';
import { US_PER_S } from '../../model/time.ts';
import type { SimTime } from '../../model/time.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import { lettersOf } from '../strings/format.ts';
import { writtenCaptions } from './narrate.ts';
import { rateAt, type Stretch } from './pace.ts';
import type { CaptionTimes } from '../../model/experiment.ts';
import { plainOf } from './markup.ts';

/** All of these are the viewer's time, in µs. */
const READ_MIN_US = 3 * US_PER_S;
const READ_LETTER_US = 50_000;
/** A command is watched at the story's own speed, from a little before it. */
const BEFORE_US = 500_000;
const AFTER_US = 2 * US_PER_S;
/** What lies between takes at most this long. */
const QUIET_US = 2.5 * US_PER_S;
/** The next caption may wait for an event, or the run may end by itself. Then it plays at most this many times as fast. */
const BLIND_SPEED_MAX = 16;

/** The viewer's time that a sentence needs, at about 200 words a minute. */
export function readingUs(words: string): number {
  return Math.max(READ_MIN_US, lettersOf(plainOf(words)) * READ_LETTER_US);
}

/** What the document alone says of its captions' moments. */
export function writtenTimesOf({ beats }: ScenarioDoc): CaptionTimes {
  const at = beats.map(({ on }) => ('at' in on ? on.at : null));
  return { at, reached: at.includes(null) ? -1 : Infinity };
}

/**
 * Gives the caption at `now` its reading time, by slowing the stretch up to the next one. No frame goes beyond that caption. Where the
 * search for captions has got to counts as one, so the playhead is never too fast for a caption that is found later. A caption from before
 * `shownFrom` is read from then on.
 */
export function readingPaceOf(
  scenario: ScenarioDoc,
  marks: readonly MarkRow[],
  times: CaptionTimes,
  now: SimTime,
  rate: number,
  shownFrom: SimTime = 0,
): Stretch[] {
  if (times.reached <= now) return [{ from: 0, to: Number.MAX_SAFE_INTEGER, rate: 0 }];
  const to = Math.min(times.reached, ...times.at.flatMap((at) => (at !== null && at > now ? at : [])));
  if (to === Infinity) return [];
  const caption = writtenCaptions(scenario, marks, now, Infinity).at(-1);
  const stop = { from: to, to, rate };
  if (caption === undefined) return [stop];
  const from = Math.max(caption.at, shownFrom);
  const slower = (to - from) / readingUs(caption.words);
  return [slower < rate ? { from, to, rate: slower } : stop];
}

/** Where a story's own script stands. */
export interface Progress {
  /** The newest caption has been read by then, and the newest command watched. */
  readonly seenAt: SimTime;
  /** The next command or timed caption; null if there is none. */
  readonly nextAt: SimTime | null;
  readonly awaitsEvent: boolean;
}

export function progressOf(
  scenario: ScenarioDoc,
  marks: readonly MarkRow[],
  now: SimTime,
  shownFrom: SimTime = 0,
): Progress {
  const captions = writtenCaptions(scenario, marks, now, Infinity);
  const { at = 0, words = '' } = captions.at(-1) ?? {};
  const done = scenario.commands.findLast((command) => command.at <= now)?.at ?? 0;
  const timed = scenario.beats.flatMap(({ on }) => ('at' in on ? [on.at] : []));
  const ahead = [...timed, ...scenario.commands.map((command) => command.at)].filter(
    (moment) => moment > now,
  );
  return {
    seenAt: Math.max(
      Math.max(at, shownFrom) + readingUs(words) * scenario.rate,
      done + AFTER_US * scenario.rate,
    ),
    nextAt: ahead.length === 0 ? null : Math.min(...ahead),
    awaitsEvent: captions.length + timed.filter((moment) => moment > now).length < scenario.beats.length,
  };
}

/** Everything has been told and done. A run that ends by itself has its result only then. */
export function isOver(
  scenario: ScenarioDoc,
  { seenAt, nextAt, awaitsEvent }: Progress,
  now: SimTime,
): boolean {
  return !scenario.stopWhenDrained && nextAt === null && !awaitsEvent && now >= seenAt;
}

/** Fast-forward from the end of what is being told to the next thing that the script does or says. */
export function quietStretchOf(scenario: ScenarioDoc, progress: Progress): Stretch[] {
  const { seenAt: from, nextAt, awaitsEvent } = progress;
  if (isOver(scenario, progress, from)) return [];
  const to = nextAt === null ? scenario.untilUs : nextAt - BEFORE_US * scenario.rate;
  const needed = (to - from) / QUIET_US;
  const rate = awaitsEvent || nextAt === null ? Math.min(needed, BLIND_SPEED_MAX * scenario.rate) : needed;
  // A whole multiple of the story's speed reads well on the speed control.
  return rate > scenario.rate ? [{ from, to, rate: Math.ceil(rate / scenario.rate) * scenario.rate }] : [];
}

/** How long a story takes to watch, in µs, given the marks of its whole run. */
export function watchingUs(scenario: ScenarioDoc, marks: readonly MarkRow[], endAt: SimTime): number {
  const times = {
    at: writtenCaptions(scenario, marks, endAt, Infinity).map(({ at }) => at),
    reached: Infinity,
  };
  let viewerUs = 0;
  for (let now = 0; now < endAt;) {
    const progress = progressOf(scenario, marks, now);
    if (isOver(scenario, progress, now)) break;
    const pace = [
      ...readingPaceOf(scenario, marks, times, now, scenario.rate),
      ...quietStretchOf(scenario, progress),
    ];
    const edges = [endAt, progress.seenAt, progress.nextAt ?? endAt, ...pace.map(({ to }) => to)];
    const next = Math.min(...edges.filter((edge) => edge > now));
    viewerUs += (next - now) / rateAt(pace, now, scenario.rate);
    now = next;
  }
  return viewerUs;
}
