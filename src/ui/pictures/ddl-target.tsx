import type { SqlTableRow } from '../../model/frame.ts';
import { firstTrueKey } from '../base/first-true.ts';
import { formatCount } from '../strings/format.ts';
import { rect } from '../base/geometry.ts';
import type { Rect } from '../base/geometry.ts';
import { say } from '../strings/index.ts';
import { hasWrongColumnState } from '../subjects/ddl-partitions.ts';
import type { MessageColumnState, PartitionsAroundDdl } from '../subjects/ddl-partitions.ts';
import { Box, Text, boldTextWidth } from './drawing.tsx';
import type { DrawingArea } from '../base/drawing-area.ts';
import type { ColourRole } from './drawing.tsx';

/** The parts drawn above and below the lanes of `ddl-barrier-diagram.tsx`: a table's card, and the partitions of a topic. */

/** Returns a table's name, without the database if space is short: all tables are in one database. */
export function tableName(name: string, room: number, em: number): string {
  return boldTextWidth(name, em) < room ? name : name.replace(/^bank\./, '');
}

const partsOf = ({ columns, indexes }: SqlTableRow) => [...columns, ...indexes.map(say.pictures.gate.index)];

/**
 * A card with a table's name, row count, columns and indexes. What only this side (upstream or downstream) has is magenta. With
 * `showsGaps`, what only the other side has is outlined. `isShort` means that the table has lost rows.
 */
export function TableCard({
  table,
  other,
  box,
  area: { em, hasLabels },
  showsGaps = false,
  isShort = false,
}: {
  table: SqlTableRow;
  other: SqlTableRow | null;
  box: Rect;
  area: DrawingArea;
  showsGaps?: boolean;
  isShort?: boolean;
}) {
  const words = say.pictures.gate;
  const [ownParts, others] = [partsOf(table), other === null ? null : partsOf(other)];
  const missingParts = showsGaps ? (others ?? []).filter((part) => !ownParts.includes(part)) : [];
  const chips = [...ownParts, ...missingParts].map((part) => {
    const tone: ColourRole = firstTrueKey(
      { pale: missingParts.includes(part), accent: others?.includes(part) === false },
      'shallow',
    );
    return { tone, words: tone === 'pale' ? words.lacks(part) : part };
  });
  const pad = 0.4 * em;
  const availableW = box.w - 2 * pad;
  const widthFor = (chip: (typeof chips)[number]) => boldTextWidth(chip.words, 0.85 * em) + 0.8 * em;
  const total = (list: typeof chips) => list.reduce((sum, chip) => sum + widthFor(chip) + 3, -3);
  // If the chips that name a table's columns do not fit, blank their names. Start with the columns that exist in both clusters, from the
  // left.
  for (const chip of chips.toSorted((a, b) => Number(a.tone !== 'shallow') - Number(b.tone !== 'shallow')))
    if (total(chips) > availableW) chip.words = '';
  const shrinkFactor = Math.min(1, availableW / total(chips));
  const rowCountText =
    isShort && other !== null
      ? words.rowsOf(formatCount(table.rows), formatCount(other.rows))
      : say.pictures.sink.rows(formatCount(table.rows));
  const rows =
    boldTextWidth(`${tableName(table.name, 0, em)}  ${rowCountText}`, em) < availableW
      ? rowCountText
      : formatCount(table.rows);
  const chipY = box.y + box.h - 1.55 * em;
  return (
    <>
      <Box {...box} tone={isShort ? 'pale' : 'hollow'} round={6} />
      <Text
        x={box.x + pad}
        y={box.y + 0.85 * em}
        tone={other !== null && other.name !== table.name ? 'accent' : 'ink'}
        isBold
      >
        {tableName(table.name, availableW - boldTextWidth(rows, em), em)}
      </Text>
      <Text
        x={box.x + box.w - pad}
        y={box.y + 0.85 * em}
        align="end"
        tone={isShort ? 'accent' : 'ink'}
        isBold={isShort}
        size={0.9}
      >
        {rows}
      </Text>
      {chips.map((chip, i) => {
        const x = box.x + pad + (total(chips.slice(0, i)) + 3) * shrinkFactor;
        const w = widthFor(chip) * shrinkFactor;
        return (
          <g key={i}>
            <Box
              {...rect(x, hasLabels ? chipY : box.y + 0.25 * box.h, w, hasLabels ? 1.25 * em : box.h / 2)}
              tone={chip.tone}
              round={4}
            />
            <Text
              x={x + w / 2}
              y={chipY + 0.62 * em}
              align="middle"
              size={0.85}
              tone={firstTrueKey({ on: chip.tone === 'accent', accent: chip.tone === 'pale' }, 'ink')}
            >
              {chip.words}
            </Text>
          </g>
        );
      })}
    </>
  );
}

const TONES: Readonly<Record<MessageColumnState, ColourRole>> = {
  without: 'shallow',
  with: 'ink',
  early: 'accent',
  null: 'accent',
};

/** A tile for each message of one table, oldest left. The partitions are aligned where ADD COLUMN arrived. */
export function PartitionMessages({
  partitions: { column, tapes },
  box,
  area: { em, hasLabels },
}: {
  partitions: PartitionsAroundDdl;
  box: Rect;
  area: DrawingArea;
}) {
  const words = say.pictures.gate;
  const rowH = box.h / Math.max(1, tapes.length);
  const left = box.x + (hasLabels ? 1.8 * em : 0);
  const cutW = (box.w > 26 * em ? 7.4 : 4.2) * em;
  const sideWidth = (box.x + box.w - left - cutW) / 2;
  const tilesPerSide = Math.max(1, Math.min(8, Math.floor(sideWidth / (2.5 * em))));
  const tilePitch = sideWidth / tilesPerSide;
  const hasArrived = tapes.some(({ hasDdl }) => hasDdl);
  return tapes.map(({ before, hasDdl, after }, partition) => {
    const y = box.y + partition * rowH;
    const h = rowH - Math.min(3, rowH * 0.2);
    // Shift the visible messages so that a wrong one is shown even if it is far from the schema change.
    const from = Math.max(0, Math.min(after.findIndex(hasWrongColumnState), after.length - tilesPerSide));
    const tiles = [
      ...before
        .slice(-tilesPerSide)
        .map((message, i, { length }) => ({ message, x: left + sideWidth - (length - i) * tilePitch })),
      ...after
        .slice(from, from + tilesPerSide)
        .map((message, i) => ({ message, x: left + sideWidth + cutW + 2 + i * tilePitch })),
    ];
    return (
      <g key={partition}>
        <Text x={box.x} y={y + h / 2} tone="ink" size={0.85} isBold>
          {say.pictures.sink.partition(partition, false)}
        </Text>
        <Box {...rect(left, y, box.x + box.w - left, h)} tone="band" round={4} />
        {tiles.map(({ message, x }) => (
          <g key={x}>
            <Box {...rect(x, y, tilePitch - 2, h)} tone={TONES[message]} round={3} />
            <Text x={x + tilePitch / 2 - 1} y={y + h / 2} align="middle" size={0.75} tone="on">
              {message !== 'without' && (message === 'null' ? 'NULL' : column?.slice(0, 4))}
            </Text>
          </g>
        ))}
        {hasArrived && (
          <>
            {hasDdl && <Box {...rect(left + sideWidth, y, cutW, h)} tone="accent" round={3} />}
            <Text
              x={left + sideWidth + cutW / 2}
              y={y + h / 2}
              align="middle"
              size={0.8}
              tone={hasDdl ? 'on' : 'accent'}
              isBold
            >
              {hasDdl && (cutW > 5 * em ? 'ADD COLUMN' : 'DDL')}
              {!hasDdl && words.noDdl}
            </Text>
          </>
        )}
      </g>
    );
  });
}
