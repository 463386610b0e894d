import { STANDALONE_PICTURE_IDS } from '../../model/picture.ts';
import type { CaptionPicture, PictureDetail, PictureId, PicturePane } from '../../model/picture.ts';
import type { ScenarioDoc } from '../document/document.ts';
import { isImportedScenario } from '../document/imported.ts';
import { publishedDesignOf } from '../library/design-of.ts';
import { canDrawSubject, declaredDiagramIdOf } from '../library/subject-of.ts';
import { hasReadWorkloads, nonReadWorkloadsOf } from '../workloads/traits.ts';

interface PictureRow {
  /** The fields that apply to the picture, besides `show`, `with` and `conceals`. */
  readonly fields: readonly (keyof CaptionPicture)[];
  /** Those of the fields that have no default. */
  readonly required?: readonly (keyof CaptionPicture)[];
  /** What can be drawn around the picture. */
  readonly panes: readonly PicturePane[];
  /** What is drawn around the picture unless `with` says otherwise. */
  readonly defaultPanes: readonly PicturePane[];
  /** The details that the picture draws, and so can conceal. */
  readonly details: readonly PictureDetail[];
  /** True if the run has what the picture draws. */
  readonly fits: (scenario: ScenarioDoc) => boolean;
}

const DIAGRAM_ROWS: readonly PicturePane[] = ['cluster', 'regions', 'sink'];
const AROUND_DIAGRAM: readonly PicturePane[] = [...DIAGRAM_ROWS, 'chart'];

function row(own: Partial<PictureRow>): PictureRow {
  return { fields: [], panes: [], defaultPanes: [], details: [], fits: () => true, ...own };
}

/** Makes the row of a picture that takes the place of the watermarks in the cluster diagram. */
function subjectRow(own: Partial<PictureRow>): PictureRow {
  return row({ panes: [...AROUND_DIAGRAM, 'region-list', 'capture-list'], ...own });
}

function hasChangefeed({ cluster, commands }: ScenarioDoc): boolean {
  return cluster.changefeeds.length > 0 || commands.some((command) => command.do === 'createChangefeed');
}

/** True if the run is one Raft group on three stores, and only its commands write. The scene of writes has no room for more. */
function isOneRaftGroup(scenario: ScenarioDoc): boolean {
  const { stores, splitKeys, replicas, recovery } = scenario.cluster;
  return (
    stores.length === 3 &&
    replicas === 3 &&
    splitKeys.length === 0 &&
    recovery === null &&
    nonReadWorkloadsOf(scenario).every((spec) => 'readPercent' in spec && spec.readPercent === 100) &&
    !scenario.commands.some((command) => command.do === 'splitRegion' || command.do === 'addStore')
  );
}

export const PICTURES: Readonly<Record<PictureId, PictureRow>> = {
  stage: row({
    fields: ['changefeed', 'region', 'scale'],
    panes: AROUND_DIAGRAM,
    defaultPanes: DIAGRAM_ROWS,
    details: ['timestamps', 'pd', 'load'],
  }),
  cluster: row({
    fields: ['region', 'scale'],
    panes: ['cluster', 'regions', 'chart'],
    defaultPanes: ['cluster', 'regions'],
    details: ['timestamps', 'pd', 'load'],
  }),
  tide: row({
    fields: ['changefeed', 'scale'],
    panes: AROUND_DIAGRAM,
    defaultPanes: ['regions'],
    details: ['timestamps'],
    fits: hasChangefeed,
  }),
  clocks: subjectRow({ fields: ['key'], details: ['max-ts', 'pd'] }),
  tracks: row({ fields: ['from', 'to', 'tracks', 'changefeed'], required: ['from', 'to'] }),
  messages: row({ fits: (scenario) => !isImportedScenario(scenario) }),
  rule: row({ fields: ['rule'], required: ['rule'], details: ['timestamps', 'max-ts', 'pd', 'terms'] }),
  log: subjectRow({ fields: ['region'], panes: AROUND_DIAGRAM, details: ['terms'] }),
  sorter: row({
    fields: ['changefeed'],
    panes: AROUND_DIAGRAM,
    defaultPanes: ['regions'],
    details: ['timestamps', 'sum'],
    fits: hasChangefeed,
  }),
  spans: subjectRow({ fields: ['changefeed'], details: ['throughput'], fits: hasChangefeed }),
  sink: subjectRow({
    fields: ['changefeed'],
    details: ['captures', 'repeats'],
    fits: (scenario) => canDrawSubject('sink', scenario),
  }),
  gate: subjectRow({
    fields: ['changefeed'],
    fits: (scenario) => scenario.cluster.tables !== undefined && hasChangefeed(scenario),
  }),
  copies: subjectRow({
    // A restore makes a copy before any changefeed exists.
    fits: (scenario) => canDrawSubject('copies', scenario) || declaredDiagramIdOf(scenario) === 'copies',
  }),
  accounts: subjectRow({ details: ['upstream'], fits: (scenario) => canDrawSubject('accounts', scenario) }),
  histories: subjectRow({
    details: ['timestamps', 'recovery-tool'],
    fits: ({ cluster }) => cluster.changefeeds.some((each) => each.syncpointIntervalUs !== undefined),
  }),
  relay: subjectRow({
    fields: ['ribbons'],
    panes: AROUND_DIAGRAM,
    fits: (scenario) => publishedDesignOf(scenario) === 'follower-replication',
  }),
  reads: row({ panes: AROUND_DIAGRAM, defaultPanes: DIAGRAM_ROWS, fits: hasReadWorkloads }),
  alerts: subjectRow({ fits: hasChangefeed }),
  views: row({
    panes: ['chart'],
    details: ['nodes', 'logs'],
    fits: (scenario) => canDrawSubject('views', scenario),
  }),
  stores: row({ fits: isImportedScenario }),
  writes: row({ fields: ['rule'], fits: isOneRaftGroup }),
  election: row({ fields: ['rule'], panes: ['timers'], details: ['terms', 'timers'], fits: isOneRaftGroup }),
};

/** Returns a picture if the run has what it draws, and otherwise the cluster diagram. */
export function drawablePicture(picture: CaptionPicture, scenario: ScenarioDoc): CaptionPicture {
  return PICTURES[picture.show].fits(scenario) ? picture : { show: 'stage' };
}

/** Returns what is drawn around a picture. */
export function panesOfPicture(picture: CaptionPicture): readonly PicturePane[] {
  return picture.with ?? PICTURES[picture.show].defaultPanes;
}

/** Returns the picture with a pane drawn or left out. `with` is written only if it differs from the default. */
export function withPane(picture: CaptionPicture, pane: PicturePane, isDrawn: boolean): CaptionPicture {
  const { panes, defaultPanes } = PICTURES[picture.show];
  const drawn = panes.filter((each) => (each === pane ? isDrawn : panesOfPicture(picture).includes(each)));
  const { with: _, ...plain } = picture;
  return drawn.join() === defaultPanes.join() ? plain : { ...plain, with: drawn };
}

/** True for a picture that replaces the whole cluster diagram, rather than being laid out by it. */
export function isStandalonePicture({ show }: CaptionPicture): boolean {
  return STANDALONE_PICTURE_IDS.some((id) => id === show);
}

/** True for the scene of one Raft group's writes, with or without its elections. */
export function isScenePicture(picture: CaptionPicture | null | undefined): boolean {
  return picture?.show === 'writes' || picture?.show === 'election';
}
