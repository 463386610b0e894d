import { rulesNeedingFeature, defineRule } from './rule.ts';
import type { RuleSpec } from './rule.ts';

const SNAPSHOT = ['snapshot-isolation', 'bank-sum'];
const SAFE_TS = ['safe-ts-sound'];

/** The protocol rules of follower reads and stale reads. */
export const READ_RULES: readonly RuleSpec[] = rulesNeedingFeature(
  'readers',
  defineRule(
    'R-REPLICA-APPLIED',
    'A follower serves a read only after it has applied the log up to the leader’s read index.',
    SNAPSHOT,
    'tikv#5051',
    'reads-follower-waits',
  ),
  defineRule(
    'R-REPLICA-LOCKS',
    'The leader checks for a memory lock on the key of a follower read.',
    SNAPSHOT,
    'tikv#8926',
    'reads-follower-waits',
  ),
  defineRule(
    'R-REPLICA-MAX-TS',
    'The leader raises its max ts to the timestamp of a follower read.',
    SNAPSHOT,
    'tikv#8669',
    'reads-follower-waits',
  ),
  defineRule(
    'R-REPLICA-LOCKS-AT-LEADER',
    'A former leader forwards a follower’s read index request unchanged, so that the current leader checks the locks.',
    SNAPSHOT,
    'tikv#12115',
    'reads-follower-waits',
  ),
  defineRule(
    'R-STALE-SAFE-TS',
    'A replica serves a stale read only at or below its safe ts.',
    SNAPSHOT,
    'tikv#9347',
    'reads-zone-cut',
  ),
  defineRule(
    'R-SAFE-TS-INDEX',
    'A replica adopts a safe ts only after it has applied the log up to the index sent with it.',
    SAFE_TS,
    'tikv#10104',
    'reads-zone-cut',
  ),
  defineRule(
    'R-SAFE-TS-LOCKS',
    'A new leader scans its locks before it advances the safe ts.',
    SAFE_TS,
    'tikv: components/resolved_ts/src/scanner.rs',
    'reads-lock-holds-safe-ts',
  ),
  defineRule(
    'R-SAFE-TS-MERGE-MIN',
    'After a merge, the Region’s safe ts is the lower of the two original Regions’ safe ts values.',
    SAFE_TS,
    'tikv#10215',
    'reads-through-merge',
  ),
  defineRule(
    'R-SAFE-TS-MERGE-STOP',
    'The safe ts of a merge’s source Region stops advancing when PrepareMerge commits.',
    SAFE_TS,
    'tikv#10215',
    'reads-through-merge',
  ),
  defineRule(
    'R-STALE-GC',
    'A client rejects a stale read below the GC safe point.',
    ['gc-safe-point'],
    'client-go: tikv/kv.go (CheckVisibility)',
    'reads-too-old',
  ),
);
