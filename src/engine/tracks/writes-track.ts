import type { SimTime } from '../../model/time.ts';
import type { SlowWrite, WritesTrack } from '../../model/tracks.ts';
import type { WriteAndLagJournal } from '../journal/journal.ts';
import { columnWidthUs } from './thinning.ts';
import type { Grid } from './thinning.ts';

/** Returns the latencies of the writes in a range. Each write is placed at the time when it began. */
export function writesTrackOf(journal: WriteAndLagJournal, grid: Grid, until: SimTime): WritesTrack {
  const { from, to } = grid;
  const { meter, waitsUs } = journal;
  const widthUs = columnWidthUs(grid);
  const columnOf = (at: SimTime) => Math.floor(at / widthUs);

  const quick = new Map<number, { at: SimTime; leastUs: number; mostUs: number }>();
  meter.writes.quick.forEach(from, to + waitsUs, (endedAt, us) => {
    const at = endedAt - us;
    if (at < from || at > to) return;
    const column = quick.get(columnOf(at));
    if (column === undefined) quick.set(columnOf(at), { at, leastUs: us, mostUs: us });
    else if (us > column.mostUs) Object.assign(column, { at, mostUs: us });
    else column.leastUs = Math.min(column.leastUs, us);
  });

  const slow = new Map<number, SlowWrite>();
  const addSlow = (write: SlowWrite) => {
    const known = slow.get(columnOf(write.at));
    if (known === undefined || write.to - write.at > known.to - known.at) slow.set(columnOf(write.at), write);
  };
  for (const { request, from: at, to: end, isAnswered } of meter.writes.waitsBetween(from, to))
    addSlow({ request, at, to: end, ending: isAnswered ? 'answered' : 'failed' });
  for (const { request, at } of journal.writes.pending)
    if (at <= to && until >= from && until - at > waitsUs)
      addSlow({ request, at, to: until, ending: 'pending' });

  const failedAt = new Map<number, SimTime>();
  meter.writes.failed.forEach(from, to, (at) => failedAt.set(columnOf(at), at));
  // Slow writes that began before the range are thinned like the others, but can be far more than the range has columns.
  const slowWrites = [...slow.values()].sort((a, b) => a.at - b.at).slice(-2 * grid.columns);
  return { quick: [...quick.values()], slow: slowWrites, failedAt: [...failedAt.values()] };
}
