import { describe, expect, it } from 'vitest';
import type { HeatMapWindow } from '../../model/heat.ts';
import { heatCellAt, layoutHeatMap, moveCellFocus, cellIndexAt } from './layout-heat.ts';

/**
 * A heat map with two time columns of four key bands. In the first, one Region covers all bands; in the second, Region 1 has three and
 * Region 2 the last.
 */
const HEAT: HeatMapWindow = {
  from: 0,
  columnUs: 5_000_000,
  columns: 2,
  bands: 4,
  startKeys: ['', 'e', 'm', 't'],
  startWords: ['−∞', 'e', 'm', 't'],
  regions: Float64Array.from([1, 1, 1, 1, 1, 1, 1, 2]),
  leaders: Float64Array.from([3, 3, 3, 3, 3, 3, 3, 1]),
  writes: Float32Array.from([2, 2, 2, 2, 4, 4, 4, 9]),
  lags: Float32Array.from([-1, -1, -1, -1, 10, 10, 10, 20]),
};
const layout = layoutHeatMap(HEAT, 'writes', 892, 444);

describe('layoutHeatMap', () => {
  it('finds the cell under a point and none outside of what is known', () => {
    expect(cellIndexAt(HEAT, layout, { x: layout.x(6_000_000), y: layout.plot.y + 1 })).toEqual({
      column: 1,
      band: 0,
    });
    expect(cellIndexAt(HEAT, layout, { x: layout.plot.x - 3, y: layout.plot.y + 1 })).toBeNull();
    expect(
      cellIndexAt(HEAT, layout, { x: layout.x(6_000_000), y: layout.plot.y + layout.plot.h + 1 }),
    ).toBeNull();
  });

  it('tells of the whole Region that a cell belongs to', () => {
    expect(heatCellAt(HEAT, { column: 1, band: 1 })).toMatchObject({
      region: 1,
      leader: 3,
      regionWrites: 12,
      lagMs: 10,
      startWords: '−∞',
      endWords: 't',
      from: 5_000_000,
    });
    expect(heatCellAt(HEAT, { column: 1, band: 3 })).toMatchObject({
      region: 2,
      startWords: 't',
      endWords: '+∞',
    });
  });

  it('moves from cell to cell and stays inside', () => {
    expect(moveCellFocus(HEAT, null, 1, 0)).toEqual({ column: 1, band: 2 });
    expect(moveCellFocus(HEAT, { column: 0, band: 3 }, -1, 1)).toEqual({ column: 0, band: 3 });
    expect(moveCellFocus({ ...HEAT, columns: 0 }, null, 1, 0)).toBeNull();
  });

  it('gives time and place in both directions', () => {
    expect(layout.timeAt(layout.x(7_500_000))).toBeCloseTo(7_500_000, 3);
  });

  it('takes nearly the largest value as the darkest', () => {
    expect(layout.top).toBe(4);
    expect(layoutHeatMap(HEAT, 'leader', 892, 444).top).toBe(0);
  });
});
