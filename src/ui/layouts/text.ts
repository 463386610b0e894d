import type { SeedMinMax } from '../../model/layouts.ts';
import { citiesOf } from '../../scenario/document/cities.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import { minMaxOf } from '../../scenario/layouts/cells.ts';
import type { LayoutFailureResult } from '../../scenario/layouts/cells.ts';
import type { LayoutFailure } from '../../scenario/layouts/failures.ts';
import { isImportedLayout } from '../../scenario/layouts/layout.ts';
import { processName } from '../base/server-name.ts';
import { say, translateStory, namesOf } from '../strings/index.ts';
import type { LayoutColumn } from './columns.ts';
import { pastedClusterStore } from '../state/pasted-cluster.ts';

export function layoutTitle({ preset, layout }: Pick<LayoutColumn, 'preset' | 'layout'>): string {
  return preset === null ? translateStory(layout.id, layout.title) || layout.id : say.layouts.presets[preset];
}

function figure(value: number): string {
  return String(value < 10 ? Number(value.toPrecision(2)) : Math.round(value));
}

/** Formats a range over seeds as `14–18 s`, or as `16 s` if both ends round to the same. For the unit `s`, the values are given in ms. */
export function formatMinMax({ min, max }: SeedMinMax, unit: 's' | 'ms' | ''): string {
  const boundLabels = new Set([min, max].map((value) => figure(unit === 's' ? value / 1_000 : value)));
  return `${[...boundLabels].join('–')}\u00a0${unit}`.trim();
}

export function formatLatencyMs(ms: number | null): string {
  return ms === null ? say.layouts.noAnswer : formatMinMax({ min: ms, max: ms }, 'ms');
}

/** Returns a city's display name. If no zone names this city, `id` is that of its first zone, and the zone's name is used. */
export function cityName({ cluster }: ScenarioDoc, id: string): string {
  if (cluster.azs.some(({ city }) => city === id)) return id.charAt(0).toUpperCase() + id.slice(1);
  return zoneNameInLayout(cluster, id);
}

/** Formats where a failure happens, such as `A1` or `A – B`; '' for a failure without a place. */
export function failurePlaceName(layout: ScenarioDoc, { kind, places, zones }: LayoutFailure): string {
  const cities = citiesOf(layout);
  const isOfCities =
    kind === 'city' ||
    (places.length === 2 && !cities.some((city) => zones.flat().every((zone) => city.zones.includes(zone))));
  return places
    .map((id) => (isOfCities ? cityName(layout, id) : zoneNameInLayout(layout.cluster, id)))
    .join(' – ');
}

export interface FailureCellText {
  readonly tone: 'bad' | 'plain' | 'good';
  readonly head: string;
  /** The cell's second line is `note` followed by `cost`, which is emphasized. */
  readonly note: string;
  readonly cost: string;
}

export function failureCellText(cell: LayoutFailureResult): FailureCellText {
  const { cell: words } = say.layouts;
  const { violated, remedy, withoutServiceMs: stop, writeMsAfter, lostWrites } = cell;
  if (violated.length > 0) return { tone: 'bad', head: words.violated, note: violated.join(', '), cost: '' };
  if (remedy !== null || stop === null) return lastingStopWords(cell);
  const hasStopped = stop.max > 0;
  const slow = slowWriteWords(cell, hasStopped);
  const headline = hasStopped
    ? words.without(formatMinMax(stop, 's'))
    : words[slow === null ? 'goOn' : 'slower'];
  const tone = hasStopped || slow !== null ? 'plain' : 'good';
  if ((lostWrites?.max ?? 1) > 0) return { tone: 'bad', head: headline, note: lossWords(cell), cost: '' };
  if (writeMsAfter === null) return { tone: 'plain', head: headline, note: '', cost: words.unanswered };
  if (slow !== null) return { tone, head: headline, ...slow };
  if (cell.isStandbyStuck) return { tone, head: headline, note: '', cost: words.behind };
  const peakRange =
    cell.failure.kind === 'capture'
      ? minMaxOf(cell.runs.map(({ standby }) => standby?.peakLagMs ?? null))
      : null;
  return {
    tone,
    head: headline,
    note: peakRange === null ? words.asBefore(hasStopped) : words.peak(formatMinMax(peakRange, 's')),
    cost: '',
  };
}

/** Describes how slow writes were after a failure, with the highest level of the cell's chart; null if they were as fast as before. */
function slowWriteWords(
  { slower, slowdown, isUneven, writeMsAfter, slowestMsAfter }: LayoutFailureResult,
  hasStopped: boolean,
): Pick<FailureCellText, 'note' | 'cost'> | null {
  const { cell: words } = say.layouts;
  if (writeMsAfter === null || slowestMsAfter === null) return null;
  const [median, slowest] = [formatMinMax(writeMsAfter, 'ms'), formatMinMax(slowestMsAfter, 'ms')];
  if (slowdown !== null && (slower === null || slowdown.writeMs.max > slowestMsAfter.max)) {
    const writeLatencyText = formatMinMax(slowdown.writeMs, 'ms');
    return {
      note: words.takesFor(hasStopped, formatMinMax(slowdown.lastsMs, 's')),
      cost: slower === null ? writeLatencyText : words.thenUpTo(writeLatencyText, slowest),
    };
  }
  if (slower === null) return null;
  if (slower === 'some') return { note: words.someTake, cost: slowest };
  return { note: words.takes(hasStopped), cost: isUneven ? words.someUpTo(median, slowest) : median };
}

/**
 * Describes an outage that does not end by itself. A cut link that stops only some Regions and loses nothing gets a milder tone than lost
 * data.
 */
function lastingStopWords(cell: LayoutFailureResult): FailureCellText {
  const { cell: words } = say.layouts;
  const { remedy, lostWrites, stoppedRegions, regions } = cell;
  const headline = words.remedies[remedy ?? 'investigate'];
  return remedy === 'mend-link' && lostWrites?.max === 0 && stoppedRegions.max < regions
    ? { tone: 'plain', head: headline, note: words.othersGoOn, cost: '' }
    : { tone: 'bad', head: headline, note: lossWords(cell), cost: '' };
}

/**
 * Formats how many Regions lose service, such as `2 of 6 Regions`; '' if none does. An imported cluster simulates only a sample of its
 * Regions.
 */
export function stoppedRegionsText({ stoppedRegions: stopped, regions, shown }: LayoutFailureResult): string {
  const { cell: words } = say.layouts;
  if (stopped.max === 0) return '';
  if (shown.stoppedRealIds !== undefined) return words.sampledRegions(formatMinMax(stopped, ''), regions);
  return stopped.min === regions ? words.allRegions : words.someRegions(formatMinMax(stopped, ''), regions);
}

function lossWords({ remedy, lostWrites, runs }: LayoutFailureResult): string {
  const { cell: words } = say.layouts;
  if (remedy === 'start-over') return words.noCopy;
  if (lostWrites === null) return words.mayBeLost;
  if (lostWrites.max === 0) return remedy === 'mend-link' ? words.needsLink : words.nothingLost;
  const lostMs = minMaxOf(runs.map((run) => run.lostMs));
  return words.lost(formatMinMax(lostWrites, ''), lostMs === null ? '' : formatMinMax(lostMs, 's'));
}

/** Explains in a few sentences what happened in the run that represents a cell. */
export function explainFailureCell(
  layout: ScenarioDoc,
  { failure, runs, shown, remedy, lostWrites }: LayoutFailureResult,
): string {
  const words = say.layouts.reason;
  const name = (zone: string) => zoneNameInLayout(layout.cluster, zone);
  const { leaderZones, pdZone, step, stoppedRealIds = [], commands } = shown;
  const killed = commands
    .findLast((command) => command.includes(' kill process=store-'))
    ?.split('=')
    .at(-1);
  const writesResumeMs = minMaxOf(
    runs.flatMap((each) => (each.step === null ? [] : [each.step.writesAfterMs])),
  );
  const needsOperatorStep =
    remedy === 'switch' || remedy === 'rebuild-pd' || remedy === 'remove-failed-stores';
  return [
    failure.kind === 'store' &&
      killed !== undefined &&
      isImportedLayout(layout) &&
      words.killed(processName(killed)),
    words.from(name(failure.from)),
    stoppedRealIds.length > 0 && words.stopped(stoppedRealIds),
    remedy === null && pdZone !== null && words.leaders(leaderZones.map(name).join(', '), name(pdZone)),
    remedy === null && lostWrites?.max === 0 && words.byItself,
    remedy !== null && words.remedies[remedy],
    needsOperatorStep &&
      (step === null
        ? words.notPlayed
        : words.played(step.commands.join(', '), writesResumeMs && formatMinMax(writesResumeMs, 's'))),
  ]
    .filter((sentence) => sentence !== false)
    .join(' ');
}

/** Returns a zone's display name. For a pasted cluster that is the real name while the page still has the pasted text; links never carry it. */
export function zoneNameInLayout(cluster: ScenarioDoc['cluster'], zone: string): string {
  const { zoneOfStore } = pastedClusterStore.getState();
  const pasted = cluster.stores.flatMap(({ az, realId }) =>
    az === zone && realId !== undefined ? realId : [],
  );
  const [name, ...others] = new Set(pasted.map((id) => zoneOfStore.get(id)));
  return name && others.length === 0 ? name : namesOf({ cluster }).bareZone(zone);
}
