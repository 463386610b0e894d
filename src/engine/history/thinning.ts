/**
 * Returns the index of the snapshot to drop, given the snapshots' ascending positions `places`. It is the one whose neighbours are closest
 * together for their age, and never the first or last. Gaps thus grow with the square root of the distance from the newest snapshot, since
 * most seeks go back only a little. `spacing` is the gap wanted at the newest end.
 */
export function snapshotIndexToDrop(places: readonly number[], spacing: number): number {
  const newest = places[places.length - 1] ?? 0;
  let found = 1;
  let least = Infinity;
  for (let i = 1; i + 1 < places.length; i++) {
    const before = places[i - 1] as number;
    const after = places[i + 1] as number;
    const gap = after - before;
    const score = (gap * gap) / (newest - before + spacing);
    if (score < least) {
      least = score;
      found = i;
    }
  }
  return found;
}
