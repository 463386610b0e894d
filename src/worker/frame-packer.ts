import { isDeepEqual } from '../base/deep-equal.ts';
import type { Frame, PeerRow } from '../model/frame.ts';
import type { TimeAxisMark } from '../model/series.ts';
import { FIELDS_SENT_WHOLE, TABLE_NAMES, TABLE_ROW_KEYS } from './frame-packet.ts';
import type { FrameHeader, FramePacket, PeersPacket, RowsPacket } from './frame-packet.ts';
import { PEER_COLUMNS, samePeer, writePeer } from './peer-columns.ts';

/**
 * Delta-encodes frames in the worker, each against the previous one. A row is sent only if it has changed; one that only moved within its
 * table is sent as its former index.
 */
export class FramePacker {
  private id = 0;
  private before: Frame | null = null;
  private marksBefore: readonly TimeAxisMark[] = [];

  /** Encodes the next frame as a packet. Packets must be unpacked in the same order. */
  frame(frame: Frame): FramePacket {
    const { before } = this;
    const baseFrameId = this.id++;
    this.before = frame;
    return {
      id: this.id,
      base: baseFrameId,
      head: headOf(frame),
      tables: TABLE_NAMES.map((name) => {
        const rows: readonly unknown[] = frame[name];
        return rowsPacket(before?.[name], rows, TABLE_ROW_KEYS[name] as (row: unknown) => Key);
      }),
      peers: peersPacket(before?.peers, frame.peers),
      singles: FIELDS_SENT_WHOLE.map((name) =>
        isDeepEqual(before?.[name], frame[name]) ? 'same' : frame[name],
      ),
    };
  }

  /** Returns the timeline's marks to send, or null if they are the same list as last time. */
  marks(marks: readonly TimeAxisMark[]): readonly TimeAxisMark[] | null {
    if (marks === this.marksBefore) return null;
    this.marksBefore = marks;
    return marks;
  }
}

type Key = string | number;

function headOf({ at, validUntil, traceLength, fingerprint, run, flightsTotal }: Frame): FrameHeader {
  return { at, validUntil, traceLength, fingerprint, run, flightsTotal };
}

function rowsPacket<R>(
  before: readonly R[] | undefined,
  rows: readonly R[],
  keyOf: (row: R) => Key,
): RowsPacket<R> | null {
  if (before === rows) return null;
  const from = placesOf(before ?? [], rows, keyOf, isDeepEqual);
  if (from === null && before !== undefined) return null;
  return { from: from ?? new Int32Array(0), fresh: freshOf(from, rows) };
}

function peersPacket(before: readonly PeerRow[] | undefined, rows: readonly PeerRow[]): PeersPacket | null {
  const from = placesOf(before ?? [], rows, peerKey, samePeer);
  if (from === null && before !== undefined) return null;
  const changedRows = freshOf(from, rows);
  const packedRows = new Float64Array(changedRows.length * PEER_COLUMNS);
  const extras = new Map<number, Partial<PeerRow>>();
  changedRows.forEach((row, index) => {
    writePeer(row, packedRows, index * PEER_COLUMNS);
    const { own, isApplyLate, maxTs, maxTsFrom = 'log' } = row;
    if ((own ?? isApplyLate ?? maxTs) !== undefined)
      extras.set(index, {
        ...(own && { own }),
        ...(isApplyLate && { isApplyLate }),
        ...(maxTs !== undefined && { maxTs, maxTsFrom }),
      });
  });
  return { from: from ?? new Int32Array(0), fresh: packedRows, extras };
}

function peerKey({ store, region }: PeerRow): Key {
  return store * 0x1_0000_0000 + region;
}

function freshOf<R>(from: Int32Array | null, rows: readonly R[]): readonly R[] {
  return from === null ? [] : rows.filter((_, index) => from[index] === -1);
}

/** Returns each row's index in the previous table, or −1 for a new or changed row; null if the table is unchanged. */
function placesOf<R>(
  before: readonly R[],
  rows: readonly R[],
  keyOf: (row: R) => Key,
  same: (a: R, b: R) => boolean,
): Int32Array | null {
  const from = new Int32Array(rows.length);
  let isUnchanged = before.length === rows.length;
  let indexByKey: ReadonlyMap<Key, number> | null = null;
  rows.forEach((row, index) => {
    const key = keyOf(row);
    let previousIndex = index;
    const rowAtSameIndex = before[index];
    if (rowAtSameIndex === undefined || keyOf(rowAtSameIndex) !== key) {
      // The row has moved or is new, so look up its index in the previous frame by key.
      indexByKey ??= new Map(before.map((other, at) => [keyOf(other), at]));
      previousIndex = indexByKey.get(key) ?? -1;
    }
    const previousRow = before[previousIndex];
    from[index] = previousRow !== undefined && same(previousRow, row) ? previousIndex : -1;
    if (from[index] !== index) isUnchanged = false;
  });
  return isUnchanged ? null : from;
}
