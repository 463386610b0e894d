import type { ClusterSpec, ScenarioDoc } from '../document/document.ts';

/** Why the scenario editor refuses an edit. The page has a sentence for each reason. */
export type EditRefusal =
  | 'limit'
  | 'last-zone'
  | 'too-few-stores'
  | 'no-voter-there'
  | 'no-replica-there'
  | 'rules-decide'
  | 'last-pd'
  | 'last-capture'
  | 'needs-tables'
  | 'changefeed-needs-tables'
  | 'views-read-it'
  | 'second-cluster-taken'
  | 'needs-second-cluster'
  | 'needs-database'
  | 'whole-tables'
  | 'readers-need-bank'
  | 'reader-named-so'
  | 'needs-staleness'
  | 'no-load'
  | 'fixed-mix';

export type EditResult = ScenarioDoc | EditRefusal;

/** Changes to an object's fields. `undefined` removes a field, since a document has no such values. */
type Changes<T> = {
  readonly [Field in keyof T]?: undefined extends T[Field] ? T[Field] | undefined : T[Field];
};

export function withFieldChanges<T extends object>(value: T, changes: Changes<T>): T {
  return Object.fromEntries(
    Object.entries({ ...value, ...changes }).filter(([, field]) => field !== undefined),
  ) as T;
}

export function withClusterChanges(scenario: ScenarioDoc, changes: Changes<ClusterSpec>): ScenarioDoc {
  return { ...scenario, cluster: withFieldChanges(scenario.cluster, changes) };
}
