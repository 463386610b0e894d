import { Fragment, useEffect, useRef, type RefObject } from 'react';
import type { StreamRow, ViewRow } from '../../model/streaming/rows.ts';
import { say } from '../strings/index.ts';
import { useSize } from '../widgets/canvas-layer.tsx';
import { epochCellsThatFit, withNumbers } from './fit-epochs.ts';
import './epochs.css';

/** Shows a view's epochs, under the numbers that queries and the log use: stacked with their states in a tall card, and otherwise as a horizontal strip. */
export function EpochCells({
  stream,
  view,
  isStacked,
}: {
  stream: StreamRow;
  view: ViewRow;
  isStacked: boolean;
}) {
  const read = stream.answer?.read?.find(([name]) => name === view.name)?.[1];
  const words = say.epochs.states;
  const strip = useRef<HTMLSpanElement>(null);
  const size = useSize(strip);
  const cells =
    isStacked || size.w === 0 ? withNumbers(view.epochs) : epochCellsThatFit(view.epochs, read, size);
  return (
    <span ref={strip} className="epochs" data-stacked={isStacked || undefined} aria-hidden="true">
      {cells.map(({ epoch, state, followsGap, showsNumber }) => (
        <Fragment key={epoch}>
          {followsGap && <span>…</span>}
          <span
            className="epoch"
            data-epoch={epoch}
            data-parts={`epochs:${view.name} ${state}:${view.name}${epoch === read ? ' epochs:read' : ''}`}
            data-state={state}
            data-read={epoch === read || undefined}
            title={`${epoch} ${words[state]}`}
          >
            {showsNumber && <b className="font-semibold">{epoch}</b>}
            {isStacked && <span className="overflow-hidden text-ellipsis">{words[state]}</span>}
          </span>
        </Fragment>
      ))}
    </span>
  );
}

export function EpochLegend() {
  return (
    <span className="epoch-legend">
      <b className="text-ink font-semibold">{say.epochs.name}</b>
      {(['committed', 'logged', 'ready', 'waits'] as const).map((state) => (
        <span key={state}>
          <i className="epoch" data-state={state} />
          {say.epochs.states[state]}
        </span>
      ))}
    </span>
  );
}

/**
 * A line between the two leftmost epoch cells that the last query read, slanted if they are at different heights. It measures the cells
 * once, so give it a `key` that changes when they move.
 */
export function QueriedEpochsLine({ area }: { area: RefObject<HTMLElement | null> }) {
  const line = useRef<SVGGElement>(null);
  useEffect(() => {
    const origin = area.current?.getBoundingClientRect();
    const [a, b] = [...(area.current?.querySelectorAll('[data-read]') ?? [])]
      .map((cell) => cell.getBoundingClientRect())
      .sort((one, other) => one.x - other.x);
    const isShown = origin !== undefined && a !== undefined && b !== undefined && a.right < b.x;
    line.current?.setAttribute('display', isShown ? 'inline' : 'none');
    if (!isShown) return;
    const [dx, dy] = [(b.x - a.right) / 2, (b.y - a.y) / 2];
    line.current?.setAttribute(
      'transform',
      `translate(${a.right + dx - origin.x} ${a.y + a.height / 2 + dy - origin.y})`,
    );
    line.current?.firstElementChild?.setAttribute('d', `M${3 - dx} ${-dy}L${dx - 3} ${dy}`);
  }, [area]);
  return (
    <g ref={line} className="epoch-query" display="none">
      <path />
      <rect x={-23} y={-9} width={46} height={18} rx={9} />
      <text>{say.epochs.query}</text>
    </g>
  );
}
