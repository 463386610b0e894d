import type { RuleSet } from '../../model/config.ts';
import { CAPTURE_RULES } from './capture.ts';
import { CDC_RULES } from './cdc.ts';
import { READ_RULES } from './reads.ts';
import { RECOVERY_RULES } from './recovery.ts';
import { SCHEMA_RULES } from './schemas.ts';
import { TIMESTAMP_RULES } from './timestamps.ts';
import { needing, rule } from './rule.ts';
import type { RuleSpec } from './rule.ts';
import { TXN_RULES } from './txn.ts';
import { STREAM_RULES } from './streaming.ts';

export type { RuleSpec } from './rule.ts';

const READS = 'read-your-writes';

export const RULES: readonly RuleSpec[] = [
  ...TIMESTAMP_RULES,

  ...TXN_RULES,
  ...RECOVERY_RULES,
  ...SCHEMA_RULES,
  ...CDC_RULES,
  ...CAPTURE_RULES,

  // Regions and consensus.
  rule(
    'R-COMMIT-OWN-TERM',
    'A leader commits by counting only entries of its own term.',
    ['leader-completeness', 'state-machine-safety'],
    'Raft paper, 5.4.2 and figure 8',
    'old-term-entry',
  ),
  rule(
    'R-VOTE-AFTER-PERSIST',
    'A vote is sent only after it is on disk.',
    ['election-safety'],
    'Raft paper, figure 2',
    'vote-before-disk',
  ),
  rule(
    'R-ACK-AFTER-PERSIST',
    'An append is acknowledged only after it is on disk.',
    ['leader-completeness', 'state-machine-safety'],
    'Raft paper, figure 2',
    'ack-before-disk',
  ),
  rule(
    'R-VOTE-LOG-CHECK',
    'A vote goes only to a candidate whose log is at least as complete.',
    ['leader-completeness', 'state-machine-safety'],
    'Raft paper, 5.4.1',
    'incomplete-log',
  ),
  rule(
    'R-JOINT-BOTH-HALVES',
    'While membership changes, a majority of the old and of the new members is needed.',
    ['leader-completeness', 'state-machine-safety'],
    'Raft paper, 6',
    'joint-halves',
  ),
  rule(
    'R-READ-QUORUM',
    'A read without a lease is answered only after a quorum confirmed the leader.',
    [READS],
    'Raft thesis, 6.4',
    'deposed-reader',
  ),
  rule(
    'R-READ-OWN-TERM',
    'A new leader answers no read before it has committed an entry of its own term.',
    [READS, 'linearizability'],
    'Raft thesis, 6.4; tikv#6340; etcd#7332',
    'read-before-own-term',
  ),
  rule(
    'R-READ-CTX-UNIQUE',
    'Each read index has a context of its own, so that a late answer confirms no later read.',
    [READS, 'linearizability'],
    'etcd#20418; etcd-io/raft#397',
    'late-heartbeat',
  ),
  rule(
    'R-CAS-ONCE',
    'A compare-and-swap that may have been carried out is not sent again.',
    ['linearizability'],
    'Raft thesis, 6.3; client-go: internal/locate/region_request.go, which sends it again',
    'cas-sent-twice',
  ),
  ...needing(
    'relay',
    rule(
      'R-RELAY-OWN-ACK',
      'A replica that passes entries on acknowledges for itself only.',
      ['leader-completeness', 'state-machine-safety'],
      'rfcs#98',
      'fr-own-ack',
    ),
    rule(
      'R-RELAY-TERM',
      'What a replica was to pass on for a leader is over with that leader’s term.',
      ['election-safety', 'state-machine-safety'],
      'raft-rs#485',
      'fr-late-read',
    ),
  ),
  rule(
    'R-MERGE-CATCHUP-BY-INDEX',
    'A source has caught up with a merge when it applied the PrepareMerge of that merge, not of an earlier one.',
    ['merge-completeness'],
    'tikv#6460',
    'merge-generations',
  ),
  rule(
    'R-ROLLBACK-MAJORITY',
    'A merge is rolled back only when a majority of the source’s peers wants it.',
    ['merge-rollback'],
    'tikv#6584',
    'merge-rollback-minority',
  ),
  rule(
    'R-MERGE-ATOMIC-DESTROY',
    'A snapshot and the Regions it replaces change hands in one write.',
    ['merge-completeness'],
    'tikv#7027',
    'merge-crash-in-snapshot',
  ),
  rule(
    'R-MERGE-FLAG-RESTORE',
    'A store that restarts remembers which of its Regions are merging.',
    ['merge-completeness'],
    'tikv#5868',
    'merge-restart',
  ),
  rule(
    'R-LEASE-SUSPECT-EARLY',
    'A leader gives its lease up before it tells anybody that a PrepareMerge is committed.',
    ['lease-disjoint', READS],
    'tikv#8056',
    'lease-in-merge',
  ),
  rule(
    'R-NO-EARLY-VOTE',
    'A store that has restarted gives no vote for one election timeout: it has forgotten whose lease it supports.',
    ['lease-disjoint', READS],
    'tikv#15035',
    'forgotten-lease',
  ),
  rule(
    'R-READ-EPOCH-RECHECK',
    'A read that waited checks the Region again before it is answered.',
    [READS],
    'tikv#1682',
    'read-across-split',
  ),
  rule(
    'R-PREVOTE',
    'A peer asks whether it could win before it raises its term.',
    ['leader-calm'],
    'Raft thesis, 9.6',
    'lonely-candidate',
  ),
  rule(
    'R-CHECK-QUORUM',
    'A leader that does not hear from a quorum steps down.',
    ['leader-calm'],
    'Raft thesis, 6.2',
    'deaf-leader',
  ),
  ...READ_RULES,
  ...STREAM_RULES,
];

export const RULE_IDS: readonly string[] = RULES.map((entry) => entry.id);

function specOf(id: string): RuleSpec | undefined {
  return RULES.find((entry) => entry.id === id);
}

/** Whether a rule holds in a run with these switches. */
export function holds(rules: RuleSet, id: string): boolean {
  return specOf(id)?.initially === 'off' ? (rules.on ?? []).includes(id) : !rules.off.includes(id);
}

/** The switches with one of them set; what is as it is initially is not written down. An unknown id is written down too. */
export function withRule(rules: RuleSet, id: string, wanted: boolean): RuleSet {
  const spec = specOf(id);
  if (spec !== undefined && holds(rules, id) === wanted) return rules;
  const { off, on = [] } = rules;
  const listedOff = off.filter((each) => each !== id);
  const listedOn = on.filter((each) => each !== id);
  const initially = spec?.initially ?? (wanted ? 'off' : 'on');
  const offNow = !wanted && initially === 'on' ? [...listedOff, id] : listedOff;
  const onNow = wanted && initially === 'off' ? [...listedOn, id] : listedOn;
  return onNow.length === 0 ? { off: offNow } : { off: offNow, on: onNow };
}

/** The story is timed so that a rule decides its outcome. On other timers that race may not happen. */
export function stagesRace(story: string): boolean {
  return story !== '' && RULES.some((entry) => entry.story === story);
}
