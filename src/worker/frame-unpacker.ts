import { assert, must } from '../base/assert.ts';
import type { Frame, PeerRow } from '../model/frame.ts';
import type { TimeAxisMark } from '../model/series.ts';
import { FIELDS_SENT_WHOLE, TABLE_NAMES } from './frame-packet.ts';
import type { FramePacket, PeersPacket, RowsPacket } from './frame-packet.ts';
import { PEER_COLUMNS, readPeer } from './peer-columns.ts';

/** Rebuilds frames on the page, each from the previous frame and the worker's packet. */
export class FrameUnpacker {
  private id = 0;
  private previousFrame: Frame | null = null;
  private previousMarks: readonly TimeAxisMark[] = [];

  /** Decodes the next frame. Throws `AssertionError` if `packet` is not based on the page's previous frame: no packet may be lost. */
  frame(packet: FramePacket): Frame {
    const { previousFrame } = this;
    assert(packet.base === this.id, `frame ${packet.id} follows ${packet.base}, the page has ${this.id}`);
    this.id = packet.id;
    const tables = TABLE_NAMES.map((name, at) => {
      const rows: readonly unknown[] | undefined = previousFrame?.[name];
      return [name, rowsOf(rows, packet.tables[at] ?? null)] as const;
    });
    const wholeFields = FIELDS_SENT_WHOLE.map((name, at) => {
      const single = packet.singles[at];
      return [name, single === 'same' ? (previousFrame?.[name] ?? null) : single] as const;
    });
    // The cast is safe: the packet was encoded with the same lists of field names, so every field of a frame is present.
    this.previousFrame = {
      ...packet.head,
      peers: peersOf(previousFrame?.peers, packet.peers),
      ...Object.fromEntries([...tables, ...wholeFields]),
    } as Frame;
    return this.previousFrame;
  }

  marks(marks: readonly TimeAxisMark[] | null): readonly TimeAxisMark[] {
    if (marks !== null) this.previousMarks = marks;
    return this.previousMarks;
  }
}

function rowsOf<R>(before: readonly R[] | undefined, packet: RowsPacket<R> | null): readonly R[] {
  if (packet === null) return must(before, 'former rows');
  return merge(before ?? [], packet.from, (index) => must(packet.fresh[index], 'row of a packet'));
}

function peersOf(before: readonly PeerRow[] | undefined, packet: PeersPacket | null): readonly PeerRow[] {
  if (packet === null) return must(before, 'former rows');
  return merge(before ?? [], packet.from, (index) => {
    const row = readPeer(packet.fresh, index * PEER_COLUMNS);
    const extra = packet.extras.get(index);
    return extra === undefined ? row : { ...row, ...extra };
  });
}

function merge<R>(before: readonly R[], from: Int32Array, fresh: (index: number) => R): readonly R[] {
  const rows: R[] = [];
  let next = 0;
  for (const place of from) rows.push(place < 0 ? fresh(next++) : must(before[place], 'former row'));
  return rows;
}
