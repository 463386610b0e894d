import { countWithNoun, formatRoundedMs } from './amounts.ts';

export interface ClusterCounts {
  readonly stores: number;
  readonly zones: number;
  readonly regions: number;
  readonly replicas: number;
  readonly captures: number;
  readonly changefeeds: number;
  readonly seed: number;
  readonly isProduction: boolean;
  readonly hasAffected: boolean;
}

/** The English strings of an incident's write-up. */
export const writeUpWordsEn = {
  title: (incident: string) => `Incident: ${incident}`,
  noIncident: 'No incident',
  ruleOff: (rule: string) => `disable ${rule}`,
  headings: {
    cluster: 'Topology',
    timeline: 'Timeline without intervention',
    impact: 'Impact',
    remedies: 'Mitigations',
    limits: 'Limitations of the model',
  },
  service: (withoutMs: number, failed: number) => {
    const failures = `${failed === 0 ? 'no writes' : countWithNoun(failed, 'write')} ${failed === 1 ? 'fails' : 'fail'}`;
    if (withoutMs > 0) return `Some keys are unavailable for ${formatRoundedMs(withoutMs)}, and ${failures}.`;
    return failed === 0 ? 'All keys remain available, and no writes fail.' : `${failures}.`;
  },
  noWrites: 'No client writes in this run, so write availability was not measured.',
  staysShort: (ms: number) => `After ${formatRoundedMs(ms)}, Regions are still under-replicated.`,
  timesCount: 'All times are relative to the first fault.',
  cluster: (counts: ClusterCounts) =>
    [
      `The cluster has ${countWithNoun(counts.stores, 'store')} in ${countWithNoun(counts.zones, 'zone')}, and ${countWithNoun(counts.regions, 'Region')} with ${countWithNoun(counts.replicas, 'replica')} each.`,
      counts.changefeeds > 0 &&
        `It runs ${countWithNoun(counts.changefeeds, 'changefeed')} on ${countWithNoun(counts.captures, 'capture')}.`,
      `It was simulated with seed ${counts.seed} and ${counts.isProduction ? 'production timeouts' : 'shortened timeouts, which are about a tenth of the production values'}.`,
      counts.hasAffected && 'The servers in red are down or affected by a fault.',
    ]
      .filter(Boolean)
      .join(' '),
  timelineHeads: ['Time', 'Event'],
  moreCommands: (count: number) => `${countWithNoun(count, 'more command')} after this`,
  servedAgain: 'All keys are available again.',
  wholeAgain: 'All Regions are fully replicated again.',
  usualAgain: 'The cluster has recovered.',
  endsInTrouble: 'The simulation ends before the cluster recovers.',
  endsUnconfirmed: 'The simulation ends too soon to confirm a recovery.',
  impactHeads: (beforeMs: number, afterMs: number) => [
    `From ${formatRoundedMs(beforeMs)} before the fault to ${formatRoundedMs(afterMs)} after it`,
    'Peak',
  ],
  curves: (plotted: string) => `Plotted metric: ${plotted}.`,
  slowestWrite: 'Write latency',
  lagOf: (id: string) => `Checkpoint lag of ${id}`,
  remediesBegin: (ms: number) =>
    `Each mitigation is applied ${formatRoundedMs(ms)} after the fault. Lag, unavailability and failed writes in the table are measured from that point.`,
  limits: [
    'These numbers come from Raftide, a simulator of a TiKV-like system. They were not measured on a real cluster.',
    'The simulated cluster stores little data, so durations mostly reflect timeouts and rate limits. A real scan or snapshot takes longer.',
    'Each mitigation is one run with one seed. An advantage that could come from a randomized election timeout counts only if it recurs in repeated runs.',
    'The cluster counts as recovered when checkpoint lag, write latency and write throughput stay close to those of the run without the incident for three election timeouts.',
  ],
  open: 'Open this incident in Raftide',
};

export type WriteUpWords = typeof writeUpWordsEn;
