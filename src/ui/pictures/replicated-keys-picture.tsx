import { formatCount } from '../strings/format.ts';
import { say } from '../strings/index.ts';
import type { PictureDataOfKind } from '../subjects/picture.ts';
import { Arrow, Box, SvgFigure, firstFittingLabel, Text } from './drawing.tsx';
import type { DrawingArea } from '../base/drawing-area.ts';
import type { ColourRole } from './drawing.tsx';

/** With more keys than this, each square represents several keys. */
const SQUARES_MAX = 120;

/** Draws a square for each upstream key, and beside them the same keys in the downstream cluster: equal, older, missing or extra. */
export function ReplicatedKeysPicture({
  picture: { keys, counter },
  area,
}: {
  picture: PictureDataOfKind<'copies'>;
  area: DrawingArea;
}) {
  const { w, h, hasLabels } = area;
  // This picture has only two lines of text, so the font can be larger than in other pictures of this height.
  const em = Math.max(area.em, Math.min(w / 70, h / 12));
  const words = say.pictures.copies;
  const { keys: all = 0, equal = 0, stale = 0, missing = 0, extra = 0 } = keys ?? {};
  const keysPerSquare = Math.ceil((all + extra) / SQUARES_MAX) || 1;
  const squares = (many: number, tone: ColourRole) =>
    Array.from({ length: Math.ceil(many / keysPerSquare) }, () => tone);
  // Ignore the counter workload's tally if it has fewer keys than exist: in a large run it covers only the newest trace records.
  const validCounter = counter !== undefined && counter.keys >= all && counter.holding > 0 ? counter : null;
  const sides = [
    {
      part: 'copies:upstream',
      name: words.upstream,
      figure:
        validCounter === null
          ? keys && words.keys(formatCount(all))
          : say.maxTs.holding(validCounter.holding, validCounter.keys),
      tones: squares(validCounter?.keys ?? all, 'ink').fill(
        'hollow',
        Math.ceil((validCounter?.holding ?? all) / keysPerSquare),
      ),
    },
    {
      part: 'copies:downstream',
      name: say.story.stage.secondCluster,
      figure: keys === null ? say.lane.notCompared : words.compared(equal, stale, missing, extra),
      tones: [
        ...squares(equal, 'water'),
        ...squares(stale, 'pale'),
        ...squares(missing, 'hollow'),
        ...squares(extra, 'accent'),
      ],
    },
  ];
  const sideW = w * 0.44;
  const [top, bottom] = hasLabels ? [1.9 * em, Math.max(2 * em, h - 1.9 * em)] : [0, h];
  const maxCells = Math.max(24, ...sides.map(({ tones }) => tones.length));
  const columns = Math.ceil(Math.sqrt((maxCells * sideW) / (bottom - top)));
  const cellPitch = Math.min(sideW / columns, (bottom - top) / Math.ceil(maxCells / columns));
  return (
    <SvgFigure
      area={{ ...area, em }}
      name={sides.map(({ name, figure }) => (figure === null ? name : `${name}: ${figure}`)).join('; ')}
    >
      {sides.map(({ part, name, figure, tones }, side) => {
        const left = side === 0 ? 0 : w - columns * cellPitch;
        return (
          <g key={name}>
            <Text parts={part} x={left} y={0.8 * em} tone="ink" size={1.1} isBold>
              {name}
            </Text>
            <Box
              x={left}
              y={top}
              w={columns * cellPitch}
              h={Math.ceil(maxCells / columns) * cellPitch}
              tone="band"
            />
            {tones.map((tone, index) => (
              <Box
                key={index}
                x={left + ((index % columns) + 0.12) * cellPitch}
                y={top + (Math.floor(index / columns) + 0.12) * cellPitch}
                w={cellPitch * 0.76}
                h={cellPitch * 0.76}
                tone={tone}
                round={3}
              />
            ))}
            <Text
              parts={`${part}-figure`}
              x={side * w}
              y={top + Math.ceil(maxCells / columns) * cellPitch + 1.1 * em}
              align={side === 0 ? 'start' : 'end'}
              tone={side === 1 && equal < all + extra ? 'accent' : 'ink'}
              isBold
            >
              {figure}
            </Text>
          </g>
        );
      })}
      <Text parts="copies:capture" x={w / 2} y={(top + bottom) / 2 - 1.3 * em} align="middle" tone="water">
        {firstFittingLabel([words.capture, 'CDC'], em, w - 2 * columns * cellPitch)}
      </Text>
      <Arrow from={[w * 0.46, (top + bottom) / 2]} to={[w * 0.54, (top + bottom) / 2]} tone="water" />
    </SvgFigure>
  );
}
