// @module-tag long

import { expect, test } from 'vitest';
import { playOnThreads } from '../../src/cli/parallel-search.ts';
import { doTask } from '../../src/cli/tasks.ts';
import type { TaskThread } from '../../src/cli/threads.ts';
import { changedScenario } from '../../src/engine/outcome/testing.ts';
import { compareTries } from '../../src/engine/tries/comparison.ts';
import { BranchPoint, Comparison, TriesAssistant } from '../../src/engine/tries/index.ts';
import { triesComparison } from '../../src/headless/tries.ts';
import { orThrow } from '../../src/model/arguments.ts';
import { parseScenario } from '../../src/scenario/document/parse.ts';
import { defaultTriesEnd, type TriesRequest } from '../../src/scenario/document/tries.ts';
import { partOf } from '../matrix.ts';

const AT = 4_000_000;
const SCENARIO = orThrow(
  parseScenario({
    v: 2,
    id: 'incident',
    timers: 'fast',
    cluster: {
      splitKeys: ['m'],
      captures: [{ az: 'az-1' }, { az: 'az-2' }],
      changefeeds: [{ id: 'cf-1', spans: 2, sink: 'blackhole://' }],
    },
    workload: [{ kind: 'mixed', id: 'load', threads: 2, keys: 20, thinkUs: '300ms', endAtUs: '1h' }],
  }),
);

/** Compares with an assistant that simulates every `nth` announced run, and returns the report and how many results it delivered. */
function assisted(request: TriesRequest, nth: number) {
  const comparison = new Comparison(orThrow(BranchPoint.of(request)), request.until);
  const assistant = new TriesAssistant();
  const seen = new Set<string>();
  let delivered = 0;
  const work = comparison.run(request);
  for (let step = work.next(); ; step = work.next()) {
    if (step.done === true) return { report: step.value, delivered };
    for (const run of step.value.upcoming.toReversed()) {
      if (seen.has(run.key) || seen.add(run.key).size % nth !== 0) continue;
      // Tasks and results are cloned on their way between threads.
      const played = assistant.play(structuredClone({ request, run }));
      comparison.deliver(new Map([[run.key, structuredClone(played)]]));
      delivered++;
    }
  }
}

test.each(
  partOf([
    ['2s fault id=f fault=cut-link from=capture-b to=store-2', 'likely', 1],
    ['2s fault id=f fault=stall-lane process=store-1 lane=apply', 'likely', 1],
    ['2s kill process=store-1', 'all', 2],
  ] as const),
)('after %s, a search of %s candidates has the same result with an assistant', (fault, search, nth) => {
  const scenario = changedScenario(SCENARIO, [fault]);
  const request = { scenario, at: AT, until: defaultTriesEnd(scenario, AT, []), tries: [], search };
  const { report, delivered } = assisted(request, nth);
  expect(delivered).toBeGreaterThan(1);
  expect(report).toStrictEqual(orThrow(compareTries(request)));
});

test('the command line’s threads start from the same incident as its own, and have ended when it answers', async () => {
  const scenario = changedScenario(SCENARIO, ['2s fault id=f fault=cut-link from=capture-b to=store-2']);
  const plan = { scenario, at: AT, until: null, tries: [], base: null, toggled: [], memoryBytes: 2 ** 29 };
  const counts = { tasks: 0, open: 0 };
  const start = (): TaskThread => {
    counts.open++;
    return {
      status: 'idle',
      run: async (task) => {
        counts.tasks++;
        expect(task).toMatchObject({ request: { scenario, toggled: [] }, memoryBytes: plan.memoryBytes });
        return structuredClone(doTask(task));
      },
      close: () => {
        counts.open--;
      },
    };
  };
  const threaded = await triesComparison(plan, playOnThreads(start, 3, plan.memoryBytes));
  expect(threaded).toStrictEqual(await triesComparison(plan));
  expect(counts.tasks).toBeGreaterThan(4);
  expect(counts.open).toBe(0);
});
