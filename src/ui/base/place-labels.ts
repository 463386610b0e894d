import { inflateRect, overlaps, type Rect } from './geometry.ts';

/** During playback, a label that has given way returns to a better place only after that place has been free for this long. */
export const SETTLE_MS = 1_000;
/** The rounding error by which a box may cross an edge that it was aligned with. */
const ROUNDING_PX = 1e-6;

export interface Label {
  /** Identifies the label from one frame of playback to the next, so that it can keep its place. */
  readonly id?: string | undefined;
  /** The label's alternative texts, longest first. */
  readonly texts: readonly string[];
  /** Returns the boxes in which a text may stand, best first. */
  readonly boxesOf: (words: string) => readonly Rect[];
  readonly bounds: Rect;
  /** Things that this label must not cover, although other labels may. */
  readonly avoids?: readonly Rect[] | undefined;
}

export interface PlacedLabel {
  readonly words: string;
  readonly box: Rect;
}

/** A label's place in the last frame: the index of its choice (-1 if it was left out), and for how long a better one has been free. */
type Held = ReadonlyMap<string, { readonly choice: number; readonly waitedMs: number }>;

/**
 * Places the labels of one picture so that no two overlap. Call `place` in the order of their importance: each label tries its boxes with
 * its longest text, then with the shorter ones, and is otherwise left out.
 */
export class LabelPlacer {
  /** The boxes given at the start, followed by those of the labels placed so far. */
  readonly taken: Rect[];
  private readonly held = new Map<string, { choice: number; waitedMs: number }>();

  constructor(
    taken: readonly Rect[] = [],
    private readonly before: Held = new Map(),
    private readonly elapsedMs = 0,
  ) {
    this.taken = [...taken];
  }

  /** Returns the placer of the next frame. `elapsedMs` is null for a still picture, which must not depend on the frames before it. */
  next(taken: readonly Rect[] | undefined, elapsedMs: number | null): LabelPlacer {
    return elapsedMs === null ? new LabelPlacer(taken) : new LabelPlacer(taken, this.held, elapsedMs);
  }

  place({ id, texts, boxesOf, bounds, avoids = [] }: Label): PlacedLabel | null {
    const choices: PlacedLabel[] = [];
    for (const words of texts) for (const box of boxesOf(words)) choices.push({ words, box });
    const isFree = (choice: PlacedLabel | undefined) => {
      const box = choice && inflateRect(choice.box, -ROUNDING_PX);
      if (box === undefined || !isInside(box, bounds)) return false;
      const isCovered = (other: Rect) => overlaps(other, box);
      return !this.taken.some(isCovered) && !avoids.some(isCovered);
    };
    const best = choices.findIndex(isFree);
    const last = id === undefined ? undefined : this.before.get(id);
    const waitedMs = (last?.waitedMs ?? 0) + this.elapsedMs;
    const stays =
      last !== undefined &&
      last.choice !== best &&
      waitedMs < SETTLE_MS &&
      (last.choice < 0 || isFree(choices[last.choice]));
    const choice = stays ? last.choice : best;
    if (id !== undefined) this.held.set(id, { choice, waitedMs: stays ? waitedMs : 0 });
    const placed = choices[choice] ?? null;
    if (placed !== null) this.taken.push(placed.box);
    return placed;
  }
}

function isInside({ x, y, w, h }: Rect, bounds: Rect): boolean {
  return x >= bounds.x && y >= bounds.y && x + w <= bounds.x + bounds.w && y + h <= bounds.y + bounds.h;
}

/** Moves a box sideways until it is between the left and right edges of `bounds`. */
export function slideInto(box: Rect, bounds: Rect): Rect {
  return { ...box, x: Math.max(bounds.x, Math.min(box.x, bounds.x + bounds.w - box.w)) };
}

/** Returns a `y` for each row that is as near to the wished one as it can be, with the rows in order, `rowH` apart, from `top` to `bottom`. */
export function stackRows<Row extends { readonly y: number }>(
  rows: readonly Row[],
  rowH: number,
  top: number,
  bottom: number,
): Row[] {
  let y = top - rowH;
  return rows.map((row, i) => {
    y = Math.max(y + rowH, Math.min(row.y, bottom - (rows.length - 1 - i) * rowH));
    return { ...row, y };
  });
}
