import { haveSameRoot, waitNeedsUserAction, rootCausesOf } from '../../model/cause.ts';
import type { Cause, WaitEndKind } from '../../model/cause.ts';
import type { ProcessId } from '../../model/ids.ts';
import { US_PER_MS } from '../../model/time.ts';
import type { SimTime } from '../../model/time.ts';
import type { CauseStatement, WaitChainLink } from '../../model/words/causes.ts';

/** An obstacle on the path of a wait, and so a candidate for the wait's cause. */
export interface WaitObstacle extends Omit<Cause, 'sinceMs' | 'endsAtMs'> {
  /**
   * Roughly how much delay the obstacle explains, in µs. Of several obstacles that one wait meets, the one with the largest weight is
   * reported as the cause.
   */
  readonly weightUs: number;
  readonly since: SimTime | null;
  readonly endsAt: SimTime | null;
}

export type MaybeObstacle = WaitObstacle | null;

/**
 * How much each class of obstacle counts when the cause of a wait is chosen, as an equivalent delay in µs. A `stop` blocks all progress. A
 * `step` of a recovery outweighs a link or disk that is only slightly slow. Normal `work` also happens in a healthy cluster, so it explains
 * a delay only if nothing else does.
 */
export const OBSTACLE_WEIGHT_US = { stop: Infinity, step: 600_000, work: 100_000 } as const;

export function createObstacle(
  says: CauseStatement,
  who: readonly ProcessId[],
  rest: Partial<WaitObstacle> = {},
): WaitObstacle {
  return {
    says,
    who,
    fault: null,
    chain: [],
    weightUs: OBSTACLE_WEIGHT_US.step,
    since: null,
    end: 'step',
    endsAt: null,
    ...rest,
  };
}

export function routineWorkObstacle(statement: CauseStatement, who: readonly ProcessId[]): WaitObstacle {
  return createObstacle(statement, who, { weightUs: OBSTACLE_WEIGHT_US.work });
}

export function blocksAllProgress(found: MaybeObstacle): boolean {
  return found?.weightUs === OBSTACLE_WEIGHT_US.stop;
}

/**
 * Returns the obstacle `found` if it blocks all progress, or if whatever it delays is already late (`isLate`). Otherwise null: slowness
 * alone is not worth reporting.
 */
export function keepIfLateOrBlocking(isLate: boolean, found: MaybeObstacle): MaybeObstacle {
  return isLate || blocksAllProgress(found) ? found : null;
}

/** Returns the most severe obstacle, for a wait that needs all of several things. Among equals the first wins. */
export function worstObstacle(...all: readonly MaybeObstacle[]): MaybeObstacle {
  return all.reduce((best, each) => (isHeavier(each, best) ? each : best), null);
}

/** Returns the least severe obstacle, for a wait that ends as soon as any one of several things succeeds. */
export function mildestObstacle(all: readonly MaybeObstacle[]): MaybeObstacle {
  return all.reduce((best, each) => (isHeavier(best, each) ? each : best), all[0] ?? null);
}

/**
 * True if obstacle `a` is more severe than `b`, by weight. At equal weight, one that needs an operator wins, because it lasts longer. Of
 * two that block all progress the older wins, having caused more of the delay.
 */
function isHeavier(a: MaybeObstacle, b: MaybeObstacle): boolean {
  if (a === null || b === null) return a !== null;
  if (a.weightUs !== b.weightUs) return a.weightUs > b.weightUs;
  if (waitNeedsUserAction(a) !== waitNeedsUserAction(b)) return waitNeedsUserAction(a);
  return blocksAllProgress(a) && (a.since ?? Infinity) < (b.since ?? Infinity);
}

/**
 * Returns what keeps a group from reaching a majority: the obstacle of the slowest member that the majority needs. If that member's failure
 * alone would leave a majority, the older failures are named with it.
 */
export function majorityObstacle<M>(
  members: readonly M[],
  obstacleOf: (member: M) => MaybeObstacle,
  isEnough: (some: readonly M[]) => boolean,
): MaybeObstacle {
  const memberObstacles = members.map(obstacleOf);
  const obstacles = memberObstacles.map((each) => withAlike(each, memberObstacles));
  const noWorseThan = (limit: MaybeObstacle) =>
    members.filter((_, i) => !isHeavier(memberObstacles[i] ?? null, limit));
  const quorumObstacle = mildestObstacle(memberObstacles.filter((each) => isEnough(noWorseThan(each))));
  const combinedObstacle = withAlike(quorumObstacle, memberObstacles);
  if (
    combinedObstacle === null ||
    !blocksAllProgress(combinedObstacle) ||
    !waitNeedsUserAction(combinedObstacle)
  )
    return combinedObstacle;
  if (!isEnough(members.filter((_, i) => !isSameFailure(combinedObstacle, obstacles[i] ?? null))))
    return combinedObstacle;
  const otherObstacles = obstacles.flatMap((each, i) =>
    isHeavier(quorumObstacle, memberObstacles[i] ?? null) ? [] : (each ?? []),
  );
  return together(combinedObstacle, otherObstacles);
}

/** Returns what blocks a group in which any one member would be enough, such as the captures; null unless every member has an obstacle. */
export function allMembersObstacle(obstacles: readonly MaybeObstacle[]): MaybeObstacle {
  return majorityObstacle(
    obstacles,
    (each) => each,
    (some) => some.length > 0,
  );
}

/** If the obstacle `found` is a process that is down or paused, extends it to name every process in `all` that is in the same state. */
function withAlike(found: MaybeObstacle, all: readonly MaybeObstacle[]): MaybeObstacle {
  const kind = found?.says[0];
  if (found === null || (kind !== 'cause.down' && kind !== 'cause.paused')) return found;
  const sameKindObstacles = all.flatMap((each) => (each?.says[0] === kind ? [each] : []));
  const processIds = [...new Set(sameKindObstacles.flatMap((each) => each.who))].sort();
  return {
    ...found,
    who: processIds,
    says: [kind, processIds.join(', ')],
    since: Math.max(...sameKindObstacles.map(({ since }) => since ?? 0)),
  };
}

/** True if two obstacles are the same failure. One fault can block several members, with a different statement for each. */
function isSameFailure(a: WaitObstacle, b: MaybeObstacle): boolean {
  return b !== null && (haveSameRoot(a, b) || (a.fault !== null && a.fault === b.fault));
}

/** Combines several failures into one obstacle. The processes of `main` come first, because repairing `main` ends the wait. */
function together(main: WaitObstacle, all: readonly WaitObstacle[]): WaitObstacle {
  const failures = all
    .filter((each) => all.find((other) => isSameFailure(each, other)) === each)
    .sort((a, b) => (a.since ?? 0) - (b.since ?? 0) || (a.says.join() < b.says.join() ? -1 : 1));
  const roots = [
    ...new Map(failures.flatMap(rootCausesOf).map((statement) => [statement.join(), statement])).values(),
  ];
  if (roots.length < 2) return main;
  const processIds = [...new Set([main, ...failures].flatMap((each) => each.who))];
  return { ...main, who: processIds, says: ['cause.several', roots] };
}

export function prependCauseLink(link: WaitChainLink, found: MaybeObstacle): MaybeObstacle {
  return found && { ...found, chain: [link, ...found.chain] };
}

/**
 * Marks an obstacle that blocks all progress with the way in which the cluster will get around it by itself (`end`). Any other obstacle is
 * returned unchanged.
 */
export function withExpectedRecovery(
  end: WaitEndKind,
  found: MaybeObstacle,
  endsAt: SimTime | null = null,
): MaybeObstacle {
  return found !== null && blocksAllProgress(found) ? { ...found, end, endsAt } : found;
}

export function causeOfObstacle(found: MaybeObstacle, waitsSince: SimTime): Cause {
  const { says, who, fault, since, end, endsAt, chain } =
    found ?? createObstacle(['cause.unknown'], [], { end: 'unknown' });
  return {
    says,
    who,
    fault,
    sinceMs: (since ?? waitsSince) / US_PER_MS,
    end,
    endsAtMs: endsAt === null ? null : endsAt / US_PER_MS,
    chain,
  };
}
