import type { FaultRow } from '../../model/frame.ts';
import type { ZoneId } from '../../model/ids.ts';
import type { ActionOf } from '../../model/command.ts';

/** Finds the active fault that cuts a zone off from all others, whatever id its author gave it. */
export function zoneCutFault(faults: readonly FaultRow[], zone: ZoneId): FaultRow | undefined {
  return faults.find(({ says }) => says[0] === 'fault.zone-cut-off' && says[1] === zone);
}

export function cutZoneAction(az: ZoneId): ActionOf['fault'] {
  return { do: 'fault', id: `cut-${az}`, fault: 'partition-az', with: { az } };
}
