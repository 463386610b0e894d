import { CircleCheck } from 'lucide-react';
import { useMemo } from 'react';
import { formatTimeToMs } from '../../model/time.ts';
import { rect } from '../base/geometry.ts';
import {
  indexesThatFit,
  LogEntries,
  totalWidthInSlots,
  entryWidthInSlots,
  formatWrite,
} from '../causes/log-entries.tsx';
import { pinnedLogOf } from '../state/picture-on-screen.ts';
import { say } from '../strings/index.ts';
import { raftLogPictureAt } from '../subjects/log.ts';
import type { LogPicture, LogRow } from '../subjects/log.ts';
import type { ExpandedRaftLog as Opened } from '../subjects/expanded-raft-log.ts';
import type { PeerRow } from '../../model/frame.ts';
import { cellExtentOf } from './key-axis.ts';
import type { KeyAxisColumn } from './key-axis.ts';
import { rectStyle } from './stage-button.tsx';
import type { StageRowProps } from './stage-button.tsx';

/** A Region's Raft log, to the right of its cells. Above each entry is its index, and a mark if a client was told OK. */
export function RegionRaftLog({
  openLog,
  column,
  layout,
  frame,
  state,
}: StageRowProps & { openLog: Opened; column: KeyAxisColumn }) {
  const { region, records } = openLog;
  const log = useMemo(
    () => raftLogPictureAt(records, region, frame.at, null, frame.peers),
    [records, region, frame],
  );
  const cells = cellExtentOf(column);
  const [x, w] = [cells.x + cells.w + 2, column.w - cells.w - 4];
  const indexes = indexesThatFit(log, w, Math.min(110, Math.max(58, w / 4)));
  const slotW = w / Math.max(1, totalWidthInSlots(log, indexes));
  const words = say.causes.log;
  return (
    <>
      {indexes.map((index, i) => {
        const ackedWrite = log.acked.findLast((each) => each.index === index);
        const title = ackedWrite && words.toldAt(formatWrite(ackedWrite), formatTimeToMs(ackedWrite.at));
        return (
          <span
            key={index}
            className="log-index"
            title={title}
            style={rectStyle({
              ...layout.header,
              x: x + totalWidthInSlots(log, indexes.slice(0, i)) * slotW,
              w: entryWidthInSlots(log, index) * slotW,
            })}
          >
            <span className="num">{index}</span>
            {ackedWrite !== undefined && (
              <b data-mark="told">
                <CircleCheck size={13} strokeWidth={2.6} />
                {slotW >= 100 && <span aria-hidden="true">{words.told}</span>}
                <span className="sr-only">{title}</span>
              </b>
            )}
          </span>
        );
      })}
      {layout.bands
        .flatMap((band) => band.lines)
        .map(({ stores, y, h, cellY, cellH }) => {
          const peer = frame.peers.find(
            (each) => each.region === region && stores.some(({ id }) => id === each.store),
          );
          const style = {
            ...rectStyle(rect(x, cellY, w, cellH)),
            '--reach': `${Math.min(cellY - y, (h - cellH) / 2) + 2}px`,
          };
          return (
            peer !== undefined && (
              <div key={peer.store} className="pointer-events-none flex" data-mark="log" style={style}>
                {indexes.length === 0 && region === pinnedLogOf(state) ? (
                  <small className="self-center truncate pl-2 text-xs text-ink-2">
                    {words.idle(peer.last)}
                  </small>
                ) : (
                  <LogEntries log={log} row={rowOf(log, peer)} indexes={indexes} w={w} h={cellH} />
                )}
              </div>
            )
          );
        })}
    </>
  );
}

/**
 * Returns a replica's row of the log. A store that has long been silent is in none of the newest trace records, so the end of its log is
 * taken from the frame.
 */
function rowOf({ rows, indexes }: LogPicture, { store, role, last, commit }: PeerRow): LogRow {
  const row = rows.find((each) => each.store === store);
  if (row !== undefined && row.last > 0) return { ...row, commit: row.commit || commit };
  return { store, role, last, commit, slots: indexes.map((index) => ({ index, entry: null, lost: null })) };
}
