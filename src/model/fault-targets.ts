import type { ProcessId, ZoneId } from './ids.ts';
import type { FaultStatement } from './words/faults.ts';

/** What a fault acts on. The ends of a link are listed in the link's order. */
export interface FaultTargets {
  /** The part of each target that is faulty. `writes` is a downstream server that rejects writes. */
  readonly part: 'network' | 'disk' | 'clock' | 'worker' | 'writes';
  readonly processes: readonly ProcessId[];
  readonly zones: readonly ZoneId[];
}

/** Returns the processes and zones that a fault names. This is the only function that finds them in a fault's parameters. */
export function targetsOf(fault: FaultStatement): FaultTargets {
  switch (fault[0]) {
    case 'fault.zone-cut-off':
      return { part: 'network', processes: [], zones: [fault[1]] };
    case 'fault.link-cut':
    case 'fault.link-slow':
    case 'fault.link-lossy': {
      const ends = [fault[1], fault[2]];
      return {
        part: 'network',
        processes: ends.filter((end) => zoneOfEndpoint(end) === null),
        zones: ends.flatMap((end) => zoneOfEndpoint(end) ?? []),
      };
    }
    case 'fault.disk-slow':
    case 'fault.disk-lies':
    case 'fault.disk-stalled':
      return { part: 'disk', processes: [fault[1]], zones: [] };
    case 'fault.clock-skewed':
      return { part: 'clock', processes: [fault[1]], zones: [] };
    case 'fault.worker-stalled':
      return { part: 'worker', processes: [fault[1]], zones: [] };
    case 'fault.target-error':
      return { part: 'writes', processes: [fault[1]], zones: [] };
  }
}

/** True if a fault names a process, or the zone that it runs in. */
export function isTargetedBy(fault: FaultStatement, process: ProcessId, zone: ZoneId): boolean {
  const { processes, zones } = targetsOf(fault);
  return processes.includes(process) || zones.includes(zone);
}

/** Returns the zone of a link's end, such as `az-1` for `az:az-1`; null if the end is a process. */
export function zoneOfEndpoint(endpoint: string): ZoneId | null {
  return endpoint.startsWith('az:') ? endpoint.slice('az:'.length) : null;
}
