import type { CaptureId, RegionId } from '../ids.ts';
import { formatDuration } from '../time.ts';
import type { Ts } from '../ts.ts';
import type { StatementOf, TranslationsFor } from './statement.ts';

/** Why a message did not arrive. */
type MessageLossSentences = {
  'loss.backlog-full': [];
  'loss.sender-down': [];
  'loss.receiver-restarted': [];
  'loss.receiver-down': [];
  /** An earlier message of the connection was lost, so no later one arrives. */
  'loss.connection-stalled': [];
  'loss.connection-broken': [];
  'loss.on-the-way': [];
  'loss.discarded': [];
};

/** Why a store no longer has a peer. */
type PeerGoneSentences = {
  'gone.merged': [target: RegionId];
  'gone.no-member': [];
  'gone.removed-meanwhile': [];
  'gone.removed-says-pd': [];
  'gone.replaced': [];
  'gone.range-taken': [];
  'gone.given-up': [];
};

/** Messages for why PD's leader stepped down. */
type StepDownSentences = {
  'pd.resigned': [];
  'pd.shuts-down': [];
  'pd.lease-expired': [];
  'pd.lease-gone': [];
  'pd.leader-key-gone': [];
  'pd.etcd-led-elsewhere': [];
  'pd.window-not-saved': [];
};

/** Why a store got no timestamps. */
type NoTimestampSentences = {
  'tso.no-answer': [];
  'tso.not-leader': [];
  'tso.clock-overflow': [];
  'tso.too-many': [count: number];
  /** The new batch of timestamps begins before the end of the newest cached batch. */
  'tso.fell-back': [];
};

/** Messages for the errors with which a sink fails. */
type SinkErrorSentences = {
  'sink.no-answer': [];
  /** An error under its name in the real product. */
  'sink.error': [name: string];
};

/** Why a changefeed changed its state. */
type ChangefeedStateSentences = {
  'feed.created': [];
  'feed.starts-over': [];
  'feed.recovered': [];
  'feed.stuck': [stuckUs: number];
  'feed.set-by-operator': [state: string];
  'feed.resumed-by-operator': [];
  'feed.updated': [];
  'feed.target-reached': [targetTs: Ts];
  'feed.replicated-twice': [span: string, capture: CaptureId | null, other: CaptureId];
  'feed.sink-failed': [capture: CaptureId, error: SinkError];
  'feed.ddl-failed': [verb: string, table: string, error: SinkError];
  'feed.watermark-failed': [error: SinkError];
  'feed.renamed-in': [from: string, to: string, ts: Ts];
  'feed.renamed-twice': [table: string, ts: Ts];
  'feed.start-collected': [startTs: Ts, safePoint: Ts];
  'feed.checkpoint-collected': [checkpoint: Ts, safePoint: Ts];
  'feed.checkpoint-too-old': [gcTtlUs: number];
};

export type MessageLossReason = StatementOf<MessageLossSentences>;
export type PeerGoneReason = StatementOf<PeerGoneSentences>;
export type StepDownReason = StatementOf<StepDownSentences>;
export type NoTimestampReason = StatementOf<NoTimestampSentences>;
export type SinkError = StatementOf<SinkErrorSentences>;
export type ChangefeedStateReason = StatementOf<ChangefeedStateSentences>;

export type ServerSentences = MessageLossSentences &
  PeerGoneSentences &
  StepDownSentences &
  NoTimestampSentences &
  SinkErrorSentences &
  ChangefeedStateSentences;

export const serverWords: TranslationsFor<ServerSentences> = {
  'loss.backlog-full': 'the connection’s send queue is full',
  'loss.sender-down': 'the sender went down before it was delivered',
  'loss.receiver-restarted': 'the receiver restarted and reset the old connection',
  'loss.receiver-down': 'the receiver is down',
  'loss.connection-stalled': 'the connection has stalled',
  'loss.connection-broken': 'the connection is broken',
  'loss.on-the-way': 'dropped in transit',
  'loss.discarded': 'discarded',

  'gone.merged': (target) => `merged into Region ${target}`,
  'gone.no-member': 'it is no longer a member',
  'gone.removed-meanwhile': 'it was removed in the meantime',
  'gone.removed-says-pd': 'PD reports that it was removed',
  'gone.replaced': 'it was replaced by a newer peer',
  'gone.given-up': 'unsafe recovery found it obsolete',
  'gone.range-taken': 'its range belongs to a newer Region',

  'pd.resigned': 'it resigned',
  'pd.shuts-down': 'it is shutting down',
  'pd.lease-expired': 'its lease expired',
  'pd.lease-gone': 'etcd no longer has its lease',
  'pd.leader-key-gone': 'etcd no longer has its leader key',
  'pd.etcd-led-elsewhere': 'it is no longer the etcd leader',
  'pd.window-not-saved': 'etcd did not save its timestamp window',

  'tso.no-answer': 'no response from PD',
  'tso.not-leader': 'not the PD leader',
  'tso.clock-overflow': 'logical clock overflow',
  'tso.too-many': (count) => `cannot allocate ${count} timestamps at once`,
  'tso.fell-back': 'timestamp fall back',

  'sink.no-answer': 'the downstream is not responding',
  'sink.error': (name) => name,

  'feed.created': 'created',
  'feed.starts-over': 'restarting',
  'feed.recovered': 'its checkpoint is advancing again',
  'feed.stuck': (stuckUs) =>
    `errors and no progress for ${formatDuration(stuckUs)}; an operator can resume it`,
  'feed.set-by-operator': (state) => `${state} by the operator`,
  'feed.resumed-by-operator': 'resumed by the operator',
  'feed.updated': 'updated by the operator',
  'feed.target-reached': (targetTs) => (n) => `its checkpoint has reached ${n.ts(targetTs)}`,
  'feed.replicated-twice': (span, capture, other) => (n) =>
    `${span} is replicated by ${capture === null ? 'no capture' : n.process(capture)} and by ${n.process(other)}`,
  'feed.sink-failed': (capture, error) => (n) => `the sink on ${n.process(capture)} gave up: ${error}`,
  'feed.ddl-failed': (verb, table, error) => `${verb} on ${table} failed downstream: ${error}`,
  'feed.watermark-failed': (error) => `writing a watermark failed: ${error}`,
  'feed.renamed-in': (from, to, ts) => (n) =>
    `ErrSyncRenameTableFailed: ${from} is renamed to ${to} at ${n.ts(ts)}, and the filter matches only the new name; add the old one, and resume`,
  'feed.renamed-twice': (table, ts) => (n) =>
    `ErrHandleDDLFailed: the statement of ${n.ts(ts)} renames ${table} twice (ErrSnapshotTableNotFound); swap names in separate statements`,
  'feed.start-collected': (startTs, safePoint) => (n) =>
    `ErrStartTsBeforeGC: start ts ${n.ts(startTs)} is not above the GC safe point ${n.ts(safePoint)}`,
  'feed.checkpoint-collected': (checkpoint, safePoint) => (n) =>
    `ErrSnapshotLostByGC: its checkpoint ${n.ts(checkpoint)} is not above the GC safe point ${n.ts(safePoint)}`,
  'feed.checkpoint-too-old': (gcTtlUs) =>
    `ErrGCTTLExceeded: its checkpoint is older than the GC TTL of ${formatDuration(gcTtlUs)}`,
};
