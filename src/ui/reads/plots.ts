import { WAIT_THRESHOLD_US } from '../../model/journal.ts';
import { readOutageThresholdUs } from '../../model/read-rows.ts';
import type { ReadRow } from '../../model/read-rows.ts';
import { TS_ZERO } from '../../model/ts.ts';
import type { Rect } from '../base/geometry.ts';
import { penTextWidth } from '../base/pen.ts';
import type { Plot, PlotLayer, Sample, TimeAxis, ValueAxis } from '../chart/chart.ts';
import type { EaseTowardsTarget } from '../chart/easing.ts';
import { yOfValue } from '../chart/plot.ts';
import { tooltipFormatter } from '../chart/tooltip.ts';
import { linearScale } from '../chart/scales.ts';
import type { Scale } from '../chart/scales.ts';
import { text } from '../chart/shapes.ts';
import type { Shape } from '../chart/shapes.ts';
import { playheadValueShapes, eventMarkLayers } from '../chart/annotations.ts';
import { innerTicks, roundUpToNiceNumber } from '../../axis/values.ts';
import { xOfTime } from '../chart/time-scale.ts';
import { hasRangeButtonsBesideTitle } from '../stage/render-state.ts';
import type { PaintContext } from '../stage/render-state.ts';
import type { TimeWindow } from '../state/chart-window.ts';
import { briefDuration, seconds, secondsWithTenths, formatAxisTickMs } from '../strings/format.ts';
import { say, namesOf } from '../strings/index.ts';
import { timestampAgeUs } from '../tide/paint-resolved-ts-view.ts';
import {
  requestedStalenessUs,
  isReadClientUnanswered,
  readPolicyName,
  readClientsAt,
  readClientOfSafeTsView,
  readLatencyUs,
  staleReadsLeftUs,
} from './readers.ts';
import type { ShownReadClient } from './readers.ts';
import { oldestSafeTsInZone } from './safe-ts-columns.ts';
import { lineSegmentsOf } from '../chart/samples.ts';
import { quantile } from 'd3-array';

const NICE_AXIS_STEPS = [1, 1.5, 2, 3, 4, 6, 8];

/**
 * Returns the range of the age axis for reads: enough for the moment that the shown read client asks for, and for the largest age of its
 * safe ts in the time window.
 */
export function readAgeAxisDepth({ frame, state, now }: PaintContext, { from }: TimeWindow): number {
  const reader = readClientOfSafeTsView(readClientsAt(frame, state.journal, now), state.reader);
  const safeTsAges = (reader?.history?.safeAges ?? []).flatMap(({ at, us }) =>
    at >= from && us > 0 ? us : [],
  );
  const stalenessUs = reader === undefined ? 0 : (requestedStalenessUs(reader) ?? 0);
  return roundUpToNiceNumber(
    1.15 * Math.max(2.2 * (frame.reads?.roundUs ?? 0), stalenessUs, ...safeTsAges),
    NICE_AXIS_STEPS,
  );
}

export function readLatencyAndAgePlots(
  context: PaintContext,
  axis: TimeAxis,
  depth: Scale,
  ease: EaseTowardsTarget,
): Plot[] {
  const { frame, state, layout, now } = context;
  const readers = readClientsAt(frame, state.journal, now);
  const shown = readClientOfSafeTsView(readers, state.reader);
  const agePlots =
    layout.lag === null || shown === undefined ? [] : [agePlot(context, axis, layout.lag, depth, shown)];
  return [latencyPlot(context, axis, readers, ease), ...agePlots];
}

/**
 * Returns a read client's reads that ended at or after `from`. The sampled history lags behind the frame, so the frame's newest reads are
 * added.
 */
function readsOf({ history, ended }: ShownReadClient, from: number): ReadRow[] {
  const sampledReads = history?.reads ?? [];
  const newestReadAt = sampledReads.at(-1)?.until ?? -1;
  return [...sampledReads, ...ended.filter(({ until }) => (until ?? 0) > newestReadAt)].filter(
    ({ until }) => (until ?? 0) >= from,
  );
}

/**
 * The read latency plot, with a dot for each read. Reads beyond the scale are drawn at its top, and a long wait is a red band labelled with
 * its length.
 */
function latencyPlot(
  context: PaintContext,
  axis: TimeAxis,
  readers: readonly ShownReadClient[],
  ease: EaseTowardsTarget,
): Plot {
  const { layout, colours, state, unit } = context;
  const box = layout.latency;
  const outageThresholdUs = readOutageThresholdUs(state.journal?.waitsUs ?? WAIT_THRESHOLD_US);
  const reads = readers.map((reader) => readsOf(reader, axis.window.from));
  // Scale by the 90th percentile: a first read also looks up its route, and should not set the scale.
  const typicalLatencies = reads.map(
    (own) =>
      quantile(
        own.map(readLatencyUs).filter((us) => us <= outageThresholdUs),
        0.9,
      ) ?? 0,
  );
  const typicalLatenciesUs = readers.map(({ typical }) => (typical === null ? 0 : readLatencyUs(typical)));
  const hasBands = readers.some(
    (reader) => isReadClientUnanswered(reader) || (reader.history?.silences.length ?? 0) > 0,
  );
  const targetAxisTopUs = roundUpToNiceNumber(
    (hasBands ? 1.6 : 1.25) * Math.max(1_000, ...typicalLatencies, ...typicalLatenciesUs),
    NICE_AXIS_STEPS,
  );
  const axisTopUs = ease('read top', targetAxisTopUs);
  const values: ValueAxis = {
    box,
    scale: {
      ...linearScale(axisTopUs),
      ticks: (count) => innerTicks(targetAxisTopUs, count).filter((us) => us < axisTopUs),
    },
    padding: { top: 0, bottom: Math.min(box.h / 8, 26 * unit) },
    grid: { tickPx: 46, label: (us) => (us === 0 ? '0' : formatAxisTickMs(us / 1_000)) },
  };
  const dots = (all: readonly ReadRow[], colour: string): PlotLayer => {
    const latencySamples = all.map((read) => ({ at: read.until ?? read.at, value: readLatencyUs(read) }));
    // A slow read's dot is clamped to the plot, but its tooltip gives the full latency.
    const samples = latencySamples.map(({ at, value }) => ({ at, value: Math.min(0.99 * axisTopUs, value) }));
    const describe = (dot: Sample) =>
      tooltipFormatter(say.reads.chart.latency)(latencySamples[samples.indexOf(dot)] ?? dot);
    return { is: 'dots', samples, describe, radius: Math.max(1.5, 2.1 * unit), colour, opacity: 0.6 };
  };
  return {
    ...values,
    hasPanel: true,
    layers: [
      ...eventMarkLayers(context, axis),
      ...readers.flatMap((reader, i) =>
        silenceLayers(
          context,
          axis,
          reader,
          (row) => axisTopUs * (1 - (i + row) * Math.min(0.12, 0.8 / readers.length)),
        ),
      ),
      ...readers.map(({ colour }, i) =>
        dots(reads[i]?.filter(({ trouble }) => trouble === null) ?? [], colours[colour]),
      ),
      dots(
        reads.flat().filter(({ trouble }) => trouble !== null),
        colours.bad,
      ),
    ],
    notes: [...titleNotes(context), ...latencyLabel(context, axis, values, readers)],
  };
}

/**
 * Marks a read client's periods without an answer, in the client's own strip at the top of the plot. `valueAt` gives the strip's upper edge
 * for 0, and its lower edge for 1.
 */
function silenceLayers(
  context: PaintContext,
  axis: TimeAxis,
  reader: ShownReadClient,
  valueAt: (row: number) => number,
): PlotLayer[] {
  const { colours, now, layout } = context;
  const { silent, failing } = say.reads.state;
  const ongoingOutages =
    isReadClientUnanswered(reader) && reader.silentSince !== null
      ? [{ from: reader.silentSince, to: now }]
      : [];
  return [...(reader.history?.silences ?? []), ...ongoingOutages].flatMap(
    ({ from: since, to }): PlotLayer[] => {
      const from = Math.max(since, axis.window.from);
      if (to <= from) return [];
      const edge = (row: number): Sample[] => [from, to].map((at) => ({ at, value: valueAt(row) }));
      const band: PlotLayer = {
        is: 'area',
        samples: edge(0.12),
        base: edge(1),
        colour: colours.bad,
        opacity: 0.16,
      };
      const textStyle = { colour: colours.bad, weight: 600, size: 12, align: 'center' } as const;
      const statusText = to === now && reader.state === 'failing' ? failing : silent;
      const name = readPolicyName(reader, true);
      const label = [
        `${name}: ${statusText}, ${secondsWithTenths(to - since)}`,
        `${name}: ${statusText}`,
        statusText,
      ].find((each) => penTextWidth(context, each, textStyle) < xOfTime(axis, to) - xOfTime(axis, from) - 4);
      const readerEdge: PlotLayer = {
        is: 'curve',
        samples: edge(1),
        colour: colours[reader.colour],
        width: 1.5,
      };
      if (label === undefined || layout.latency.h < 120) return [band, readerEdge];
      const sample = { at: (from + to) / 2, value: valueAt(0.56) };
      return [band, readerEdge, { is: 'label', sample, offset: { x: 0, y: 0 }, words: label, ...textStyle }];
    },
  );
}

function titleNotes({ layout, colours, state }: PaintContext): Shape[] {
  const { latency: box, header, isStacked } = layout;
  const words = say.reads.chart;
  const title = { colour: colours.ink, weight: 600, size: 15 };
  if (isStacked)
    return [text(words.latency, box.x + 6, box.y + box.h / 2, { ...title, halo: colours.panel })];
  const y = box.y - header.h / 2 + 2;
  const key = text(words.key, box.x + box.w, y, { colour: colours.ink2, size: 12, align: 'right' });
  return [
    text(words.latency, box.x, y, title),
    ...(hasRangeButtonsBesideTitle({ layout, state }) ? [] : [key]),
  ];
}

/**
 * Returns the large numbers beside the playhead, spaced apart: the longest wait of the read clients that get no answer, and below it each
 * other client's typical latency.
 */
function latencyLabel(
  context: PaintContext,
  axis: TimeAxis,
  values: ValueAxis,
  readers: readonly ShownReadClient[],
): Shape[] {
  const { colours, layout, now } = context;
  const { box } = values;
  const words = say.reads;
  const unansweredReaders = readers.filter(isReadClientUnanswered);
  const waitUs = now - Math.min(...unansweredReaders.map(({ silentSince }) => silentSince ?? now));
  const isFailing = unansweredReaders.every(({ state }) => state === 'failing');
  const valueLabels = [
    ...(unansweredReaders.length === 0
      ? []
      : [
          {
            y: box.y,
            words: secondsWithTenths(waitUs),
            captions: [words.state[isFailing ? 'failing' : 'silent']],
            colour: colours.bad,
          },
        ]),
    ...readers.flatMap((reader) => {
      if (reader.typical === null) return [];
      const latencyUs = readLatencyUs(reader.typical);
      return [
        {
          y: yOfValue(values, latencyUs) - 4,
          words: briefDuration(latencyUs),
          captions: [readPolicyName(reader, true)],
          colour: colours[reader.colour],
        },
      ];
    }),
  ].sort((a, b) => a.y - b.y);
  if (valueLabels.length === 0) {
    const hasRead = readers.some(({ ended }) => ended.length > 0);
    const textStyle = { colour: colours.ink3, align: 'center', halo: colours.panel } as const;
    return hasRead || layout.isStacked
      ? []
      : [text(words.chart.noReads, box.x + box.w * 0.37, box.y + box.h / 2, textStyle)];
  }
  return playheadValueShapes(context, axis, values, valueLabels);
}

/** Plots the age of the safe ts in a read client's zone. */
function agePlot(
  context: PaintContext,
  axis: TimeAxis,
  box: Rect,
  scale: Scale,
  reader: ShownReadClient,
): Plot {
  const { colours, layout, frame, unit, now } = context;
  const words = say.reads;
  const grid = { tickPx: layout.isCompact ? 24 : 34, label: seconds, halo: colours.paper };
  const values = { box, scale, grid };
  const replica = oldestSafeTsInZone(frame, reader);
  const ageUs = replica === undefined || replica.ts === TS_ZERO ? NaN : timestampAgeUs(replica.ts, context);
  const ageSamples = (reader.history?.safeAges ?? []).flatMap(({ at, us }) =>
    at <= now ? [{ at, value: us }] : [],
  );
  const samples = [...ageSamples, { at: now, value: ageUs }];
  const stalenessUs = reader.bounded ? null : requestedStalenessUs(reader);
  const titleY = box.y + Math.max(10, 14 * unit);
  const askedY = stalenessUs === null ? Infinity : yOfValue(values, stalenessUs);
  const title = text(
    words.chart.age(namesOf(frame).bareZone(reader.az)),
    box.x + (layout.isCompact ? 6 : 10),
    // Move the plot's title if the dashed line of the requested staleness would run through it.
    Math.abs(askedY - titleY) < 9 ? askedY + 10 : titleY,
    {
      colour: colours.deep,
      size: layout.isStacked ? 12 : 14,
      weight: 600,
      halo: colours.panel,
    },
  );
  const y = Number.isNaN(ageUs) ? box.y + box.h / 2 : yOfValue(values, ageUs);
  const missingText = replica === undefined ? words.tide.noReplica : words.tide.none;
  const figure = Number.isNaN(ageUs)
    ? { words: '–', captions: [missingText], colour: colours.ink2 }
    : { words: secondsWithTenths(ageUs), captions: [words.chart.behind], colour: colours.deep };
  return {
    ...values,
    hasPanel: true,
    layers: [
      ...eventMarkLayers(context, axis),
      ...lineSegmentsOf(samples, Infinity).map((run): PlotLayer => ({
        is: 'area',
        samples: run,
        base: 0,
        colour: colours.waterBottom,
      })),
      {
        is: 'curve',
        samples,
        colour: colours.deep,
        width: 1.8,
        describe: tooltipFormatter(words.chart.behind),
      },
      ...(stalenessUs === null
        ? []
        : [
            {
              is: 'level',
              value: stalenessUs,
              colour: colours[reader.colour],
              width: 2,
              dashes: [7, 5],
            } as const,
          ]),
      ...(replica?.cause ? endLayers(context, axis, ageUs, reader) : []),
      ...(Number.isNaN(ageUs)
        ? []
        : [{ is: 'dots', samples: samples.slice(-1), radius: 4, colour: colours.deep } as const]),
    ],
    notes: [title, ...playheadValueShapes(context, axis, values, [{ ...figure, y: y + 14 * unit }])],
  };
}

/** Projects when stale reads will stop working if the safe ts stays stuck. */
function endLayers(
  { colours, now, layout }: PaintContext,
  { window }: TimeAxis,
  ageUs: number,
  reader: ShownReadClient,
): PlotLayer[] {
  const leftUs = staleReadsLeftUs(reader, ageUs, now);
  if (leftUs === null) return [];
  const end = { at: now + leftUs, value: ageUs + leftUs };
  const textStyle = { colour: colours.bad, weight: 600, size: 12.5, align: 'right' } as const;
  const label = say.reads.chart.endsAt(end.at);
  return [
    {
      is: 'curve',
      samples: [{ at: now, value: ageUs }, end],
      colour: colours.deep,
      width: 1.2,
      dashes: [2, 3],
    },
    { is: 'dots', samples: [end], radius: 4.5, colour: colours.panel, outline: colours.bad },
    ...(layout.isStacked
      ? []
      : [
          {
            is: 'label',
            sample: { at: window.to, value: end.value },
            offset: { x: -6, y: -12 },
            words: label,
            ...textStyle,
          } as const,
        ]),
  ];
}
