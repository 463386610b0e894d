import type { CheckSpec } from '../check.ts';
import { deadlockEndsCheck } from './deadlock-ends.ts';
import { lockExclusiveCheck } from './lock-exclusive.ts';
import { cdcOldValueCheck } from './old-value.ts';

/** The checks that are added only to runs with a workload of transactions. */
export const TXN_CHECKS: readonly CheckSpec[] = [lockExclusiveCheck, deadlockEndsCheck, cdcOldValueCheck];
