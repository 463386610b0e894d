import { isDeepEqual } from '../../base/deep-equal.ts';
import type { TimeAxisMark } from '../../model/series.ts';
import type { SimTime } from '../../model/time.ts';
import type { TraceKind, TraceRecord } from '../../model/trace.ts';
import { matchesPattern } from '../../scenario/document/captions.ts';
import type { CaptionSpec } from '../../scenario/document/document.ts';
import type { Caption } from '../api.ts';

/** The event that a caption waits for. */
interface Cue {
  readonly id: string;
  readonly on: Extract<CaptionSpec['on'], { kind: unknown }>;
}

interface Seen {
  readonly id: string;
  readonly at: SimTime;
}

const NO_SEEN_CUES: readonly Seen[] = [];

const cuesOf = (beats: readonly CaptionSpec[]): Cue[] =>
  beats.flatMap(({ id, on }) => ('kind' in on ? { id, on } : []));

/**
 * Returns the story's caption with this id, as a list of one, if an event triggers it. Empty if the caption has been removed, or moved to a
 * fixed time.
 */
const cuedBy = (id: unknown, written: readonly CaptionSpec[]) =>
  written.filter((beat) => beat.id === id && 'kind' in beat.on);

/** Fills in the text of the captions' timeline marks, which in a run hold only the caption's id. */
export function withCaptionText(
  marks: readonly TimeAxisMark[],
  written: readonly CaptionSpec[],
): TimeAxisMark[] {
  return marks.flatMap((mark) =>
    mark.kind === 'caption'
      ? cuedBy(mark.says, written).map(({ id, caption }) => ({ ...mark, says: caption, beat: id }))
      : mark,
  );
}

/**
 * Watches the trace for the events that trigger a story's captions. It keeps no caption text, so the text can change without a new run. The
 * methods' parameter `written` is always the current scenario's captions.
 */
export class CaptionTracker {
  private readonly kinds: ReadonlySet<TraceKind>;
  /** For each event that a caption waits for, the number of matching records so far. */
  private matches: Int32Array;
  private seen = NO_SEEN_CUES;

  private constructor(private readonly cues: readonly Cue[]) {
    this.kinds = new Set(cues.map(({ on }) => on.kind));
    this.matches = new Int32Array(cues.length);
  }

  static of(written: readonly CaptionSpec[]): CaptionTracker {
    return new CaptionTracker(cuesOf(written));
  }

  /** True if this tracker has been counting every event that triggers one of the captions in `written`. */
  follows(written: readonly CaptionSpec[]): boolean {
    return cuesOf(written).every((cue) => this.cues.some((own) => isDeepEqual(own, cue)));
  }

  /** Returns the story's captions that this trace record triggers. */
  observe(record: TraceRecord): readonly Seen[] {
    const { at, event } = record;
    if (this.kinds.size === 0 || !this.kinds.has(event.kind)) return NO_SEEN_CUES;
    const seenCount = this.seen.length;
    for (let i = 0; i < this.cues.length; i++) {
      const { id, on } = this.cues[i] as Cue;
      const count = this.matches[i] as number;
      if (count === on.nth || !matchesPattern(on, record)) continue;
      this.matches[i] = count + 1;
      if (count + 1 === on.nth) this.seen = [...this.seen, { id, at }];
    }
    return this.seen.length === seenCount ? NO_SEEN_CUES : this.seen.slice(seenCount);
  }

  /** When each caption appears; null for one whose event has not happened. */
  moments(written: readonly CaptionSpec[]): (SimTime | null)[] {
    return written.map(({ id, on }) =>
      'at' in on ? on.at : (this.seen.find((each) => each.id === id)?.at ?? null),
    );
  }

  /** The captions whose event has happened, in the order of those events. */
  happened(written: readonly CaptionSpec[]): { readonly at: SimTime; readonly beat: CaptionSpec }[] {
    return this.seen.flatMap(({ id, at }) => cuedBy(id, written).map((beat) => ({ at, beat })));
  }

  /** The newest caption at or before `now`. At one moment, a caption that an event triggered wins over one with a fixed time. */
  caption(written: readonly CaptionSpec[], now: SimTime): Caption {
    const timedCaptions = written.flatMap((beat) => ('at' in beat.on ? { at: beat.on.at, beat } : []));
    const newestCaption = [...timedCaptions, ...this.happened(written)]
      .sort((a, b) => a.at - b.at)
      .findLast(({ at }) => at <= now)?.beat;
    return { caption: newestCaption?.caption ?? '', tryNext: newestCaption?.tryNext ?? '' };
  }

  clone(): CaptionTracker {
    const copy = new CaptionTracker(this.cues);
    copy.matches = this.matches.slice();
    copy.seen = this.seen;
    return copy;
  }
}
