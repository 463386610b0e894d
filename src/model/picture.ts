import type { RegionId } from './ids.ts';
import type { SimTime } from './time.ts';

/** The pictures that a caption can choose, in the order in which the editor lists them. */
export const PICTURE_IDS = [
  'stage',
  'cluster',
  'tide',
  'clocks',
  'tracks',
  'messages',
  'rule',
  'log',
  'sorter',
  'spans',
  'sink',
  'gate',
  'copies',
  'accounts',
  'histories',
  'relay',
  'reads',
  'alerts',
  'views',
  'stores',
  'writes',
  'election',
] as const;
export type PictureId = (typeof PICTURE_IDS)[number];

/** The pictures that replace the whole cluster diagram. The diagram lays out all others. */
export const STANDALONE_PICTURE_IDS = [
  'tracks',
  'messages',
  'rule',
  'writes',
  'election',
] as const satisfies readonly PictureId[];

/**
 * The pictures that can be the subject of a scenario, which the page then draws without being asked. That is every picture but the standalone
 * ones and these views of the cluster diagram, which the user or the kind of run selects.
 */
export type StoryDiagramId = Exclude<
  PictureId,
  (typeof STANDALONE_PICTURE_IDS)[number] | 'stage' | 'sorter' | 'reads' | 'stores'
>;

/**
 * What can be drawn around a picture. `cluster`, `regions` and `sink` are rows of the cluster diagram, and share its key axis. The lists
 * are for pictures that have no key axis.
 */
export const PICTURE_PANES = [
  'cluster',
  'regions',
  'sink',
  'chart',
  'region-list',
  'capture-list',
  'timers',
] as const;
export type PicturePane = (typeof PICTURE_PANES)[number];

/** The details that a picture can leave out, because they would give an answer away or have not been introduced yet. */
export const PICTURE_DETAILS = [
  'timestamps',
  'pd',
  'load',
  'max-ts',
  'terms',
  'timers',
  'sum',
  'throughput',
  'captures',
  'repeats',
  'upstream',
  'recovery-tool',
  'nodes',
  'logs',
] as const;
export type PictureDetail = (typeof PICTURE_DETAILS)[number];

export const RIBBON_STYLES = ['direct', 'both', 'own', 'zones', 'messages'] as const;
export type RibbonStyle = (typeof RIBBON_STYLES)[number];

/** The picture that a lesson shows with a caption. `show` determines which of the other fields apply. */
export interface CaptionPicture {
  /** Which picture is shown (docs/reference/pictures.md). */
  readonly show: PictureId;
  /** What is drawn around the picture. Giving this field replaces the picture's default. */
  readonly with?: readonly PicturePane[];
  /** The details to leave out. They keep their space, so that nothing moves when a later caption reveals them. */
  readonly conceals?: readonly PictureDetail[];
  /** The Region whose Raft log is shown. */
  readonly region?: RegionId;
  /** The key whose versions are shown with the clocks. Default: the key of the first `put` or `get` command. */
  readonly key?: string;
  /** The changefeed that is shown. Default: the one that the caption points at, or else the first. */
  readonly changefeed?: string;
  /** The start of the Timeline's range. */
  readonly from?: SimTime;
  /** The end of the Timeline's range. It may be later than the caption. */
  readonly to?: SimTime;
  /** The tracks of the Timeline to draw, such as `region:3`, `store:1`, `capture:capture-a`, `changefeed:cf-1` or `writes`. Default: as many as fit. */
  readonly tracks?: readonly string[];
  /** The safety rule to compare the run with and without. With `writes` or `election`, the end of the run without that rule is shown. */
  readonly rule?: string;
  /**
   * The replication traffic to draw, without its cost: that of the run without follower replication (`direct`), of both runs (`both`), or
   * of this run, plain (`own`) or in more detail (`zones`, `messages`).
   */
  readonly ribbons?: RibbonStyle;
  /** The factor by which the cluster diagram is enlarged. Default: as much as fits. */
  readonly scale?: number;
}

/** The range of simulated time that a lesson plays in slow motion. */
export interface SlowMotion {
  /** When slow motion starts. */
  readonly from: SimTime;
  /** When slow motion ends. */
  readonly to: SimTime;
}
