import { rootCausesOf } from '../../model/cause.ts';
import { worstDisruptionsFirst } from '../../model/disruption.ts';
import type { Disruption, DisruptionCause } from '../../model/disruption.ts';
import type { Frame } from '../../model/frame.ts';
import type { WriteAndLagWindow } from '../../model/journal.ts';
import type { SeriesWindow } from '../../model/series.ts';
import { US_PER_MS } from '../../model/time.ts';
import type { SimTime } from '../../model/time.ts';
import type { TimeInterval } from '../../model/waterfall.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import { asZoneOutage } from '../base/zone-outage.ts';
import { mergeGaps } from '../chart/service-gaps.ts';
import type { ChartId } from '../stage/layout.ts';
import { tell, namesOf } from '../strings/index.ts';
import { seriesSamples } from './design-curves.ts';

/** Chooses the labels that name the causes of a plot's outages and spikes. `place-disruption-labels.ts` places them. */

/** The metric that a plot shows. */
export type PlotMetric = ChartId | 'reads';

export interface DisruptionCauseLabel {
  readonly cost: Disruption;
  readonly cause: DisruptionCause;
  readonly words: string;
  readonly from: SimTime;
}

type Protection = Pick<ScenarioDoc['cluster']['changefeeds'][number], 'id' | 'redo' | 'syncpointIntervalUs'>;

interface Known {
  readonly scenario: { readonly cluster: { readonly changefeeds: readonly Protection[] } } | null;
  readonly journal: Pick<WriteAndLagWindow, 'costs'> | null;
  readonly series: SeriesWindow | null;
}

/** The tolerance for normal variation between the sawtooth peaks of the data at risk. */
const SAWTOOTH_TOLERANCE_US = 500_000;

const SHARE_IN_VIEW_MIN = 1 / 4;

/**
 * Returns the outages and spikes that have raised a plot's metric, the greatest first. `place` is the plot's index: each streaming cluster
 * has its own plot.
 */
export function disruptionsOnPlot(
  quantity: PlotMetric,
  place: number,
  known: Known,
  frame: Frame,
  now: SimTime,
): Disruption[] {
  const disruptionsOfKind = (kind: Disruption['of']) =>
    worstDisruptionsFirst((known.journal?.costs ?? []).filter((cost) => cost.of === kind));
  const { streams, outcome } = frame;
  switch (quantity) {
    case 'reads':
      return disruptionsOfKind('reader');
    case 'view-age':
      return disruptionsOfKind('view').filter(({ id }) =>
        streams.length === 1 ? place === 0 : id.startsWith(`${streams[place]?.id}/`),
      );
    case 'latency':
      return mergeGaps(outcome.service.gaps, now).flatMap((silence) =>
        outagesIn(silence, disruptionsOfKind('writes')),
      );
    case 'lag':
      return disruptionsOfKind('changefeed');
    case 'rpo':
      return disruptionsOfKind('changefeed').filter((cost) => raisesRisk(cost, known));
    default:
      return [];
  }
}

/**
 * Returns a chart label for each root cause. Many materialized views or read clients can wait for the same thing at once, which gets only
 * one label.
 */
export function disruptionCauseLabels(
  costs: readonly Disruption[],
  names: Pick<Frame, 'azs' | 'tables' | 'processes'>,
  commands: ScenarioDoc['commands'] = [],
): DisruptionCauseLabel[] {
  const costCausePairs = costs.flatMap((cost) =>
    cost.causes.flatMap((cause) =>
      rootCausesOf(cause).map((statement) => ({
        cost,
        cause,
        words: tell(
          asZoneOutage(statement, Math.max(cause.from, cost.from), names, commands),
          namesOf(names),
        ),
        from: Math.max(cause.from, cost.from),
      })),
    ),
  );
  return costCausePairs.filter(
    (label) =>
      costCausePairs.find(({ words, cost }) => words === label.words && isDuring(cost, label.cost)) === label,
  );
}

/**
 * True if a cause began in the chart's window, or lasts for at least `SHARE_IN_VIEW_MIN` of it. Any other cause's label would stand at the
 * left edge, above data that it did not affect.
 */
export function appliesInWindow(
  { cost, cause, from }: DisruptionCauseLabel,
  window: TimeInterval,
  now: SimTime,
): boolean {
  const until = cause.until ?? cost.to;
  const reach = window.from + (Math.min(now, window.to) - window.from) * SHARE_IN_VIEW_MIN;
  return from < window.to && (from >= window.from || until >= reach);
}

/**
 * Returns the write outages within a gap in service. Each is clipped to start no earlier than the gap, because cached timestamps or a lack
 * of writes can hide an outage for a while.
 */
function outagesIn(silence: TimeInterval, outages: readonly Disruption[]): Disruption[] {
  // Skip waits whose main cause is a client's retry, which is a normal part of finishing a request.
  const ownOutages = outages.filter(
    (cost) => isDuring(silence, cost) && cost.causes[0]?.says[0] !== 'cause.retrying',
  );
  const failures = ownOutages.filter(({ causes }) => causes[0]?.isFailure === true);
  return (failures.length > 0 ? failures : ownOutages).map((cost) => ({
    ...cost,
    from: Math.max(cost.from, silence.from),
  }));
}

/**
 * True if a failure raised the data at risk above its normal peaks. Without a redo log, the data at risk is a sawtooth, which peaks at the
 * normal lag plus one syncpoint interval.
 */
function raisesRisk(
  { id, from, to, peak, causes: [main] }: Disruption,
  { scenario, series }: Known,
): boolean {
  if (peak === null || main?.isFailure !== true) return false;
  const spec = scenario?.cluster.changefeeds.find((each) => each.id === id);
  const intervalUs = spec?.redo === undefined ? (spec?.syncpointIntervalUs ?? 0) : 0;
  return seriesSamples(series, 'data-at-risk', from, to, US_PER_MS).some(
    ({ value }) => value > intervalUs + peak.usualUs + SAWTOOTH_TOLERANCE_US,
  );
}

function isDuring(a: TimeInterval, b: TimeInterval): boolean {
  return a.from <= b.to && b.from <= a.to;
}
