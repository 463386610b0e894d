import type { Outcome } from './outcome.ts';
import type { ReplicationReport } from './report.ts';

/** The replication report of a run in which nothing was replicated. For tests only. */
export const NO_REPLICATION: ReplicationReport = {
  mode: 'leader',
  entries: 0,
  copiesAcrossAz: 0,
  payloadAcrossAzBytes: 0,
  savedBytes: 0,
  relayed: 0,
  fallbacks: {},
  agents: {},
  zoneNews: 0,
  zonesKept: 0,
  targetLag: null,
  links: [],
  costUsd: 0,
};

/** Returns, for tests, the outcome of a run in which all went well, with the given parts replaced. */
export function outcomeWith(
  parts: Partial<Omit<Outcome, 'service'>> = {},
  service: Partial<Outcome['service']> = {},
): Outcome {
  return {
    result: 'ok',
    atMs: 1_000,
    safety: { judged: 1, violated: [], noticed: [] },
    service: {
      offered: 0,
      answered: 0,
      failed: 0,
      waiting: 0,
      oldestWaitingMs: null,
      latency: null,
      withoutServiceMs: 0,
      slow: 0,
      waits: [],
      gaps: [],
      stalled: false,
      lost: 0,
      threads: 1,
      blockedThreads: 0,
      failedReads: 0,
      writes: {
        offered: service.offered ?? 0,
        answered: service.answered ?? 0,
        oldestWaitingMs: service.oldestWaitingMs ?? null,
        slowestMs: service.latency?.maxMs ?? null,
      },
      ...service,
    },
    delivery: [],
    lost: 0,
    damage: [],
    notJudged: [],
    notCarriedOut: [],
    discouraged: [],
    atRest: false,
    ...parts,
  };
}
