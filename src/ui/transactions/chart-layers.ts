import { isTxn } from '../../model/txn-life.ts';
import { LONG_HOLD_US } from '../../model/txn-lives.ts';
import type { Plot, PlotLayer, TimeAxis } from '../chart/chart.ts';
import { text } from '../chart/shapes.ts';
import { xOf } from '../chart/time-scale.ts';
import type { Picture } from '../stage/scene.ts';
import { brief } from '../strings/format.ts';
import { say } from '../strings/index.ts';
import { colourOfTxn, titleOfTxn } from '../subjects/transactions.ts';
import { inkOf } from './padlock.ts';

/** Shades the time for which prewritten locks held the tide, and marks the followed transaction's dot. */
export function withTxnLayers(picture: Picture, axis: TimeAxis, plots: readonly Plot[]): Plot[] {
  const { txns, colours, now, layout } = picture;
  if (txns === undefined) return [...plots];
  const holds = txns.lives.flatMap((life) => {
    const [from, to] = [life.hold?.from ?? now, Math.min(now, life.hold?.to ?? now)];
    const colour = inkOf(colourOfTxn(life.name, txns.names), colours);
    return to - from >= LONG_HOLD_US && to > axis.window.from ? [{ life, from, to, colour }] : [];
  });
  // A dead client leaves several at once, and their shades would add up.
  const apart = holds.filter(
    ({ life, from }, i) => life.name !== null || holds.slice(0, i).every(({ to }) => to <= from),
  );
  const bands = apart.map(({ from, to, colour }): PlotLayer => ({
    is: 'band',
    from,
    to,
    colour,
    opacity: 0.11,
  }));
  return plots.map((plot) => {
    if (plot.box === layout.latency)
      return { ...plot, layers: [...bands, ...plot.layers, ...followedDot(picture)] };
    const last = apart.at(-1);
    if (plot.box !== layout.lag || last === undefined) return plot;
    const name = last.life.name === null ? say.txn.tide.locksHold : say.txn.tide.holds(titleOfTxn(last.life));
    const x = xOf(axis, last.to) - 4;
    const note = text(name, x, plot.box.y + 10, {
      colour: last.colour,
      weight: 600,
      size: 12,
      align: 'right',
      halo: colours.panel,
    });
    const notes = [...(plot.notes ?? []), ...(layout.isCompact || x < plot.box.x + 80 ? [] : [note])];
    return { ...plot, layers: [...bands, ...plot.layers], notes };
  });
}

function followedDot({ txns, colours, now, layout }: Picture): PlotLayer[] {
  const life = txns?.lives.find((each) => isTxn(each, txns.followed));
  if (txns === undefined || life?.end?.is !== 'committed' || life.end.at > now) return [];
  const busyUs = life.steps.reduce((sum, { is, from, to }) => sum + (is === 'idle' ? 0 : to - from), 0);
  const sample = { at: life.end.at, value: busyUs };
  const colour = inkOf(colourOfTxn(life.name, txns.names), colours);
  const dot: PlotLayer = { is: 'dots', samples: [sample], radius: 5, colour, outline: colours.panel };
  const words = say.txn.state.of(titleOfTxn(life), brief(busyUs));
  const lettering = { colour, weight: 600, align: 'right', halo: colours.panel } as const;
  return layout.isCompact
    ? [dot]
    : [dot, { is: 'label', sample, offset: { x: -6, y: 20 }, words, ...lettering }];
}
