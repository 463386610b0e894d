import type { SimTime } from '../../model/time.ts';
import type { Point, Rect } from '../base/geometry.ts';
import type { Lettering, Stroke } from '../base/pen.ts';
import type { TimeWindow } from '../state/chart-window.ts';
import type { Scale } from './scales.ts';
import type { Common, Shape } from './shapes.ts';

/** Plots above each other, on one time axis. They and the axis have the same left and right edges. */
export interface Chart {
  readonly plots: readonly Plot[];
  readonly axis: TimeAxis;
  /** A line through all plots. It is interrupted where it would cross a box that it `avoids`. */
  readonly cursor?: Stroke & { readonly at: SimTime; readonly avoids?: readonly Rect[] };
}

/** A window of time, spread over the width of a box. The box holds the labels. */
export interface TimeAxis {
  readonly box: Rect;
  readonly window: TimeWindow;
  /** The least distance between two labels. */
  readonly tickPx?: number;
  /** The labels read another clock, which runs `speedup` times as fast as the run's. */
  readonly clock?: { readonly name: string; readonly speedup: number };
  /** The axis is a track with the cursor as its knob, and is filled up to this moment. */
  readonly filledTo?: SimTime;
  /** A button covers so much of the right end of the track. */
  readonly coveredPx?: number;
}

export interface Plot extends ValueAxis {
  /** From back to front. */
  readonly layers: readonly PlotLayer[];
  /** The plot lies on a panel, which cuts off what reaches beyond it. */
  readonly hasPanel?: boolean;
  /** Titles, keys and figures. They are placed in pixels, and are not cut off. */
  readonly notes?: readonly Shape[];
}

/** A scale, spread over the height of a box. The labels stand left of the box. */
export interface ValueAxis {
  readonly box: Rect;
  readonly scale: Scale;
  /** The part of the box that the scale leaves free. */
  readonly padding?: { readonly top: number; readonly bottom: number };
  readonly grid?: {
    /** About the least distance between two lines. */
    readonly tickPx: number;
    readonly label: (value: number) => string;
    readonly halo?: string;
  };
}

export interface Sample {
  readonly at: SimTime;
  readonly value: number;
  /** It only shapes a line, and is no measurement. */
  readonly isCorner?: true;
}

export type PlotLayer = Line | Curve | Area | Band | Dots | Mark | Level | Label;

interface Described {
  /** The words that pointing at a sample shows. */
  readonly describe?: (sample: Sample) => string;
}

/** Joins measurements, and breaks where there were none for long. */
interface Line extends Common, Stroke, Described {
  readonly is: 'line';
  readonly samples: readonly Sample[];
  /** The time that each sample stands for. */
  readonly bucketUs?: number;
}

/** A value that exists at every moment, such as a lag. Only NaN interrupts it. */
interface Curve extends Common, Stroke, Described {
  readonly is: 'curve';
  readonly samples: readonly Sample[];
}

/** Fills between the samples and a value, or between them and other samples. */
interface Area extends Common {
  readonly is: 'area';
  readonly samples: readonly Sample[];
  readonly base: number | readonly Sample[];
}

/** Shades a stretch of time, over the whole height of the plot. */
interface Band extends Common {
  readonly is: 'band';
  readonly from: SimTime;
  readonly to: SimTime;
}

interface Dots extends Common, Described {
  readonly is: 'dots';
  readonly samples: readonly Sample[];
  readonly radius: number;
  readonly outline?: string;
}

/** A vertical line at a moment. */
interface Mark extends Common, Stroke {
  readonly is: 'mark';
  readonly at: SimTime;
}

/** A horizontal line at a value. */
interface Level extends Common, Stroke {
  readonly is: 'level';
  readonly value: number;
}

interface Label extends Common, Lettering {
  readonly is: 'label';
  readonly sample: Sample;
  /** From the sample, in pixels. */
  readonly offset: Point;
  readonly words: string;
}
