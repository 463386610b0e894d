import type { ReplicationReport } from './report.ts';

/** Of a run in which nothing was replicated. Tests only. */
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
