import type { EntityRef } from '../../model/inspection.ts';
import type { SimTime } from '../../model/time.ts';
import type { KeptTries } from '../document/tries.ts';
import type { PartialDisplayChoices } from './display-choices.ts';
import type { LinkFingerprint } from './fingerprint.ts';

/**
 * The page modes, a link's `look=`: the panel of tools is closed (`story`) or open (`instruments`), or the run pauses at each caption
 * (`lesson`).
 */
export const PAGE_MODES = ['story', 'instruments', 'lesson'] as const;
export type PageMode = (typeof PAGE_MODES)[number];

export function isPageMode(text: string | null): text is PageMode {
  return PAGE_MODES.some((look) => look === text);
}

/** What the panel below the cluster drawing can show. The Timeline, the Inspector and What if? each have several of these views under one tab. */
export const TOOL_PANEL_IDS = [
  'checks',
  'log',
  'tracks',
  'heat',
  'messages',
  'inspector',
  'servers',
  'timers',
  'rules',
  'tries',
  'variant',
  'range',
  'script',
  'recovery',
  'console',
] as const;
export type ToolId = (typeof TOOL_PANEL_IDS)[number];

export function isTool(text: string | null): text is ToolId {
  return TOOL_PANEL_IDS.some((tool) => tool === text);
}

/** The display state that a link carries besides the run, such as the time, the selection and the tool. */
export interface Viewpoint extends PartialDisplayChoices {
  /** The simulated time at which the link opens; null for the beginning. */
  readonly at: SimTime | null;
  /** The selected entity; null if nothing is selected. */
  readonly selection: EntityRef | null;
  /** The speed of playing, as a multiple of real time; absent for the scenario's own. */
  readonly speed?: number;
  /** The changes of a variant that the run is compared with, such as `--off R-SORT`; absent if nothing is compared. */
  readonly versus?: string;
  /** The time up to which the run and its variant are compared. */
  readonly comparedUntil?: SimTime;
  /** The trade-off that the chart shows: flags of `raftide vary`, or '' for the scenario's predefined one. */
  readonly vary?: string;
  /** The point of the trade-off chart whose run is shown, such as `own:5ms`. */
  readonly point?: string;
  /** The page's display mode. If absent, the tool panel is closed unless the link's `tool` or `versus` opens it. */
  readonly look?: PageMode;
  readonly tool?: ToolId;
  /** The number of the caption at which the lesson pauses, from 1. */
  readonly stop?: number;
  /**
   * The id of a protocol rule; the runs with and without it are shown side by side. The value {@link EXPLAIN_ANY_VIOLATION} instead shows
   * the run as it is, with whatever caused its violation.
   */
  readonly brokenRule?: string;
  /** Opens the run in the scenario editor (`edit`) or in the search for violations (`hunt`). */
  readonly opens?: 'edit' | 'hunt';
  /** The indexes of the commands that the link's sender added. If absent, they are inferred from the story's script. */
  readonly clicks?: readonly number[];
  /** The user's commands that the captions already describe. After any other, the page narrates the run instead of showing captions. */
  readonly captioned?: readonly number[];
  readonly tries?: KeptTries;
}

/** The value of `brokenRule` that shows the run as it is, with whichever rule or commands break it. */
export const EXPLAIN_ANY_VIOLATION = 'why';

export const NO_VIEWPOINT: Viewpoint = { at: null, selection: null };

/** What a link says about the version of Raftide that made it. */
export interface LinkOrigin {
  /** The short fingerprint of the run that the link's sender saw; null if the link has none. */
  readonly linkFingerprint: LinkFingerprint | null;
  /** True if the link was made before links had fingerprints. The model has changed for every run since. */
  readonly mayDiffer: boolean;
  /** The release that made the link; absent if it names none. */
  readonly release?: string;
}

export const UNKNOWN_LINK_ORIGIN: LinkOrigin = { linkFingerprint: null, mayDiffer: false };

/** Matches the selections that a link may have, such as `region:3` or `link:az-1/az-2`. */
export const SELECTION_PATTERN = /^[a-z][a-z-]*:[A-Za-z0-9@_./-]{1,128}$/;
