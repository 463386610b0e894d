import { isDeepEqual } from '../../base/deep-equal.ts';
import { withSiteDistances } from '../document/distances.ts';
import type { ScenarioDoc } from '../document/document.ts';
import { omitDefaults } from '../document/omit-defaults.ts';
import { isImportedLayout } from './layout.ts';

/**
 * Returns the settings of a document that are ignored when it is used as a deployment layout, as paths for `--set`. Only `cluster`,
 * `rules` and `limits` are compared. The workload, its split keys and the script are not listed, since a
 * layout always has its own.
 */
export function settingsIgnoredByLayout(scenario: ScenarioDoc, layout: ScenarioDoc): string[] {
  const [given, used] = [omitDefaults(withSiteDistances(scenario)), omitDefaults(layout)];
  const isImported = isImportedLayout(scenario);
  const replacedPaths = ['cluster.splitKeys', ...(isImported ? ['cluster.regions', 'cluster.stores'] : [])];
  return [
    ...['cluster', 'rules'].flatMap((path) => changedPaths(given[path] ?? {}, used[path] ?? {}, path)),
    ...changedPaths(given['limits'], used['limits'], 'limits'),
  ].filter((path) => !replacedPaths.some((each) => path.startsWith(each)));
}

function changedPaths(given: unknown, used: unknown, path: string): string[] {
  if (isDeepEqual(given, used)) return [];
  if (Array.isArray(given) && Array.isArray(used))
    return given.length === used.length
      ? given.flatMap((each, i) => changedPaths(each, used[i], `${path}[${i}]`))
      : [path];
  if (!isRecord(given) || !isRecord(used)) return [path];
  return Object.entries(given).flatMap(([name, each]) => changedPaths(each, used[name], `${path}.${name}`));
}

function isRecord(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === 'object' && value !== null;
}
