import type { CaptureId } from '../../model/ids.ts';
import type { ReplicationSet } from './replication-set.ts';

export interface Placement {
  readonly set: ReplicationSet;
  readonly to: CaptureId;
}

/** Assigns the Absent spans to the captures, round-robin. */
export function placeAbsent(
  sets: Iterable<ReplicationSet>,
  captures: readonly CaptureId[],
): readonly Placement[] {
  const placements: Placement[] = [];
  for (const replicationSet of sets) {
    if (replicationSet.state !== 'Absent') continue;
    const to = captures[placements.length % captures.length];
    if (to !== undefined) placements.push({ set: replicationSet, to });
  }
  return placements;
}

/** Returns moves that take spans off draining captures and assign them to the others, round-robin. Returns none unless every span is Replicating. */
export function drainMoves(
  sets: readonly ReplicationSet[],
  draining: ReadonlySet<CaptureId>,
  captures: readonly CaptureId[],
): readonly Placement[] {
  const moves: Placement[] = [];
  if (draining.size === 0 || sets.some(({ state }) => state !== 'Replicating')) return moves;
  for (const replicationSet of sets) {
    if (replicationSet.primary === null || !draining.has(replicationSet.primary)) continue;
    const to = captures[moves.length % captures.length];
    if (to !== undefined && !draining.has(to)) moves.push({ set: replicationSet, to });
  }
  return moves;
}

/** Returns moves that leave no capture with more than ⌈spans / captures⌉ spans. A span that is under way counts for no capture. */
export function balance(
  sets: readonly ReplicationSet[],
  captures: readonly CaptureId[],
): readonly Placement[] {
  if (captures.length < 2) return [];
  const replicating = sets.filter(({ state }) => state === 'Replicating');
  const spanCountByCapture = new Map<CaptureId, number>();
  for (const capture of captures) spanCountByCapture.set(capture, 0);
  for (const { primary } of replicating)
    if (primary !== null) spanCountByCapture.set(primary, (spanCountByCapture.get(primary) ?? 0) + 1);
  const spansPerCapture = Math.ceil(sets.length / captures.length);
  const placements: Placement[] = [];
  // Move spans from the end of the list, so that the first ones in key order stay.
  for (const replicationSet of replicating.toReversed()) {
    const { primary } = replicationSet;
    if (primary === null) continue;
    const primaryLoad = spanCountByCapture.get(primary) ?? 0;
    if (primaryLoad <= spansPerCapture) continue;
    let to: CaptureId | null = null;
    for (const capture of captures) {
      if (to === null || (spanCountByCapture.get(capture) ?? 0) < (spanCountByCapture.get(to) ?? 0))
        to = capture;
    }
    if (to === null || to === primary) continue;
    spanCountByCapture.set(primary, primaryLoad - 1);
    spanCountByCapture.set(to, (spanCountByCapture.get(to) ?? 0) + 1);
    placements.push({ set: replicationSet, to });
  }
  return placements;
}
