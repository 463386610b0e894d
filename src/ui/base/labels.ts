/**
 * Moves values apart so that neighbours are at least `gap` apart, each as near to its wish as the others allow and
 * inside `[low, high]` while there is room. Results stand in the order of the wishes.
 */
export function spread(wishes: readonly number[], gap: number, low: number, high: number): readonly number[] {
  const order = wishes.map((_, index) => index).sort((a, b) => (wishes[a] ?? 0) - (wishes[b] ?? 0) || a - b);
  const placed: number[] = wishes.map(() => 0);
  let floor = low;
  for (const index of order) {
    const y = Math.max(floor, Math.min(wishes[index] ?? 0, high));
    placed[index] = y;
    floor = y + gap;
  }
  let ceiling = high;
  for (const index of order.toReversed()) {
    const y = Math.min(placed[index] ?? 0, ceiling);
    placed[index] = y;
    ceiling = y - gap;
  }
  return placed;
}
