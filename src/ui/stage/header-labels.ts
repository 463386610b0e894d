/** The label with a Region's number, ideally centred on `x`. */
export interface RegionHeaderLabel {
  readonly x: number;
  readonly w: number;
  /**
   * True if the narration's current sentence names this label's Region. Such a label may shift by up to half its width rather than be left
   * out.
   */
  readonly isNamed: boolean;
}

/** How far each label moves sideways so that none overlap; null for one that is left out. Earlier labels have priority. */
export function shiftsToAvoidLabelOverlap(labels: readonly RegionHeaderLabel[]): (number | null)[] {
  const placedLabels: { x: number; w: number }[] = [];
  return labels.map(({ x, w, isNamed }) => {
    const isFree = (by: number) =>
      placedLabels.every((other) => Math.abs(x + by - other.x) >= (w + other.w) / 2);
    const shift = (isNamed ? [0, w / 4, -w / 4, w / 2, -w / 2] : [0]).find(isFree) ?? null;
    if (shift !== null) placedLabels.push({ x: x + shift, w });
    return shift;
  });
}
