import type { WriteLatencyInBothRuns } from '../../model/experiment.ts';
import { hasWriteFailed, latencyOf } from '../../model/journal.ts';
import type { WriteAndLagWindow, WriteRow } from '../../model/journal.ts';
import type { Outcome } from '../../model/outcome.ts';
import type { SimTime } from '../../model/time.ts';
import { say } from '../strings/index.ts';
import type { Palette } from '../theme/palette.ts';
import type { PlotLayer, Sample } from './chart.ts';
import { tooltipFormatter } from './tooltip.ts';
import { lagPointsToSamples } from './samples.ts';
import { gapLayers, oldestWaitingWriteStart } from './service-gaps.ts';

/** When the line of the slowest writes jumps by more than this factor, the rise is drawn from the time at which the slow write began. */
const JUMP_FACTOR = 5;
const CLIMBS_MAX = 40;
const CLIMB_STEPS = 16;
const OUTCOMES = ['acked', 'failed', 'unknown', null] as const;

export interface LatencyPlotInput {
  readonly journal: WriteAndLagWindow;
  readonly outcome: Outcome;
  readonly now: SimTime;
  /** The median latency, at which a waiting write's rising curve starts; null if there are no writes. */
  readonly medianUs: number | null;
  readonly dotRadius: number;
  /** Replaces the grey of the dots, for charts in which grey means a baseline. */
  readonly dotColour?: string;
  /** If true, writes that are still waiting or whose outcome is unknown are highlighted as well as failed ones. */
  readonly showsOutcomes?: boolean;
  /** The journal of the run to compare with, and the writes that were made in both runs; null if there is no comparison. */
  readonly twin: {
    readonly journal: WriteAndLagWindow;
    readonly pairs: readonly WriteLatencyInBothRuns[];
  } | null;
}

/** Returns the line style of a comparison run. The line is wide, so that it stays visible under an identical line. */
export function comparisonLineStyle(colours: Palette) {
  return { colour: colours.ink3, width: 4, dashes: [6, 4], opacity: 0.5, data: { 'data-curve': 'former' } };
}

/**
 * Returns the layers common to all write latency charts, in µs: dots where the journal's writes ended, a line through the slowest writes, a
 * shade over gaps in service, and rising lines for writes that have waited long.
 */
export function latencyLayers(latencies: LatencyPlotInput, colours: Palette): PlotLayer[] {
  const { journal, outcome, now, twin } = latencies;
  // When the latency curve jumps, start the rise where the slow write began. A slope from the previous point would suggest that something
  // done then was the cause.
  const slowest = lagPointsToSamples(journal.slowest).flatMap((sample, i, all): Sample | Sample[] => {
    const [before = sample, begins] = [all[i - 1], sample.at - sample.value];
    return sample.value > JUMP_FACTOR * before.value && begins > before.at
      ? [{ ...before, at: begins, isCorner: true }, sample]
      : sample;
  });
  return [
    ...gapLayers(outcome, now, colours.warn),
    ...dotLayers(latencies, colours),
    ...(twin === null ? [] : twinLayers(twin.journal, twin.pairs, colours)),
    {
      is: 'line',
      samples: slowest,
      colour: colours.ink,
      width: 1.5,
      data: { 'data-curve': 'now' },
      describe: tooltipFormatter(say.range.slowest),
    },
    ...climbLayers(latencies, colours),
    ...oldestLayers(latencies, colours),
  ];
}

function dotLayers(
  { journal, now, dotRadius, dotColour, showsOutcomes = false }: LatencyPlotInput,
  colours: Palette,
): PlotLayer[] {
  const latencySamplesOf = (writes: readonly WriteRow[]) =>
    writes.map((write) => latencySampleOfWrite(write, now));
  const plainDotStyle = {
    is: 'dots',
    radius: dotRadius,
    colour: dotColour ?? colours.ink2,
    opacity: 0.42,
  } as const;
  if (!showsOutcomes) {
    const endedWrites = journal.writes.filter(({ until }) => until !== null && until <= now);
    const failedDotStyle = { ...plainDotStyle, colour: colours.panel, outline: colours.accent, opacity: 0.9 };
    return [
      { ...plainDotStyle, samples: latencySamplesOf(endedWrites.filter((write) => !hasWriteFailed(write))) },
      {
        ...failedDotStyle,
        samples: latencySamplesOf(endedWrites.filter(hasWriteFailed)),
        data: { 'data-outcome': 'failed' },
      },
    ];
  }
  const markedDotStyle = { ...plainDotStyle, radius: 1.5 * dotRadius, colour: colours.accent, opacity: 0.9 };
  return OUTCOMES.map((outcome) => ({
    ...(outcome === 'acked' ? plainDotStyle : markedDotStyle),
    samples: latencySamplesOf(journal.writes.filter((write) => write.outcome === outcome)),
    data: { 'data-curve': 'now', 'data-outcome': outcome ?? 'waiting' },
  }));
}

/**
 * Draws the run to compare with: its slowest writes as a dashed line and, for each write made in both runs, its latency there as a grey
 * dot. Only a failed write is hollow.
 */
function twinLayers(
  { slowest }: WriteAndLagWindow,
  pairs: readonly WriteLatencyInBothRuns[],
  colours: Palette,
): PlotLayer[] {
  const pairLayers = ({ at, withUs, withoutUs }: WriteLatencyInBothRuns): PlotLayer[] => {
    const sampleWith = { at, value: withUs };
    const sampleWithout = { at, value: withoutUs };
    return [
      { is: 'curve', samples: [sampleWith, sampleWithout], colour: colours.accent, width: 1.2 },
      { is: 'dots', samples: [sampleWithout], radius: 2.6, colour: colours.ink2 },
      { is: 'dots', samples: [sampleWith], radius: 3.2, colour: colours.accent },
    ];
  };
  return [
    {
      is: 'line',
      samples: lagPointsToSamples(slowest),
      ...comparisonLineStyle(colours),
      describe: tooltipFormatter(say.range.otherRun(say.range.slowest)),
    },
    ...pairs.flatMap(pairLayers),
  ];
}

/** Draws writes that have waited long, thinned evenly to at most `CLIMBS_MAX`, each as a curve that rises with the write's age. */
function climbLayers({ journal, now, medianUs }: LatencyPlotInput, colours: Palette): PlotLayer[] {
  const slowThresholdUs = Math.max(journal.waitsUs, 5 * (medianUs ?? 0));
  const slowWrites = journal.writes.filter((write) => latencyOf(write, journal.to) > slowThresholdUs);
  const stride = Math.ceil(slowWrites.length / CLIMBS_MAX);
  return slowWrites
    .filter((_, i) => i % stride === 0)
    .flatMap((write): PlotLayer[] => {
      const end = latencySampleOfWrite(write, now);
      return [
        { is: 'curve', samples: climbTo(end, medianUs), colour: colours.accent, width: 1.3, opacity: 0.7 },
        { is: 'dots', samples: [end], radius: 3, colour: colours.accent },
      ];
    });
}

/** Draws the oldest waiting write. Its start time comes from the run's outcome, because the journal keeps only a sample of writes. */
function oldestLayers({ outcome, now, medianUs }: LatencyPlotInput, colours: Palette): PlotLayer[] {
  const waitingSince = oldestWaitingWriteStart(outcome);
  if (waitingSince === null || waitingSince >= now) return [];
  const samples = climbTo({ at: now, value: now - waitingSince }, medianUs);
  return [
    { is: 'curve', samples, colour: colours.accent, width: 2, data: { 'data-curve': 'oldest-waiting' } },
  ];
}

/** Returns a waiting write's rising curve, in equal steps on the logarithmic scale that is in use while a write waits. */
function climbTo(end: Sample, medianUs: number | null): Sample[] {
  const startLatencyUs = Math.max(1, Math.min(end.value, medianUs ?? 1_000));
  return Array.from({ length: CLIMB_STEPS + 1 }, (_, i) => {
    const age = startLatencyUs * (end.value / startLatencyUs) ** (i / CLIMB_STEPS);
    return { at: end.at - end.value + age, value: age };
  });
}

/** Returns the position of a write's dot: its end time and its latency. */
export function latencySampleOfWrite(write: WriteRow, now: SimTime): Sample {
  const value = latencyOf(write, now);
  return { at: write.at + value, value };
}
