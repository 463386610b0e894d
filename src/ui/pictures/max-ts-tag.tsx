import { TS_ZERO, type Ts, formatShortTs } from '../../model/ts.ts';
import { firstTrueKey } from '../base/first-true.ts';
import { rect } from '../base/geometry.ts';
import type { DrawingArea } from '../base/drawing-area.ts';
import { say } from '../strings/index.ts';
import { Text, boldTextWidth } from './drawing.tsx';
import type { TimestampClock } from '../subjects/clocks.ts';

type Tag = NonNullable<ReturnType<typeof layoutMaxTsTag>>;

/** The width reserved for the stores' names left of the clocks, in em. */
const NAMES_EM = 5.6;

/** Lays out a max-ts tag, which points at its timestamp from the left. A tag without a timestamp is placed at the left edge. */
export function layoutMaxTsTag(
  { tag, ts: clockTs }: TimestampClock,
  x: (ts: Ts) => number,
  y: number,
  rowH: number,
  { w: areaW, em }: DrawingArea,
) {
  if (tag === undefined) return null;
  const words = say.maxTs;
  const fontPx = Math.max(11, 0.8 * em);
  const name = tag.ts === TS_ZERO ? words.none : words.tag(formatShortTs(tag.ts));
  const origin = `Region ${tag.region}, ${words.from[tag.from]}`;
  // If a clock is behind its max ts, the max-ts tag is in the same row as the clock's dial and reading. In a tall, narrow row, put the tag
  // below them.
  const isBelow = clockTs < tag.ts && areaW <= 480 && rowH > 7 * em;
  const left = clockTs < tag.ts && !isBelow ? x(clockTs) + 12 * em : NAMES_EM * em + 3;
  const fullLines = rowH > 2.9 * fontPx ? [name, origin] : [`${name} · ${origin}`];
  const lineChoices =
    tag.ts === TS_ZERO ? [[name]] : [...(areaW > 480 ? [fullLines] : []), [name], [words.tag('')]];
  const widthOfAll = (all: readonly string[]) =>
    Math.max(...all.map((line) => boldTextWidth(line, fontPx))) + 1.7 * fontPx;
  const lines = lineChoices.find((each) => tag.ts === TS_ZERO || widthOfAll(each) <= x(tag.ts) - left) ?? [
    '',
  ];
  const [w, h] = [widthOfAll(lines), Math.min(rowH - 2, (0.6 + 1.2 * lines.length) * fontPx)];
  return {
    ...tag,
    lines,
    px: fontPx,
    isBelow,
    ...rect(tag.ts === TS_ZERO ? left : x(tag.ts) - w, y - h / 2 + (isBelow ? 2.6 * em : 0), w, h),
  };
}

/**
 * True if a replica's max-ts tag should be drawn. Its label must fit and, in a narrow row, must not cover the reading of a clock that is
 * behind, which matters more.
 */
export function isMaxTsTagVisible(tag: Tag | null, clockTs: Ts, readingEnd: number): tag is Tag {
  return tag !== null && tag.lines[0] !== '' && (tag.isBelow || clockTs >= tag.ts || readingEnd <= tag.x);
}

/** A tag that shows a replica's max ts, the largest timestamp that it knows for its Region, and where that timestamp came from. */
export function MaxTsTag({
  tag: { store, ts, lines, px, x, y, w, h },
  leads,
  em,
}: {
  tag: Tag;
  leads: boolean;
  em: number;
}) {
  const bodyRight = x + w - 0.8 * px;
  return (
    <g data-max-ts={ts} data-store={store} data-parts="clocks:max-ts">
      <polygon
        className="drawing-tag"
        data-leads={leads || undefined}
        points={`${x},${y} ${bodyRight},${y} ${x + w},${y + h / 2} ${bodyRight},${y + h} ${x},${y + h}`}
      />
      {lines.map((line, i) => (
        <Text
          key={line}
          x={x + 0.6 * px}
          y={y + h / 2 + (i - (lines.length - 1) / 2) * 1.2 * px}
          size={px / em}
          isBold={i === 0}
          tone={firstTrueKey({ accent: ts === TS_ZERO, on: leads }, 'water')}
        >
          {line}
        </Text>
      ))}
    </g>
  );
}
