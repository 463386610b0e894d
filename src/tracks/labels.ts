import type { ZoneRow } from '../model/frame.ts';
import type { RegionId, StoreId } from '../model/ids.ts';
import type { TraceEvent } from '../model/trace.ts';
import { formatCount } from '../model/words/amounts.ts';
import type { TextOrStatement } from '../model/words/index.ts';
import { formatRegions } from '../model/words/outcome.ts';

/** Everything that the Timeline's drawing needs to know about a language. */
export interface TrackWords {
  readonly labels: TrackLabels;
  /** Formats a message of the engine, with the display names of servers and zones. */
  say(statement: TextOrStatement): string;
  /** Formats a trace event as a line of the log. */
  event(event: TraceEvent): string;
  zone(zone: ZoneRow): string;
}

export type TrackLabels = typeof ENGLISH_TRACK_LABELS;

/** The English labels of the Timeline's drawing. Durations, times and keys arrive formatted. */
export const ENGLISH_TRACK_LABELS = {
  actions: 'Actions and faults',
  actionsBriefly: 'Actions',
  together: (actions: readonly string[]) => actions.join('; '),
  andMore: (first: string, count: number) => `${first} and ${count} more`,
  refused: (reason: string) => `refused: ${reason}`,
  period: (from: string, to: string, length: string) => `${from} to ${to} (${length})`,
  since: (from: string, length: string) => `since ${from} (${length} so far)`,

  writes: 'Write latency',
  writesBriefly: 'Writes',
  logScale: 'log scale',
  write: (latency: string) => `A write took ${latency}`,
  failedWrite: (latency: string) => `A write failed after ${latency}`,
  pendingWrite: (latency: string) => `A write has been waiting for ${latency}`,
  writeFailed: 'A write failed',
  quickWrites: (least: string, most: string): string =>
    least === most ? `A write took ${most}` : `Writes took ${least} to ${most}`,

  checkpointLag: 'Checkpoint lag',
  checkpointLagBriefly: 'Lag',
  recoveryPoint: 'Recovery point',
  recoveryPointBriefly: 'RPO',
  recoveryPointAge: 'age',
  views: 'Views',
  viewsNote: 'committed epoch; above it, the age of the data that a query sees',
  lagIs: (lag: string) => `Checkpoint lag: ${lag}`,
  ageIs: (age: string) => `Age: ${age}`,
  peak: (lag: string) => `The lag peaks at ${lag}`,
  heldBack: (cause: string) => `Held back because ${cause}`,
  blocks: (cause: string, blocked: string) => `${cause}, blocking ${blocked}`,
  itsSpans: 'its spans',
  keepsLock: (cause: string, store: StoreId, key: string, region: RegionId) =>
    `${cause}, so store ${store} keeps the lock on “${key}” (Region ${region})`,
  epoch: (epoch: number) => `epoch ${epoch}`,
  committed: (epoch: number) => `Committed epoch ${epoch}`,

  regions: 'Regions',
  someRegions: (shown: number, all: number) => `${shown} of ${formatCount(all)} Regions`,
  regionsNote: 'leader and term',
  regionsLagNote: (changefeed: string, top: string) =>
    `leader and term; above it, the resolved-ts lag that ${changefeed} sees (0 to ${top})`,
  regionsLagNoteBriefly: (top: string) => `leader; resolved-ts lag (0 to ${top})`,
  max: 'max',
  region: (id: number) => `Region ${id}`,
  regionList: (ids: readonly RegionId[]): string =>
    ids.length > 3
      ? `Regions ${ids.slice(0, 3).join(', ')} and ${formatCount(ids.length - 3)} more`
      : formatRegions(ids),
  store: (id: number) => `store ${id}`,
  term: (term: number) => `term ${term}`,
  leader: (store: StoreId, term: number) => `Leader on store ${store}, term ${term}`,
  noLeader: 'no leader',
  leaderTroubled: (store: StoreId, state: string) => `Store ${store} is still the leader: ${state}`,
  resolvedLagIs: (lag: string) => `Resolved-ts lag: ${lag}`,
  resolvedTsLate: 'The resolved ts is late',
  splitFrom: (region: RegionId) => `split from Region ${region}`,
  mergedInto: (region: RegionId) => `merged into Region ${region}`,
  preVote: (store: StoreId) => `store ${store}: pre-vote`,
  campaign: (store: StoreId) => `store ${store}: candidate`,
  elected: (store: StoreId) => `store ${store} elected`,
  transfer: (store: StoreId) => `transfer to store ${store}`,
  subscribed: 'subscribed',
  scanned: 'scan done',
  unsubscribed: 'unsubscribed',
  scan: (length: string) => `Incremental scan: ${length}`,

  allRegions: (count: number): string => (count === 1 ? '1 Region' : `All ${formatCount(count)} Regions`),
  mapNote: (measure: string) => `by key, colored by ${measure}`,
  measures: { lag: 'resolved-ts lag', writes: 'writes per second', leader: 'leader’s store' },
  withoutLeader: 'time without a leader',
  keys: (start: string, end: string) => `Keys [${start}, ${end})`,
  leaderOn: (store: StoreId) => `Leader on store ${store}`,
  writeRate: (rate: string) => `${rate} writes/s`,
  notCaptured: 'no resolved ts',
  normalLag: (limit: string) => `≤ ${limit} on the map`,

  stores: 'Stores',
  storesNote: 'state; at right, the wall clock’s offset from true time at the end of this range',
  clock: 'offset',
  storeCount: (count: number) => `${count} stores`,
  otherStores: (count: number) => `${count} other stores`,
  storeList: (ids: readonly number[]) => `stores ${ids.join(', ')}`,
  downstream: 'downstream',
  up: 'up',
  down: 'down',
  paused: 'paused',
  evicted: 'leaders evicted',
  owner: 'owner',
  drained: 'drained',
  spans: (count: number): string => (count === 1 ? '1 span' : `${count} spans`),
  leaseHeld: 'lease held',
  noLease: 'no lease',
  clockIs: (offset: string) => `Wall clock offset: ${offset}`,
  wallJump: (server: string, by: string) => `${server}’s wall clock jumps ${by}`,
  hybridJump: (server: string, by: string) => `${server}’s HLC jumps ${by}`,

  legend: {
    slowWrite: 'delayed write',
    failedWrite: 'failed write',
    lag: 'normal lag',
    late: 'abnormal lag',
    leader: 'leader, colored by store',
    noLeader: 'no leader',
    troubledLeader: 'fault on the leader',
    down: 'down',
    recoveryStep: 'recovery step',
    election: 'leader change',
    attempt: 'election attempt',
    mergeStep: 'merge step',
    subscription: 'subscribed',
    error: 'subscription error',
    fault: 'active fault',
  },
};
