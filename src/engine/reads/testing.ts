import { must } from '../../base/assert.ts';
import { replayIncident } from '../incidents/testing.ts';
import type { Incident } from '../incidents/testing.ts';

export const BANK_WORKLOAD = { kind: 'bank', id: 'bank', threads: 1, thinkUs: '100ms', sumPercent: 0 };

/** Cluster settings with PD and all leaders in zone 1, and zone 3 a round trip of `roundTripUs` from the other two. Tests only. */
export function clusterWithFarZone(roundTripUs: number) {
  const distances = ['az-1', 'az-2'].map((zone) => ({ between: [zone, 'az-3'], roundTripUs }));
  return { leaderAz: 'az-1', distances };
}

/** Plays a bank workload, and read clients in zone 3 that differ from the defaults as given. Tests only. */
export function simulateReadClients(
  readers: Readonly<Record<string, object>>,
  { bank = {}, ...incident }: Partial<Incident> & { readonly bank?: object } = {},
) {
  const workload = [
    { ...BANK_WORKLOAD, ...bank },
    ...Object.entries(readers).map(([id, spec]) => ({
      kind: 'reads',
      id,
      az: 'az-3',
      startAtUs: '300ms',
      ...spec,
    })),
  ];
  const run = replayIncident({
    seconds: 3,
    script: [],
    cluster: clusterWithFarZone(30_000),
    workload,
    ...incident,
  });
  const reader = (id: string) =>
    must(
      run.report.reads?.find((each) => each.id === id),
      `reader ${id}`,
    );
  return { ...run, reader };
}
