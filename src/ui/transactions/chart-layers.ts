import { txnHasId } from '../../model/txn-timeline.ts';
import { LONG_RESOLVED_TS_HOLD_US } from '../../model/txn-timeline-reader.ts';
import type { Plot, PlotLayer, TimeAxis } from '../chart/chart.ts';
import { text } from '../chart/shapes.ts';
import { xOfTime } from '../chart/time-scale.ts';
import type { PaintContext } from '../stage/render-state.ts';
import { briefDuration } from '../strings/format.ts';
import { say } from '../strings/index.ts';
import { colourOfTxn, titleOfTxn } from '../subjects/transactions.ts';
import { txnColour } from './padlock.ts';

/**
 * Adds to the charts a shaded band for each long period in which prewritten locks held the resolved ts back, and a dot for the followed
 * transaction once it has committed.
 */
export function withTxnLayers(context: PaintContext, axis: TimeAxis, plots: readonly Plot[]): Plot[] {
  const { txns, colours, now, layout } = context;
  if (txns === undefined) return [...plots];
  const holdPeriods = txns.timelines.flatMap((timeline) => {
    const [from, to] = [timeline.hold?.from ?? now, Math.min(now, timeline.hold?.to ?? now)];
    const colour = txnColour(colourOfTxn(timeline.name, txns.names), colours);
    return to - from >= LONG_RESOLVED_TS_HOLD_US && to > axis.window.from
      ? [{ timeline, from, to, colour }]
      : [];
  });
  // Skip a period in which an unnamed transaction held back the resolved ts if it overlaps an earlier period. A dead client leaves several
  // at once, and their shading would add up.
  const separateHolds = holdPeriods.filter(
    ({ timeline, from }, i) =>
      timeline.name !== null || holdPeriods.slice(0, i).every(({ to }) => to <= from),
  );
  const bands = separateHolds.map(({ from, to, colour }): PlotLayer => ({
    is: 'band',
    from,
    to,
    colour,
    opacity: 0.11,
  }));
  const ofNamed = bands.filter((_, i) => separateHolds[i]?.timeline.name !== null);
  // Label the last period in which a transaction held back the resolved ts. The label goes at the bottom of the latency plot or, for an
  // unnamed transaction, at the top of the lag plot.
  const last = separateHolds.at(-1);
  const noteAt = (words: string, y: number) => {
    const x = xOfTime(axis, last?.to ?? 0) - 4;
    const textStyle = {
      colour: last?.colour ?? '',
      weight: 600,
      size: 12,
      align: 'right',
      halo: colours.panel,
    } as const;
    return layout.isCompact ? [] : [text(words, x, y, textStyle)];
  };
  const name = last?.timeline.name;
  return plots.map((plot) => {
    const { box, layers, notes = [] } = plot;
    if (box === layout.latency) {
      const holderNote = typeof name === 'string' ? noteAt(say.txn.tide.holds(name), box.y + box.h - 12) : [];
      return {
        ...plot,
        layers: [...ofNamed, ...layers, ...followedDot(context)],
        notes: [...notes, ...holderNote],
      };
    }
    if (box !== layout.lag) return plot;
    const noteShapes = name === null ? noteAt(say.txn.tide.locksHold, box.y + 10) : [];
    return { ...plot, layers: [...bands, ...layers], notes: [...notes, ...noteShapes] };
  });
}

function followedDot(context: PaintContext): PlotLayer[] {
  const { txns, colours, now, layout } = context;
  const timeline = txns?.timelines.find((each) => txnHasId(each, txns.followed));
  if (txns === undefined || timeline?.end?.is !== 'committed' || timeline.end.at > now) return [];
  const busyUs = timeline.steps.reduce((sum, { is, from, to }) => sum + (is === 'idle' ? 0 : to - from), 0);
  const sample = { at: timeline.end.at, value: busyUs };
  const colour = txnColour(colourOfTxn(timeline.name, txns.names), colours);
  const dot: PlotLayer = { is: 'dots', samples: [sample], radius: 5, colour, outline: colours.panel };
  const textStyle = { colour, weight: 600, align: 'right', halo: colours.panel } as const;
  const texts = {
    words: say.txn.state.of(titleOfTxn(timeline), briefDuration(busyUs)),
    shorter: [briefDuration(busyUs)],
  };
  return layout.isCompact
    ? [dot]
    : [dot, { is: 'label', sample, offset: { x: -6, y: 20 }, ...texts, ...textStyle }];
}
