import type { ChangefeedId } from '../../model/ids.ts';
import type { RecoveryMethod, RecoveryObstacle, Recoverability } from '../../model/recovery.ts';
import type { SimTime } from '../../model/time.ts';
import type { TraceEvent } from '../../model/trace.ts';
import { TS_ZERO } from '../../model/ts.ts';
import type { Ts } from '../../model/ts.ts';

/** Whether each recovery method has a point to recover to. A change gives a new value, so that copies of a run share the old one. */
export interface RecoveryPoints {
  readonly syncpoint: { readonly primaryTs: Ts; readonly secondaryTs: Ts } | null;
  /** The commit timestamps of the schema changes that were applied downstream, from the syncpoint on. */
  readonly jobs: readonly Ts[];
  readonly state: Recoverability;
}

const NONE_YET: RecoveryObstacle = { why: 'none-yet', since: 0 };

export const NO_RECOVERY_POINTS: RecoveryPoints = {
  syncpoint: null,
  jobs: [],
  state: { obstacles: { undo: NONE_YET, flashback: NONE_YET, redo: NONE_YET }, readyAt: 0 },
};

/** Returns the recovery points after `event`. `of` names the changefeeds that have the syncpoints and the redo log. */
export function recoveryPointsAfter(
  points: RecoveryPoints,
  at: SimTime,
  event: TraceEvent,
  of: { readonly syncpoints: ChangefeedId | null; readonly redo: ChangefeedId | null },
): RecoveryPoints {
  const { syncpoint, jobs, state } = points;
  switch (event.kind) {
    case 'syncpoint.written': {
      if (event.changefeed !== of.syncpoints) return points;
      const { primaryTs, secondaryTs } = event;
      const obstacles = { ...state.obstacles, undo: null, flashback: null };
      const readyAt = syncpoint === null ? at : state.readyAt;
      return withJobs({ syncpoint: { primaryTs, secondaryTs }, jobs, state: { obstacles, readyAt } }, at);
    }
    case 'ddl.applied':
      return event.changefeed === of.syncpoints
        ? withJobs({ ...points, jobs: [...jobs, event.ts] }, at)
        : points;
    case 'pd.gc-safe-point':
      return event.cluster === 'recovery' && syncpoint !== null && syncpoint.secondaryTs < event.ts
        ? blocked(points, ['undo', 'flashback'], { why: 'collected', since: at })
        : points;
    case 'redo.durable':
      return event.changefeed === of.redo && state.obstacles.redo !== null
        ? { ...points, state: { obstacles: { ...state.obstacles, redo: null }, readyAt: at } }
        : points;
    // Removing a changefeed deletes its redo log.
    case 'changefeed.state-changed':
      return event.changefeed === of.redo && event.state === 'removed'
        ? blocked(points, ['redo'], { why: 'deleted', since: at })
        : points;
    default:
      return points;
  }
}

/** Undo cannot invert a schema change since the syncpoint. Flashback is refused only if one ran while the syncpoint was written. */
function withJobs(points: RecoveryPoints, at: SimTime): RecoveryPoints {
  const primaryTs = points.syncpoint?.primaryTs ?? TS_ZERO;
  const jobs = points.jobs.filter((ts) => ts >= primaryTs);
  const undo = jobs.length > 0 ? (['undo'] as const) : [];
  const flashback = jobs.includes(primaryTs) ? (['flashback'] as const) : [];
  return blocked({ ...points, jobs }, [...undo, ...flashback], { why: 'schema-changed', since: at });
}

/** Gives `obstacle` to those of the methods that have none yet. */
function blocked(
  points: RecoveryPoints,
  ways: readonly RecoveryMethod[],
  obstacle: RecoveryObstacle,
): RecoveryPoints {
  const obstacles = { ...points.state.obstacles };
  for (const way of ways) obstacles[way] ??= obstacle;
  return { ...points, state: { ...points.state, obstacles } };
}
