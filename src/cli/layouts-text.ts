import type { LayoutResults, LayoutsPlan } from '../headless/layouts.ts';
import type { SeedMinMax, OperatorRemedy } from '../model/layouts.ts';
import { US_PER_S } from '../model/time.ts';
import type { ScenarioDoc } from '../scenario/document/document.ts';
import { healthyMetricsOf, minMaxOf } from '../scenario/layouts/cells.ts';
import type { LayoutFailureResult } from '../scenario/layouts/cells.ts';
import { dataCopyCountOf, customTimersOf, isImportedLayout } from '../scenario/layouts/layout.ts';
import { STALENESS_US } from '../scenario/layouts/runs.ts';
import { formatTable } from './table.ts';
import { countWithNoun } from '../model/words/amounts.ts';

const REMEDIES: Readonly<Record<OperatorRemedy, string>> = {
  'start-over': 'must rebuild the cluster: no copy is left',
  switch: 'must switch to the downstream cluster',
  'rebuild-pd': 'must rebuild PD',
  'remove-failed-stores': 'must remove the failed stores',
  'mend-link': 'must restore the link: writes depend on it',
  investigate: 'must find out why writes have stopped',
};

/** Formats the results of `layouts` as text, with one table for each layout. */
export function layoutsText(plan: LayoutsPlan, results: LayoutResults): string {
  const { layouts, load, seeds } = plan;
  const [first, last] = [seeds[0], seeds.at(-1)];
  const customTimerCount = new Set(layouts.flatMap(customTimersOf)).size;
  const timers =
    customTimerCount === 0
      ? 'production timeouts'
      : `production timeouts with ${countWithNoun(customTimerCount, 'change')} (see above)`;
  const seedsText = first === last ? `seed ${first}` : `seeds ${first} to ${last}`;
  return [
    ...layouts.map((layout, i) => layoutText(layout, plan.dropped[i] ?? [], results)),
    `${load === 'txn' ? 'bank transfers with TiDB’s defaults' : 'raw puts'}, ${timers}, ${seedsText}; modeled, not measured (see docs/validation.md)`,
  ].join('\n\n');
}

function layoutText(layout: ScenarioDoc, dropped: readonly string[], results: LayoutResults): string {
  const healthyMetrics = healthyMetricsOf(layout, results.runsOf(layout));
  const formatTime = (ms: number | null) => (ms === null ? 'no response' : `${figure(ms)} ms`);
  const bytes = (count: number | null) => (count === null ? '-' : `${(count / 1_000).toFixed(1)} kB`);
  const formatEach = <T>(all: Readonly<Record<string, T>>, ms: (value: T) => number | null) =>
    Object.entries(all)
      .map(([place, value]) => `${formatTime(ms(value))} from ${place}`)
      .join(', ');
  const headings = [
    'failure',
    'from',
    'writes unavailable',
    'lost',
    'latency after',
    `${isImportedLayout(layout) ? 'sampled ' : ''}Regions unavailable`,
    'notes',
  ];
  return [
    `${layout.id}: ${dataCopyCountOf(layout)} copies; per write, ${bytes(healthyMetrics.crossZoneBytesPerWrite)} across zones, ${bytes(healthyMetrics.crossCityBytesPerWrite)} across cities`,
    ...(customTimersOf(layout).length > 0 ? [`custom timeouts: ${customTimersOf(layout).join(', ')}`] : []),
    ...(dropped.length > 0 ? [`warning: a topology does not use ${dropped.join(', ')}`] : []),
    ...(healthyMetrics.violated.length > 0
      ? [`NOT ok in steady state: ${healthyMetrics.violated.join(', ')}`]
      : []),
    `a write        ${formatEach(healthyMetrics.writeMs, (ms) => ms)}`,
    `a leader read  ${formatEach(healthyMetrics.reads, ({ leaderMs }) => leaderMs)}`,
    `a stale read   ${formatEach(healthyMetrics.reads, ({ staleMs }) => staleMs)} (of data that is ${STALENESS_US / US_PER_S} s old)`,
    formatTable([headings, ...results.cellsOf(layout).map(rowOf)]),
  ].join('\n');
}

function rowOf(cell: LayoutFailureResult): string[] {
  const { failure, withoutServiceMs: stop, lostWrites, writeMsAfter } = cell;
  const stoppedText = stop?.max === 0 ? 'none' : spanOf(stop, 1_000, ' s');
  return [
    failure.id,
    failure.from,
    stoppedText ?? 'not recovered',
    spanOf(lostWrites, 1, '') ?? 'unknown',
    spanOf(writeMsAfter, 1, ' ms') ?? '-',
    `${spanOf(cell.stoppedRegions, 1, '')} of ${cell.regions}`,
    notesOf(cell),
  ];
}

function notesOf({
  violated,
  remedy,
  runs,
  slower,
  isUneven,
  slowdown,
  slowestMsAfter,
  isStandbyStuck,
  shown: { stoppedRealIds = [] },
}: LayoutFailureResult): string {
  const steps = runs.flatMap(({ step }) => step ?? []);
  const writesResumeText = spanOf(minMaxOf(steps.map(({ writesAfterMs }) => writesAfterMs)), 1_000, ' s');
  const stepResultText =
    steps[0] === undefined
      ? 'not simulated'
      : `${steps[0].commands.join(', ')}: writes ${writesResumeText === null ? 'did not recover' : `after ${writesResumeText}`}`;
  const isStep = remedy === 'switch' || remedy === 'rebuild-pd' || remedy === 'remove-failed-stores';
  return [
    violated.length > 0 && `NOT ok: ${violated.join(', ')}`,
    stoppedRealIds.length > 0 && `unavailable: Region ${stoppedRealIds.join(', ')}`,
    remedy !== null && `an operator ${REMEDIES[remedy]}${isStep ? ` (${stepResultText})` : ''}`,
    remedy === null &&
      slowdown !== null &&
      `for ${spanOf(slowdown.lastsMs, 1_000, ' s')}, writes take up to ${spanOf(slowdown.writeMs, 1, ' ms')}`,
    remedy === null &&
      (slower === 'some' || (slower === 'most' && isUneven)) &&
      `the slowest Region takes ${spanOf(slowestMsAfter, 1, ' ms')}`,
    remedy === null && isStandbyStuck && 'a changefeed falls behind',
  ]
    .filter((note) => note !== false)
    .join('; ');
}

function figure(value: number): string {
  return String(value < 10 ? Number(value.toPrecision(2)) : Math.round(value));
}

function spanOf(range: SeedMinMax | null, per: number, unit: string): string | null {
  if (range === null) return null;
  return `${[...new Set([range.min, range.max].map((value) => figure(value / per)))].join('-')}${unit}`;
}
