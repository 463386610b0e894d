import type { ProcessRow, StoreRow } from '../../model/frame.ts';
import { formatDuration } from '../../model/time.ts';
import { TS_ZERO, formatShortTs } from '../../model/ts.ts';
import { refTo } from '../base/refs.ts';
import { formatClockOffset, sentenceCase } from '../strings/format.ts';
import { say } from '../strings/index.ts';
import { Card } from './card.tsx';

/** A store's card shows its clock offset only from this size on, since every clock is slightly off. */
const CLOCK_SAID_US = 5_000;

/** A card with a store's queue lengths, fsync latency and clock. */
export function StoreCard({ row, server }: { row: StoreRow; server: ProcessRow }) {
  const name = say.map.storeName(row.id);
  const facts = [
    row.fsyncUs === null ? '' : say.map.fsync(formatDuration(row.fsyncUs)),
    Math.abs(server.clockOffsetUs) < CLOCK_SAID_US
      ? ''
      : say.map.clock(formatClockOffset(server.clockOffsetUs)),
  ];
  return (
    <Card
      width="narrow"
      refName={refTo.store(row.id)}
      title={sentenceCase(name)}
      health={row.health}
      tag={
        row.service === 'Up' ? (
          say.map.led(row.leaders, row.peers)
        ) : (
          <b className="font-semibold text-accent">{row.service}</b>
        )
      }
    >
      <span>{say.cards.queues(row.raftLogQueue, row.applyQueue, row.cdcQueue)}</span>
      <span>{facts.filter((fact) => fact !== '').join(' · ')}</span>
      <span>
        {row.clockTs === TS_ZERO ? (
          say.map.noTs
        ) : (
          <>
            ts <span className="num">{formatShortTs(row.clockTs)}</span>
          </>
        )}
      </span>
    </Card>
  );
}
