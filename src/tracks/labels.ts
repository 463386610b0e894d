import type { ZoneRow } from '../model/frame.ts';
import type { RegionId, StoreId } from '../model/ids.ts';
import type { TraceEvent } from '../model/trace.ts';
import { formatCount } from '../model/words/amounts.ts';
import type { TextOrStatement } from '../model/words/index.ts';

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
  actions: 'Actions',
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
  regionList: (ids: readonly number[]): string =>
    `${ids.length > 1 ? 'Regions' : 'Region'} ${ids.slice(0, 3).join(', ')}${ids.length > 3 ? ', …' : ''}`,
  store: (id: number) => `store ${id}`,
  term: (term: number) => `term ${term}`,
  leader: (store: StoreId, term: number) => `Leader on store ${store}, term ${term}`,
  noLeader: 'no leader',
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
  normalLag: (limit: string) => `normal (up to ${limit})`,

  stores: 'Stores',
  storesNote: 'state, and the offset of the clock',
  clock: 'clock',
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
  clockIs: (offset: string) => `Clock offset: ${offset}`,
  wallJump: (by: string) => `clock jumps ${by}`,
  hybridJump: (by: string) => `HLC jumps ${by}`,

  legend: {
    slowWrite: 'delayed write',
    failedWrite: 'failed write',
    lag: 'normal lag',
    late: 'abnormal lag',
    leader: 'leader, colored by store',
    noLeader: 'no leader',
    election: 'election or merge step',
    subscription: 'subscription and scan',
    error: 'subscription error',
    jump: 'clock jump',
    fault: 'active fault',
  },
};
