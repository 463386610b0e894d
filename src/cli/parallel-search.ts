import { setImmediate } from 'node:timers/promises';
import type { PlayComparison } from '../headless/tries.ts';
import { WorkAhead } from '../jobs/work-ahead.ts';
import { WorkerPool } from '../jobs/worker-pool.ts';
import type { TryRun } from '../model/tries.ts';
import type { TaskThread } from './threads.ts';

/** Plays a comparison of mitigations on this thread. During a search, `jobs` − 1 further threads simulate the candidates that it will need. */
export function playOnThreads(start: () => TaskThread, jobs: number, memoryBytes: number): PlayComparison {
  return async (comparison, request) => {
    const end = new AbortController();
    const task = { kind: 'mitigation', request, memoryBytes } as const;
    const ahead = new WorkAhead({
      lend: new WorkerPool({ start, restingMax: 0 }).lend,
      size: request.search === undefined ? 0 : jobs - 1,
      signal: end.signal,
      warmUp: (thread) => thread.run(task),
      call: (thread, run: TryRun) => thread.run({ ...task, run }),
    });
    try {
      const work = comparison.run(request);
      for (let step = work.next(); ; step = work.next()) {
        if (step.done === true) return step.value;
        ahead.expect(step.value.upcoming);
        // The other threads' results arrive through the event loop.
        await setImmediate();
        comparison.deliver(ahead.takeResults());
      }
    } finally {
      end.abort();
    }
  };
}
