import type { Point, Rect } from '../base/geometry.ts';

/** The width reserved for the lanes' names, in pixels. */
export const LANE_NAMES_WIDTH_PX = 104;

export interface PlacedLabel {
  readonly words: string;
  readonly box: Rect;
}

/** A laid-out sequence diagram with one lane per process. `lanes.css` has the colours of each `look`. */
export interface LaneDiagramLayout {
  readonly dotPx: number;
  readonly lanes: readonly { readonly name: string; readonly box: Rect; readonly hasLine: boolean }[];
  readonly guides: readonly {
    readonly x: number;
    readonly ys: readonly [number, number];
    readonly isStep: boolean;
  }[];
  readonly shades: readonly {
    readonly box: Rect;
    readonly look: string;
    readonly texts: readonly PlacedLabel[];
  }[];
  readonly bars: readonly {
    readonly box: Rect;
    readonly look: string;
    readonly text: PlacedLabel;
    readonly isInside: boolean;
    readonly goesOn: boolean;
  }[];
  readonly arrows: readonly {
    readonly from: Point;
    readonly to: Point;
    readonly text: PlacedLabel | null;
    readonly look: 'arrives' | 'slow' | 'lost' | 'waits';
    readonly colour?: string;
  }[];
  /** The marks of events on the lanes. A mark without a `number` is a small dot. */
  readonly marks: readonly {
    readonly box: Rect;
    readonly dot: Point;
    readonly text: PlacedLabel;
    readonly look: string;
    readonly number: number | null;
  }[];
}
