import type { ProcessId, RegionId } from './ids.ts';
import { LIMIT_IDS, type LimitId } from './server-limits.ts';
import type { SimTime } from './time.ts';

/**
 * The coverage points, which record that a run reached a rare branch or a moment between two durable steps. The part before the dot names
 * the subsystem.
 */
const COVERAGE_POINT_NAMES = [
  // Raft and the raftstore.
  'raft.apply-overtaken-by-snapshot',
  'raft.empty-region-created',
  'raft.epoch-changed-before-apply',
  'raft.epoch-changed-before-propose',
  'raft.epoch-changed-during-read',
  'raft.joint-state-entered',
  'raft.leader-deposed-with-proposals',
  'raft.leader-deposed-with-reads',
  'raft.leader-elected-during-merge',
  'raft.leader-elected-in-joint-state',
  'raft.leader-forced',
  'raft.log-suffix-replaced',
  'raft.merging-peer-removed',
  'raft.message-from-removed-peer',
  'raft.peer-destroyed-with-requests',
  'raft.peer-replaced-by-newer',
  'raft.proposal-during-transfer',
  'raft.restart-during-merge',
  'raft.restart-in-joint-state',
  'raft.restart-with-unapplied-entries',
  'raft.snapshot-applied',
  'raft.snapshot-before-disk',
  'raft.snapshot-changes-range',
  'raft.snapshot-destroys-peer',
  'raft.snapshot-on-joint-peer',
  'raft.snapshot-on-merge-target',
  'raft.snapshot-on-merging-peer',
  'raft.snapshot-overlaps-peer',
  'raft.snapshot-unanswered',
  'raft.stale-peer-collected',
  'raft.store-restarted',
  'raft.transfer-target-behind',
  'raft.vote-refused-after-restart',
  'raft.vote-wakes-sleeping-peer',
  'split.campaign-by-next-leader',
  'split.child-came-or-went-before',
  'split.message-before-split',
  'split.region-changed-before-ids',
  'merge.applied',
  'merge.prepared',
  'merge.rollback-wanted',
  'merge.rolled-back',
  'merge.source-gets-missing-entries',
  'merge.target-missing',
  'merge.target-waits-for-source',
  // Follower replication.
  'relay.entries-read-from-disk',
  'relay.snapshot-refused-by-agent',
  'relay.snapshot-sent-by-agent',
  // Timestamps, PD, etcd and garbage collection.
  'ts.flush-failed',
  'ts.write-before-flush',
  'ts.write-waits-for-batch',
  'pd.heartbeat-of-former-leader',
  'pd.joint-state-without-operator',
  'pd.lease-ended-before-grant',
  'pd.restarted-or-took-over',
  'pd.save-of-former-leader-refused',
  'pd.save-repeated',
  'pd.split-waits-for-ids',
  'pd.stepped-down',
  'pd.stepped-down-with-operators',
  'etcd.lease-expired',
  'etcd.request-given-up',
  'etcd.watch-catches-up',
  'etcd.watch-compacted',
  'gc.held-by-lock',
  'gc.held-by-service',
  'gc.service-safe-point-refused',
  'gc.versions-collected',
  // Clients and transactions.
  'client.batch-spans-regions',
  'client.hole-in-routes',
  'client.write-undetermined',
  'txn.async-commit-recovered',
  'txn.command-repeated',
  'txn.commit-ts-pushed',
  'txn.deadlock-found',
  'txn.lock-committed-by-other',
  'txn.lock-lost-and-amended',
  'txn.lock-lost-and-overtaken',
  'txn.lock-rolled-back-by-other',
  'txn.lock-ttl-extended',
  'txn.locks-moved',
  'txn.one-pc-divided',
  'txn.outcome-unknown',
  'txn.prewrite-after-rollback',
  'txn.primary-committed-alone',
  'txn.primary-gone-at-commit',
  'txn.primary-not-there-yet',
  'txn.read-below-safe-point',
  'txn.read-meets-memory-lock',
  'txn.write-below-safe-point',
  // Follower reads and stale reads.
  'read.below-safe-point',
  'read.data-is-not-ready',
  'read.follower-waits-for-apply',
  'read.follower-without-leader',
  'read.index-asked-again',
  'read.index-asked-of-former-leader',
  'read.leader-has-memory-lock',
  'read.no-replica-left',
  'read.round-brought-forward',
  'read.safe-point-unknown',
  'read.safe-ts-falls-at-merge',
  'read.safe-ts-held-by-lock',
  'read.safe-ts-lost-in-snapshot',
  'read.safe-ts-waits-for-apply',
  'read.stale-read-meets-lock',
  // A store's CDC endpoint.
  'cdc.congested',
  'cdc.leadership-unconfirmed',
  'cdc.region-changed-before-snapshot',
  'cdc.region-changed-with-locks',
  'cdc.round-during-merge',
  'cdc.scan-finds-lock',
  'cdc.scan-queue-full',
  'cdc.subscription-ended-during-scan',
  // TiCDC and its targets.
  'ticdc.capture-gone-during-move',
  'ticdc.capture-lost-lease',
  'ticdc.capture-starts-anew',
  'ticdc.changefeed-starts-over',
  'ticdc.commit-before-its-prewrite',
  'ticdc.memory-quota-reached',
  'ticdc.new-owner-finds-span-in-transit',
  'ticdc.order-of-former-owner',
  'ticdc.owner-lost-lease',
  'ticdc.owner-write-timed-out',
  'ticdc.range-of-stale-region',
  'ticdc.range-still-locked',
  'ticdc.span-abandoned-with-writes',
  'ticdc.span-stopped-with-writes',
  'ticdc.status-write-refused',
  'ticdc.stuck-lock-resolved',
  'sink.file-announced-not-written',
  'sink.gave-up',
  'sink.index-written-before-file',
  'sink.rebuilt',
  'sink.sql-conflict-with-two-connections',
  'sink.transaction-repeated',
  'sink.unanswered-request-repeated',
  'target.broker-restarted',
  'target.database-restarted',
  'target.object-store-restarted',
  'ddl.executed-before-checkpoint',
  'ddl.executed-twice',
  'ddl.failed',
  'ddl.next-owner-starts-at-barrier',
  'ddl.several-jobs-pending',
  'ddl.waits-for-index',
  'redo.file-deleted',
  'redo.file-written-before-meta',
  'redo.meta-of-former-owner-read',
  'syncpoint.due',
  'syncpoint.repeated-by-next-owner',
  'syncpoint.written',
  // Backup and recovery tools.
  'recovery.backup-files-without-meta',
  'recovery.backup-restored',
  'recovery.batch-written',
  'recovery.ended',
  'recovery.flashback-meets-lock',
  'recovery.flashback-prepared',
  'recovery.flashback-starts-over',
  'recovery.redo-applies-ddl',
  'recovery.tool-restarted',
  // The streaming database.
  'stream.barrier-waits-for-merge',
  'stream.log-lost',
  'stream.node-rejoined',
  'stream.object-store-restarted',
  'stream.query-read',
  'stream.restart-by-actor',
  'stream.restart-by-channel',
  'stream.restart-by-commit',
  'stream.restart-by-meta',
  'stream.restart-by-node',
  'stream.restart-by-upload',
  'stream.restart-during-backfill',
  'stream.restart-during-commit',
  'stream.snapshot-partly-committed',
  'stream.table-held-back',
  'stream.view-created',
  'stream.view-dropped',
  'stream.view-moved',
] as const;

/**
 * The id of a coverage point: something that a thorough search should reach at least once. Each server limit has one, for when it is
 * reached.
 */
export type CoveragePointId = (typeof COVERAGE_POINT_NAMES)[number] | `limit.${LimitId}`;

/** Every coverage point. Servers import only the type, which keeps this list out of the page's first load. */
export const COVERAGE_POINT_IDS: readonly CoveragePointId[] = [
  ...COVERAGE_POINT_NAMES,
  ...LIMIT_IDS.map((id) => `limit.${id}` as const),
];

export type CoverageListener = (
  id: CoveragePointId,
  process: ProcessId,
  region: RegionId | null,
  at: SimTime,
) => void;

/** A coverage point, with the server that reached it and when. */
export interface CoverageHit {
  readonly mark: CoveragePointId;
  readonly process: ProcessId;
  readonly region: RegionId | null;
  readonly at: SimTime;
}

/** The point at which a search for a failing run branches off from an earlier run that it replays. Each `salt` gives another continuation. */
export interface SearchBranchPoint extends Omit<CoverageHit, 'mark' | 'process'> {
  readonly process: ProcessId | null;
  readonly salt: number;
}
