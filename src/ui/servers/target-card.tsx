import type { ReactElement } from 'react';
import type { Frame, SinkPartitionProgress, TargetRow } from '../../model/frame.ts';
import { physicalMs, TS_ZERO } from '../../model/ts.ts';
import { formatAge, formatCount } from '../strings/format.ts';
import { refTo } from '../base/refs.ts';
import { describeEntity } from '../state/describe.ts';
import { say } from '../strings/index.ts';
import { Card } from './card.tsx';

/**
 * A card for a changefeed's target (queue, object storage or database): how its data compares with upstream, and up to when readers may
 * rely on the data.
 */
export function TargetCard({ frame, row, nowMs }: { frame: Frame; row: TargetRow; nowMs: number }) {
  const ref = refTo.process(row.process);
  const state = frame.changefeeds.find(({ id }) => id === row.changefeed)?.state ?? 'normal';
  const lines = linesOf(row, nowMs);
  return (
    <Card
      width="wide"
      refName={ref}
      title={row.changefeed}
      name={`${row.changefeed}: ${describeEntity(frame, ref)?.name ?? row.process}`}
      health={row.health}
      tag={
        <span>
          {state !== 'normal' && <span className="text-warn">{state} · </span>}
          {row.process}
        </span>
      }
    >
      <div className="w-full">{lines.length === 0 ? say.lane.nothingYet : lines}</div>
    </Card>
  );
}

/** Returns the lines of a target's card, the most important first. */
function linesOf(row: TargetRow, nowMs: number): readonly ReactElement[] {
  const { balances, difference, parts, reader } = row;
  const newestTs = parts.reduce((ts, { upToTs }) => (upToTs > ts ? upToTs : ts), TS_ZERO);
  const lines: ReactElement[] = [];
  if (balances !== null) lines.push(<Sum key="sum" {...balances} />);
  if (reader !== null && reader.backwards > 0)
    lines.push(
      <div key="backwards" className="text-warn">
        {say.lane.readerBackwards(formatCount(reader.rows), formatCount(reader.backwards))}
      </div>,
    );
  if (difference !== null) lines.push(<Difference key="difference" {...difference} />);
  if (newestTs > TS_ZERO)
    lines.push(
      <div key="up-to" className="text-ink-2">
        {say.lane.readable(formatAge(Math.max(0, nowMs - physicalMs(newestTs))), row.kind === 'broker')}
      </div>,
    );
  for (const part of parts)
    lines.push(
      <div key={`part ${part.name}`} className="flex justify-between gap-2">
        <span className="text-ink-3">{part.name}</span>
        <span className="num whitespace-nowrap text-ink-2">{amount(row, part)}</span>
      </div>,
    );
  if (reader !== null && reader.rows > 0 && reader.backwards === 0)
    lines.push(
      <div key="reader" className="text-ink-3">
        {say.lane.readerRows(formatCount(reader.rows))}
      </div>,
    );
  return lines;
}

/** Counts the keys in which the target differs from upstream. Differences are normal while changes are in flight. */
function Difference({ keys, equal, missing, stale, extra }: NonNullable<TargetRow['difference']>) {
  const mismatchCounts = (
    [
      [missing, say.lane.missing],
      [stale, say.lane.stale],
      [extra, say.lane.extra],
    ] as const
  ).filter(([figure]) => figure > 0);
  return (
    <div className="text-ink-2">
      {mismatchCounts.length === 0
        ? say.lane.equal(formatCount(equal), formatCount(keys))
        : mismatchCounts.map(([figure, word]) => `${formatCount(figure)} ${word}`).join(' · ')}
    </div>
  );
}

/** Shows the sum of the bank balances in the target. A wrong sum means that the target shows a state that never existed upstream. */
function Sum({ sum, expected }: NonNullable<TargetRow['balances']>) {
  return (
    <div className={`${sum === expected ? 'text-ink-3' : 'text-warn'}`}>
      {sum === expected
        ? say.lane.sum(formatCount(sum))
        : say.lane.sumOff(formatCount(sum), formatCount(Math.abs(sum - expected)))}
    </div>
  );
}

function amount({ kind }: TargetRow, part: SinkPartitionProgress): string {
  return UNITS[kind]()(formatCount(part.count));
}

const UNITS = {
  broker: () => say.lane.messages,
  'object-store': () => say.lane.files,
  'sql-server': () => say.lane.rows,
} as const;
