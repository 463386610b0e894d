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

/** Counts the captions after `from` and up to `to`. One whose event has not happened yet comes no earlier than the one listed before it. */
export function captionCountBetween(
  beats: readonly CaptionSpec[],
  from: SimTime,
  to: SimTime,
  { marks, newest }: KnownEvents,
): number {
  let previous = 0;
  return beats.filter((beat) => {
    previous = captionTimeOf(beat, marks) ?? Math.max(previous, newest + 1);
    return previous > from && previous <= to;
  }).length;
}

function firstUncaptionedClickTime({ document, clicks, captioned }: AuthoredDocument): number {
  const index = clicks.find((each) => !captioned.includes(each));
  return document.commands[index ?? -1]?.at ?? Infinity;
}
