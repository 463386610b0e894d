import type { Stroke } from '../base/pen.ts';

/** A short sample of a line's style, for a legend. */
export function LegendLine({
  stroke: { colour, width, dashes },
  length,
}: {
  stroke: Stroke;
  length: number;
}) {
  return (
    <svg aria-hidden="true" width={length} height={6}>
      <path d={`M0 3h${length}`} stroke={colour} strokeWidth={width} strokeDasharray={dashes?.join(' ')} />
    </svg>
  );
}
