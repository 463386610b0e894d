import { firstTrueKey } from '../base/first-true.ts';
import { formatCount, secondsWithTenths } from '../strings/format.ts';
import { rect } from '../base/geometry.ts';
import type { Rect } from '../base/geometry.ts';
import { refTo } from '../base/refs.ts';
import { say } from '../strings/index.ts';
import { mayWriteSpan } from '../subjects/spans.ts';
import type { SpansPicture as Picture } from '../subjects/spans.ts';
import { Arrow, Box, SvgFigure, processTitle, Text, boldTextWidth } from './drawing.tsx';
import type { DrawingArea } from '../base/drawing-area.ts';
import { tableName } from './ddl-target.tsx';
import { layoutSpans } from '../subjects/layout-spans.ts';
import { roleOrHealthText } from './status.ts';

const SQUARES_MAX = 5;

/** A lane for each capture and a column for each span. Several running captures that can write in one column are framed. */
export function SpansPicture({ picture, area }: { picture: Picture; area: DrawingArea }) {
  const { captures, columns } = picture;
  const { em } = area;
  const words = say.pictures.spans;
  const layout = layoutSpans(captures.length, columns.length, area);
  const { lane, target } = layout;
  return (
    <SvgFigure area={area} name={words.name}>
      {captures.map(({ process, health, isOwner, isDrained, rowsPerS }, row) => {
        const box = lane(row);
        const whyIdle = isDrained === true ? words.drained : words.idle;
        const idle = columns.some(({ holdings }) => holdings[row] !== null) ? '' : whyIdle;
        const roleLabel = isOwner ? say.story.stage.owner : idle;
        // A low lane has room for the capture's name only.
        const role =
          box.h < 1.7 * em
            ? ''
            : roleOrHealthText(
                health,
                rowsPerS === undefined || idle !== '' ? roleLabel : withLoad(roleLabel, rowsPerS, box.x, em),
              );
        return (
          <g key={process}>
            {rowsPerS !== undefined && <title>{say.range.rowRate(formatCount(rowsPerS))}</title>}
            <Box {...box} tone={health === 'up' ? 'band' : 'dead'} round={8} />
            <Text x={0} y={box.y + box.h / 2 - (role === '' ? 0 : 0.55 * em)} tone="ink" isBold>
              {processTitle(process)}
            </Text>
            <Text
              x={0}
              y={box.y + box.h / 2 + 0.55 * em}
              size={0.85}
              tone={health === 'up' ? 'quiet' : 'accent'}
            >
              {role}
            </Text>
          </g>
        );
      })}
      <Text parts="spans:target" x={0} y={target.y + target.h / 2} tone="ink" isBold>
        {words.target}
      </Text>
      {columns.map((span, column) => (
        <SpanColumn key={span.span} span={span} column={column} captures={captures} layout={layout} em={em} />
      ))}
    </SvgFigure>
  );
}

/** Returns a capture's role with its load in rows per second, or only the role if both do not fit. */
function withLoad(office: string, rowsPerS: number, room: number, em: number): string {
  const labelChoices = say.pictures.spans
    .load(formatCount(rowsPerS))
    .map((load) => (office === '' ? load : `${office} ${load}`));
  return labelChoices.find((each) => boldTextWidth(each, 0.85 * em) <= room) ?? office;
}

interface ColumnProps {
  readonly span: Picture['columns'][number];
  readonly column: number;
  readonly captures: Picture['captures'];
  readonly layout: ReturnType<typeof layoutSpans>;
  readonly em: number;
}

/** One span's column: the capture that holds the span, the rows in flight to the target, and the lag at the target. */
function SpanColumn({ span, column, captures, layout: { lane, cell, target }, em }: ColumnProps) {
  const { startWords, endWords, table, holdings, isLate = false } = span;
  const words = say.pictures.spans;
  const lanesBottom = lane(captures.length).y;
  const writerRows = holdings.flatMap((holding, row) => (mayWriteSpan(holding) ? [row] : []));
  const hasMultipleWriters = writerRows.filter((row) => captures[row]?.health === 'up').length > 1;
  const headerCell = cell(0, column);
  const range =
    table === undefined ? say.story.stage.range(startWords, endWords) : tableName(table, headerCell.w, em);
  const middle = headerCell.x + headerCell.w / 2;
  const [first = 0, last = first] = [writerRows[0], writerRows.at(-1)];
  return (
    <g data-parts={table === undefined ? undefined : refTo.table(table)}>
      {headerCell.w + (table === undefined ? 0 : 14) > boldTextWidth(range, em) && (
        <Text x={middle} y={0.7 * em} align="middle">
          {range}
        </Text>
      )}
      {hasMultipleWriters && (
        <Box
          {...rect(
            headerCell.x - 4,
            lane(first).y - 2,
            headerCell.w + 8,
            lane(last).y + lane(last).h - lane(first).y + 4,
          )}
          tone="pale"
          round={9}
        />
      )}
      {writerRows.map((row, index) => {
        const x = middle + (hasMultipleWriters ? (index - 0.5) * headerCell.w * 0.5 : 0);
        const { inFlight = 0, health } = captures[row] ?? {};
        // Rows in flight are counted per capture, not per span. A handful is normal, and is not drawn.
        const squareCount = Math.min(
          SQUARES_MAX,
          Math.ceil((inFlight - 8) / 8),
          (target.y - lanesBottom - 10) / (0.95 * em),
        );
        const tone = firstTrueKey({ accent: hasMultipleWriters, water: squareCount >= 1 }, 'quiet');
        return (
          (health === 'up' || squareCount >= 1) && (
            <g key={row}>
              <Arrow from={[x, cell(row, column).y + headerCell.h]} to={[x, target.y - 3]} tone={tone} />
              {Array.from({ length: Math.max(0, Math.floor(squareCount)) }, (_, i) => (
                <Box
                  key={i}
                  {...rect(x - 0.38 * em, lanesBottom + i * 0.95 * em, 0.76 * em, 0.76 * em)}
                  tone={tone}
                  round={2}
                />
              ))}
            </g>
          )
        );
      })}
      {holdings.map(
        (holding, row) =>
          holding !== null && (
            <Held
              key={row}
              holding={holding}
              isShared={hasMultipleWriters}
              em={em}
              box={cell(row, column)}
              isFrozen={captures[row]?.health === 'paused'}
            />
          ),
      )}
      {span.fenced?.map(
        (rows, row) =>
          rows > 0 &&
          holdings[row] === null && <Fenced key={row} rows={rows} box={cell(row, column)} em={em} />,
      )}
      <Box
        {...rect(headerCell.x, target.y, headerCell.w, target.h)}
        tone={isLate || hasMultipleWriters ? 'pale' : 'shallow'}
        round={6}
      />
      <Text
        parts={isLate ? 'spans:lags spans:late' : 'spans:lags'}
        x={middle}
        y={target.y + target.h / 2}
        align="middle"
        tone="ink"
        isBold={isLate}
        size={0.95}
      >
        {hasMultipleWriters ? words.twoWriters : lagWords(span, headerCell.w > 7 * em)}
      </Text>
    </g>
  );
}

function Fenced({ rows, box, em }: { rows: number; box: Rect; em: number }) {
  return (
    <g data-mark="fenced">
      <Box {...box} tone="pale" round={6} />
      <Text x={box.x + box.w / 2} y={box.y + box.h / 2} align="middle" tone="accent" isBold>
        {say.pictures.spans.fenced(rows).find((each) => boldTextWidth(each, em) < box.w) ?? '✕'}
      </Text>
    </g>
  );
}

function lagWords({ lagUs, isLate }: ColumnProps['span'], hasRoom: boolean): string {
  if (lagUs === null) return isLate ? say.pictures.spans.waits : '';
  return hasRoom ? say.story.stage.behind(lagUs) : secondsWithTenths(lagUs);
}

interface HeldProps {
  readonly holding: NonNullable<ColumnProps['span']['holdings'][number]>;
  readonly box: Rect;
  readonly isShared: boolean;
  readonly isFrozen: boolean;
  readonly em: number;
}

/** A span's box in a capture's lane, solid while that capture can write the span. */
function Held({ holding, box, isShared, isFrozen, em }: HeldProps) {
  const isSolid = mayWriteSpan(holding);
  const solidTone = firstTrueKey({ accent: isShared, quiet: holding === 'stops' || isFrozen }, 'ink');
  const outlineTone = holding === 'orphan' ? 'pale' : 'hollow';
  return (
    <g data-parts={`spans:held spans:${holding}`}>
      <Box {...box} tone={isSolid ? solidTone : outlineTone} round={6} />
      {box.w > 4.5 * em && box.h > 0.9 * em && (
        <Text
          x={box.x + box.w / 2}
          y={box.y + box.h / 2}
          align="middle"
          tone={isSolid ? 'on' : 'ink'}
          isBold
          size={box.w > 8 * em ? 1 : 0.85}
        >
          {say.pictures.spans.holdings[isFrozen && isSolid ? 'frozen' : holding]}
        </Text>
      )}
    </g>
  );
}
