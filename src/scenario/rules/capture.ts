import { extraRule, remedy, rule } from './rule.ts';
import type { RuleSpec } from './rule.ts';

const WRITER = 'single-writer';
const SINK = 'sink-order';
const CHECKPOINT = 'checkpoint-soundness';
const DOWNSTREAM = 'downstream-equality';
const PROGRESS = 'resolved-ts-progress';

/** The capture cluster: from the event feed to the second cluster. */
export const CAPTURE_RULES: readonly RuleSpec[] = [
  extraRule(
    'R-FENCE',
    'A capture that lost its lease cannot write any more; config.ticdc.fence says how: the owner waits one more lease time, or the downstream cluster refuses an older token.',
    [WRITER],
    'tiflow#9440; ticdc#6092',
    'zombie-writer',
  ),
  rule(
    'R-RANGE-LOCK',
    'The subscriptions of a span never overlap.',
    [SINK, DOWNSTREAM],
    'migration: cdc/pkg/regionspan/region_range_lock.go',
    'merge-subscribed-twice',
  ),
  remedy(
    ['config.causalTs.flushOn=candidate'],
    'R-SAFE-INTERVAL',
    'A resolved ts is lowered by the safe interval before use.',
    [CHECKPOINT],
    'migration#196',
    'h3-flush-too-early',
  ),
  rule(
    'R-RESOLVE-STUCK-LOCKS',
    'Where the resolved ts of a Region stands still, the capture looks at its locks, and ends those whose transaction is over.',
    [PROGRESS],
    'tiflow: pkg/txnutil/lock_resolver.go',
    'stuck-lock',
  ),
  rule(
    'R-SORT',
    'Changes are sorted by timestamp before they leave.',
    [SINK, CHECKPOINT, DOWNSTREAM],
    'migration#147',
    'busy-feed',
  ),
  rule(
    'R-SORT-GATE',
    'Only changes at or below the resolved ts leave the sorter.',
    [SINK, CHECKPOINT],
    'migration#154',
    'busy-feed',
  ),
  rule(
    'R-STABLE-TIE',
    'Equal timestamps leave in the order they came.',
    [DOWNSTREAM],
    'migration#194',
    'one-batch-twice',
  ),
  rule(
    'R-KEY-AFFINITY',
    'All changes of a key go through one sink worker.',
    [SINK, DOWNSTREAM],
    'migration: cdc/cdc/sink/tikv.go',
    'busy-feed',
  ),
  rule(
    'R-OP-ORDER',
    'A worker flushes when puts turn into deletes or back.',
    [SINK, DOWNSTREAM],
    'migration#185',
    'busy-feed',
  ),
  rule(
    'R-CKPT-AFTER-FLUSH',
    'The checkpoint follows what every sink worker has flushed.',
    [CHECKPOINT],
    'migration: cdc/cdc/sink/tikv.go',
    'full-hands',
  ),
  rule(
    'R-CKPT-MIN',
    'The checkpoint is the minimum over all spans, those nobody works on included.',
    [CHECKPOINT],
    'tiflow: cdc/scheduler/internal/v3/replication/replication_manager.go',
    'lost-lease',
  ),
  rule(
    'R-REDISPATCH-FROM-CKPT',
    'A span that moves to another capture starts again from the checkpoint.',
    [CHECKPOINT, DOWNSTREAM],
    'tiflow: cdc/scheduler/internal/v3/replication/replication_set.go',
    'full-hands',
  ),
  rule(
    'R-WAIT-UNDETERMINED',
    'The owner waits for a capture of unknown state before it gives its span away.',
    [WRITER, DOWNSTREAM],
    'tiflow#6550',
    'owner-switch',
  ),
  rule(
    'R-EPOCH-FILTER',
    'Messages of an earlier owner or processor are dropped.',
    [WRITER],
    'tiflow: cdc/scheduler/internal/v3/agent/agent.go',
    'former-owner',
  ),
  rule(
    'R-SUICIDE',
    'A capture that lost its lease stops everything it does.',
    [WRITER, DOWNSTREAM],
    'tiflow: cdc/capture/capture.go',
    'lost-lease',
  ),
  rule(
    'R-STORE-ID',
    'A capture asks for the store that PD names, even at an address where it has met another one.',
    ['store-id'],
    'tiflow#12162',
    'address-reused',
  ),
  rule(
    'R-BDR-SOURCE',
    'In BDR mode a sink marks every transaction with a source id, even after its capture has restarted.',
    ['no-loop'],
    'tiflow#10925',
    'both-directions',
  ),
  rule(
    'R-OWNER-TXN-GUARD',
    'What an owner writes to etcd is refused once it is no longer the owner.',
    ['owner-writes'],
    'tiflow: pkg/orchestrator/etcd_worker.go',
    'late-status',
  ),
  rule(
    'R-GC-SAFEPOINT',
    'The owner keeps the safe point of garbage collection below every checkpoint, and a changefeed that begins below it fails.',
    ['gc-safe-point', CHECKPOINT, DOWNSTREAM],
    'tiflow: pkg/txnutil/gc/gc_manager.go',
    'collected-too-early',
  ),
];
