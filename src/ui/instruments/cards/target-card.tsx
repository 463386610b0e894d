import type { ReactElement } from 'react';
import type { Frame, TargetPart, TargetRow } from '../../../model/frame.ts';
import { physicalMs, TS_ZERO } from '../../../model/ts.ts';
import { age, count } from '../../strings/format.ts';
import { refTo } from '../../base/refs.ts';
import { describe } from '../../state/describe.ts';
import type { Rect } from '../../base/geometry.ts';
import { say } from '../../strings/index.ts';
import { Card, Health } from './card.tsx';

/** A line of the card takes this much, px; its head and its edges about two of them. */
const LINE = 16;

/**
 * What a changefeed has written to a queue, to object storage or to a database: how it compares, and how far readers may rely on it.
 * A low card has room for the first of that.
 */
export function TargetCard({
  frame,
  row,
  box,
  nowMs,
}: {
  frame: Frame;
  row: TargetRow;
  box: Rect;
  nowMs: number;
}) {
  const ref = refTo.process(row.process);
  const state = frame.changefeeds.find(({ id }) => id === row.changefeed)?.state ?? 'normal';
  const lines = linesOf(row, nowMs);
  return (
    <Card
      box={box}
      refName={ref}
      name={`${row.changefeed}: ${describe(frame, ref)?.name ?? row.process}`}
      down={row.health === 'down'}
      paused={row.health === 'paused'}
    >
      <div className="flex w-full shrink-0 items-baseline justify-between gap-2">
        <span className="truncate text-xs font-semibold">{row.changefeed}</span>
        <span className="flex items-baseline gap-[6px] text-2xs whitespace-nowrap text-ink-3">
          {state !== 'normal' && <span className="text-warn">{state}</span>}
          {row.health === 'up' ? row.process : <Health health={row.health} />}
        </span>
      </div>
      {lines.length === 0 && <div className="mt-1 text-2xs text-ink-3">{say.lane.nothingYet}</div>}
      <div className="mt-[2px] w-full text-2xs leading-[16px]">
        {lines.slice(0, Math.max(1, Math.floor((box.h - 2 * LINE) / LINE)))}
      </div>
    </Card>
  );
}

/** The most important first. */
function linesOf(row: TargetRow, nowMs: number): readonly ReactElement[] {
  const { balances, difference, parts, reader } = row;
  const newest = parts.reduce((ts, { upToTs }) => (upToTs > ts ? upToTs : ts), TS_ZERO);
  const lines: ReactElement[] = [];
  if (balances !== null) lines.push(<Sum key="sum" {...balances} />);
  if (reader !== null && reader.backwards > 0)
    lines.push(
      <div key="backwards" className="text-warn">
        {say.lane.readerBackwards(count(reader.rows), count(reader.backwards))}
      </div>,
    );
  if (difference !== null) lines.push(<Difference key="difference" {...difference} />);
  if (newest > TS_ZERO)
    lines.push(
      <div key="up-to" className="truncate text-ink-2">
        {say.lane.readable(age(Math.max(0, nowMs - physicalMs(newest))), row.kind === 'broker')}
      </div>,
    );
  for (const part of parts)
    lines.push(
      <div key={`part ${part.name}`} className="flex justify-between gap-2">
        <span className="truncate text-ink-3">{part.name}</span>
        <span className="num whitespace-nowrap text-ink-2">{amount(row, part)}</span>
      </div>,
    );
  if (reader !== null && reader.rows > 0 && reader.backwards === 0)
    lines.push(
      <div key="reader" className="truncate text-ink-3">
        {say.lane.readerRows(count(reader.rows))}
      </div>,
    );
  return lines;
}

/** While changes are on their way, some keys differ: that is no fault. */
function Difference({ keys, equal, missing, stale, extra }: NonNullable<TargetRow['difference']>) {
  const differing = (
    [
      [missing, say.lane.missing],
      [stale, say.lane.stale],
      [extra, say.lane.extra],
    ] as const
  ).filter(([figure]) => figure > 0);
  return (
    <div className="truncate text-ink-2">
      {differing.length === 0
        ? say.lane.equal(count(equal), count(keys))
        : differing.map(([figure, word]) => `${count(figure)} ${word}`).join(' · ')}
    </div>
  );
}

/** Without the right sum the database shows a moment that never was. */
function Sum({ sum, expected }: NonNullable<TargetRow['balances']>) {
  return (
    <div className={`truncate ${sum === expected ? 'text-ink-3' : 'text-warn'}`}>
      {sum === expected
        ? say.lane.sum(count(sum))
        : say.lane.sumOff(count(sum), count(Math.abs(sum - expected)))}
    </div>
  );
}

function amount({ kind }: TargetRow, part: TargetPart): string {
  return UNITS[kind]()(count(part.count));
}

const UNITS = {
  broker: () => say.lane.messages,
  'object-store': () => say.lane.files,
  'sql-server': () => say.lane.rows,
} as const;
