import { useRef } from 'react';
import type { EntityRef } from '../../model/inspection.ts';
import type { InputQueueRow, StreamRow, ViewRow } from '../../model/streaming/rows.ts';
import { refTo } from '../base/refs.ts';
import { QueriedEpochsLine } from './epoch-cells.tsx';
import { layoutStreams } from './layout-streams.ts';
import type { ViewGridCell } from './layout-streams.ts';
import { say } from '../strings/index.ts';
import { useSize } from '../widgets/canvas-layer.tsx';
import { ViewCard } from './view-card.tsx';

/** The horizontal gap between view cards, in pixels. The changefeed's pipe enters through an extra gap on the left. */
const GAP_X = 72;
/** The horizontal gap between view cards in a narrow picture, where the pipes are short and have no labels. */
const SHORT_GAP_X = 36;
const GAP_Y = 18;
/** `PIPED_GAP_Y` is the gap between rows of view cards if a pipe must run between them. Only rows of at least `PIPED_ROW_MIN` pixels get it. */
const PIPED_GAP_Y = 48;
const PIPED_ROW_MIN = 170;
const FLAGS_MAX = { long: 5, short: 2 };
/** The height that a pipe needs, with barrier flags above it and a label below. */
const LABELLED_PIPE_PX = 31;
/** The least width of a view's card in the grid. A narrower card has no room to say why the view is late. */
const CARD_MIN = 140;
/** From this height on, a view's card stacks its epochs vertically. */
const TALL_EM = 16;

/**
 * Draws a streaming cluster's materialized views in the direction of the data, with an outline around each graph of several views. Without
 * room for pipes, the views are a list.
 */
export function ClusterPicture({
  stream,
  selected,
  lit,
}: {
  stream: StreamRow;
  selected: ViewRow | undefined;
  lit: readonly EntityRef[];
}) {
  const area = useRef<HTMLDivElement>(null);
  const { w, h } = useSize(area);
  const ruler = useRef<HTMLDivElement>(null);
  const emSize = useSize(ruler);
  const boxes = layoutStreams(stream.views);
  const places = boxes.flatMap((box) => box.places);
  const columns = Math.max(2, ...places.map(({ column }) => column + 1));
  const rows = Math.max(1, ...places.map(({ row }) => row + 1));
  const sourceOf = (pipe: InputQueueRow) => places.find(({ view }) => view.name === pipe.from);
  const skippedTo = places.flatMap(({ view, column }) =>
    view.inputs.some((pipe) => (sourceOf(pipe)?.column ?? column) < column - 1) ? column : [],
  );
  const gapY = skippedTo.length > 0 && h / rows >= PIPED_ROW_MIN ? PIPED_GAP_Y : GAP_Y;
  const cellPitch = { x: w / columns, y: (h + gapY) / rows };
  const gap = cellPitch.x >= CARD_MIN + GAP_X || columns < 3 ? GAP_X : SHORT_GAP_X;
  const isWide = cellPitch.x >= CARD_MIN + gap;
  const isTall = isWide && cellPitch.y - gapY >= TALL_EM * emSize.h;
  const grid = {
    gridTemplateColumns: `repeat(${columns}, minmax(0, 1fr))`,
    gap: `${gapY}px ${gap}px`,
    paddingLeft: gap,
  };
  return (
    <div ref={area} className="streams-picture" data-wide={isWide || undefined}>
      <div ref={ruler} className="absolute size-[1em]" />
      <div className="streams-grid" style={isWide ? grid : undefined}>
        {boxes.map((box) => (
          <div
            key={box.id}
            className="streams-graph"
            data-many={box.places.length > 1 || undefined}
            style={
              isWide
                ? { gridArea: `${box.row + 1} / ${box.column + 1} / span ${box.rows} / span ${box.columns}` }
                : undefined
            }
          >
            {box.places.length > 1 && stream.params.scope !== 'global' && (
              <span className="streams-together">{say.streams.together}</span>
            )}
            {box.places.map(({ view, row, column }) => (
              <ViewCard
                key={view.name}
                stream={stream}
                view={view}
                area={isWide ? `${row - box.row + 1} / ${column - box.column + 1}` : undefined}
                selected={view === selected}
                isTall={isTall}
                isLit={lit.includes(refTo.view(stream.id, view.name))}
              />
            ))}
          </div>
        ))}
      </div>
      {isWide && (
        <svg aria-hidden="true" className="streams-pipes">
          {places.flatMap((to) =>
            to.view.inputs
              .map((pipe) => ({ pipe, from: sourceOf(pipe) }))
              .sort((a, b) => arrivesIn(a.from, to) - arrivesIn(b.from, to))
              .map(({ pipe, from }, i) => (
                <Pipe
                  key={`${to.view.name}/${i}`}
                  pipe={pipe}
                  from={from}
                  to={to}
                  share={(i + 0.5) / to.view.inputs.length}
                  step={cellPitch}
                  gap={gap}
                  gapY={gapY}
                  isCrowded={skippedTo.includes(to.column)}
                />
              )),
          )}
          {isTall && (stream.answer?.read?.length ?? 0) > 1 && (
            <QueriedEpochsLine
              key={JSON.stringify([cellPitch, stream.answer?.read, stream.views.map(({ epochs }) => epochs)])}
              area={area}
            />
          )}
        </svg>
      )}
    </div>
  );
}

/**
 * Returns the row from which a pipe reaches its view, for sorting a join's two pipes so that they do not cross. A pipe that skips a column
 * runs between two rows.
 */
function arrivesIn(from: ViewGridCell | undefined, to: ViewGridCell): number {
  return from?.column === to.column - 1 ? from.row : Math.max(1, to.row) - 0.5;
}

/** Draws a pipe into a view, routed through the gaps between cards. Barriers that wait in the pipe are drawn as flags, up to `FLAGS_MAX`. */
function Pipe({
  pipe,
  from,
  to,
  share,
  step,
  gap,
  gapY,
  isCrowded,
}: {
  pipe: InputQueueRow;
  from: ViewGridCell | undefined;
  to: ViewGridCell;
  share: number;
  step: { x: number; y: number };
  gap: number;
  gapY: number;
  /** True if a pipe that skips a column also turns in the gap before `to`. */
  isCrowded: boolean;
}) {
  const hasFullGap = gap === GAP_X;
  const height = step.y - gapY;
  const x = to.column * step.x + gap;
  const y = to.row * step.y + height * share;
  // If a join view's card is short, its upper input pipe gets no label, since the barrier flags on the lower pipe would cover it.
  const hasLabel = hasFullGap && (share >= 0.5 || height / to.view.inputs.length >= LABELLED_PIPE_PX);
  let pathStart = `M${x - gap} ${y}`;
  if (from !== undefined) {
    const skips = to.column > from.column + 1;
    const bendOffset = (isCrowded && hasFullGap && !skips ? 36 : 15) + (from.row % 2) * 4;
    const gutterY = Math.max(1, to.row) * step.y - gapY / 2;
    const detourPath = skips ? `V${gutterY}H${x - gap + (hasFullGap ? 20 : 9)}` : '';
    pathStart = `M${(from.column + 1) * step.x} ${from.row * step.y + height / 2}h${bendOffset}${detourPath}V${y}`;
  }
  return (
    <g data-kind={pipe.kind}>
      <path className="streams-pipe" d={`${pathStart}H${x}`} />
      <path d={`M${x} ${y}l-7 -4v8z`} />
      <g data-parts={`waits:${to.view.name}`}>
        {Array.from({ length: Math.min(FLAGS_MAX[hasFullGap ? 'long' : 'short'], pipe.barriers) }, (_, i) => (
          <path key={i} className="streams-flag" d={`M${x - 18 - i * 9} ${y}v-14l6 3.5l-6 3.5`} />
        ))}
      </g>
      {hasLabel && (
        <text x={x - 9} y={y + 15} textAnchor="end">
          {pipe.rows > 0 && say.streams.rows(pipe.rows)}
          {pipe.rows === 0 && pipe.kind !== 'channel' && say.streams.pipes[pipe.kind]}
        </text>
      )}
    </g>
  );
}
