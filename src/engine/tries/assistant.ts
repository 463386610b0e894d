import { isDeepEqual } from '../../base/deep-equal.ts';
import type { TryRun } from '../../model/tries.ts';
import type { TriesRequest } from '../../scenario/document/tries.ts';
import { BranchPoint } from './branch-point.ts';
import { Comparison, toEnd } from './comparison.ts';
import type { PlayedTry } from './played-try.ts';

/** One task for a {@link TriesAssistant}. Without a `run`, it only prepares for the request's runs. */
export interface AssistantTask {
  readonly request: TriesRequest;
  readonly run?: TryRun | undefined;
  /** The comparison's own memory budget, since the budget can stop a run. */
  readonly memoryBytes?: number | undefined;
}

/** Simulates single runs on behalf of a comparison on another thread. It keeps the runs that they all start from. */
export class TriesAssistant {
  private last: { readonly task: AssistantTask; readonly comparison: Comparison } | null = null;

  /** Returns what the comparison would get by simulating the run itself; null for a run that it would abandon. */
  play({ run, ...task }: AssistantTask): PlayedTry | null {
    if (this.last === null || !isDeepEqual(this.last.task, task)) {
      const branchPoint = BranchPoint.of(task.request, task.memoryBytes);
      if (!branchPoint.ok) throw new Error(branchPoint.error);
      const comparison = new Comparison(branchPoint.value, task.request.until);
      toEnd(comparison.prepare());
      this.last = { task, comparison };
    }
    return run === undefined ? null : toEnd(this.last.comparison.simulate(run));
  }
}
