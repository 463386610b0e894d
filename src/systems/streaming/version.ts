import { must } from '../../base/assert.ts';
import type { ViewDefinition } from '../../model/streaming/plan.ts';
import { FEED_SOURCE_NAME } from '../../model/streaming/spec.ts';
import type { Epoch, FeedPosition, SystemParams, ViewName } from '../../model/streaming/spec.ts';
import { US_PER_S } from '../../model/time.ts';
import { minTs, TS_ZERO } from '../../model/ts.ts';
import type { Ts } from '../../model/ts.ts';
import type { ViewHoldReason } from '../../model/words/streaming.ts';
import type { Upload } from './msg.ts';

export interface Checkpoint extends Upload {
  readonly epoch: Epoch;
  /** The simulated time at which the epoch ended. The epoch itself is read from a wall clock, which may jump. */
  readonly atUs: number;
}

export interface StoredView extends ViewDefinition {
  /** The view's unique id. Its name may be reused after a drop. */
  readonly id: number;
  readonly creating: boolean;
  /** The dropped node that the view was moved from. */
  readonly movedFrom?: number;
  /** The number of rows in the view's initial snapshot, until the view has committed all of them. Otherwise null. */
  readonly snapshotRows: number | null;
  readonly committed: Epoch;
  /** The retained checkpoints, oldest first. The first contains the full state. */
  readonly history: readonly Checkpoint[];
  /** The epoch up to which the view's change log was truncated. The log has all changes of later epochs. */
  readonly logFrom: Epoch;
  /** By input, the epoch up to which this view has read the upstream view. */
  readonly cursors: readonly Epoch[];
  /** The inputs whose log was truncated beyond this view's cursor. */
  readonly lost: readonly ViewName[];
  /** The actor's processing time per simulated second, averaged over recent checkpoints. At one second or more, the view cannot keep up. */
  readonly loadUs: number;
}

/** Meta's durable state. Each commit replaces it. */
export interface Version {
  readonly id: number;
  readonly params: SystemParams;
  /** The views, each after the views that it reads. */
  readonly views: readonly StoredView[];
  readonly nextViewId: number;
}

export function storedView(definition: ViewDefinition, id: number): StoredView {
  const cursors = definition.plan.inputs.map(() => 0);
  return {
    ...definition,
    id,
    creating: false,
    snapshotRows: null,
    committed: 0,
    history: [],
    logFrom: 0,
    cursors,
    lost: [],
    loadUs: 0,
  };
}

export function viewOf({ views }: Version, name: ViewName): StoredView {
  return must(
    views.find((view) => view.name === name),
    'view',
  );
}

export function isTable({ plan }: ViewDefinition): boolean {
  return plan.inputs[0] === FEED_SOURCE_NAME;
}

export function isReadable(view: StoredView): boolean {
  return !view.creating && view.committed > 0;
}

/** Returns the views that `view` reads, by input. */
export function upstreamsOf(view: ViewDefinition, version: Version): StoredView[] {
  return isTable(view) ? [] : view.plan.inputs.map((name) => viewOf(version, name));
}

export function cursorOn(upstream: StoredView, reader: StoredView): Epoch {
  return must(reader.cursors[reader.plan.inputs.indexOf(upstream.name)], 'cursor');
}

export function readersOf({ name }: StoredView, { views }: Version): StoredView[] {
  return views.filter(({ plan, lost }) => plan.inputs.includes(name) && !lost.includes(name));
}

/** Returns the named views and all views that depend on them. */
export function withDependents(names: readonly ViewName[], { views }: Version): ViewName[] {
  const reachedNames = new Set(names);
  for (const { name, plan } of views)
    if (plan.inputs.some((input) => reachedNames.has(input))) reachedNames.add(name);
  return [...reachedNames];
}

/** Returns the epoch that a view has reached. For a new view before its first commit, that is the epoch of its snapshot. */
export function epochOf(view: StoredView): Epoch {
  return Math.max(view.committed, ...view.cursors);
}

/** Returns the oldest epoch that a query can still read, or 0 if there is none. */
export function safeEpochOf({ history }: StoredView): Epoch {
  return history[0]?.epoch ?? 0;
}

export function checkpointsAfter({ history }: StoredView, after: Epoch): readonly Checkpoint[] {
  return history.slice(history.findLastIndex(({ epoch }) => epoch <= after) + 1);
}

/** Returns the paths of the objects that make up a view as of an epoch. */
export function pathsAt({ history }: StoredView, at: Epoch): string[] {
  const upTo = history.filter(({ epoch }) => epoch <= at);
  return upTo.slice(upTo.findLastIndex(({ whole }) => whole)).map(({ path }) => path);
}

export function logBytesOf(view: StoredView): number {
  return checkpointsAfter(view, view.logFrom).reduce((sum, { logBytes }) => sum + logBytes, 0);
}

/** Returns the ts up to which the view contains every change of the changefeed. */
export function upToTsOf({ history }: StoredView): Ts {
  const minTsOf = (position: FeedPosition[number]): Ts => {
    if (position === null) return TS_ZERO;
    return typeof position === 'number' ? position : position.map(minTsOf).reduce(minTs);
  };
  return minTsOf(history.at(-1)?.position ?? null);
}

export function epochsBehind(view: StoredView, version: Version): number {
  const followedUpstreams = upstreamsOf(view, version).filter(({ name }) => !view.lost.includes(name));
  return Math.max(
    0,
    ...followedUpstreams.map((upstream) => checkpointsAfter(upstream, cursorOn(upstream, view)).length),
  );
}

export function isOverloaded({ loadUs }: StoredView): boolean {
  return loadUs >= US_PER_S;
}

/** Returns the progress of a view that is being created or is catching up. */
export function progressOf(view: StoredView, version: Version): ViewHoldReason {
  const { name, lost, snapshotRows, history } = view;
  const backlog = history.at(-1)?.left;
  if (lost[0] !== undefined) return ['late.truncated', name, lost[0]];
  if (isTable(view)) return ['late.topic', name, backlog ?? 0];
  if (snapshotRows !== null)
    return ['late.snapshot', name, snapshotRows - (backlog ?? snapshotRows), snapshotRows];
  const lagEpochs = epochsBehind(view, version);
  return isOverloaded(view) ? ['late.never', name, lagEpochs, view.loadUs] : ['late.log', name, lagEpochs];
}
