import type { Pen, TextStyle } from './pen.ts';

/** A line of labels, which hands out places so that no two overlap. */
export class LabelLane {
  private readonly taken: (readonly [from: number, to: number])[] = [];

  constructor(
    private readonly left: number,
    private readonly right: number,
  ) {}

  take(from: number, to: number): void {
    this.taken.push([from, to]);
  }

  /** Returns the free stretch around `x`, with a gap to its neighbors; null if `x` is taken. */
  freeAround(x: number): readonly [from: number, to: number] | null {
    let [left, right] = [this.left, this.right];
    for (const [from, to] of this.taken) {
      if (from <= x && x <= to) return null;
      if (to < x) left = Math.max(left, to + 4);
      else right = Math.min(right, from - 4);
    }
    return [left, right];
  }

  /** Writes the longest of `texts` that fits to the right of `x`, or else to the left of `leftOf`. Returns false if none fits. */
  place(
    pen: Pen,
    texts: readonly string[],
    x: number,
    y: number,
    style: TextStyle,
    leftOf?: number,
  ): boolean {
    const after = pen.firstFitting(texts, (this.freeAround(x)?.[1] ?? x) - x, style.font);
    const room = leftOf === undefined ? 0 : leftOf - (this.freeAround(leftOf)?.[0] ?? leftOf);
    const text = after || pen.firstFitting(texts, room, style.font);
    if (text === '') return false;
    const start = after === '' ? (leftOf ?? x) - pen.width(text, style.font) : x;
    this.take(start, start + pen.text(text, start, y, style));
    return true;
  }
}
