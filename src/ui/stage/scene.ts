import type { Frame, RegionRow } from '../../model/frame.ts';
import type { JournalWindow, LagCurve, WriteRow } from '../../model/journal.ts';
import { latencyOf } from '../../model/journal.ts';
import { encodeRawKey } from '../../model/key.ts';
import type { SimTime } from '../../model/time.ts';
import type { Brush } from '../base/canvas.ts';
import type { UiState } from '../state/store.ts';
import type { Narrative } from '../narration/narrate.ts';
import type { Palette } from '../theme/palette.ts';
import type { KeyAxis } from './key-axis.ts';
import type { StageLayout } from './layout.ts';

/** What React has worked out, a few times a second. The canvas adds what moves. */
export interface Scene {
  readonly layout: StageLayout;
  readonly axis: KeyAxis;
  readonly narrative: Narrative;
  readonly chosen: RegionRow | undefined;
  readonly changefeed: string | null;
  /** The episode is recent enough to be marked. */
  readonly isMarked: boolean;
}

/** Everything that a painter of the stage needs for one picture. */
export interface Picture extends Scene {
  readonly ctx: Brush;
  readonly colours: Palette;
  readonly state: UiState;
  readonly frame: Frame;
  readonly now: SimTime;
  /** The speed at this moment, slow motion included. */
  readonly rate: number;
}

export function curveOf(
  lags: readonly LagCurve[] | undefined,
  changefeed: string | null,
): LagCurve | undefined {
  return lags?.find((curve) => curve.changefeed === changefeed);
}

/** As of the journal's end: what was under way then may have been answered since. */
export function waitingIn(journal: JournalWindow | null): readonly WriteRow[] {
  return (
    journal?.writes.filter(
      (write) => write.until === null && latencyOf(write, journal.to) > journal.waitsUs,
    ) ?? []
  );
}

export function xOfWrite({ key }: { readonly key: string }, axis: KeyAxis): number {
  return axis.xOf(encodeRawKey(key));
}

/** Both ends of a span, from the words in which a frame has them. */
export function extentOf(
  { startWords, endWords }: { readonly startWords: string; readonly endWords: string },
  { axis, layout }: Pick<Scene, 'axis' | 'layout'>,
): readonly [number, number] {
  const { x, w } = layout.header;
  return [
    startWords === '−∞' ? x : axis.xOf(encodeRawKey(startWords)),
    endWords === '+∞' ? x + w : axis.xOf(encodeRawKey(endWords)),
  ];
}
