import { scaleLinear } from 'd3-scale';
import { firstTrueKey } from '../base/first-true.ts';
import { formatAge, secondsWithTenths } from '../strings/format.ts';
import { rect } from '../base/geometry.ts';
import type { Rect } from '../base/geometry.ts';
import { say } from '../strings/index.ts';
import type {
  ReplicaCellState,
  ClusterPicture,
  ResolvedTsPicture,
  MaterializedViewsPicture,
} from '../subjects/simplified-pictures.ts';
import { Box, SvgFigure, processTitle, Text } from './drawing.tsx';
import type { DrawingArea } from '../base/drawing-area.ts';
import type { ColourRole } from './drawing.tsx';

const CELLS: Readonly<Record<Exclude<ReplicaCellState, 'none'>, ColourRole>> = {
  leader: 'ink',
  follower: 'hollow',
  learner: 'plain',
  leaderless: 'pale',
  candidate: 'accent',
  busy: 'water',
};

/** A simplified drawing of the cluster, with a row for each store and a column for each Region. */
export function SimplifiedClusterPicture({ picture, area }: { picture: ClusterPicture; area: DrawingArea }) {
  const height = Math.min(area.h, picture.stores.length * 6 * area.em);
  return (
    <SvgFigure area={area} name={say.pictures.cluster}>
      <Stores picture={picture} box={columnsBox(area, (area.h - height) / 2, height)} />
    </SvgFigure>
  );
}

/** Returns the box for the Region columns, leaving room for labels on the left. */
function columnsBox({ w, em, hasLabels }: DrawingArea, y: number, h: number): Rect {
  const left = hasLabels ? 6.4 * em : 0;
  return rect(left, y, w - left, h);
}

function Stores({ picture: { stores }, box }: { picture: ClusterPicture; box: Rect }) {
  const rowH = box.h / stores.length;
  return stores.map(({ id, health, isTroubled, cells, locks = [] }, row) => {
    const band = rect(box.x, box.y + row * rowH, box.w, rowH * 0.88);
    const cellPitch = band.w / cells.length;
    const gap = Math.min(6, cellPitch * 0.1);
    return (
      <g key={id}>
        <Text x={0} y={band.y + band.h / 2} tone={isTroubled ? 'accent' : 'ink'}>
          {processTitle(`store-${id}`)}
        </Text>
        <Box {...band} tone={firstTrueKey({ dead: health !== 'up', pale: isTroubled }, 'band')} />
        {health !== 'down' &&
          cells.map(
            (cell, column) =>
              cell !== 'none' && (
                <Box
                  key={column}
                  {...rect(
                    box.x + column * cellPitch + gap,
                    band.y + band.h * 0.2,
                    cellPitch - 2 * gap,
                    band.h * 0.6,
                  )}
                  tone={CELLS[cell]}
                />
              ),
          )}
        {locks.map((lock, index) => {
          const columnLocks = locks.filter(({ column }) => column === lock.column);
          const lockWidth = (cellPitch - 2 * gap) / columnLocks.length;
          const [w, h] = [
            lock.isMany ? lockWidth * 0.85 : Math.min(lockWidth * 0.85, band.h * 0.8),
            band.h * 0.8,
          ];
          const x =
            box.x + lock.column * cellPitch + gap + (columnLocks.indexOf(lock) + 0.5) * lockWidth - w / 2;
          return (
            <rect
              key={index}
              className="drawing-lock"
              data-solid={lock.isSolid || undefined}
              x={x}
              y={band.y + band.h * 0.1}
              width={w}
              height={h}
              rx={h / 2}
            />
          );
        })}
      </g>
    );
  });
}

/**
 * A simplified resolved-ts view (tide) below the stores, with age increasing downwards. Each column is filled up to its Region's resolved
 * ts, and is dark below the checkpoint.
 */
export function SimplifiedResolvedTsPicture({
  picture,
  area,
}: {
  picture: ResolvedTsPicture;
  area: DrawingArea;
}) {
  const { columns, checkpointAgeMs } = picture;
  const { h, em } = area;
  const words = say.story.stage;
  const resolvedTsBox = columnsBox(area, h * 0.42, h * 0.58);
  const rangeMs =
    Math.max(1_200, checkpointAgeMs ?? 0, ...columns.flatMap(({ ageMs }) => ageMs ?? [])) * 1.25;
  const y = scaleLinear([0, rangeMs], [resolvedTsBox.y, resolvedTsBox.y + resolvedTsBox.h]);
  const columnWidth = resolvedTsBox.w / columns.length;
  return (
    <SvgFigure area={area} name={words.resolvedTs}>
      <Stores picture={picture} box={columnsBox(area, 0, h * 0.4)} />
      <Text x={0} y={resolvedTsBox.y + em} tone="water">
        {words.resolvedTs}
      </Text>
      {columns.map(({ region, ageMs, locks }, index) => {
        const x = resolvedTsBox.x + index * columnWidth;
        const resolvedY = ageMs === null ? h : y(ageMs);
        const isStuck = (ageMs ?? 0) > 1_000;
        return (
          <g key={region}>
            <Box {...rect(x + 1, resolvedTsBox.y, columnWidth - 2, resolvedTsBox.h)} tone="band" round={3} />
            <rect
              className="drawing-tide"
              x={x + 1}
              y={resolvedY}
              width={columnWidth - 2}
              height={h - resolvedY}
            />
            {ageMs !== null && (
              <path
                d={`M${x + 2} ${resolvedY - 1.5}h${columnWidth - 4}`}
                data-tone={isStuck ? 'accent' : 'water'}
                style={{ strokeWidth: 3 }}
              />
            )}
            {isStuck && locks > 0 && (
              <Box
                {...rect(x + columnWidth / 2 - 0.6 * em, resolvedY - 1.7 * em, 1.2 * em, 1.2 * em)}
                tone="accent"
                round={3}
              />
            )}
            {columnWidth > 5 * em && ageMs !== null && (
              <Text
                x={x + columnWidth / 2}
                y={resolvedTsBox.y + em}
                align="middle"
                tone={isStuck ? 'accent' : 'quiet'}
                isBold={isStuck}
                isKept={isStuck}
                size={area.hasLabels ? 1 : 1.5}
              >
                {formatAge(ageMs)}
              </Text>
            )}
          </g>
        );
      })}
      {checkpointAgeMs !== null && (
        <>
          <Box
            {...rect(resolvedTsBox.x, y(checkpointAgeMs), resolvedTsBox.w, h - y(checkpointAgeMs))}
            tone="water"
            round={3}
          />
          <Text
            x={0}
            y={Math.min(h - 0.6 * em, Math.max(resolvedTsBox.y + 2.2 * em, y(checkpointAgeMs)))}
            tone="water"
            isBold
          >
            {words.checkpoint}
          </Text>
        </>
      )}
    </SvgFigure>
  );
}

/** A bar for the age of each materialized view, and a group of bars for each streaming cluster. */
export function SimplifiedViewAgeBars({
  picture: { clusters },
  area,
}: {
  picture: MaterializedViewsPicture;
  area: DrawingArea;
}) {
  const { w, h, em, hasLabels } = area;
  const maxDurationUs = Math.max(
    4_000_000,
    ...clusters.flatMap(({ views }) => views.map(({ ageUs }) => ageUs ?? 0)),
  );
  const columnW = (w + em) / clusters.length;
  const nameW = hasLabels && clusters.length === 1 ? 7 * em : 0;
  return (
    <SvgFigure area={area} name={say.pictures.views}>
      {clusters.flatMap(({ id, views }, column) =>
        views.map(({ name, ageUs, isLate }, row) => {
          const rowH = h / views.length;
          const bar = rect(column * columnW + nameW, row * rowH, columnW - em - nameW, rowH * 0.78);
          return (
            <g key={`${id}/${name}`}>
              <Box {...bar} tone={ageUs === null ? 'dead' : 'band'} round={4} />
              {ageUs !== null && (
                <Box
                  {...bar}
                  w={Math.max(4, (bar.w * ageUs) / maxDurationUs)}
                  tone={isLate ? 'accent' : 'water'}
                  round={4}
                />
              )}
              {nameW > 0 && (
                <Text x={0} y={bar.y + bar.h / 2} tone="ink">
                  {name} {ageUs !== null && secondsWithTenths(ageUs)}
                </Text>
              )}
            </g>
          );
        }),
      )}
    </SvgFigure>
  );
}
