import type { MessageFamily } from './frame.ts';

interface ServerKind {
  /** A short name for this kind of server. */
  readonly name: string;
  /** The position of this kind of server in a space-time diagram, from the client downward. */
  readonly rank: number;
  /** Maps the prefix of this server's message kinds, before the dot, to their message family. */
  readonly messages: Readonly<Record<string, MessageFamily>>;
  /** True if this kind of server belongs to no TiKV cluster. */
  readonly apart?: true;
  /** True if this kind of server writes nothing to disk. */
  readonly diskless?: true;
  /**
   * True if the server uses no gRPC keepalive. The machine answers TCP keepalives, so the server's connections survive a pause at either
   * end.
   */
  readonly noKeepalive?: true;
}

/** The kinds of simulated servers, one entry each. */
export const SERVER_TRAITS = {
  client: { name: 'client', rank: 0, messages: { client: 'client' }, diskless: true },
  pd: { name: 'placement driver', rank: 1, messages: { pd: 'pd' } },
  store: { name: 'TiKV store', rank: 2, messages: { raft: 'raft', cdc: 'cdc' } },
  etcd: { name: 'coordination service', rank: 3, messages: { etcd: 'etcd' } },
  capture: { name: 'TiCDC capture', rank: 4, messages: { ticdc: 'capture' }, diskless: true },
  broker: { name: 'message queue', rank: 5, messages: { mq: 'sink' }, apart: true, noKeepalive: true },
  'object-store': { name: 'object store', rank: 5, messages: { s3: 'sink' }, apart: true, noKeepalive: true },
  'sql-server': { name: 'SQL database', rank: 5, messages: { sql: 'sink' }, apart: true, noKeepalive: true },
  'recovery-tool': { name: 'disaster recovery tool', rank: 6, messages: {}, apart: true, diskless: true },
  consumer: { name: 'topic consumer', rank: 6, messages: {}, apart: true, diskless: true },
  'stream-meta': {
    name: 'streaming coordinator',
    rank: 7,
    messages: { stream: 'sink' },
    apart: true,
    noKeepalive: true,
  },
  'stream-compute': {
    name: 'compute node',
    rank: 8,
    messages: {},
    apart: true,
    diskless: true,
    noKeepalive: true,
  },
  'stream-frontend': {
    name: 'SQL front end',
    rank: 9,
    messages: {},
    apart: true,
    diskless: true,
    noKeepalive: true,
  },
} as const satisfies Readonly<Record<string, ServerKind>>;

export type ProcessKind = keyof typeof SERVER_TRAITS;

/** True for the kinds of server whose graceful shutdown on SIGTERM is modelled. */
export function stopsGracefully(kind: ProcessKind): boolean {
  return kind === 'store' || kind === 'pd' || kind === 'capture';
}

export function serverTraitsOf(kind: ProcessKind): ServerKind {
  return SERVER_TRAITS[kind];
}
