import process from 'node:process';
import { AssertionError, must } from '../../base/assert.ts';
import { randomSyntheticCluster, pdCtlRegionOutput, pdCtlStoreOutput } from '../../dump/synthetic-cluster.ts';
import { scenarioOfImportedCluster } from '../../dump/document/index.ts';
import { importCluster } from '../../dump/cluster.ts';
import type { ImportedCluster } from '../../dump/cluster.ts';
import type { ClusterChangePlan } from '../../dump/plan/index.ts';
import { diagnoseCluster } from '../../dump/questions/index.ts';
import { parsePastedText } from '../../dump/read/text.ts';
import { inspectReport, parsePlanOption } from '../../headless/inspect.ts';
import { US_PER_S } from '../../model/time.ts';
import type { Io } from '../io.ts';
import type { BenchFigure, CliDependencies } from '../dependencies.ts';
import { median } from './stats.ts';

/** `bench inspect`: times the import of a large cluster, from its text to its findings, and to the end of its first simulated second. */
export function benchInspect(runs: number, io: Io, deps: CliDependencies): readonly BenchFigure[] {
  const measure = (regions: number, use: (imported: ImportedCluster) => unknown): number => {
    const syntheticCluster = randomSyntheticCluster(regions, 1);
    const texts = [pdCtlStoreOutput(syntheticCluster), pdCtlRegionOutput(syntheticCluster)];
    return median(
      Array.from({ length: runs }, () => {
        const startedMs = io.now();
        use(importCluster(texts.map((text) => parsePastedText('bench', text))));
        return io.now() - startedMs;
      }),
    );
  };
  const planChange = (imported: ImportedCluster): ClusterChangePlan => {
    const plan = parsePlanOption(imported, 'remove 11 14; add 4', 'plan');
    if (!plan.ok) throw new AssertionError(plan.error);
    return plan.value;
  };
  const simulate = (imported: ImportedCluster): void => {
    const engine = deps.createEngine(must(scenarioOfImportedCluster(imported).scenario, 'a scenario'), {
      history: false,
    });
    if (!engine.ok) throw new AssertionError(engine.error);
    engine.value.advance(US_PER_S);
  };
  return [
    { name: 'inspect: facts of 100,000 Regions', value: measure(100_000, diagnoseCluster), unit: 'ms' },
    {
      name: 'inspect: a plan for 100,000 Regions',
      value: measure(100_000, (imported) => inspectReport(imported, 0, planChange(imported))),
      unit: 'ms',
    },
    {
      name: 'inspect: peak memory, with writing the text',
      value: process.resourceUsage().maxRSS / 1_024,
      unit: 'MiB',
    },
    { name: 'inspect: 10,000 Regions to one simulated second', value: measure(10_000, simulate), unit: 'ms' },
  ];
}
