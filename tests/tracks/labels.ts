import type { TracksLayout } from '../../src/tracks/layout.ts';
import type { TextShape } from '../../src/tracks/shapes.ts';

/** Returns the labels of a Timeline that overlap another, or extend beyond their part of the drawing. */
export function misplacedLabels({ head, body, foot, width }: TracksLayout): string[] {
  return [head, body, foot].flatMap(({ shapes, height }) => {
    const texts = shapes.filter((shape) => shape.is === 'text');
    const topOf = ({ y, px }: TextShape) => y - 0.75 * px;
    const bottomOf = ({ y, px }: TextShape) => y + 0.2 * px;
    const overlap = (a: TextShape, b: TextShape) =>
      a.x < b.x + b.w && b.x < a.x + a.w && topOf(a) < bottomOf(b) && topOf(b) < bottomOf(a);
    return texts.flatMap((text, i) => {
      const other = texts.slice(0, i).find((each) => overlap(each, text));
      if (other !== undefined) return `“${text.text}” overlaps “${other.text}” at width ${width}`;
      const isOutside =
        text.x < 0 || text.x + text.w > width + 0.1 || topOf(text) < 0 || bottomOf(text) > height;
      return isOutside ? `“${text.text}” is cut off at width ${width}` : [];
    });
  });
}
