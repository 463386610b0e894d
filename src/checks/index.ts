import { assert } from '../base/assert.ts';
import { SharedCheckState } from './shared/shared-state.ts';
import type { Check, CheckSpec } from './check.ts';
import { COMMON_CHECKS } from './common.ts';
import { TXN_CHECKS } from './txn/index.ts';
import { safeTsSoundCheck } from './txn/safe-ts-sound.ts';
import { SCHEMA_CHECKS } from './schemas/index.ts';
import { STREAM_CHECKS } from './streaming/index.ts';

export { SharedCheckState } from './shared/shared-state.ts';
export { CopyOnWriteNumbers } from './shared/copy-on-write.ts';
export type { RegionColumn, RegionStateTable } from './shared/region-state-table.ts';
export type {
  TargetBacklog,
  Check,
  CheckInfo,
  CheckSpec,
  KeyComparison,
  TargetComparison,
  Violation,
} from './check.ts';

export { COMMON_CHECKS, safeTsSoundCheck, SCHEMA_CHECKS, STREAM_CHECKS, TXN_CHECKS };

/** The list of all correctness checks. */
export const CHECKS: readonly CheckSpec[] = [
  ...COMMON_CHECKS,
  ...SCHEMA_CHECKS,
  ...STREAM_CHECKS,
  safeTsSoundCheck,
  ...TXN_CHECKS,
];

/** Returns the checks with these ids, in the order of {@link CHECKS}. Throws on an unknown id. */
export function checksNamed(ids: readonly string[]): readonly CheckSpec[] {
  for (const id of ids) {
    assert(
      CHECKS.some((spec) => spec.id === id),
      `unknown check ${id}`,
    );
  }
  return CHECKS.filter((spec) => ids.includes(spec.id));
}

/** Fresh checks for one run, all or those named, in the order of {@link CHECKS}. Ids must exist. */
export function createChecks(ids?: readonly string[], shared = new SharedCheckState()): Check[] {
  return (ids === undefined ? CHECKS : checksNamed(ids)).map((spec) => spec.create(shared));
}
