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
  ruleOff: (rule: string) => `switch off ${rule}`,
  headings: {
    cluster: 'The cluster',
    timeline: 'Timeline, if nothing is done',
    impact: 'Writes and lag',
    remedies: 'Remedies',
    limits: 'The limits of the model',
  },
  service: (withoutMs: number, failed: number) => {
    const failures = `${failed === 0 ? 'no write' : countWithNoun(failed, 'write')} ${failed > 1 ? 'fail' : 'fails'}`;
    if (withoutMs > 0) return `Some keys have no service for ${formatRoundedMs(withoutMs)}, and ${failures}.`;
    return failed === 0 ? 'All keys keep their service, and no write fails.' : `${failures}.`;
  },
  noWrites: 'No client writes in this run, so it says nothing about the service of writes.',
  staysShort: (ms: number) => `After ${formatRoundedMs(ms)}, Regions are still short of a replica.`,
  timesCount: 'All times count from the first fault.',
  cluster: (counts: ClusterCounts) =>
    [
      `The cluster has ${countWithNoun(counts.stores, 'store')} in ${countWithNoun(counts.zones, 'zone')}, and ${countWithNoun(counts.regions, 'Region')} with ${countWithNoun(counts.replicas, 'replica')} each.`,
      counts.changefeeds > 0 &&
        `It runs ${countWithNoun(counts.changefeeds, 'changefeed')} on ${countWithNoun(counts.captures, 'capture')}.`,
      `It was simulated with seed ${counts.seed}, on ${counts.isProduction ? 'production timers' : 'fast timers, whose timeouts are about a tenth of production’s'}.`,
      counts.hasAffected && 'The servers in red are down, or are hit by a fault.',
    ]
      .filter(Boolean)
      .join(' '),
  timelineHeads: ['Time', 'Event'],
  moreCommands: (count: number) => `${countWithNoun(count, 'more command')} from here on`,
  servedAgain: 'All keys have service again.',
  wholeAgain: 'All Regions have their replicas again.',
  usualAgain: 'All is usual again.',
  endsInTrouble: 'The simulation ends, and the trouble is still there.',
  endsUnconfirmed: 'The simulation ends too soon to tell whether the recovery lasts.',
  impactHeads: (beforeMs: number, afterMs: number) => [
    `From ${formatRoundedMs(beforeMs)} before the fault to ${formatRoundedMs(afterMs)} after it`,
    'Worst',
  ],
  curves: (plotted: string) => `The curves show: ${plotted}.`,
  slowestWrite: 'Latency of writes',
  lagOf: (id: string) => `Lag of ${id}`,
  remediesBegin: (ms: number) =>
    `Each remedy begins ${formatRoundedMs(ms)} after the fault. The table’s lag, outage and failed writes are those from then on.`,
  limits: [
    'These figures come from Raftide, a simulator of a TiKV-like system. They were not measured on a cluster.',
    'The simulated cluster holds little data, so a time mostly reflects timers and limits. A real scan or snapshot takes longer.',
    'Each try is one run with one seed. A lead that may rest on a random election timeout counts only if it recurs.',
    'All is usual again when the lag, the latency and the rate of writes are close to those of the same run without the incident, and stay so for three election timeouts.',
  ],
  open: 'Open this incident in Raftide',
};

export type WriteUpWords = typeof writeUpWordsEn;
