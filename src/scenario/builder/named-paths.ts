import type { ScenarioDoc } from '../document/document.ts';
import { nonReadWorkloadsOf, readWorkloadsOf } from '../workloads/traits.ts';
import type { ScenarioEdit } from './edits.ts';

const SERVER_PATHS = ['cluster.stores', 'cluster.captures', 'cluster.pd'];
/** A zone's city decides its distances, and the cities decide the placement rules and PD's priorities. */
const GEOGRAPHY_PATHS = ['cluster.azs', 'cluster.distances', 'cluster.placement', 'cluster.pd.priorities'];
const LEADERS = ['cluster.leaderAz', ...GEOGRAPHY_PATHS];
/** The downstream cluster and its zone come and go with the changefeed that writes there. */
const DOWNSTREAM_PATHS = ['cluster.recovery', 'cluster.azs', 'cluster.distances'];
const REPLICAS = ['cluster.replicas', 'cluster.placement', 'config.pd.maxReplicas'];

/** The parts of the document that a control of the scenario editor stands for, apart from the item that its edit names. */
const PARTS: Partial<Record<ScenarioEdit['do'], readonly string[]>> = {
  addZone: [...GEOGRAPHY_PATHS, 'cluster.stores'],
  addCity: [...GEOGRAPHY_PATHS, 'cluster.stores'],
  removeZone: [...GEOGRAPHY_PATHS, ...SERVER_PATHS],
  toCity: GEOGRAPHY_PATHS,
  moveCity: GEOGRAPHY_PATHS,
  moveZone: ['cluster.distances'],
  distance: ['cluster.distances'],
  targetDistance: ['config.net.crossClusterUs'],
  clients: ['cluster.clientAz'],
  leaders: LEADERS,
  leaderCity: LEADERS,
  addServer: SERVER_PATHS,
  removeServer: SERVER_PATHS,
  replicas: REPLICAS,
  cityReplicas: [...REPLICAS, ...GEOGRAPHY_PATHS],
  regions: ['cluster.splitKeys'],
  load: ['cluster.splitKeys', 'cluster.tables'],
  addChangefeed: [...DOWNSTREAM_PATHS, 'cluster.changefeeds', 'cluster.captures'],
  removeChangefeed: DOWNSTREAM_PATHS,
  target: DOWNSTREAM_PATHS,
  length: ['untilUs'],
};

/** The fields of a changefeed that its controls stand for. */
const CHANGEFEED_FIELDS: Partial<Record<ScenarioEdit['do'], readonly string[]>> = {
  target: ['sink'],
  spans: ['spans'],
  table: ['filter'],
  redo: ['redo'],
  syncpoints: ['syncpointIntervalUs', 'syncpointAlign', 'syncpointRetentionUs'],
};

/** A copy of a story gets an id of its own, and goes on when its workload ends. Neither is the user's work. */
const STORY_COPY_PATHS = ['id', 'basedOn', 'stopWhenDrained'];

/**
 * Returns the paths (see `DocumentDifference`) that an edit is asked to change. The page reports every other difference, so an edit that is
 * missing here loses nothing silently.
 */
export function pathsNamedBy(edit: ScenarioEdit, before: ScenarioDoc, after: ScenarioDoc): string[] {
  return [...STORY_COPY_PATHS, ...(PARTS[edit.do] ?? []), ...itemPaths(edit, before, after)];
}

function itemPaths(edit: ScenarioEdit, before: ScenarioDoc, after: ScenarioDoc): readonly string[] {
  const pathOf = ({ id }: { readonly id: string }) => `workload.${id}`;
  if ('changefeed' in edit) {
    const path = `cluster.changefeeds.${edit.changefeed}`;
    return CHANGEFEED_FIELDS[edit.do]?.map((field) => `${path}.${field}`) ?? [path];
  }
  if ('reader' in edit) return [pathOf({ id: edit.reader })];
  if (edit.do === 'moveCommand' || edit.do === 'removeCommand') return [`commands.${edit.index}`];
  if (edit.do === 'load') return [before, after].flatMap(nonReadWorkloadsOf).map(pathOf);
  if (edit.do === 'threads' || edit.do === 'reads') return nonReadWorkloadsOf(before).slice(0, 1).map(pathOf);
  return edit.do === 'addReader' ? readWorkloadsOf(after).slice(-1).map(pathOf) : [];
}
