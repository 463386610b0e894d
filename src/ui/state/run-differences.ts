import type { Result } from '../../base/result.ts';
import { untilDone } from '../../jobs/until-done.ts';
import type { Effect } from '../../model/outcome.ts';
import type { EngineCalls } from '../../worker/protocol.ts';

export type ComparedRun = Parameters<EngineCalls['compare']>[0];

/** The time budget per call of a comparison. It is short, because the same worker may have an edit to run next. */
const BUDGET_MS = 30;

/** Returns the differences between two runs that are beyond chance. */
export function significantRunDifferences(
  engine: Pick<EngineCalls, 'compare'>,
  [a, b]: readonly [ComparedRun, ComparedRun],
  signal: AbortSignal,
): Promise<Result<readonly Effect[]>> {
  return untilDone(() => engine.compare(a, b, BUDGET_MS), signal);
}
