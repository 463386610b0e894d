import { PAINTS } from './colors.ts';
import { LINE_PX, Pen } from './pen.ts';
import type { LegendItem, Part, Sheet } from './pen.ts';
import { linePath } from './shapes.ts';

export function legendHeight(lines: number): number {
  return lines * (LINE_PX + 1) + 7;
}

/** Draws the legend of what the tracks have drawn so far, and the footnote below it. */
export function drawLegend(sheet: Sheet, footnote = ''): Part {
  const pen = new Pen(sheet);
  let [x, line] = [6, 0];
  for (const { text, glyph, ...paint } of entriesOf(sheet)) {
    const w = 14 + pen.width(text);
    if (x > 6 && x + w > sheet.width) [x, line] = [6, line + 1];
    const y = legendHeight(line) + LINE_PX / 2 - 2;
    if (glyph === undefined) pen.rect(paint, { x, y: y - 4.5, w: 10, h: 9 });
    else pen.glyph(glyph, paint.color, x + 5, y);
    pen.text(text, x + 14, y);
    x += w + 13;
  }
  if (footnote !== '')
    pen.text(pen.fitted([footnote], sheet.width - 12), 6, legendHeight(++line) + LINE_PX / 2 - 2, {
      color: 'ink3',
    });
  pen.path(PAINTS.baseline, linePath(0, 1.5, sheet.width, 1.5));
  return { height: legendHeight(line + 1), shapes: pen.shapes, spots: [] };
}

/** Returns one entry for each symbol, with all its meanings. */
function entriesOf({ legend }: Sheet): LegendItem[] {
  const bySymbol = Map.groupBy(
    legend.values(),
    ({ color, opacity, glyph }) => `${color} ${opacity} ${glyph}`,
  );
  return [...bySymbol.values()].map((items) => ({
    ...(items[0] as LegendItem),
    text: items.map(({ text }) => text).join(' / '),
  }));
}
