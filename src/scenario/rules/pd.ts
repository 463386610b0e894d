import { defineRule } from './rule.ts';
import type { RuleSpec } from './rule.ts';

const TSO_MONOTONIC_CHECK = 'tso-monotonic';
const TSO_WINDOW = 'tso-window';
const TSO_ISSUER = 'tso-single-issuer';
const CAUSALITY = 'causality';

/** The protocol rules of PD's timestamp service. */
export const TSO_RULES: readonly RuleSpec[] = [
  defineRule(
    'R-TSO-SYNC-FIRST',
    'A new PD leader allocates timestamps only after it has read the upper bound that the previous leader saved.',
    [TSO_MONOTONIC_CHECK, TSO_WINDOW, CAUSALITY],
    'pd: pkg/tso/tso.go; pd#4885',
    'h11-pd-falls-back',
  ),
  defineRule(
    'R-TSO-CLEAR',
    'A PD member that loses leadership clears the timestamps that it holds in memory.',
    [TSO_MONOTONIC_CHECK],
    'pd: pkg/tso/tso.go; pd#572',
    'pd-failover-and-back',
  ),
  defineRule(
    'R-TSO-SAVE-GUARDED',
    'A PD member can save the timestamp upper bound only while it still holds the leader key in etcd.',
    [TSO_WINDOW, TSO_MONOTONIC_CHECK],
    'pd#9171',
    'pd-late-save',
  ),
  defineRule(
    'R-TSO-POSTCHECK',
    'Before PD returns a timestamp, it checks again that its lease has not expired.',
    [TSO_ISSUER, TSO_MONOTONIC_CHECK],
    'pd: pkg/tso/tso.go',
    'pd-leader-paused',
  ),
];

/**
 * The protocol rules of PD's schedulers and checkers, which read them with `ruleOn(info.rules, id)`. It is empty until a design adds one.
 */
export const SCHEDULING_RULES: readonly RuleSpec[] = [];
