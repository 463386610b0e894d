import type { FlightFamily } from './frame.ts';

interface ServerKind {
  /** What it is, in a few words. */
  readonly name: string;
  /** Its place in a space-time diagram, from the client downward. */
  readonly rank: number;
  /** Where its messages belong, by the part of their kind before the point. */
  readonly messages: Readonly<Record<string, FlightFamily>>;
  /** It belongs to no TiKV cluster. */
  readonly apart?: true;
  /** It writes nothing to a disk. */
  readonly diskless?: true;
  /** It speaks no gRPC, or gRPC without a keepalive. TCP's own is answered by the machine, so its connections outlast a pause at either end. */
  readonly noKeepalive?: true;
}

/** The kinds of simulated servers, one entry each. */
export const SERVERS = {
  client: { name: 'client', rank: 0, messages: { client: 'client' }, diskless: true },
  pd: { name: 'placement driver', rank: 1, messages: { pd: 'pd' } },
  store: { name: 'TiKV store', rank: 2, messages: { raft: 'raft', cdc: 'cdc' } },
  etcd: { name: 'coordination service', rank: 3, messages: { etcd: 'etcd' } },
  capture: { name: 'TiCDC capture', rank: 4, messages: { ticdc: 'capture' }, diskless: true },
  broker: { name: 'message queue', rank: 5, messages: { mq: 'sink' }, apart: true, noKeepalive: true },
  'object-store': { name: 'object store', rank: 5, messages: { s3: 'sink' }, apart: true, noKeepalive: true },
  'sql-server': { name: 'SQL database', rank: 5, messages: { sql: 'sink' }, apart: true, noKeepalive: true },
  'recovery-tool': { name: 'tool of disaster recovery', rank: 6, messages: {}, apart: true, diskless: true },
  consumer: { name: 'reader of a topic', rank: 6, messages: {}, apart: true, diskless: true },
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

export type ProcessKind = keyof typeof SERVERS;

export function serverKind(kind: ProcessKind): ServerKind {
  return SERVERS[kind];
}
