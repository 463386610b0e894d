import type { Frame, PeerRow } from '../model/frame.ts';
import type { TimeAxisMark } from '../model/series.ts';
import type { EngineCalls } from './protocol.ts';

/**
 * A frame as it is sent from the worker: a delta against the previous frame. Unchanged tables are null, and unchanged rows keep their
 * identity on the page, because the drawing code compares rows by identity.
 *
 *     worker   FramePacker ──packet 8 (base 7)──▶ FrameUnpacker   page
 *              keeps frame 8                      has frame 7, makes 8
 */
export interface FramePacket {
  /** The frame's number, counted from 1. `base` is the number of the frame that it is a delta against, or 0 for none. */
  readonly id: number;
  readonly base: number;
  readonly head: FrameHeader;
  /** The changes of each table, in the order of {@link TABLE_NAMES}; null for an unchanged table. */
  readonly tables: readonly (RowsPacket<unknown> | null)[];
  readonly peers: PeersPacket | null;
  /** The value of each field in {@link FIELDS_SENT_WHOLE}, in that order, or 'same' if it is unchanged. */
  readonly singles: readonly unknown[];
}

/** The fields of a frame that are sent in every packet. */
export type FrameHeader = Pick<
  Frame,
  'at' | 'validUntil' | 'traceLength' | 'fingerprint' | 'run' | 'flightsTotal'
>;

type Key = string | number;

const byId = ({ id }: { readonly id: Key }): Key => id;
const byProcess = ({ process }: { readonly process: Key }): Key => process;

type RowsOf<N extends keyof Frame> = Frame[N] extends readonly (infer R)[] ? R : never;

/** The fields of a frame that are not encoded as ordinary tables. */
type Special = keyof FrameHeader | 'peers' | FieldSentWhole;
export type TableName = Exclude<keyof Frame, Special>;

/** Each table of a frame, with the function that gives a row's key. Leaving out a table is a type error. */
export const TABLE_ROW_KEYS: { readonly [N in TableName]: (row: RowsOf<N>) => Key } = {
  azs: byId,
  processes: byId,
  stores: byId,
  regions: ({ cluster, id }) => `${cluster}/${id}`,
  flights: byId,
  backlogs: ({ from, to }) => `${from}>${to}`,
  pd: byProcess,
  captures: byProcess,
  changefeeds: byId,
  targets: ({ changefeed }) => changefeed,
  streams: byId,
  workloads: byId,
  checks: byId,
  caveats: byId,
  alerts: byId,
  alertGauges: ({ alert }) => alert,
  faults: byId,
  timers: ({ what, owner, of, region }) => `${what}/${owner}/${of}/${region}`,
  rounds: ({ what, region, asker }) => `${what}/${region}/${asker}`,
  links: ({ from, to }) => `${from}>${to}`,
};

export const TABLE_NAMES = Object.keys(TABLE_ROW_KEYS) as readonly TableName[];

/** The small fields of a frame, which are sent whole when anything in them has changed. */
export const FIELDS_SENT_WHOLE = [
  'recoverability',
  'outcome',
  'pdCause',
  'shortage',
  'etcd',
  'downstream',
  'reads',
  'transactions',
  'recovery',
  'undo',
  'census',
  'load',
  'sinkBacklogs',
  'rehearsal',
  'replication',
  'tables',
] as const satisfies readonly (keyof Frame)[];
type FieldSentWhole = (typeof FIELDS_SENT_WHOLE)[number];

export interface RowsPacket<R> {
  /** For each row, its index in the previous frame's table, or −1 if it is the next of the changed rows in `fresh`. */
  readonly from: Int32Array;
  readonly fresh: readonly R[];
}

/** The delta of the peers table, which is by far the largest. Each changed row is encoded as `PEER_COLUMNS` numbers. */
export interface PeersPacket {
  readonly from: Int32Array;
  readonly fresh: Float64Array;
  /** The optional fields of the changed rows that have any, keyed by the row's index among the changed rows. */
  readonly extras: ReadonlyMap<number, Pick<PeerRow, 'own' | 'isApplyLate' | 'maxTs' | 'maxTsFrom'>>;
}

/** The timeline's marks as the worker sends them; null if they are the same as last time. */
export type PackedTimelineMarks = readonly TimeAxisMark[] | null;

/** The engine's calls as the worker exposes them, with frames and marks delta-encoded. */
export type PackedEngineCalls = EngineCalls<FramePacket, PackedTimelineMarks>;
