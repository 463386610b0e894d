/**
 * Returns the index of the snapshot to drop, given the snapshots' ascending positions `places`. It is the one whose neighbours are closest
 * together for their age, and never the first or last. Gaps thus grow with the square root of the distance from the newest snapshot, since
 * most seeks go back only a little. `spacing` is the gap wanted at the newest end.
 */
export function snapshotIndexToDrop(places: readonly number[], spacing: number): number {
  const newestPosition = places[places.length - 1] ?? 0;
  let bestIndex = 1;
  let lowestScore = Infinity;
  for (let i = 1; i + 1 < places.length; i++) {
    const previousPosition = places[i - 1] as number;
    const nextPosition = places[i + 1] as number;
    const gap = nextPosition - previousPosition;
    const score = (gap * gap) / (newestPosition - previousPosition + spacing);
    if (score < lowestScore) {
      lowestScore = score;
      bestIndex = i;
    }
  }
  return bestIndex;
}
