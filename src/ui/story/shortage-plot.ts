import type { Plot, Sample, TimeAxis } from '../chart/chart.ts';
import { linearScale } from '../chart/scales.ts';
import { tooltipFormatter } from '../chart/tooltip.ts';
import type { PaintContext } from '../stage/render-state.ts';
import { say } from '../strings/index.ts';
import { seriesSamples } from './design-curves.ts';

/** The share of the lower plot's height that the highest count reaches. */
const HEIGHT_SHARE = 0.45;
const FOOT_PX = 2;

/** If the curve is switched on, plots the Regions that are short of a replica over the lower plot, on a scale of their own. */
export function shortagePlots({ state, layout, colours, now }: PaintContext, axis: TimeAxis): Plot[] {
  if (!state.seriesOn.includes('short-regions')) return [];
  const lower = layout.lag ?? (layout.latency.h >= 1 ? layout.latency : layout.panels[0]);
  const counts = seriesSamples(state.series, 'short-regions', axis.window.from, now, 1);
  const last = counts.at(-1);
  if (lower === undefined || last === undefined) return [];
  const samples = [...counts, { ...last, at: now }].flatMap(({ at: sampledAt, value }, i): Sample[] => {
    const at = Math.max(sampledAt, axis.window.from);
    const before = counts[i - 1]?.value ?? value;
    return before === value
      ? [{ at, value }]
      : [
          { at, value: before, isCorner: true },
          { at, value },
        ];
  });
  const peak = samples.reduce((highest, each) => (each.value > highest.value ? each : highest));
  const [name, colour] = [say.series['short-regions'], colours.s2];
  const words = `${name}: ${last.value === peak.value ? '' : `${peak.value} → `}${last.value}`;
  const style = { colour, size: 11.5, weight: 600, halo: colours.panel };
  return [
    {
      box: { ...lower, h: lower.h - FOOT_PX },
      isOverlay: true,
      scale: linearScale(Math.max(1, peak.value) / HEIGHT_SHARE),
      layers: [
        { is: 'area', samples, base: 0, colour, opacity: 0.14 },
        { is: 'curve', samples, colour, width: 1.6, describe: tooltipFormatter(name, String) },
        { is: 'label', sample: peak, offset: { x: 4, y: -9 }, words, ...style },
      ],
    },
  ];
}
