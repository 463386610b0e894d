import type { Frame, RegionRow } from '../../model/frame.ts';
import type { LagCurve } from '../../model/journal.ts';
import { encodeRawKey } from '../../model/key.ts';
import type { SimTime } from '../../model/time.ts';
import { US_PER_MS } from '../../model/time.ts';
import type { CanvasPen } from '../base/pen.ts';
import type { UiState } from '../state/store.ts';
import { effectOnMetric, isEffectForTheWorse } from '../narration/effect.ts';
import type { Narrative } from '../narration/narrate.ts';
import type { KeyAxis } from './key-axis.ts';
import type { StageLayout } from './layout.ts';
import type { BlockingLock } from '../causes/cells.ts';
import type { EntityRef } from '../../model/inspection.ts';
import type { TxnDrawOptions, DrawnTxn } from '../subjects/transactions.ts';
import type { StoryViewContents } from '../state/story-view-contents.ts';
import type { Rect } from '../base/geometry.ts';
import type { Lettering } from './canvas-labels.ts';

/** The cluster diagram's state as React computes it, a few times a second. The canvas adds the animated parts. */
export interface StageRenderState extends StoryViewContents {
  readonly layout: StageLayout;
  readonly axis: KeyAxis;
  readonly narrative: Narrative;
  readonly chosen: RegionRow | undefined;
  /** The lag of the shown changefeed. The chart prints this same value, so that it agrees with the target's bar during playback. */
  readonly lagUs?: number | null;
  /** Locks that hold a safe ts back, and are marked in their cells. */
  readonly readLocks?: readonly BlockingLock[] | undefined;
  /** The boxes of the DOM text that lies among the canvas's labels, which give way to it. */
  readonly domText?: readonly Rect[];
  /** The transactions to draw; absent in a run without transactions. */
  readonly txns?: TxnRenderState | undefined;
  /** True if the latest commands are recent enough for their effects to be highlighted. */
  readonly isMarked: boolean;
  /** True if cells show their term, commit index and election timer, and the resolved-ts view (tide) shows locks and the newest writes. */
  readonly hasDetail: boolean;
}

export interface TxnRenderState extends Pick<TxnDrawOptions, 'timelines' | 'followed' | 'names'> {
  readonly drawn: readonly DrawnTxn[];
  /** For each replica's cell, the x ranges that the transactions' locks cover. */
  readonly taken: ReadonlyMap<EntityRef, readonly (readonly [number, number])[]>;
  /** The boxes of the labels on the arrows of lock waits. */
  readonly waitLabels: readonly Rect[];
  /** The followed transaction's rows that are with a capture, from left to right. */
  readonly carried: readonly { readonly x: number; readonly isCommitted: boolean }[];
  /** Text about how much of the followed transaction the changefeed's target has; null if that is not shown. */
  readonly atTarget: string | null;
}

/** Everything that a function needs to paint one frame of the cluster diagram or its chart. */
export interface PaintContext extends StageRenderState, CanvasPen, Lettering {
  readonly state: UiState;
  readonly frame: Frame;
  readonly now: SimTime;
  /** The boxes of the painted parts that a lesson can point at. Paint functions append to this list. */
  readonly parts: [EntityRef, Rect][];
  /** The playback speed at this moment, slow motion included. */
  readonly rate: number;
}

export function lagCurveOf(
  lags: readonly LagCurve[] | undefined,
  changefeed: string | null,
): LagCurve | undefined {
  return lags?.find((curve) => curve.changefeed === changefeed);
}

/** Returns the worst lag of the shown changefeed in µs, while the commands that caused it are highlighted; else null. */
export function highlightedWorstLagUs({
  state,
  narrative,
  isMarked,
  changefeed,
  now,
}: PaintContext): number | null {
  const { experiment } = state;
  // After a seek back, the measured effects come from beyond the playhead, and must not be shown yet.
  const effect =
    isMarked && narrative.compares && experiment !== null && now >= (experiment.closedAt ?? Infinity)
      ? effectOnMetric(experiment, 'lag', changefeed)
      : undefined;
  return isEffectForTheWorse(effect) ? effect.b * US_PER_MS : null;
}

export function xOfWrite({ key }: { readonly key: string }, axis: KeyAxis): number {
  return axis.xOfRow(key);
}

/** Returns the x coordinates of both ends of a span, from its start and end keys in their display form. */
export function spanExtentOf(
  { startWords, endWords }: { readonly startWords: string; readonly endWords: string },
  { axis, layout }: Pick<StageRenderState, 'axis' | 'layout'>,
): readonly [number, number] {
  const { x, w } = layout.header;
  return [
    startWords === '−∞' ? x : axis.xOf(encodeRawKey(startWords)),
    endWords === '+∞' ? x + w : axis.xOf(encodeRawKey(endWords)),
  ];
}

/** True if the buttons of a selected or zoomed range stand beside the chart's title, in place of its legend. */
export function hasRangeButtonsBesideTitle({
  layout,
  state,
}: Pick<PaintContext, 'layout' | 'state'>): boolean {
  return (state.range ?? state.zoom) !== null && layout.rangeButtons === undefined;
}
