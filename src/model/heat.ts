import type { SimTime } from './time.ts';

/**
 * A heat map of key space × time: `columns` time intervals side by side, and `bands` key ranges above each other. A Region that spans
 * several bands shares its writes evenly among them. Cells are stored column by column: cell (c, b) is at `c * bands + b`; band 0 holds the
 * smallest keys.
 */
export interface HeatMapWindow {
  readonly from: SimTime;
  readonly columnUs: SimTime;
  readonly columns: number;
  readonly bands: number;
  /** The encoded start key of each key band of the heat map, and its readable form. The first is '' (the beginning of the key space). */
  readonly startKeys: readonly string[];
  readonly startWords: readonly string[];
  /** For each cell of the heat map, the Region that holds its keys; 0 if none was known. */
  readonly regions: Float64Array;
  /** For each cell of the heat map, the store that led its Region; 0 if none did. */
  readonly leaders: Float64Array;
  /** For each cell of the heat map, the applied writes per second. */
  readonly writes: Float32Array;
  /** For each cell of the heat map, the age of its resolved ts in ms; −1 if no capture subscribes to it. */
  readonly lags: Float32Array;
}
