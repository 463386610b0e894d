import type { RegionId } from './ids.ts';
import type { OperatorSentences, OperatorStatement } from './words/operators.ts';

/**
 * A Region has one operator at a time. A new one replaces one of a lower priority, and no other
 * (pd: pkg/schedule/operator/operator_controller.go, isHigherPriorityOperator).
 */
export const PRIORITY = { medium: 1, high: 2, urgent: 3 } as const;
export type Priority = (typeof PRIORITY)[keyof typeof PRIORITY];

const { medium, high, urgent } = PRIORITY;

const PRIORITIES: Readonly<Record<string, Priority>> = {
  'operator.evict-leader': urgent,
  'operator.change-peers': urgent,
  'operator.add-missing-replica': high,
  'operator.replace-down-replica': high,
  'operator.replace-offline-replica': high,
  'operator.make-room': high,
  'operator.leave-joint-state': high,
  'operator.hot-region': high,
  'operator.balance-leaders': medium,
  'operator.balance-replicas': medium,
  'operator.promote-learner': medium,
  'operator.demote-voter': medium,
  'operator.remove-orphaned-learner': medium,
  'operator.remove-down-replica': medium,
  'operator.remove-offline-replica': medium,
  'operator.remove-extra-replica': medium,
  'operator.leader-by-rule': medium,
  'operator.isolate-replica': medium,
  'operator.split-by-rule': medium,
  'operator.merge-small-region': medium,
} satisfies Record<keyof OperatorSentences, Priority>;

/** Returns the priority of a PD operator. One that a user requested is urgent. */
export function priorityOf([name]: OperatorStatement): Priority {
  return PRIORITIES[name] ?? urgent;
}

/** True if this operator would make PD refuse a user's request for the Region. */
export function blocksUserOperators(operator: OperatorStatement, region: RegionId): boolean {
  const isMergeTarget = operator[0] === 'do.merge-region' && operator[2] === region;
  return (operator[1] === region || isMergeTarget) && priorityOf(operator) === urgent;
}
