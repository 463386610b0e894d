import type { CheckSpec } from '../check.ts';
import { deadlockEnds } from './deadlock-ends.ts';
import { lockExclusive } from './lock-exclusive.ts';
import { cdcOldValueCheck } from './old-value.ts';

/** The checks that are added only to runs with a workload of transactions. */
export const TXN_CHECKS: readonly CheckSpec[] = [lockExclusive, deadlockEnds, cdcOldValueCheck];
