import type { Delivery, Outcome } from './outcome.ts';

/** A violation of one of these shows that a target lacked something below its checkpoint. */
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
 * Whether it can no longer be said that a target has every change up to its checkpoint. A later write may mend a key, but the lost change
 * stays lost. The outcome does not say which changefeed violated a check, so that counts for all.
 */
export function isCheckpointRefuted({ safety }: Outcome, delivery: Delivery | undefined): boolean {
  if (safety.violated.some((id) => CHECKPOINT_CHECKS.has(id))) return true;
  return delivery !== undefined && (delivery.wrong + delivery.lost > 0 || delivery.wrongTables !== undefined);
}

/** Whether a target has every change up to its checkpoint right now. Overtaken keys lack one only for a while. */
export function isCompleteToCheckpoint(outcome: Outcome, delivery: Delivery | undefined): boolean {
  return delivery?.overtaken === undefined && !isCheckpointRefuted(outcome, delivery);
}

export function isAnyCheckpointRefuted(outcome: Outcome): boolean {
  return outcome.delivery.some((each) => isCheckpointRefuted(outcome, each));
}

/** Whether it can no longer be said that every change below the resolved ts has been sent. */
export function isResolvedTsRefuted({ safety }: Outcome): boolean {
  return safety.violated.some((id) => RESOLVED_TS_CHECKS.has(id));
}
