import type { FaultRow } from '../../model/frame.ts';
import type { AzId } from '../../model/ids.ts';

/** The fault that cuts a zone off from all others, whatever id its author gave it. */
export function cutOf(faults: readonly FaultRow[], az: AzId): FaultRow | undefined {
  return faults.find(({ says }) => says[0] === 'fault.zone-cut-off' && says[1] === az);
}
