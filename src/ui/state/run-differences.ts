import type { Result } from '../../base/result.ts';
import type { Effect } from '../../model/outcome.ts';
import type { EngineCalls } from '../../worker/protocol.ts';

export type ComparedRun = Parameters<EngineCalls['compare']>[0];

/** The time budget per call of a comparison. It is short, because the same worker may have an edit to run next. */
const BUDGET_MS = 30;

/** Returns the differences between two runs that are beyond chance; null once `isWanted` returns false. */
export async function significantRunDifferences(
  engine: Pick<EngineCalls, 'compare'>,
  [a, b]: readonly [ComparedRun, ComparedRun],
  isWanted: () => boolean = () => true,
): Promise<Result<readonly Effect[]> | null> {
  while (isWanted()) {
    const answer = await engine.compare(a, b, BUDGET_MS);
    if (answer !== 'pending') return isWanted() ? answer : null;
  }
  return null;
}
