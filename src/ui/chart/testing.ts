import { must } from '../../base/assert.ts';
import type { WriteAndLagWindow, WriteRow } from '../../model/journal.ts';
import type { SeriesWindow } from '../../model/series.ts';
import { outcomeWith } from '../../model/testing.ts';
import { TS_ZERO } from '../../model/ts.ts';
import type { CanvasContext } from '../base/canvas.ts';
import { rect } from '../base/geometry.ts';
import { LabelPlacer } from '../base/place-labels.ts';
import { testFrame } from '../base/testing.ts';
import type { PaintContext } from '../stage/render-state.ts';
import { INITIAL_UI_STATE } from '../state/store.ts';
import type { Palette } from '../theme/palette.ts';
import type { Plot, PlotLayer, Sample, TimeAxis } from './chart.ts';
import type { EaseTowardsTarget } from './easing.ts';
import type { Shape, TextShape } from './shapes.ts';

export const ONE_MS_IN_US = 1_000;
export const ONE_SECOND_IN_US = 1_000_000;

/** The test time axis: a second is 100 px wide, and 2.5 s is at x = 250. */
export const TEST_TIME_AXIS: TimeAxis = {
  box: rect(100, 260, 400, 20),
  window: { from: ONE_SECOND_IN_US, to: 5 * ONE_SECOND_IN_US },
};
export const UPPER_PLOT_BOX = rect(100, 50, 400, 200);
export const LOWER_PLOT_BOX = rect(100, 300, 400, 200);

/** A test palette in which each colour's value is its own name. */
export const TEST_PALETTE = new Proxy({} as Palette, { get: (_, name) => name });
export const NO_EASING: EaseTowardsTarget = (_, target) => target;

/** A deep partial of `T`, so that a test gives only the fields that matter. */
export type DeepPartial<T> = T extends string | number | Float64Array | ReadonlySet<unknown>
  ? T
  : T extends object
    ? { readonly [K in keyof T]?: DeepPartial<T[K]> }
    : T;

export function fromPartial<T>(parts: NoInfer<DeepPartial<T>>): T {
  return parts as T;
}

/**
 * Returns the paint context of a paused desktop page at 4 s, with the latency plot in `UPPER_PLOT_BOX` and the lag plot in `LOWER_PLOT_BOX`. Letters are 0.55
 * em wide.
 */
export function testPaintContext({
  state,
  layout,
  frame,
  narrative,
  ...rest
}: DeepPartial<PaintContext> = {}) {
  return fromPartial<PaintContext>({
    colours: TEST_PALETTE,
    unit: 1,
    now: 4 * ONE_SECOND_IN_US,
    changefeed: 'cf-1',
    isMarked: true,
    parts: [],
    placer: new LabelPlacer(),
    state: { ...(INITIAL_UI_STATE as object), ...state },
    frame: { ...testFrame(), ...frame },
    narrative: { compares: true, followed: null, ...narrative },
    layout: {
      unit: 1,
      isCompact: false,
      isStacked: false,
      showsReads: false,
      hasChart: true,
      chart: 'latency',
      panels: [],
      latency: UPPER_PLOT_BOX,
      timeline: TEST_TIME_AXIS.box,
      lag: LOWER_PLOT_BOX,
      ...layout,
    },
    ...rest,
  });
}

/** Returns a test journal at 4 s, with a median write latency of 3 ms. */
export function testJournalWindow(parts: DeepPartial<WriteAndLagWindow> = {}): WriteAndLagWindow {
  return fromPartial({
    to: 4 * ONE_SECOND_IN_US,
    waitsUs: 50 * ONE_MS_IN_US,
    keptFrom: 0,
    figures: { writeP50Ms: 3, failedWrites: 0 },
    writes: [],
    slowest: [],
    lags: [],
    costs: [],
    ...parts,
  });
}

/** Returns a test write; a null `tookMs` makes one that is still waiting. */
export function testWriteRow(atMs: number, tookMs: number | null, key = 'a'): WriteRow {
  const end =
    tookMs === null
      ? { until: null, outcome: null }
      : { until: (atMs + tookMs) * ONE_MS_IN_US, outcome: 'acked' as const };
  return { request: atMs, op: 'put', key, ts: TS_ZERO, retries: 0, at: atMs * ONE_MS_IN_US, ...end };
}

/** The outcome at 4 s, when a write has been kept waiting for `ms`. */
export function testOutcomeWithWaitingWrite(ms: number) {
  const gaps = [{ fromMs: 4_000 - ms, untilMs: null, cause: 'silence', regions: [] }] as const;
  return outcomeWith({ atMs: 4_000 }, fromPartial({ oldestWaitingMs: ms, gaps }));
}

/** Returns a test series with one-second buckets, starting at 0. */
export function testSeries(columns: Record<string, readonly number[]>): SeriesWindow {
  const entries = Object.entries(columns).map(([id, values]) => [id, Float64Array.from(values)] as const);
  const length = Math.max(...entries.map(([, values]) => values.length));
  const sampleTimes = Float64Array.from({ length }, (_, i) => i * ONE_SECOND_IN_US);
  return fromPartial({ bucketUs: ONE_SECOND_IN_US, t: sampleTimes, values: Object.fromEntries(entries) });
}

/** Builds lag points from pairs of a time and a duration, both in milliseconds. */
export function testLagPoints(...pairs: readonly (readonly [number, number])[]) {
  return pairs.map(([at, ms]) => ({ at: at * ONE_MS_IN_US, us: ms * ONE_MS_IN_US }));
}

/** `2000:3 2500:4`: each sample's moment and value, in milliseconds. */
export function formatSamplesInMs(samples: readonly Sample[] = []): string {
  return samples
    .map(({ at, value }) => `${tenth(at / ONE_MS_IN_US)}:${tenth(value / ONE_MS_IN_US)}`)
    .join(' ');
}

export function plotLayersOfKind<Kind extends PlotLayer['is']>({ layers }: Pick<Plot, 'layers'>, kind: Kind) {
  return layers.filter((layer): layer is PlotLayer & { is: Kind } => layer.is === kind);
}

/** Returns the position of each text shape, keyed by its text. */
export function textPositionsOf(shapes: readonly Shape[] = []): Record<string, [number, number]> {
  return Object.fromEntries(textsOf(shapes).map(({ words, x, y }) => [words, [tenth(x), tenth(y)]]));
}

export function textsOf(shapes: readonly Shape[] = []): TextShape[] {
  return shapes.filter((shape) => shape.is === 'text');
}

/** Returns the first line of the tooltip for a layer's first sample. */
export function firstTooltipLine({
  samples,
  describe,
}: PlotLayer & { is: 'line' | 'curve' }): string | undefined {
  return describe?.(must(samples[0], 'a sample')).split('\n')[0];
}

/** Returns a fake canvas context that records each call, with the opacity at that time. */
export function recordingCanvas() {
  const calls: { name: string; args: unknown[]; alpha: number }[] = [];
  const gradient = { addColorStop: () => undefined };
  const ctx = new Proxy(
    fromPartial<CanvasContext>({ globalAlpha: 1, createLinearGradient: () => gradient }),
    {
      get: (brush, name: keyof CanvasContext) =>
        brush[name] ?? ((...args: unknown[]) => calls.push({ name, args, alpha: brush.globalAlpha })),
    },
  );
  return { ctx, calls };
}

function tenth(value: number): number {
  return Math.round(value * 10) / 10;
}
