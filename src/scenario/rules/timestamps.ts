import { US_PER_MS } from '../../model/time.ts';
import { TSO_RULES } from './pd.ts';
import { rulesNeedingFeature, ruleWithCommands, defineRule } from './rule.ts';
import type { RuleSpec } from './rule.ts';

const PROVIDER = 'provider-order';
const STAMPED = 'stamped-under-leadership';
const REGION_MAX_TS = 'region-max-ts';
const CAUSALITY = 'causality';
const RESOLVED = 'resolved-ts-safety';
const READS = 'read-your-writes';

/** The protocol rules of timestamps: PD's, and those of raw writes with both cached timestamps and hybrid clocks. */
export const TIMESTAMP_RULES: readonly RuleSpec[] = [
  ...TSO_RULES,
  defineRule(
    'R-FLUSH-LEADER',
    'A new leader flushes its TSO cache before it assigns a timestamp to a write.',
    [CAUSALITY, READS],
    'tikv#13520',
    'h1-transfer-without-flush',
  ),
  defineRule(
    'R-FLUSH-MERGE',
    'After a merge, the leader of the target Region flushes its TSO cache.',
    [CAUSALITY, READS],
    'tikv#12697',
    'h5-merge-without-flush',
  ),
  {
    ...defineRule(
      'R-SYNC-GATE',
      'A leader rejects writes until it has synced its timestamps for the current term and Region version.',
      [STAMPED, CAUSALITY, READS],
      'tikv#12573; tikv#13520',
      'h4a-stamped-before-elected',
    ),
    alsoIn: 'h2-flush-too-late',
  },
  defineRule(
    'R-TERM-CHECK',
    'A write that got its timestamp in one term is not proposed in a later term.',
    [STAMPED, RESOLVED, CAUSALITY],
    'tikv: components/raftstore/src/store/util.rs (check_term); tikv#13520',
    'h4b-stamped-then-deposed',
  ),
  defineRule(
    'R-CLEAR-ON-FAILED-FLUSH',
    'A flush empties the TSO cache even if it fails to fetch a new batch.',
    [PROVIDER, CAUSALITY],
    'tikv: components/causal_ts/src/tso.rs',
    'h10-failed-flush',
  ),
  ruleWithCommands(
    [{ at: 3_145 * US_PER_MS, do: 'get', key: 'a' }],
    'R-CLEAR-INSERT-ATOMIC',
    'A flush empties the TSO cache and inserts the new batch in one atomic step.',
    [PROVIDER, CAUSALITY],
    'tikv: components/causal_ts/src/tso.rs',
    'h12-clear-after-insert',
  ),
  defineRule(
    'R-BATCH-LIST',
    'A store caches several batches of timestamps, so that it can keep writing while PD is unavailable.',
    ['write-availability'],
    'tikv#12970',
    'write-without-pd',
  ),
  ...rulesNeedingFeature(
    'hlc',
    defineRule(
      'R-RMT-LEADER',
      'With HLC, a new leader advances its clock past the largest timestamp of its Region.',
      [REGION_MAX_TS, CAUSALITY],
      'rfcs#86, first draft',
      'hlc-transfer',
    ),
    defineRule(
      'R-RMT-APPENDED',
      'With HLC, the largest timestamp of a Region includes log entries that are not yet applied.',
      [REGION_MAX_TS, CAUSALITY],
      'rfcs#86, first draft, which counts applied entries only',
      'hlc-unapplied',
    ),
    defineRule(
      'R-RMT-SNAP',
      'With HLC, a snapshot carries the largest timestamp of its Region.',
      [REGION_MAX_TS, CAUSALITY],
      'rfcs#86, first draft, which leaves snapshots out',
      'h7-snapshot-without-max-ts',
    ),
    defineRule(
      'R-RMT-SPLIT',
      'With HLC, a new Region inherits the largest timestamp of the one it was split from.',
      [REGION_MAX_TS, CAUSALITY],
      'rfcs#86, first draft',
      'hlc-split',
    ),
    defineRule(
      'R-RMT-MERGE',
      'With HLC, the leader of a merged Region advances its clock past the largest timestamp of both Regions.',
      [REGION_MAX_TS, CAUSALITY],
      'rfcs#86, first draft',
      'hlc-merge',
    ),
    defineRule(
      'R-HLC-RESOLVED',
      'With HLC, a store that confirms a resolved ts includes it in its Raft messages, and every clock advances past it.',
      [RESOLVED],
      'rfcs#86, first draft, which lifts a clock above writes only',
      'hlc-resolved-ts',
    ),
  ),
  defineRule(
    'R-LOCK-BEFORE-TS',
    'A write takes its memory lock before it gets its timestamp.',
    [RESOLVED, 'key-guard'],
    'rfcs: text/0083-rawkv-change-data-capture.md',
    'h8-lock-after-ts',
  ),
  defineRule(
    'R-SECOND-TS',
    'A write gets a larger timestamp than its memory lock.',
    [RESOLVED, 'key-guard'],
    'tikv: src/storage/mod.rs (get_raw_key_guard)',
    'h8-lock-after-ts',
  ),

  defineRule(
    'R-TS-IN-LATCH',
    'An atomic operation gets its timestamp after it acquires the latch on its key, not before.',
    ['cas-chain', 'linearizability'],
    'tikv#13550',
    'h9-cas-order',
  ),
];
