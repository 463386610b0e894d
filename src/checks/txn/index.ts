import type { CheckSpec } from '../check.ts';
import { deadlockEnds } from './deadlock-ends.ts';
import { lockExclusive } from './lock-exclusive.ts';
import { oldValue } from './old-value.ts';

/** The checks that only a run with a workload of transactions pays for. */
export const TXN_CHECKS: readonly CheckSpec[] = [lockExclusive, deadlockEnds, oldValue];
