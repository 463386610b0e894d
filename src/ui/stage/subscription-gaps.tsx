import type { SubscriptionGap } from '../../model/frame.ts';
import type { Rect } from '../base/geometry.ts';
import { firstTextThatFits, type Font, labelFont } from '../base/text-width.ts';
import { say } from '../strings/index.ts';
import type { StageRenderState } from './render-state.ts';
import { rectStyle } from './stage-button.tsx';

/**
 * The least width of a segment of a span's bar, in pixels. When many Regions share a column, a gap in the subscription thus also covers its
 * neighbours, as one stuck Region does in the resolved-ts view.
 */
const GAP_MIN_WIDTH_PX = 5;

/** A horizontal segment of a span's bar. If `gap` is null, the segment's keys are subscribed. */
interface Piece {
  readonly from: number;
  to: number;
  readonly gap: SubscriptionGap | null;
}

/** Cuts a TiCDC span's bar, between `left` and `right`, into subscribed and unsubscribed segments. */
export function spanSegmentsOf(
  gaps: readonly SubscriptionGap[],
  [left, right]: readonly [number, number],
  axis: StageRenderState['axis'],
): Piece[] {
  const pieces: Piece[] = [];
  for (const gap of gaps) {
    const last = pieces.at(-1);
    const previousEndX = last?.to ?? left;
    const from = Math.max(previousEndX, Math.min(axis.xOf(gap.startKey), right - GAP_MIN_WIDTH_PX));
    const end = gap.endKey === '' ? right : Math.min(right, axis.xOf(gap.endKey));
    const isSeparateGap = from - previousEndX >= GAP_MIN_WIDTH_PX;
    if (
      last !== undefined &&
      !isSeparateGap &&
      (isAlike(gap, last.gap) || end - previousEndX < GAP_MIN_WIDTH_PX)
    ) {
      last.to = Math.max(previousEndX, end);
      continue;
    }
    if (isSeparateGap) pieces.push({ from: previousEndX, to: from, gap: null });
    pieces.push({ from, to: Math.max(end, from + GAP_MIN_WIDTH_PX), gap });
  }
  const from = pieces.at(-1)?.to ?? left;
  return from < right ? [...pieces, { from, to: right, gap: null }] : pieces;
}

function isAlike({ state, error }: SubscriptionGap, other: SubscriptionGap | null): boolean {
  return state === other?.state && (state === 'scanning' || error === other.error);
}

/** Returns the alternative labels for a segment of a span, from the longest to the shortest. */
export function subscriptionGapLabels(gap: SubscriptionGap | null): readonly string[] {
  const words = say.causes.subscription;
  if (gap === null) return [words.live];
  if (gap.state === 'scanning') return words.scanning;
  const reasonText = gap.error ?? words.disconnected;
  return [`✕ ${reasonText} · ${words.again}`, `✕ ${reasonText}`, reasonText, `✕ ${words.ended}`, '✕'];
}

/** The font of the labels on a span's bar. */
export function spanFont(unit: number): Font {
  return labelFont(12.5, unit, 600);
}

/** Returns the longest label that fits into a segment of a span; undefined if none does. */
export function segmentLabelOf({ from, to, gap }: Piece, unit: number): string | undefined {
  return firstTextThatFits(subscriptionGapLabels(gap), spanFont(unit), to - from - 6);
}

interface GapsProps extends Pick<StageRenderState, 'axis' | 'layout'> {
  readonly gaps: readonly SubscriptionGap[];
  /** The rectangle of the whole span. */
  readonly box: Rect;
  readonly hasWords: boolean;
}

/** An overlay on a span's bar that marks the keys without a subscription. Clicks pass through to the span. */
export function SubscriptionGapOverlay({ gaps, box, hasWords, axis, layout }: GapsProps) {
  return spanSegmentsOf(gaps, [box.x, box.x + box.w], axis).map(({ from, to, gap }) => (
    <span
      key={from}
      aria-hidden="true"
      className="stage-piece"
      data-subscription={gap?.state}
      data-parts={`subscription:${gap?.state ?? 'live'}`}
      style={rectStyle({ ...box, x: from, w: to - from })}
    >
      {hasWords && segmentLabelOf({ from, to, gap }, layout.unit)}
    </span>
  ));
}
