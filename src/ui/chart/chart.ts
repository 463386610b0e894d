import type { SimTime } from '../../model/time.ts';
import type { Point, Rect } from '../base/geometry.ts';
import type { TextStyle, Stroke } from '../base/pen.ts';
import type { TimeWindow } from '../state/chart-window.ts';
import type { Scale } from './scales.ts';
import type { ShapeStyle, Shape, TextShape } from './shapes.ts';

/** Vertically stacked plots on one time axis. The plots and the axis have the same left and right edges. */
export interface Chart {
  readonly plots: readonly Plot[];
  readonly axis: TimeAxis;
  /** A vertical line through all plots, interrupted where it would cross a box in `avoids`. */
  readonly cursor?: Stroke & { readonly at: SimTime; readonly avoids?: readonly Rect[] };
}

/** A chart's time axis: a time window mapped onto the width of a box. The box holds the tick labels. */
export interface TimeAxis {
  readonly box: Rect;
  readonly window: TimeWindow;
  /** The minimum distance between two tick labels, in pixels. */
  readonly tickPx?: number;
  /** If set, the tick labels show another clock, which runs `speedup` times as fast as the run's. */
  readonly clock?: { readonly name: string; readonly speedup: number };
  /** If set, the axis is drawn as a slider track filled up to this time, with the cursor as its knob. */
  readonly filledTo?: SimTime;
  /** How many pixels at the right end of the time axis's slider track are covered by a button. */
  readonly coveredPx?: number;
}

export interface Plot extends ValueAxis {
  /** The plot's layers, from back to front. */
  readonly layers: readonly PlotLayer[];
  /** True if the plot is drawn on a panel, which clips whatever extends beyond it. */
  readonly hasPanel?: boolean;
  /** True if the plot lies over another one, with a scale of its own. */
  readonly isOverlay?: boolean;
  /** Titles, legends and numbers drawn over the plot. They are positioned in pixels, and are not clipped. */
  readonly notes?: readonly Shape[];
}

/** A value scale, spread over the height of a box. The tick labels are drawn left of the box. */
export interface ValueAxis {
  readonly box: Rect;
  readonly scale: Scale;
  /** The margins at the top and bottom of the plot's box that the value scale does not use, in pixels. */
  readonly padding?: { readonly top: number; readonly bottom: number };
  readonly grid?: {
    /** The approximate minimum distance between two grid lines, in pixels. */
    readonly tickPx: number;
    readonly label: (value: number) => string;
    readonly halo?: string;
  };
}

export interface Sample {
  readonly at: SimTime;
  readonly value: number;
  /** Set if the point only shapes a line, and is not a measurement. */
  readonly isCorner?: true;
}

export type PlotLayer = Line | Curve | Area | Band | Dots | Mark | Level | Label;

interface Described {
  /** Returns the tooltip text for a sample under the pointer. */
  readonly describe?: (sample: Sample) => string;
}

/** A line through measurements, which breaks where there were none for a long time. */
interface Line extends ShapeStyle, Stroke, Described {
  readonly is: 'line';
  readonly samples: readonly Sample[];
  /** The duration that each sample covers. */
  readonly bucketUs?: number;
}

/** A line for a value that exists at every moment, such as a lag. Only a NaN sample breaks the line. */
interface Curve extends ShapeStyle, Stroke, Described {
  readonly is: 'curve';
  readonly samples: readonly Sample[];
}

/** A filled area between the samples and `base`, which is a constant or other samples. */
interface Area extends ShapeStyle {
  readonly is: 'area';
  readonly samples: readonly Sample[];
  readonly base: number | readonly Sample[];
}

/** A shaded time range, over the whole height of the plot. */
interface Band extends ShapeStyle {
  readonly is: 'band';
  readonly from: SimTime;
  readonly to: SimTime;
}

interface Dots extends ShapeStyle, Described {
  readonly is: 'dots';
  readonly samples: readonly Sample[];
  readonly radius: number;
  readonly outline?: string;
}

/** A vertical line at a moment. */
interface Mark extends ShapeStyle, Stroke {
  readonly is: 'mark';
  readonly at: SimTime;
}

/** A horizontal line at a value. */
interface Level extends ShapeStyle, Stroke {
  readonly is: 'level';
  readonly value: number;
}

interface Label extends ShapeStyle, TextStyle, Pick<TextShape, 'shorter'> {
  readonly is: 'label';
  readonly sample: Sample;
  /** The label's offset from its sample, in pixels. */
  readonly offset: Point;
  readonly words: string;
}
