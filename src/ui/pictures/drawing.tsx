import type { ReactNode } from 'react';
import type { Point, Rect } from '../base/geometry.ts';
import type { DrawingArea } from '../base/drawing-area.ts';
import { processName } from '../base/server-name.ts';
import { fitTextToWidth, textWidth } from '../base/text-width.ts';
import { sentenceCase } from '../strings/format.ts';

/** Primitives shared by the pictures that are drawn in SVG. `drawing.css` gives each tone its colours. */

/**
 * A colour role in a picture: `ink` for a leader, `water` for data, `accent` for the thing to look at, `pale` for its cause, and `dead` for
 * what is down.
 */
export type ColourRole =
  | 'ink'
  | 'plain'
  | 'quiet'
  | 'water'
  | 'shallow'
  | 'accent'
  | 'pale'
  | 'hollow'
  | 'dead'
  | 'band'
  | 'deep'
  | 'card';

export function SvgFigure({
  area,
  name,
  children,
  ...data
}: { area: DrawingArea; name: string; children: ReactNode } & Record<
  `data-${string}`,
  string | number | undefined
>) {
  return (
    <figure className="drawing" aria-label={name} data-labels={area.hasLabels} {...data}>
      {/* The key remounts the SVG on a resize, so that its parts do not animate from their old positions. */}
      <svg key={`${area.w} ${area.h}`} aria-hidden="true" width={area.w} height={area.h} fontSize={area.em}>
        {children}
      </svg>
    </figure>
  );
}

export function Box({ x, y, w, h, tone, round = 5 }: Rect & { tone: ColourRole; round?: number }) {
  const [width, height] = [Math.max(0, w), Math.max(0, h)];
  const rx = Math.min(round, width / 4, height / 4);
  return (
    <>
      <rect x={x} y={y} width={width} height={height} rx={rx} data-tone={tone} />
      {tone === 'dead' && <path className="drawing-hatch" d={hatch({ x, y, w: width, h: height })} />}
    </>
  );
}

/** Returns an SVG path of diagonal hatching that ends at the box's edges. */
function hatch({ x, y, w, h }: Rect): string {
  let path = '';
  for (let offset = 7; offset < w + h; offset += 9)
    path += `M${x + Math.max(0, offset - h)} ${y + Math.min(offset, h)}L${x + Math.min(offset, w)} ${y + Math.max(0, offset - w)}`;
  return path;
}

interface TextProps {
  readonly x: number;
  /** The y coordinate of the text's vertical centre. */
  readonly y: number;
  readonly align?: 'start' | 'middle' | 'end';
  /** The text's colour role; `on` is for text on a dark box. */
  readonly tone?: 'ink' | 'quiet' | 'water' | 'accent' | 'on' | 'ok';
  readonly size?: number;
  readonly isBold?: boolean;
  /** The references by which a lesson can point at this text. */
  readonly parts?: string;
  /** True if the text stays visible in a thumbnail. */
  readonly isKept?: boolean;
  readonly children: ReactNode;
}

export function Text({
  x,
  y,
  align = 'start',
  tone = 'quiet',
  size = 1,
  isBold,
  isKept,
  parts,
  children,
}: TextProps) {
  return (
    <text
      x={x}
      y={y}
      textAnchor={align}
      fontSize={`${size}em`}
      fontWeight={isBold === true ? 650 : undefined}
      data-tone={tone}
      data-parts={parts}
      data-kept={isKept === true || undefined}
    >
      {children}
    </text>
  );
}

/** An SQL statement in a fixed-width font, with its numbers in bold. If it does not fit, spaces are dropped first, and then its end. */
export function SqlText({ x, y, w, px, text }: Point & { w: number; px: number; text: string }) {
  const font = { px, mono: true };
  const fittedText = textWidth(text, font) <= w ? text : fitTextToWidth(text.replaceAll(' = ', '='), font, w);
  return (
    <text x={x} y={y} className="num" fontSize={px} data-tone="ink">
      {fittedText.split(/(?<== ?)(-?\d+)/).map((part, index) =>
        index % 2 === 0 ? (
          part
        ) : (
          <tspan key={index} fontWeight={700}>
            {part}
          </tspan>
        ),
      )}
    </text>
  );
}

/** Returns the first of `choices` that fits into `room` pixels; '' if none fits. */
export function firstFittingLabel(choices: readonly string[], px: number, room: number): string {
  return choices.find((each) => boldTextWidth(each, px) <= room) ?? '';
}

/** Returns the width in pixels of a bold `Text` of this font size, which is also enough for one that is not bold. */
export function boldTextWidth(words: string, px: number): number {
  return textWidth(words, { px, weight: 650, tabular: true });
}

/** A line from one point to another that bends up by `rise`, with a head at its end. */
export function Arrow({
  from: [x0, y0],
  to: [x1, y1],
  rise = 0,
  tone,
}: {
  from: readonly [number, number];
  to: readonly [number, number];
  rise?: number;
  tone: 'water' | 'accent' | 'ink' | 'quiet';
}) {
  const [cx, cy] = [(x0 + x1) / 2, (y0 + y1) / 2 - 2 * rise];
  const degrees = (Math.atan2(y1 - cy, x1 - cx) * 180) / Math.PI;
  return (
    <g className="drawing-arrow" data-tone={tone}>
      <path d={`M${x0} ${y0}Q${cx} ${cy} ${x1} ${y1}`} />
      <polygon points="1,0 -8,-4.5 -8,4.5" transform={`translate(${x1} ${y1}) rotate(${degrees})`} />
    </g>
  );
}

/** Returns a process's display name: `capture-a` as "Capture A", `store-2` as "Store 2". Other servers keep their ids. */
export function processTitle(process: string): string {
  const name = processName(process);
  return name === process ? name : sentenceCase(name);
}
