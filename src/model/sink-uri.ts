import type { Result } from '../base/result.ts';
import { fail, ok } from '../base/result.ts';
import type { ProcessId } from './ids.ts';
import { SECRET_ERROR, withoutSecrets } from './secrets.ts';
import {
  parseGoBool,
  parseGoDurationUs,
  HOST_PATTERN,
  readParameters,
  readIntegerParameter,
} from './sink-parameters.ts';
import type { UriParameters } from './sink-parameters.ts';
import type { ProcessKind } from './servers.ts';
import { parseSqlTarget } from './sql-target.ts';
import type { SqlTarget } from './sql-target.ts';
import { US_PER_S } from './time.ts';

/** A changefeed's sink, parsed from the URI that the real products accept. */
export type SinkSpec = TikvTarget | QueueTarget | StorageTarget | SqlTarget | { readonly kind: 'blackhole' };

export type SinkKind = SinkSpec['kind'];
export type SinkOf<K extends SinkKind> = Extract<SinkSpec, { readonly kind: K }>;

/** The downstream TiKV cluster. */
interface TikvTarget {
  readonly kind: 'tikv';
}

export interface QueueTarget {
  readonly kind: 'kafka';
  /** The broker, as a process of the run. */
  readonly server: ProcessId;
  readonly topic: string;
  readonly protocol: 'canal-json' | 'open-protocol';
  /** True if the TiDB extension is on, which adds `_tidb` fields and watermarks to Canal-JSON. */
  readonly extension: boolean;
  readonly partitions: number;
  /** True if the URI has `partition-num`. Without it the sink uses all partitions of an existing topic. */
  readonly partitionsGiven: boolean;
  /** How a table's changes are assigned to partitions. TiCDC has this in the changefeed's configuration file; here it is a URI parameter. */
  readonly dispatcher: 'table' | 'index-value' | 'ts';
  readonly messageBytesMax: number;
  /** The most events in one message; Open Protocol only. */
  readonly batchMax: number;
}

export interface StorageTarget {
  readonly kind: 's3';
  readonly server: ProcessId;
  /** The bucket and path prefix under which the sink writes. */
  readonly root: string;
  readonly protocol: 'canal-json' | 'csv';
  readonly extension: boolean;
  readonly flushIntervalUs: number;
  readonly fileBytesMax: number;
}

/** A changefeed that names no sink writes to the downstream TiKV cluster. */
export const DEFAULT_SINK = 'tikv://';

interface UriParts {
  /** The URI's scheme in lower case, without `+ssl`. */
  readonly scheme: string;
  readonly host: string;
  readonly path: string;
  readonly parameters: UriParameters;
}

interface SinkTraits {
  readonly schemes: readonly string[];
  readonly parse: (uri: UriParts) => Result<SinkSpec>;
  /** The kind of server that the sink writes to; null if it needs no server of its own. */
  readonly server: ProcessKind | null;
  /**
   * True if a changefeed with this sink cannot be split into spans. TiCDC ignores that setting for such sinks (tiflow:
   * pkg/config/replica_config.go).
   */
  readonly wholeTables: boolean;
}

const SINK_TRAITS = {
  tikv: {
    schemes: ['tikv'],
    parse: () => ok({ kind: 'tikv' }),
    server: null,
    wholeTables: false,
  },
  mysql: {
    schemes: ['tidb', 'tidb+ssl', 'mysql', 'mysql+ssl'],
    parse: databaseOf,
    server: 'sql-server',
    wholeTables: true,
  },
  kafka: {
    schemes: ['kafka', 'kafka+ssl'],
    parse: queueOf,
    server: 'broker',
    wholeTables: false,
  },
  s3: {
    schemes: ['s3'],
    parse: storageOf,
    server: 'object-store',
    wholeTables: true,
  },
  blackhole: {
    schemes: ['blackhole'],
    parse: () => ok({ kind: 'blackhole' }),
    server: null,
    wholeTables: false,
  },
} as const satisfies Record<SinkKind, SinkTraits>;

export function sinkTraits({ kind }: SinkSpec): SinkTraits {
  return SINK_TRAITS[kind];
}

/** The kinds of servers that sinks write to. */
export type TargetKind = NonNullable<(typeof SINK_TRAITS)[SinkKind]['server']>;

const URI_PATTERN = /^([a-z][a-z0-9+.-]*):\/\/([^/?#]*)([^?#]*)(?:\?([^#]*))?$/i;
const TOPIC_PATTERN = /^[A-Za-z0-9._-]{1,249}$/;

/** Sink schemes that TiCDC has and Raftide does not model. TiCDC's error codes would be wrong for them. */
const OTHER_SCHEMES = /^(?:file|gcs|gs|azblob|azure|noop|pulsar(?:\+(?:ssl|https?))?)$/;
const OTHER_PROTOCOLS = /^(?:canal|maxwell|avro|flat-avro|craft|debezium|simple)$/;

const MIB = 1_048_576;

/** Matches the names of Raftide's own servers, which a sink URI cannot use as its host. */
const RESERVED_HOST_PATTERN = /^(?:r-)?(?:store|pd|etcd|capture|client|consumer)-|^s3$/;

/** Parses a sink URI. An error begins with the real product's error code, if it has one. */
export function parseSinkUri(uri: string): Result<SinkSpec> {
  if (withoutSecrets(uri) !== uri) return fail(SECRET_ERROR);
  const parts = URI_PATTERN.exec(uri);
  if (parts === null) return fail('CDC:ErrSinkURIInvalid: expected scheme://host/path?parameters');
  const [, given = '', authority = '', path = '', query = ''] = parts;
  const scheme = given.toLowerCase();
  const allSinkTraits: readonly SinkTraits[] = Object.values(SINK_TRAITS);
  const sink = allSinkTraits.find(({ schemes }) => schemes.includes(scheme));
  if (sink === undefined) {
    const knownSchemes = allSinkTraits
      .flatMap(({ schemes }) => schemes)
      .filter((each) => !each.endsWith('+ssl'));
    if (OTHER_SCHEMES.test(scheme))
      return fail(`Raftide does not model ${scheme}:// sinks; there are ${knownSchemes.join(', ')}`);
    return fail(
      `CDC:ErrSinkURIInvalid: can't create sink with unsupported scheme: ${given}; there are ${knownSchemes.join(', ')}`,
    );
  }
  const host = authority.replace(/^[^@]*@/, '');
  return sink.parse({ scheme: scheme.replace('+ssl', ''), host, path, parameters: readParameters(query) });
}

function databaseOf({ scheme, host, parameters }: UriParts): Result<SinkSpec> {
  if (scheme === 'mysql') return parseSqlTarget('mysql', host, parameters, RESERVED_HOST_PATTERN);
  // `tidb://` without a host means the run's downstream cluster, to which `tikv://` also writes transactions.
  return host === '' ? ok({ kind: 'tikv' }) : parseSqlTarget('tidb', host, parameters, RESERVED_HOST_PATTERN);
}

function queueOf({ host, path, parameters: given }: UriParts): Result<SinkSpec> {
  const topic = path.replaceAll(/^\/+|\/+$/g, '');
  const server = HOST_PATTERN.exec(host.split(',')[0] ?? '')?.[1];
  if (server !== undefined && RESERVED_HOST_PATTERN.test(server))
    return fail(
      `expected a broker such as kafka-1:9092; ${server} is reserved for one of Raftide's own servers`,
    );
  if (server === undefined)
    return fail(`expected a broker such as kafka-1:9092, got ${JSON.stringify(host)}`);
  if (topic === '') return fail('CDC:ErrKafkaInvalidConfig: no topic is specified in sink-uri');
  if (!TOPIC_PATTERN.test(topic))
    return fail(`expected a topic of letters, digits, ".", "_" and "-", got ${JSON.stringify(topic)}`);
  const protocol = queueProtocolOf(given);
  if (!protocol.ok) return protocol;
  const dispatcher = given.get('partition') ?? 'table';
  if (dispatcher !== 'table' && dispatcher !== 'index-value' && dispatcher !== 'ts')
    return fail(`partition: expected table, index-value or ts, got ${JSON.stringify(dispatcher)}`);
  const partitions = readIntegerParameter(given, 'partition-num', 3, 1, 64);
  if (!partitions.ok) return partitions;
  const messageBytesMax = readIntegerParameter(given, 'max-message-bytes', 10 * MIB, 1, 2_048 * MIB);
  if (!messageBytesMax.ok) return messageBytesMax;
  const batchMax = readIntegerParameter(given, 'max-batch-size', 16, 1, 1_000);
  if (!batchMax.ok) return batchMax;
  return ok({
    kind: 'kafka',
    server: /^[a-z]/i.test(server) ? server : `kafka-${server}`,
    topic,
    protocol: protocol.value,
    dispatcher,
    extension: hasExtension(given),
    partitions: partitions.value,
    partitionsGiven: given.has('partition-num'),
    messageBytesMax: messageBytesMax.value,
    batchMax: batchMax.value,
  });
}

function queueProtocolOf(given: UriParts['parameters']): Result<'canal-json' | 'open-protocol'> {
  const protocol = given
    .get('protocol')
    ?.toLowerCase()
    .replace(/^default$/, 'open-protocol');
  if (OTHER_PROTOCOLS.test(protocol ?? ''))
    return fail(`Raftide does not model protocol=${protocol}; there are canal-json and open-protocol`);
  if (protocol !== 'canal-json' && protocol !== 'open-protocol')
    return fail(unknownProtocol(protocol, 'canal-json or open-protocol'));
  return ok(protocol);
}

function storageOf({ host: bucket, path, parameters: given }: UriParts): Result<SinkSpec> {
  const prefix = path.replace(/\/+$/, '');
  if (bucket === '') return fail('expected a bucket, as in s3://bucket/prefix');
  const protocol = given.get('protocol')?.toLowerCase();
  if (protocol !== 'canal-json' && protocol !== 'csv')
    return fail(unknownProtocol(protocol, 'canal-json or csv'));
  // An out-of-range flush interval or file size becomes the nearest bound (tiflow: pkg/sink/cloudstorage/config.go). An interval that is
  // not a duration keeps the default, so that saved runs still open; `whySinkUriRefused` in sink-advice.ts refuses it in a new action.
  const flushIntervalUs = parseGoDurationUs(given.get('flush-interval') ?? '') ?? 5 * US_PER_S;
  const fileSize = given.get('file-size') || String(64 * MIB);
  if (!/^[+-]?\d{1,18}$/.test(fileSize))
    return fail(
      `CDC:ErrStorageSinkInvalidConfig: file-size: expected a whole number, got ${JSON.stringify(fileSize)}`,
    );
  return ok({
    kind: 's3',
    server: 's3',
    root: `${bucket}${prefix}`,
    protocol,
    extension: hasExtension(given),
    flushIntervalUs: Math.min(Math.max(flushIntervalUs, 2 * US_PER_S), 600 * US_PER_S),
    fileBytesMax: Math.min(Math.max(Number(fileSize), MIB), 512 * MIB),
  });
}

function hasExtension(given: UriParameters): boolean {
  return parseGoBool(given.get('enable-tidb-extension') ?? '') === true;
}

function unknownProtocol(got: string | undefined, known: string): string {
  return `CDC:ErrSinkUnknownProtocol: unknown '${got ?? ''}' message protocol for sink; expected protocol=${known}`;
}

/** True if a sink URI writes to the downstream TiKV cluster. */
export function writesToTikv(uri: string): boolean {
  const spec = parseSinkUri(uri);
  return spec.ok && spec.value.kind === 'tikv';
}

/** Returns the SQL database that a sink URI writes to; null for every other kind of sink. */
export function sqlTargetOf(uri: string = DEFAULT_SINK): SqlTarget | null {
  const spec = parseSinkUri(uri);
  return spec.ok && spec.value.kind === 'mysql' ? spec.value : null;
}

/** True if both sink URIs write to the downstream TiKV cluster, or to the same SQL database. */
export function sameDownstream(a: string, b: string): boolean {
  const server = sqlTargetOf(a)?.server;
  return server === undefined ? writesToTikv(a) && writesToTikv(b) : server === sqlTargetOf(b)?.server;
}

/** The process that a sink writes to, if it has one of its own. */
export function sinkServerOf(target: SinkSpec): { readonly id: ProcessId; readonly kind: TargetKind } | null {
  return 'server' in target ? { id: target.server, kind: SINK_TRAITS[target.kind].server } : null;
}

/** True if the sink can carry raw keys to a target. The other sinks carry only table rows, or discard everything (`blackhole`). */
export function takesRawKeys(target: SinkSpec): boolean {
  switch (target.kind) {
    case 'tikv':
      return true;
    case 'kafka':
      return target.protocol === 'open-protocol';
    case 's3':
    case 'mysql':
    case 'blackhole':
      return false;
  }
}

/** True if a streaming cluster can read this sink's topic, which takes Canal-JSON with the watermarks of TiDB's extension. */
export function canFeedMaterializedViews(target: SinkSpec): target is QueueTarget {
  return target.kind === 'kafka' && target.protocol === 'canal-json' && target.extension;
}
