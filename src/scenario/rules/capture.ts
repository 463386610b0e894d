import { offByDefaultRule, ruleWithSettings, defineRule } from './rule.ts';
import type { RuleSpec } from './rule.ts';

const WRITER = 'single-writer';
const SINK = 'sink-order';
const CHECKPOINT = 'checkpoint-soundness';
const DOWNSTREAM = 'downstream-equality';
const PROGRESS = 'resolved-ts-progress';

/** The protocol rules of the capture cluster, from the event feed to the downstream cluster. */
export const CAPTURE_RULES: readonly RuleSpec[] = [
  offByDefaultRule(
    'R-FENCE',
    'A capture that has lost its lease can no longer write. config.ticdc.fence sets how: the owner waits one more lease period, or the downstream cluster rejects outdated tokens.',
    [WRITER],
    'tiflow#9440; ticdc#6092',
    'zombie-writer',
  ),
  defineRule(
    'R-RANGE-LOCK',
    'The subscriptions of a span never overlap.',
    [SINK, DOWNSTREAM],
    'migration: cdc/pkg/regionspan/region_range_lock.go',
    'merge-subscribed-twice',
  ),
  ruleWithSettings(
    ['config.causalTs.flushOn=candidate'],
    'R-SAFE-INTERVAL',
    'The safe interval is subtracted from a resolved ts before it is used.',
    [CHECKPOINT],
    'migration#196',
    'h3-flush-too-early',
  ),
  defineRule(
    'R-RESOLVE-STUCK-LOCKS',
    'When a Region’s resolved ts is stuck, the capture scans its locks and resolves those whose transaction has ended or expired.',
    [PROGRESS],
    'tiflow: pkg/txnutil/lock_resolver.go',
    'stuck-lock',
  ),
  defineRule(
    'R-SORT',
    'Changes are sorted by timestamp before they go to the sink.',
    [SINK, CHECKPOINT, DOWNSTREAM],
    'migration#147',
    'busy-feed',
  ),
  defineRule(
    'R-SORT-GATE',
    'The sorter outputs only changes at or below the resolved ts.',
    [SINK, CHECKPOINT],
    'migration#154',
    'busy-feed',
  ),
  defineRule(
    'R-STABLE-TIE',
    'The sorter keeps changes with equal timestamps in arrival order.',
    [DOWNSTREAM],
    'migration#194',
    'one-batch-twice',
  ),
  defineRule(
    'R-KEY-AFFINITY',
    'All changes to a key go through the same sink worker.',
    [SINK, DOWNSTREAM],
    'migration: cdc/cdc/sink/tikv.go',
    'busy-feed',
  ),
  defineRule(
    'R-OP-ORDER',
    'A sink worker flushes its batch whenever the operation switches between put and delete.',
    [SINK, DOWNSTREAM],
    'migration#185',
    'busy-feed',
  ),
  defineRule(
    'R-CKPT-AFTER-FLUSH',
    'The checkpoint advances only as far as every sink worker has flushed.',
    [CHECKPOINT],
    'migration: cdc/cdc/sink/tikv.go',
    'full-hands',
  ),
  defineRule(
    'R-CKPT-MIN',
    'The checkpoint is the minimum over all spans, including those that no capture is replicating.',
    [CHECKPOINT],
    'tiflow: cdc/scheduler/internal/v3/replication/replication_manager.go',
    'lost-lease',
  ),
  defineRule(
    'R-REDISPATCH-FROM-CKPT',
    'A span that moves to another capture restarts from the checkpoint.',
    [CHECKPOINT, DOWNSTREAM],
    'tiflow: cdc/scheduler/internal/v3/replication/replication_set.go',
    'full-hands',
  ),
  defineRule(
    'R-WAIT-UNDETERMINED',
    'The owner does not reassign a capture’s spans while that capture’s state is unknown.',
    [WRITER, DOWNSTREAM],
    'tiflow#6550',
    'owner-switch',
  ),
  defineRule(
    'R-EPOCH-FILTER',
    'Messages from a previous owner or processor are dropped.',
    [WRITER],
    'tiflow: cdc/scheduler/internal/v3/agent/agent.go',
    'former-owner',
  ),
  defineRule(
    'R-SUICIDE',
    'A capture that has lost its lease stops all of its work.',
    [WRITER, DOWNSTREAM],
    'tiflow: cdc/capture/capture.go',
    'lost-lease',
  ),
  defineRule(
    'R-STORE-ID',
    'A capture sends the store ID that PD reports, even if it has seen a different store at the same address before.',
    ['store-id'],
    'tiflow#12162',
    'address-reused',
  ),
  defineRule(
    'R-BDR-SOURCE',
    'In BDR mode a sink marks every transaction with a source ID, even after its capture has restarted.',
    ['no-loop'],
    'tiflow#10925',
    'both-directions',
  ),
  defineRule(
    'R-OWNER-TXN-GUARD',
    'etcd rejects an owner’s writes once it is no longer the owner.',
    ['owner-writes'],
    'tiflow: pkg/orchestrator/etcd_worker.go',
    'late-status',
  ),
  defineRule(
    'R-GC-SAFEPOINT',
    'The owner keeps the GC safe point below every checkpoint, and a changefeed that starts below the safe point fails.',
    ['gc-safe-point', CHECKPOINT, DOWNSTREAM],
    'tiflow: pkg/txnutil/gc/gc_manager.go',
    'collected-too-early',
  ),
];
