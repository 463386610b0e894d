import { offByDefaultRule, defineRule } from './rule.ts';
import type { RuleSpec } from './rule.ts';

const RESOLVED = 'resolved-ts-safety';
const CHECKPOINT = 'checkpoint-soundness';
const DOWNSTREAM = 'downstream-equality';
const SNAPSHOT_CUT_CHECK = 'snapshot-cut';
const PROGRESS = 'resolved-ts-progress';
const QUORUM = 'resolved-ts-quorum';
const SINK_MEMORY_CHECK = 'sink-memory';

/** The protocol rules of change data capture inside a store. */
export const CDC_RULES: readonly RuleSpec[] = [
  defineRule(
    'R-OBSERVE-BEFORE-ACK',
    'A write reaches the CDC endpoint before it is acknowledged to the client.',
    [RESOLVED],
    'tikv: components/raftstore/src/store/fsm/apply.rs',
    'busy-feed',
  ),
  defineRule(
    'R-FIFO-ENDPOINT',
    'The CDC endpoint sends rows and resolved ts in the order in which it received them.',
    [RESOLVED],
    'tikv: components/cdc/src/endpoint.rs',
    'late-feed',
  ),
  defineRule(
    'R-CHECK-LEADER',
    'A resolved ts is published only after a quorum has confirmed the leader. config.cdc.checkLeader sets whether this check runs before or after the timestamp is chosen.',
    [QUORUM, RESOLVED],
    'tikv#7390; tikv: components/resolved_ts/src/advance.rs',
    'stale-leader',
  ),
  defineRule(
    'R-CHECK-EPOCH',
    'The leader check for a resolved ts also compares the Region epoch.',
    [QUORUM, RESOLVED],
    'tikv: components/resolved_ts/src/advance.rs',
    'split-behind-leader',
  ),
  offByDefaultRule(
    'R-RTS-HONOUR-DISCARD',
    'No resolved ts is published for a Region whose PrepareMerge is committed.',
    [CHECKPOINT, RESOLVED],
    'Raftide’s own, missing from tikv: components/resolved_ts/src/advance.rs',
    'merge-resolved-ts',
  ),
  defineRule(
    'R-EARLY-QUORUM',
    'A round of leader checks ends as soon as every Region has a quorum, without waiting for unresponsive stores.',
    [PROGRESS],
    'tikv#15567',
    'silent-store',
  ),
  defineRule(
    'R-GLOBAL-MIN-LOCK',
    'A resolved ts stays below the timestamp of the oldest write in flight on the store.',
    [RESOLVED],
    'rfcs: text/0083-rawkv-change-data-capture.md',
    'busy-feed',
  ),
  defineRule(
    'R-NO-RTS-BEFORE-INIT',
    'No resolved ts is sent or accepted until the incremental scan has finished.',
    [RESOLVED, CHECKPOINT],
    'tikv#12156',
    'rts-before-init',
  ),
  defineRule(
    'R-SNAPSHOT-ATOMIC',
    'The incremental scan takes its snapshot at the log index where the store starts to observe changes.',
    [SNAPSHOT_CUT_CHECK],
    'tikv: components/cdc/src/initializer.rs',
    'late-feed',
  ),
  defineRule(
    'R-OBSERVE-ID',
    'Batches of changes with an outdated observe ID are dropped.',
    [PROGRESS, RESOLVED],
    'tikv: components/cdc/src/delegate.rs',
    'old-observation',
  ),
  defineRule(
    'R-NO-EVENT-AFTER-ERROR',
    'After a subscription gets an error, no more events are sent for it.',
    [RESOLVED],
    'tikv#17248',
    'scan-meets-split',
  ),
  defineRule(
    'R-EPOCH-EVENT',
    'A split or merge ends the subscription with EpochNotMatch, sent in order with the changes.',
    [RESOLVED, CHECKPOINT, DOWNSTREAM],
    'tikv: components/cdc/src/delegate.rs',
    'scan-meets-split',
  ),
  defineRule(
    'R-DESTROY-EVENT',
    'When a store destroys its replica of a Region, it ends that Region’s subscriptions with RegionNotFound.',
    [PROGRESS],
    'tikv#7356',
    'merged-away',
  ),
  defineRule(
    'R-KEEP-OBSERVING',
    'A store keeps observing a Region until its last subscriber leaves.',
    [SNAPSHOT_CUT_CHECK, DOWNSTREAM],
    'tikv#12262',
    'two-feeds',
  ),
  defineRule(
    'R-CONGESTION',
    'When the event feeds have used up their memory quota, the store ends a Region’s subscription with Congested.',
    [SINK_MEMORY_CHECK],
    'tikv#10135; tikv#17507',
    'slow-capture',
  ),
];
