import type { Frame, PeerRow } from '../model/frame.ts';
import type { MarkRow } from '../model/series.ts';
import type { EngineCalls } from './protocol.ts';

/**
 * A frame as it crosses the port: what became of the one before it. Tables whose rows are all as they were are null, and
 * rows that are as they were keep their identity on the page: whoever draws compares rows by identity.
 *
 *     worker   FramePacker ──packet 8 (base 7)──▶ FrameUnpacker   page
 *              keeps frame 8                      has frame 7, makes 8
 */
export interface FramePacket {
  /** Number of this frame, counted from 1, and of the one that it was made from; 0 stands for none. */
  readonly id: number;
  readonly base: number;
  readonly head: FrameHead;
  /** In the order of {@link TABLE_NAMES}. */
  readonly tables: readonly (RowsPacket<unknown> | null)[];
  readonly peers: PeersPacket | null;
  /** In the order of {@link SINGLE_NAMES}; 'same': what it was. */
  readonly singles: readonly unknown[];
}

/** What is sent with every frame. */
export type FrameHead = Pick<
  Frame,
  'at' | 'validUntil' | 'traceLength' | 'fingerprint' | 'run' | 'flightsTotal'
>;

type Key = string | number;

const byId = ({ id }: { readonly id: Key }): Key => id;
const byProcess = ({ process }: { readonly process: Key }): Key => process;

type RowsOf<N extends keyof Frame> = Frame[N] extends readonly (infer R)[] ? R : never;

/** Fields of a frame that pass the port in a way of their own. */
type Special = keyof FrameHead | 'peers' | SingleName;
export type TableName = Exclude<keyof Frame, Special>;

/** Each table of a frame, and what tells its rows apart. A table that is missing here does not compile. */
export const TABLES: { readonly [N in TableName]: (row: RowsOf<N>) => Key } = {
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

export const TABLE_NAMES = Object.keys(TABLES) as readonly TableName[];

/** Small things that are sent whole when something in them changed. */
export const SINGLE_NAMES = [
  'outcome',
  'pdCause',
  'etcd',
  'downstream',
  'reads',
  'transactions',
  'recovery',
  'undo',
  'census',
  'rehearsal',
  'replication',
  'tables',
] as const satisfies readonly (keyof Frame)[];
export type SingleName = (typeof SINGLE_NAMES)[number];

export interface RowsPacket<R> {
  /** For each row its place in the former table, −1 for the next one of `fresh`. */
  readonly from: Int32Array;
  readonly fresh: readonly R[];
}

/** The table that is the largest by far: changed rows as numbers, `PEER_COLUMNS` each. */
export interface PeersPacket {
  readonly from: Int32Array;
  readonly fresh: Float64Array;
  /** Of the few changed rows that have one, by their place among the changed. */
  readonly extras: ReadonlyMap<number, Pick<PeerRow, 'own' | 'isApplyLate' | 'maxTs' | 'maxTsFrom'>>;
}

/** Null: those that were sent last. */
export type PackedMarks = readonly MarkRow[] | null;

/** The calls as they pass the port. */
export type PackedCalls = EngineCalls<FramePacket, PackedMarks>;
