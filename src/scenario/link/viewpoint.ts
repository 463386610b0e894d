import type { EntityRef } from '../../model/inspection.ts';
import type { SimTime } from '../../model/time.ts';
import type { Chosen } from './choices.ts';
import type { RunPrint } from './run-print.ts';

/** What `look=` says: the dock is closed (`story`) or open (`instruments`), or the run waits at each caption (`lesson`). */
export const LOOKS = ['story', 'instruments', 'lesson'] as const;
export type Look = (typeof LOOKS)[number];

export function isLook(text: string | null): text is Look {
  return LOOKS.some((look) => look === text);
}

/** The tools of the dock, in the order of their tabs. */
export const TOOLS = [
  'checks',
  'log',
  'messages',
  'inspector',
  'rules',
  'variant',
  'script',
  'servers',
  'heat',
  'recovery',
  'console',
] as const;
export type ToolId = (typeof TOOLS)[number];

export function isTool(text: string | null): text is ToolId {
  return TOOLS.some((tool) => tool === text);
}

/** What of the view a link carries, beside the run. */
export interface Viewpoint extends Chosen {
  /** The moment; null: the beginning. */
  readonly at: SimTime | null;
  /** What is selected; null: nothing. */
  readonly selection: EntityRef | null;
  /** What another run of this does differently that it is compared with (`--off R-SORT`); absent: nothing is compared. */
  readonly versus?: string;
  /** The chart shows a trade-off: flags of `raftide vary`, or '' for the story's dial. */
  readonly vary?: string;
  /** Its point on the stage, such as `own:5ms`. */
  readonly point?: string;
  /** Absent: the dock is closed, unless `tool` or `versus` opens it. */
  readonly look?: Look;
  readonly tool?: ToolId;
  /** The stop of its lesson, from 1. */
  readonly stop?: number;
  /** The run is shown with this rule and without it, side by side; or for {@link WHY}, with what has broken it. */
  readonly brokenRule?: string;
  /** The run opens in the builder, or in a hunt. */
  readonly opens?: 'edit' | 'hunt';
  /** The indexes of the commands that the sender added. Absent: they are inferred from the story's script. */
  readonly clicks?: readonly number[];
}

/** In place of a broken rule: the run as it is, and whichever rule or commands break it. */
export const WHY = 'why';

export const NO_VIEWPOINT: Viewpoint = { at: null, selection: null };

/** What a link says of the model that it was made with. */
export interface LinkOrigin {
  /** Of the run that its sender saw; null: it has none. */
  readonly print: RunPrint | null;
  /** It was made before links had prints; the model has changed for every run since. */
  readonly mayDiffer: boolean;
  /** The release that made it; absent if it names none. */
  readonly release?: string;
}

export const NO_ORIGIN: LinkOrigin = { print: null, mayDiffer: false };

/** What a link may select: `region:3`, `link:az-1/az-2`. */
export const SELECTION = /^[a-z][a-z-]*:[A-Za-z0-9@_./-]{1,128}$/;
