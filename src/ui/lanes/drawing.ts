import type { Point, Rect } from '../base/geometry.ts';

/** The room for the lanes' names. */
export const NAMES_PX = 104;

export interface Label {
  readonly words: string;
  readonly box: Rect;
}

/** Processes as lanes, with every shape in its place. `lanes.css` has the colours of each `look`. */
export interface Drawing {
  readonly dotPx: number;
  readonly lanes: readonly { readonly name: string; readonly box: Rect; readonly hasLine: boolean }[];
  readonly guides: readonly {
    readonly x: number;
    readonly ys: readonly [number, number];
    readonly isStep: boolean;
  }[];
  readonly shades: readonly { readonly box: Rect; readonly look: string; readonly texts: readonly Label[] }[];
  readonly bars: readonly {
    readonly box: Rect;
    readonly look: string;
    readonly text: Label;
    readonly isInside: boolean;
    readonly goesOn: boolean;
  }[];
  readonly arrows: readonly {
    readonly from: Point;
    readonly to: Point;
    readonly text: Label | null;
    readonly look: 'arrives' | 'slow' | 'lost' | 'waits';
    readonly colour?: string;
  }[];
  /** A mark without a `number` is a small dot. */
  readonly marks: readonly {
    readonly box: Rect;
    readonly dot: Point;
    readonly text: Label;
    readonly look: string;
    readonly number: number | null;
  }[];
}
