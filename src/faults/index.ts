import type { Result } from '../base/result.ts';
import { fail, ok } from '../base/result.ts';
import type { RefusalStatement } from '../model/words/refusals.ts';
import { clockSkew } from './clock-skew.ts';
import { cutLink } from './cut-link.ts';
import type { FaultKind } from './fault.ts';
import { lossyLink } from './lossy-link.ts';
import { lyingDisk } from './lying-disk.ts';
import { partitionZone } from './partition-az.ts';
import { slowDisk } from './slow-disk.ts';
import { slowLink } from './slow-link.ts';
import { stallDisk } from './stall-disk.ts';
import { stallLane } from './stall-lane.ts';
import { targetError } from './target-error.ts';

export type { FaultKind, FaultParam, FaultParams, FaultWorld } from './fault.ts';

/**
 * The catalogue of faults: conditions that hold until they are healed. A crash or a pause happens once and is an
 * action. A new kind is a file and a line here.
 */
export const FAULTS: readonly FaultKind[] = [
  partitionZone,
  cutLink,
  slowLink,
  lossyLink,
  slowDisk,
  stallDisk,
  clockSkew,
  stallLane,
  lyingDisk,
  targetError,
];

/** Returns the fault kind called `id`, or a refusal that lists the known kinds. */
export function findFault(id: string): Result<FaultKind, RefusalStatement> {
  const kind = FAULTS.find((entry) => entry.id === id);
  return kind === undefined
    ? fail(['no.fault-kind', id, FAULTS.map((entry) => entry.id).join(', ')])
    : ok(kind);
}
