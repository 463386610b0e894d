import type { Result } from '../base/result.ts';
import { fail, ok } from '../base/result.ts';
import type { ActionOf } from '../model/command.ts';
import type { FaultStatement } from '../model/words/faults.ts';
import type { RefusalStatement } from '../model/words/refusals.ts';
import { clockSkewFault } from './clock-skew.ts';
import { cutLinkFault } from './cut-link.ts';
import type { FaultKind } from './fault.ts';
import { lossyLinkFault } from './lossy-link.ts';
import { lyingDiskFault } from './lying-disk.ts';
import { partitionZoneFault } from './partition-az.ts';
import { slowDiskFault } from './slow-disk.ts';
import { slowLinkFault } from './slow-link.ts';
import { stallDiskFault } from './stall-disk.ts';
import { stallLaneFault } from './stall-lane.ts';
import { targetErrorFault } from './target-error.ts';

export type { FaultKind, FaultParam, FaultParams } from './fault.ts';

/**
 * The catalogue of faults: conditions that hold until they are healed. A crash or a pause happens once and is an
 * action. A new kind is a file and a line here.
 */
export const FAULTS: readonly FaultKind[] = [
  partitionZoneFault,
  cutLinkFault,
  slowLinkFault,
  lossyLinkFault,
  slowDiskFault,
  stallDiskFault,
  clockSkewFault,
  stallLaneFault,
  lyingDiskFault,
  targetErrorFault,
];

/** Returns the description of the fault that a `fault` action injects; null if its kind or parameters are invalid. */
export function faultStatementOf(action: ActionOf['fault']): FaultStatement | null {
  const kind = findFault(action.fault);
  if (!kind.ok) return null;
  const params = kind.value.check(action.with);
  return params.ok ? kind.value.says(params.value) : null;
}

/** Returns the fault kind called `id`, or a refusal that lists the known kinds. */
export function findFault(id: string): Result<FaultKind, RefusalStatement> {
  const kind = FAULTS.find((entry) => entry.id === id);
  return kind === undefined
    ? fail(['no.fault-kind', id, FAULTS.map((entry) => entry.id).join(', ')])
    : ok(kind);
}
