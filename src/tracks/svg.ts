import { escapeControlChars, escapeHtml } from '../base/text.ts';
import type { TracksLayout } from './layout.ts';
import { LIGHT_TRACK_COLORS, px, rectPath } from './shapes.ts';
import type { Shape, TrackColors } from './shapes.ts';

const FONT_FAMILY = "Inter, Helvetica, Arial, 'Liberation Sans', sans-serif";

/** Writes the Timeline as one `svg` element. It has no scripts, IDs or style sheets, so it can be a file or part of any HTML. */
export function tracksToSvg(
  { width, height, head, body, foot }: TracksLayout,
  { title, colors = LIGHT_TRACK_COLORS }: { readonly title: string; readonly colors?: TrackColors },
): string {
  const group = (shapes: readonly Shape[], y: number) =>
    `<g transform="translate(0 ${y})">${shapes.map((shape) => elementOf(shape, colors)).join('')}</g>`;
  return [
    `<svg xmlns="http://www.w3.org/2000/svg" role="img" width="${width}" height="${height}" viewBox="0 0 ${width} ${height}" font-family="${FONT_FAMILY}">`,
    `<title>${escaped(title)}</title>`,
    `<rect width="${width}" height="${height}" fill="${escaped(colors.panel)}"/>`,
    group(head.shapes, 0),
    group(body.shapes, head.height),
    group(foot.shapes, head.height + body.height),
    '</svg>',
  ].join('');
}

function escaped(text: string): string {
  return escapeHtml(escapeControlChars(text));
}

function elementOf(shape: Shape, colors: TrackColors): string {
  const color = escaped(colors[shape.color]);
  if (shape.is === 'text') {
    const weight = shape.weight === 400 ? '' : ` font-weight="${shape.weight}"`;
    return `<text x="${shape.x}" y="${shape.y}" font-size="${shape.px}"${weight} fill="${color}">${escaped(shape.text)}</text>`;
  }
  const { boxes, lines, opacity, strokeWidth } = shape;
  // After a move, further pairs of numbers are lines.
  const data = [...boxes.map(rectPath), ...lines.map((line) => `M${line.map(px).join(' ')}`), shape.d].join(
    '',
  );
  const paint =
    strokeWidth === undefined
      ? `fill="${color}"`
      : `fill="none" stroke="${color}" stroke-width="${strokeWidth}" stroke-linejoin="round"`;
  return `<path d="${data}" ${paint}${opacity === undefined ? '' : ` opacity="${opacity}"`}/>`;
}
