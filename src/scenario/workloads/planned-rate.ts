import { US_PER_MS, US_PER_S } from '../../model/time.ts';
import type { ScenarioDoc } from '../document/document.ts';
import type { WorkloadSpec } from './index.ts';
import { fallbackWorkloadOf, steadyWorkloadsOf } from './steady.ts';

/** About how long a raw operation and a transaction take in a healthy cluster. */
const RAW_OP_LATENCY_US = 3 * US_PER_MS;
const TXN_LATENCY_US = 12 * US_PER_MS;
/** What a raw read and a transaction cost the simulator, in raw writes. */
const READ_COST = 0.25;
const TXN_COST = 2;

/** Estimates the steady load of a document, in raw writes a second. It leaves out the readers, which `setLoad` does not change. */
export function plannedWritesPerS(scenario: ScenarioDoc): number {
  const steady = steadyWorkloadsOf(scenario);
  const specs = [
    scenario.workload.filter(({ id }) => steady.includes(id)),
    fallbackWorkloadOf(scenario) ?? [],
  ];
  return Math.round(specs.flat().reduce((sum, spec) => sum + rateOf(spec), 0));
}

function rateOf(spec: WorkloadSpec): number {
  const rateForInterval = (us: number) => (spec.threads * US_PER_S) / us;
  switch (spec.kind) {
    case 'reads':
      return 0;
    case 'mixed':
      return (
        rateForInterval(Math.max(spec.thinkUs, RAW_OP_LATENCY_US)) *
        (1 - ((1 - READ_COST) * spec.readPercent) / 100)
      );
    case 'ranges':
      return rateForInterval(Math.max(spec.thinkUs, RAW_OP_LATENCY_US));
    case 'ycsb':
      return Math.min(spec.targetOpsPerS || Infinity, rateForInterval(RAW_OP_LATENCY_US));
    case 'counter':
    case 'locks':
      return rateForInterval(spec.thinkUs + RAW_OP_LATENCY_US);
    case 'bank':
    case 'journal':
    case 'append':
      return TXN_COST * rateForInterval(spec.thinkUs + TXN_LATENCY_US);
  }
}
