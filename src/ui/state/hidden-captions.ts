import type { SimTime } from '../../model/time.ts';
import type { AuthoredDocument } from '../../scenario/document/authorship.ts';
import { captionTimeOf, isAddedCaption } from '../../scenario/document/captions.ts';
import type { CaptionSpec } from '../../scenario/document/document.ts';
import type { UiState } from './store.ts';

type KnownEvents = Pick<UiState, 'marks' | 'newest'>;

/**
 * Returns how many of an author's captions a change hides. From a click that they were not written for, the page narrates the run instead.
 * A library story's captions give way to any click, as its reader expects, and are not counted.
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
 * Returns the captions that give way to a narration that begins at `at`. One whose event has not happened yet comes no earlier than the
 * one listed before it.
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
