import { databaseOfView } from '../../model/streaming/spec.ts';
import type { CommitScope, ViewName } from '../../model/streaming/spec.ts';
import { upstreamsOf } from './version.ts';
import type { StoredView, Version } from './version.ts';

/** Partitions views into the groups that commit and restart together. Each group is sorted by view id. */
export function groupsOf(views: readonly StoredView[], scope: CommitScope): StoredView[][] {
  let groups: StoredView[][] = [];
  for (const view of views) {
    const relatedGroups = groups.filter((group) => group.some((other) => belongTogether(other, view, scope)));
    const mergedGroup = [...relatedGroups.flat(), view].sort((a, b) => a.id - b.id);
    groups = [...groups.filter((group) => !relatedGroups.includes(group)), mergedGroup];
  }
  return groups;
}

function belongTogether(earlier: StoredView, view: StoredView, scope: CommitScope): boolean {
  if (scope === 'global' || scope === 'view') return scope === 'global';
  return (
    databaseOfView(earlier.name) === databaseOfView(view.name) &&
    (scope === 'database' || view.plan.inputs.includes(earlier.name))
  );
}

/**
 * True if an epoch is the same consistent cut in a view and in its downstream view `reader`. Otherwise `reader` takes whatever is
 * committed, and `upstream` never waits for it.
 */
export function sharesEpochs(upstream: StoredView, reader: StoredView, { params }: Version): boolean {
  if (reader.lost.includes(upstream.name)) return false;
  return params.scope === 'global' || databaseOfView(upstream.name) === databaseOfView(reader.name);
}

export function upstreamsSharingEpochs(view: StoredView, version: Version): StoredView[] {
  return upstreamsOf(view, version).filter((upstream) => sharesEpochs(upstream, view, version));
}

/** Returns the upstream views that send their changes to `view` through a channel, once it has joined its graph. */
export function channelUpstreams(view: StoredView, version: Version): StoredView[] {
  return version.params.scope === 'view' ? [] : upstreamsSharingEpochs(view, version);
}

/** Returns the groups of views that restart when the actors of the `failed` views are lost. */
export function groupsToRestart(failed: readonly ViewName[], { views, params }: Version): StoredView[][] {
  const groups = groupsOf(views, params.isolation ? params.scope : 'global');
  return groups.filter((group) => group.some(({ name }) => failed.includes(name)));
}
