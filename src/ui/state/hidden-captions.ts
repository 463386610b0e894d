import type { SimTime } from '../../model/time.ts';
import type { AuthoredDocument } from '../../scenario/document/authorship.ts';
import { captionTimeOf, isAddedCaption } from '../../scenario/document/captions.ts';
import type { CaptionSpec } from '../../scenario/document/document.ts';
import type { UiState } from './store.ts';

type KnownEvents = Pick<UiState, 'marks' | 'newest'>;

/**
 * Returns how many of the user's own captions an edit hides, by adding a command before them that they were not written for. A library
 * story's captions are not counted, since any action of the user is expected to replace them.
 */
export function newlyHiddenCaptionCount(
  before: AuthoredDocument,
  after: AuthoredDocument,
  known: KnownEvents,
): number {
  const { beats } = after.document;
  if (!beats.some(isAddedCaption) && after.captioned.length === 0) return 0;
  return captionCountBetween(
    beats,
    firstUncaptionedClickTime(after),
    firstUncaptionedClickTime(before),
    known,
  );
}

/** Counts the captions that are hidden if the narration begins at `from` instead of `to`. */
export function captionCountBetween(
  beats: readonly CaptionSpec[],
  from: SimTime,
  to: SimTime,
  known: KnownEvents,
): number {
  return Math.max(0, captionsFrom(beats, from, known).length - captionsFrom(beats, to, known).length);
}

/**
 * Returns the captions that are hidden if generated narration begins at `at`. A caption whose event has not happened yet is taken to come
 * no earlier than the one listed before it.
 */
export function captionsFrom(
  beats: readonly CaptionSpec[],
  at: SimTime,
  { marks, newest }: KnownEvents,
): readonly CaptionSpec[] {
  let previous = 0;
  return beats.filter((beat) => {
    previous = captionTimeOf(beat, marks) ?? Math.max(previous, newest);
    return previous >= at && (previous > 0 || at < 0);
  });
}

function firstUncaptionedClickTime({ document, clicks, captioned }: AuthoredDocument): number {
  const index = clicks.find((each) => !captioned.includes(each));
  return document.commands[index ?? -1]?.at ?? Infinity;
}
