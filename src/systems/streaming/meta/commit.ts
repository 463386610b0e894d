import { must } from '../../../base/assert.ts';
import { ruleOn } from '../../../model/config.ts';
import type { ViewName } from '../../../model/streaming/spec.ts';
import { US_PER_S } from '../../../model/time.ts';
import type { SqlOutcome } from '../../../model/words/streaming.ts';
import { sharesEpochs } from '../scope.ts';
import type { Env } from '../server.ts';
import { cursorOn, epochOf, readersOf, upstreamsOf } from '../version.ts';
import type { StoredView, Version } from '../version.ts';
import { completed } from './barriers.ts';
import { namesOf } from './state.ts';
import type { MetaState, InFlightBarrier } from './state.ts';

/**
 * One write to meta's disk: at most one checkpoint of each graph of views, or one DDL statement. It also reassigns the views of dropped
 * compute nodes.
 */
export interface Commit {
  readonly version: Version;
  readonly shares: readonly (InFlightBarrier & { readonly name: ViewName })[];
  readonly answer: { readonly id: number; readonly says: SqlOutcome } | null;
  readonly sinceUs: number;
}

/** Returns a commit of the checkpoints that are complete now, which may cover only some graphs, or null if nothing is ready. */
export function cutCheckpoint(meta: MetaState): Omit<Commit, 'sinceUs'> | null {
  const shares: Commit['shares'][number][] = [];
  const views = meta.version.views.map((before) => {
    const view = before.creating && meta.job(before).joined ? { ...before, creating: false } : before;
    const completedBarrier = completed(meta, before);
    if (completedBarrier?.checkpoint !== true) return view;
    shares.push({ ...completedBarrier, name: view.name });
    return withCheckpoint(view, completedBarrier, meta.version);
  });
  if (views.every((view, i) => view === meta.version.views[i])) return null;
  return { version: { ...meta.version, views }, shares, answer: null };
}

function withCheckpoint(
  view: StoredView,
  { epoch, atUs, cursors, upload }: InFlightBarrier,
  { params }: Version,
): StoredView {
  const checkpoint = { ...must(upload, 'upload of a checkpoint'), epoch, atUs };
  if (epoch === 0)
    return { ...view, history: [checkpoint], snapshotRows: checkpoint.left === 0 ? null : view.snapshotRows };
  const previousCheckpoints = view.committed === 0 ? [] : view.history;
  const spanUs = Math.max(
    params.barrierIntervalUs * params.checkpointFrequency,
    atUs - (previousCheckpoints.at(-1)?.atUs ?? atUs),
  );
  const loadUs = (checkpoint.workUs / spanUs) * US_PER_S;
  return {
    ...view,
    committed: epoch,
    cursors,
    history: [...previousCheckpoints, checkpoint],
    loadUs: Math.floor(previousCheckpoints.length === 0 ? loadUs : (view.loadUs + loadUs) / 2),
  };
}

/** Returns the version without the log entries that no reader needs, and without the checkpoints that no query can ask for. */
export function truncated(version: Version, { spec, rules }: Env): Version {
  const minViewEpoch = Math.min(
    ...version.views.filter(({ creating, lost }) => !creating || lost.length === 0).map(epochOf),
  );
  const views = version.views.map((view) => {
    const { history } = view;
    const olderThan = (us: number) =>
      history.findLast(({ atUs }) => atUs <= (history.at(-1)?.atUs ?? 0) - us)?.epoch ?? 0;
    const pinnedEpochs = (ruleOn(rules, 'R-STREAM-PIN-LOG') ? readersOf(view, version) : []).map((reader) =>
      Math.max(cursorOn(view, reader), sharesEpochs(view, reader, version) ? 0 : olderThan(spec.retentionUs)),
    );
    const logFrom = Math.max(view.logFrom, Math.min(view.committed, ...pinnedEpochs));
    const oldestNeededEpoch = Math.min(logFrom, minViewEpoch, olderThan(spec.timeTravelUs));
    const first = history.findLastIndex(({ epoch, whole }) => whole && epoch <= oldestNeededEpoch);
    return logFrom === view.logFrom && first <= 0
      ? view
      : { ...view, logFrom, history: history.slice(Math.max(0, first)) };
  });
  return { ...version, views: views.map((view) => withLosses(view, { ...version, views })) };
}

function withLosses(view: StoredView, version: Version): StoredView {
  const lostUpstreams = upstreamsOf(view, version).filter(
    (upstream) => !view.lost.includes(upstream.name) && cursorOn(upstream, view) < upstream.logFrom,
  );
  return lostUpstreams.length === 0
    ? view
    : { ...view, lost: [...view.lost, ...new Set(namesOf(lostUpstreams))] };
}
