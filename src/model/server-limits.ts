interface ServerLimit {
  /** The value in a run that does not name the limit, and the most that a document may give. */
  readonly usual: number;
  /** The smallest value with which the servers still keep their guarantees and make progress. */
  readonly least: number;
}

/**
 * Whatever bounds a batch, chunk, page, queue or number of tries in a server, and is no setting. A small run never reaches the usual
 * values, so a document can lower them and exercise the code beyond the boundary. Servers read them with `ctx.limit` and `ctx.reaches`.
 */
export const SERVER_LIMITS = {
  /** Bytes of a peer's committed entries that wait in the apply lane. One entry always may. */
  'raft.apply-bytes': { usual: 16_777_216, least: 1 },
  /** A log with something to collect is left alone this often (raftstore.raft-log-reserve-max-ticks). */
  'raft.log-gc-skips': { usual: 6, least: 1 },
  /** Keys at which one split by size cuts (coprocessor.batch-split-limit). */
  'split.batch': { usual: 10, least: 1 },
  /** Windows above the threshold, one after the other, before a Region is split by load (split.detect-times). */
  'split.load-windows': { usual: 10, least: 1 },
  /** Keys sampled in one window (split.sample-num). */
  'split.load-samples': { usual: 20, least: 1 },
  /** One call to PD answers at most this many queued requests (tikv: components/causal_ts/src/tso.rs, like the next). */
  'ts.renew-batch': { usual: 64, least: 1 },
  /** A write that finds no cached timestamp asks for a renew this often before it fails. */
  'ts.write-tries': { usual: 3, least: 1 },
  /** A grant that does not fit is tried again on this many ticks before it is refused (pd: pkg/tso/tso.go). */
  'pd.tso-tries': { usual: 10, least: 1 },
  /**
   * Region ids that one write makes available, with four times as many peer ids. A crash skips at most this many. With 1, an operator
   * that adds five replicas would never get its ids.
   */
  'pd.id-step': { usual: 100, least: 2 },
  /** Bytes in one Raft message, and messages under way to one member (etcd: server/etcdserver/raft.go). */
  'etcd.message-bytes': { usual: 1_048_576, least: 1 },
  'etcd.inflight': { usual: 512, least: 1 },
  /** Revisions kept for watchers that come back after a broken connection: about half an hour of a busy owner's writes. */
  'etcd.history': { usual: 8_192, least: 1 },
  /** Routes that a client asks of PD at once. */
  'client.route-page': { usual: 128, least: 1 },
  /** An operation is given up after so many seconds of retries (modelled), unless its workload is patient. */
  'client.op-seconds': { usual: 20, least: 1 },
  /** Safe timestamps that wait for a replica to apply their index (tikv: components/raftstore/src/store/peer.rs, REGION_READ_PROGRESS_CAP). */
  'read.waiting-pairs': { usual: 128, least: 1 },
  /** Keys that one log entry of a flashback rewrites. */
  'txn.flashback-batch': { usual: 256, least: 1 },
  /** Entries and bytes that an incremental scan reads in one go: it gives way to others between chunks. */
  'cdc.scan-chunk': { usual: 1_024, least: 1 },
  'cdc.scan-chunk-bytes': { usual: 262_144, least: 1 },
  /** A scan waits while this many of its connection's messages are waiting (tikv: components/cdc/src/channel.rs). */
  'cdc.scan-channel': { usual: 128, least: 1 },
  /** Regions that a capture asks of PD at once (migration: cdc/cdc/kv/client.go, like the next). */
  'ticdc.region-page': { usual: 20, least: 1 },
  /** A Region's subscription may fail this often at once, then once per interval. */
  'ticdc.region-failures': { usual: 3, least: 1 },
  /** A capture may start over this often at once, then once per `sessionResetUs` (migration: cdc/cdc/capture/capture.go). */
  'ticdc.session-resets': { usual: 2, least: 1 },
  /** Locks asked for at once (TiCDC: scanLockLimit). The next page begins with the last lock, so a page of 1 would never move on. */
  'ticdc.lock-page': { usual: 1_024, least: 2 },
  /** Spans added per tick (TiCDC: add-table-batch-size), and spans moved at once (max-task-concurrency). */
  'ticdc.span-adds': { usual: 50, least: 1 },
  'ticdc.span-moves': { usual: 10, least: 1 },
  /** The index names so many syncpoints at most. Older ones are deleted, whatever the retention. */
  'ticdc.syncpoints': { usual: 256, least: 1 },
  /** Seconds of retries for a write of raw keys to the second cluster (client-go: rawkvMaxBackoff). The changefeed then starts over. */
  'sink.raw-seconds': { usual: 20, least: 2 },
  /** Tries of a request to a broker or an object store before the sink is rebuilt (sarama: Producer.Retry, as TiCDC sets it). */
  'sink.tries': { usual: 4, least: 1 },
  /** Tries of a transaction (tiflow: pkg/sink/mysql/mysql.go, defaultDMLMaxRetry), and of a schema change (cdc/sink/ddlsink/mysql/). */
  'sink.sql-tries': { usual: 8, least: 1 },
  'sink.ddl-tries': { usual: 20, least: 1 },
  /** Without atomicity, a transaction is divided after so many rows. TiCDC divides by size instead, at 256 KiB. */
  'sink.sql-txn-rows': { usual: 1_024, least: 1 },
  /** Waiting transactions that are considered for a free connection. Those behind them wait longer. */
  'sink.sql-look-ahead': { usual: 1_024, least: 1 },
  /** TiCDC waits minutes for a write to its redo storage, and the store's client tries again meanwhile (tiflow: pkg/redo/config.go). */
  'redo.tries': { usual: 300, least: 1 },
  /** Messages of a partition in one answer. */
  'broker.fetch': { usual: 500, least: 1 },
  /** Rows that one transaction of `redo apply` writes, unless a single one upstream had more. */
  'recovery.redo-batch': { usual: 64, least: 1 },
  /** Keys that one transaction of a collapsed undo writes. */
  'recovery.undo-batch': { usual: 64, least: 1 },
  /** One write of a restore ends after so many bytes. */
  'recovery.restore-bytes': { usual: 16_384, least: 1 },
  /** Joined pairs in a chunk, which is one queue item that nothing can interrupt. This many take the host a few milliseconds. */
  'stream.chunk-pairs': { usual: 10_000, least: 1 },
  /** There is no compactor: one of so many objects has the whole state. */
  'stream.object-chain': { usual: 16, least: 1 },
  /** Tries of an upload (risingwave: src/config/example.toml, `storage.object_store.retry`). */
  'stream.put-tries': { usual: 3, least: 1 },
} as const satisfies Readonly<Record<string, ServerLimit>>;

export type LimitId = keyof typeof SERVER_LIMITS;

export const LIMIT_IDS = /* @__PURE__ */ Object.keys(SERVER_LIMITS) as readonly LimitId[];

/** The limits that a document lowers. */
export type LoweredLimits = { readonly [Id in LimitId]?: number };

/** Servers call this through `ctx.limit`, except where they configure Raft before there is a context. */
export function limitIn(lowered: LoweredLimits | undefined, id: LimitId): number {
  return lowered?.[id] ?? SERVER_LIMITS[id].usual;
}
