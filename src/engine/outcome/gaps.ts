import type { RegionId, ZoneId } from '../../model/ids.ts';
import { describeBoundary } from '../../model/key.ts';
import type { Gap, GapCause } from '../../model/outcome.ts';
import type { KeyRange } from '../../model/region.ts';
import { coveringRange, rangesOverlap } from '../../model/region.ts';
import type { SimTime } from '../../model/time.ts';
import { US_PER_MS } from '../../model/time.ts';

/** A period in which some keys had no service: a {@link Gap} with encoded keys and times in microseconds. */
export interface UnavailabilityInterval extends UnservedKeyRange {
  readonly zone: ZoneId | null;
  readonly from: SimTime;
  readonly until: SimTime | null;
  readonly cause: GapCause;
  readonly lockedKey?: string;
}

export interface UnservedKeyRange extends KeyRange {
  readonly regions: readonly RegionId[];
}

export const ALL_KEYS: UnservedKeyRange = { startKey: '', endKey: '', regions: [] };

/** The most ended gaps in service that are listed. Older gaps are dropped, but their time still counts. */
const CLOSED_MAX = 200;
const SPANS_MAX = 256;
const SILENCE_MARGIN = 0.1;

/** The gaps in service that have ended, and the length of the union of all gaps. */
export class ServiceGapLog {
  /** The gaps in service that have ended, sorted by their ends. */
  private closed: UnavailabilityInterval[] = [];
  /** The time ranges covered by any gap in service, disjoint and ascending. */
  private spans: (readonly [from: SimTime, until: SimTime])[] = [];
  /** The total length of the time ranges that were dropped from `spans`. */
  private droppedUs = 0;

  close(gap: UnavailabilityInterval, now: SimTime): void {
    this.cover(gap.from, now);
    mergeInto(this.closed, { ...gap, until: now }, now);
    if (this.closed.length > CLOSED_MAX) this.closed.shift();
  }

  /** Counts the time from `from` to `now` as time without service. `now` must never decrease between calls. */
  cover(from: SimTime, now: SimTime): void {
    const { spans } = this;
    let start = from;
    for (let last = spans.at(-1); last !== undefined && last[1] >= start; last = spans.at(-1)) {
      start = Math.min(start, last[0]);
      spans.pop();
    }
    spans.push([start, now]);
    const [oldestFrom = 0, oldestUntil = 0] = spans.length > SPANS_MAX ? (spans.shift() ?? []) : [];
    this.droppedUs += oldestUntil - oldestFrom;
  }

  /** The total time covered by gaps. `openSince` is when the oldest open gap began, or `now` if none is open. */
  totalUs(openSince: SimTime, now: SimTime): number {
    const before = this.spans.reduce(
      (sum, [from, until]) => sum + Math.max(0, Math.min(until, openSince) - from),
      0,
    );
    return this.droppedUs + before + now - openSince;
  }

  /** Returns the ended gaps in service together with the `open` ones, sorted by their starts. */
  list(open: readonly UnavailabilityInterval[], now: SimTime): Gap[] {
    const allGaps = this.closed.slice();
    for (const gap of open) mergeInto(allGaps, gap, now);
    return allGaps.sort((a, b) => a.from - b.from).map(gapOf);
  }

  clone(): ServiceGapLog {
    const copy = new ServiceGapLog();
    copy.closed = this.closed.slice();
    copy.spans = this.spans.slice();
    copy.droppedUs = this.droppedUs;
    return copy;
  }
}

/** Adds `gap`, which must end last, and merges into it the similar gaps that overlap it. */
function mergeInto(gaps: UnavailabilityInterval[], gap: UnavailabilityInterval, now: SimTime): void {
  let mergedGap = gap;
  for (let i = gaps.length - 1; i >= 0; i--) {
    const otherGap = gaps[i] as UnavailabilityInterval;
    if ((otherGap.until ?? Infinity) < mergedGap.from) break;
    if (!areAlike(otherGap, mergedGap)) continue;
    gaps.splice(i, 1);
    const { startKey, endKey } = coveringRange(otherGap, mergedGap);
    mergedGap = {
      ...mergedGap,
      startKey,
      endKey,
      regions: [...new Set([...otherGap.regions, ...mergedGap.regions])].sort((a, b) => a - b),
      from: Math.min(otherGap.from, mergedGap.from),
      cause:
        otherGap.cause === 'wait'
          ? gapCauseOf(otherGap.from, otherGap.until ?? now, now, mergedGap.cause)
          : mergedGap.cause,
    };
  }
  gaps.push(mergedGap);
}

/**
 * Returns `wait` if writes were still answered during a gap, the last at `answeredAt`; else `otherwise`. Answers that were in flight when
 * the gap began do not count.
 */
export function gapCauseOf(
  from: SimTime,
  answeredAt: SimTime,
  now: SimTime,
  otherwise: GapCause = 'silence',
): GapCause {
  return answeredAt - from > SILENCE_MARGIN * (now - from) ? 'wait' : otherwise;
}

/**
 * True if two gaps in service may be merged. A gap for all keys is not merged with one Region's gap, which it would widen to the whole key
 * space.
 */
function areAlike(a: UnavailabilityInterval, b: UnavailabilityInterval): boolean {
  return (
    a.zone === b.zone &&
    a.lockedKey === b.lockedKey &&
    (a.cause === b.cause || (isOfWrite(a) && isOfWrite(b))) &&
    (a.regions.length === 0) === (b.regions.length === 0) &&
    rangesOverlap(a, b)
  );
}

function isOfWrite({ cause }: UnavailabilityInterval): boolean {
  return cause === 'silence' || cause === 'wait';
}

function gapOf({
  startKey,
  endKey,
  regions,
  zone,
  from,
  until,
  cause,
  lockedKey,
}: UnavailabilityInterval): Gap {
  return {
    startKey: startKey === '' ? '' : describeBoundary(startKey, 'start'),
    endKey: endKey === '' ? '' : describeBoundary(endKey, 'end'),
    regions,
    zone,
    fromMs: from / US_PER_MS,
    untilMs: until === null ? null : until / US_PER_MS,
    cause,
    ...(lockedKey !== undefined && { lockedKey }),
  };
}
