import type { Delivery, Outcome } from './outcome.ts';

/** The checks whose violation shows that a changefeed's target lacked a change below its checkpoint. */
const CHECKPOINT_CHECKS = new Set([
  'checkpoint-soundness',
  'downstream-equality',
  'target-completeness',
  'target-contents',
  'tables-covered',
  'ddl-complete',
]);
const RESOLVED_TS_CHECKS = new Set(['resolved-ts-safety', 'snapshot-cut']);

/**
 * True if a target has been shown to lack a change below its checkpoint. A later write may repair a key, but the lost change stays lost.
 * The outcome does not say which changefeed violated a check, so a violation counts for all.
 */
export function isCheckpointProvenWrong({ safety }: Outcome, delivery: Delivery | undefined): boolean {
  if (safety.violated.some((id) => CHECKPOINT_CHECKS.has(id))) return true;
  return delivery !== undefined && (delivery.wrong + delivery.lost > 0 || delivery.wrongTables !== undefined);
}

/**
 * True if a changefeed's target has every change up to the checkpoint right now. False also while such a change was skipped in favour of a
 * newer version that has not arrived yet (`overtaken`).
 */
export function isCompleteToCheckpoint(outcome: Outcome, delivery: Delivery | undefined): boolean {
  return delivery?.overtaken === undefined && !isCheckpointProvenWrong(outcome, delivery);
}

export function isAnyCheckpointProvenWrong(outcome: Outcome): boolean {
  return outcome.delivery.some((each) => isCheckpointProvenWrong(outcome, each));
}

/** True if a check has shown that not every change below the resolved ts was sent. */
export function isResolvedTsProvenWrong({ safety }: Outcome): boolean {
  return safety.violated.some((id) => RESOLVED_TS_CHECKS.has(id));
}
