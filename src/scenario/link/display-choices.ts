import { isDeepEqual } from '../../base/deep-equal.ts';
import { parseRegionId } from '../../model/ids.ts';
import type { RegionId } from '../../model/ids.ts';
import { RANGE_MIN_US, type TimeRange } from '../../model/range.ts';
import type { ChartLineId } from '../../model/series.ts';
import { parseDuration } from '../../model/time.ts';
import { MAP_MEASURES, type MapMeasure } from '../../model/tracks.ts';
import { formatSeconds } from '../actions/index.ts';
import { LIMITS } from '../document/limits.ts';
import { STAGE_VIEWS, type StageView } from '../library/staging.ts';

/**
 * A user's display choices for a run. They survive links, the browser's history, lessons and recomputing the run, but not opening another
 * scenario. A choice may name something that the run lacks, so the code that draws it falls back to the default.
 */
export interface DisplayChoices {
  /** The view that the cluster drawing shows. A scenario or a lesson may have its own default. */
  readonly stageView: StageView;
  /** The changefeed that the cluster drawing shows; null for the first. */
  readonly changefeed: string | null;
  /** The Region whose Raft log the user has opened. */
  readonly pinnedLog: RegionId | null;
  /** The read client whose zone the chart of resolved ts by key shows; null for the first that makes stale reads. */
  readonly reader: string | null;
  /** The zone that is expanded to list its stores, when there are too many stores to list them all. */
  readonly openZone: string | null;
  /** The curves that were added to the chart. */
  readonly seriesOn: readonly ChartLineId[];
  readonly showsWholeRun: boolean;
  /** True if the Messages tool shows all messages, although the last action has its own sequence diagram. */
  readonly showsAllMessages: boolean;
  /** The time range that is selected in the chart. The range table, the log and Compare refer to it. */
  readonly range: TimeRange | null;
  /** The time range to which the chart is zoomed. */
  readonly zoom: TimeRange | null;
  /** The time range to which the Timeline is zoomed; null for the chart's zoom, or else the whole run. */
  readonly tracksZoom: TimeRange | null;
  /** What the Timeline's map of the Regions is colored by; null for the default. */
  readonly mapMeasure: MapMeasure | null;
}

/** The display choices that a link or a lesson sets. The others keep their defaults. */
export type PartialDisplayChoices = { readonly [K in keyof DisplayChoices]?: NonNullable<DisplayChoices[K]> };

interface Choice<T> {
  readonly usual: T;
  /** The name of this display option's parameter in a link. */
  readonly param: string;
  /** Formats this display option's value for a link's parameter; `String` by default. */
  write?(value: NonNullable<T>): string;
  /** Parses this display option's value from a link's parameter; undefined if it is malformed. */
  readonly read: (text: string) => T | undefined;
}

const NAME_PATTERN = /^[\w@./-]{1,128}$/;
const readName = (text: string) => (NAME_PATTERN.test(text) ? text : undefined);

/** How a time range is written in a link, such as `3.8s-5.5s`. */
const RANGE = {
  usual: null,
  write: ({ from, to }: TimeRange) => `${formatSeconds(from)}-${formatSeconds(to)}`,
  read(text: string): TimeRange | undefined {
    const [from = null, to = null, ...rest] = text.split('-').map(parseDuration);
    if (from === null || to === null || rest.length > 0) return undefined;
    return to - from >= RANGE_MIN_US && to <= LIMITS.untilUs ? { from, to } : undefined;
  },
};

const CHOICES: { readonly [K in keyof DisplayChoices]: Choice<DisplayChoices[K]> } = {
  stageView: { usual: 'own', param: 'stage', read: (text) => STAGE_VIEWS.find((view) => view === text) },
  changefeed: { usual: null, param: 'changefeed', read: readName },
  pinnedLog: {
    usual: null,
    param: 'log',
    read: (text) => (/^[1-9]\d{0,14}$/.test(text) ? parseRegionId(text) : undefined),
  },
  reader: { usual: null, param: 'reader', read: readName },
  openZone: { usual: null, param: 'zone', read: readName },
  seriesOn: {
    usual: [],
    param: 'curves',
    read: (text) => (/^[\w:,./-]{1,4096}$/.test(text) ? (text.split(',') as ChartLineId[]) : undefined),
  },
  showsWholeRun: { usual: false, param: 'whole', read: (text) => text === 'true' || undefined },
  showsAllMessages: {
    usual: false,
    param: 'messages',
    write: () => 'all',
    read: (text) => text === 'all' || undefined,
  },
  range: { ...RANGE, param: 'range' },
  zoom: { ...RANGE, param: 'zoom' },
  tracksZoom: { ...RANGE, param: 'tracks' },
  mapMeasure: { usual: null, param: 'color', read: (text) => MAP_MEASURES.find((each) => each === text) },
};

export const DISPLAY_CHOICE_KEYS = Object.keys(CHOICES) as readonly (keyof DisplayChoices)[];
export const DISPLAY_CHOICE_URL_PARAMS = DISPLAY_CHOICE_KEYS.map((key) => CHOICES[key].param);

const pick = (
  keys: readonly (keyof DisplayChoices)[],
  valueOf: (key: keyof DisplayChoices) => unknown,
): PartialDisplayChoices => Object.fromEntries(keys.map((key) => [key, valueOf(key)]));

export const DEFAULT_DISPLAY_CHOICES = pick(
  DISPLAY_CHOICE_KEYS,
  (key) => CHOICES[key].usual,
) as DisplayChoices;

/**
 * Returns the display options that differ from their defaults. The default view of the cluster drawing is `usualView`; if that is not
 * given, any view counts as differing.
 */
export function nonDefaultDisplayChoices(
  source: Partial<DisplayChoices>,
  usualView?: StageView,
): PartialDisplayChoices {
  const usual = { ...DEFAULT_DISPLAY_CHOICES, stageView: usualView };
  return pick(
    DISPLAY_CHOICE_KEYS.filter((key) => source[key] !== undefined && !isDeepEqual(source[key], usual[key])),
    (key) => source[key],
  );
}

/** Parses one link parameter as a display choice; null if it is not one, or its value is malformed. */
export function parseDisplayChoiceParam(param: string, text: string): PartialDisplayChoices | null {
  const key = DISPLAY_CHOICE_KEYS.find((each) => CHOICES[each].param === param);
  const value = key && CHOICES[key].read(text);
  return key === undefined || value === undefined ? null : { [key]: value };
}

export function displayChoicesToParams(
  source: PartialDisplayChoices,
): (readonly [param: string, text: string])[] {
  const nonDefaultChoices = nonDefaultDisplayChoices(source);
  return DISPLAY_CHOICE_KEYS.filter((key) => key in nonDefaultChoices).map((key) => {
    const choice: Choice<unknown> = CHOICES[key];
    return [choice.param, (choice.write ?? String)(nonDefaultChoices[key] ?? '')];
  });
}
