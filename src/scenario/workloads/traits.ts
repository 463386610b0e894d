import type { WorkloadSpec } from './index.ts';

/* What the engine asks of a workload. Apart from the schemas, which its first load does without. */

/** It goes on until the run ends. */
export function isEndless(spec: WorkloadSpec): boolean {
  return 'endAtUs' in spec && spec.endAtUs === 0 && !('operations' in spec && spec.operations > 0);
}

export function runsUpstream(spec: WorkloadSpec): boolean {
  return spec.kind !== 'bank' || spec.cluster !== 'recovery';
}
