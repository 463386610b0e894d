import type { StartEventByRaceState, RaceStateId } from '../../../model/race-diagram.ts';
import type { ProcessId, RegionId } from '../../../model/ids.ts';
import type { EventOf, TraceEvent, TraceKind, TraceRecord } from '../../../model/trace.ts';
import { rangeContains } from '../../../model/region.ts';
import { SINK_WRITE_EVENT_KINDS, WRITE_EVENT_KINDS } from '../evidence-finders.ts';
import { processesAffectedBy } from '../relevance.ts';
import type { RaceDiagramScope } from './scope.ts';

/** A bar in the timeline diagram of a race that has begun and not yet ended. */
export interface UnfinishedStateBar<State extends RaceStateId = RaceStateId> {
  readonly lane: ProcessId;
  readonly event: StartEventByRaceState[State];
}

export interface StateBarSpec<State extends RaceStateId> {
  /** True if this kind of process state can help to explain the violation, and so belongs in its race diagram. */
  readonly when: (scope: RaceDiagramScope) => boolean;
  /** Returns the trace record's event if a process enters this state with it, and false otherwise. */
  readonly begins: (record: TraceRecord, scope: RaceDiagramScope) => StartEventByRaceState[State] | false;
  /** Returns the process in whose lane of the race diagram this state is drawn. By default that is the process that traced the record. */
  readonly lane?: (event: StartEventByRaceState[State], scope: RaceDiagramScope) => ProcessId;
  readonly ends: (record: TraceRecord, bar: UnfinishedStateBar<State>, scope: RaceDiagramScope) => boolean;
  /** If set, a process in this state gets a lane in the race diagram even if no event in the violation's explanation is about it. */
  readonly bringsLane?: true;
}

/** The states in a race diagram that trace records begin and end. Leases and lost locks are derived separately. */
export type TracedRaceStateId = Exclude<RaceStateId, 'lease' | 'lost-lock'>;

const LEASES = ['read-your-writes', 'lease-disjoint'];
const LOSS_CHECKS = ['checkpoint-soundness', 'target-completeness', 'snapshot-cut'];
const CHANGEFEED_CHECKS = [
  ...LOSS_CHECKS,
  'resolved-ts-safety.sent',
  'resolved-ts-safety.published',
  'resolved-ts-quorum',
];
const ELECTIONS = ['leader-calm.lonely', 'election-safety.two-leaders'];

export const isLeaseCheck = (check: string): boolean => LEASES.some((start) => check.startsWith(start));

export const isEventOfKind = <Kind extends TraceKind>(
  event: TraceEvent,
  ...kinds: readonly Kind[]
): event is EventOf<Kind> => (kinds as readonly string[]).includes(event.kind);

const isProcessDeath = ({ event }: TraceRecord, { lane }: Pick<UnfinishedStateBar, 'lane'>) =>
  isEventOfKind(event, 'process.crashed') && event.process === lane;

/** True if the record is an event of one of these kinds, with the same process and Region as the race diagram's state `bar`. */
const inRegion = (
  { by, event }: TraceRecord,
  bar: { readonly lane: ProcessId; readonly event: { readonly region: RegionId } },
  ...kinds: readonly TraceKind[]
) => by === bar.lane && kinds.includes(event.kind) && 'region' in event && event.region === bar.event.region;

const ofFeed = (
  { by, event }: TraceRecord,
  bar: UnfinishedStateBar<'scans' | 'subscription'>,
  ...kinds: readonly TraceKind[]
) =>
  by === bar.lane &&
  kinds.includes(event.kind) &&
  'requestId' in event &&
  event.requestId === bar.event.requestId;

/** True if the record is by an upstream store, and the Region is one that the violation concerns. */
const isHarmed = ({ by }: TraceRecord, { region }: { readonly region: RegionId }, scope: RaceDiagramScope) =>
  scope.regions.has(region) && by.startsWith('store-');

const onCard =
  <Kind extends TraceKind>(...kinds: readonly Kind[]) =>
  ({ event }: TraceRecord, scope: RaceDiagramScope) =>
    isEventOfKind(event, ...kinds) && scope.isOnCard(event) && event;

const upstreamWrite = ({ event }: TraceRecord, scope: RaceDiagramScope) =>
  isEventOfKind(event, ...WRITE_EVENT_KINDS) &&
  event.sourceTs === 0 &&
  event.key === scope.key &&
  scope.isOnCard(event) &&
  event;

/**
 * When each process state in the timeline diagram of a race begins and ends. The table describes the protocols, and nothing about a
 * particular story or rule.
 */
export const STATE_BAR_SPECS: { readonly [State in TracedRaceStateId]: StateBarSpec<State> } = {
  leads: {
    bringsLane: true,
    when: (scope) =>
      scope.has('raft.role-changed', 'ts.led', 'quorum.answered') ||
      scope.isOf(...LEASES, 'linearizability.read') ||
      (scope.has('region.merge-committed') && scope.key !== '' && !scope.isOf('lock-exclusive')),
    begins: (record, scope) =>
      isEventOfKind(record.event, 'raft.role-changed') &&
      record.event.role === 'leader' &&
      isHarmed(record, record.event, scope) &&
      record.event,
    ends: (record, bar) =>
      isProcessDeath(record, bar) || inRegion(record, bar, 'raft.role-changed', 'region.destroyed'),
  },
  asks: {
    when: (scope) => scope.isOf(...ELECTIONS),
    begins: (record, scope) =>
      isEventOfKind(record.event, 'raft.role-changed') &&
      record.event.role === 'candidate' &&
      isHarmed(record, record.event, scope) &&
      record.event,
    ends: (record, bar) =>
      isProcessDeath(record, bar) || inRegion(record, bar, 'raft.role-changed', 'region.destroyed'),
  },
  uncommitted: {
    when: (scope) => scope.isOf(...LEASES),
    begins: ({ event }, scope) =>
      isEventOfKind(event, 'raft.role-changed') && event.role === 'leader' && scope.isOnCard(event) && event,
    ends: (record, bar) =>
      isProcessDeath(record, bar) ||
      inRegion(record, bar, 'raft.role-changed') ||
      (inRegion(record, bar, 'raft.committed') &&
        'term' in record.event &&
        record.event.term === bar.event.term),
  },
  'leads-pd': {
    bringsLane: true,
    when: (scope) => scope.isOf('tso-'),
    begins: ({ event }) => isEventOfKind(event, 'pd.elected') && event.cluster === 'upstream' && event,
    ends: (record, bar) =>
      isProcessDeath(record, bar) ||
      (record.by === bar.lane && isEventOfKind(record.event, 'pd.stepped-down')),
  },
  owner: {
    bringsLane: true,
    when: (scope) => scope.isOf('owner-writes'),
    begins: ({ event }) => isEventOfKind(event, 'owner.elected') && event,
    ends: (record, bar) =>
      isProcessDeath(record, bar) ||
      (record.by === bar.lane && isEventOfKind(record.event, 'capture.session-lost')),
  },
  replicates: {
    bringsLane: true,
    when: (scope) =>
      scope.key !== '' &&
      (scope.has('span.table-state', 'capture.gone') || (scope.hasCopies && scope.has('process.paused'))),
    begins: ({ event }, scope) =>
      isEventOfKind(event, 'span.table-state') &&
      event.state === 'Replicating' &&
      hasKey(event.span, scope.key) &&
      isOfHarmedFeed(event, scope) &&
      event,
    ends: (record, bar) =>
      isProcessDeath(record, bar) ||
      (record.by === bar.lane &&
        isEventOfKind(record.event, 'span.table-state') &&
        record.event.span === bar.event.span &&
        record.event.changefeed === bar.event.changefeed &&
        record.event.state !== 'Replicating'),
  },
  session: {
    when: (scope) => scope.has('process.paused', 'capture.gone', 'span.table-state'),
    // An etcd session is drawn only if it expires while its capture is still alive.
    begins: ({ by, n, event }, { past }) =>
      isEventOfKind(event, 'capture.registered') &&
      isEventOfKind(
        past.find((later) => later.n > n && (expires(later, by) || isProcessDeath(later, { lane: by })))
          ?.event ?? event,
        'etcd.lease-expired',
      ) &&
      event,
    ends: (record, bar) => expires(record, bar.lane),
  },
  down: {
    when: () => true,
    begins: onCard('process.crashed'),
    lane: ({ process }) => process,
    ends: ({ event }, bar) => isEventOfKind(event, 'process.started') && event.process === bar.lane,
  },
  frozen: {
    when: () => true,
    begins: onCard('process.paused'),
    lane: ({ process }) => process,
    ends: ({ event }, bar) =>
      isEventOfKind(event, 'process.resumed', 'process.crashed') && event.process === bar.lane,
  },
  fault: {
    when: () => true,
    begins: onCard('fault.began'),
    lane(event, { cards, lanes }) {
      const endpoints = processesAffectedBy({ by: '', event });
      const card = cards.find(({ events }) => events.includes(event));
      return (
        endpoints.find((end) => end === card?.process) ??
        endpoints.find((end) => lanes.has(end)) ??
        endpoints[0] ??
        ''
      );
    },
    bringsLane: true,
    ends: ({ event }, bar) => isEventOfKind(event, 'fault.healed') && event.id === bar.event.id,
  },
  splitting: {
    when: (scope) => scope.has('region.split-proposed'),
    begins: onCard('region.split-proposed'),
    ends: (record, bar) =>
      isProcessDeath(record, bar) ||
      (inRegion(record, bar, 'region.updated') &&
        'reason' in record.event &&
        record.event.reason === 'split'),
  },
  merging: {
    when: (scope) => scope.has('region.merge-prepared', 'region.merge-rolled-back'),
    begins: (record, scope) =>
      isEventOfKind(record.event, 'region.merge-prepared') &&
      isHarmed(record, record.event, scope) &&
      record.event,
    ends: (record, bar) =>
      inRegion(record, bar, 'region.merge-rolled-back', 'region.destroyed', 'region.merge-prepared'),
  },
  merged: {
    when: (scope) => scope.has('region.merge-committed'),
    begins: (record, scope) => record.at < scope.origin.at && onCard('region.merge-committed')(record, scope),
    ends: (record, bar) => inRegion(record, bar, 'region.destroyed'),
  },
  'no-replica': {
    when: (scope) => scope.has('region.destroyed'),
    begins: onCard('region.destroyed'),
    ends: (record, bar) => inRegion(record, bar, 'region.updated'),
  },
  snapshot: {
    when: (scope) => scope.has('raft.snapshot-sent'),
    begins: onCard('raft.snapshot-sent'),
    lane: ({ to }) => `store-${to}`,
    ends: (record, bar) => isProcessDeath(record, bar) || inRegion(record, bar, 'raft.snapshot-applied'),
  },
  scans: {
    bringsLane: true,
    when: (scope) => scope.isOf(...CHANGEFEED_CHECKS) && !scope.hasCopies,
    begins: (record, scope) =>
      isEventOfKind(record.event, 'cdc.subscribed') && isHarmed(record, record.event, scope) && record.event,
    ends: (record, bar) =>
      isProcessDeath(record, bar) || ofFeed(record, bar, 'cdc.initialized', 'cdc.error', 'cdc.unsubscribed'),
  },
  subscription: {
    bringsLane: true,
    when: (scope) => scope.isOf(...CHANGEFEED_CHECKS) && !scope.hasCopies,
    begins: (record, scope) =>
      isEventOfKind(record.event, 'cdc.initialized') && isHarmed(record, record.event, scope) && record.event,
    ends: (record, bar) =>
      isProcessDeath(record, bar) || ofFeed(record, bar, 'cdc.error', 'cdc.unsubscribed'),
  },
  closed: { when: (scope) => scope.has('cdc.error'), begins: onCard('cdc.error'), ends: isProcessDeath },
  'not-copied': {
    when: (scope) => scope.isOf(...LOSS_CHECKS) && !scope.hasCopies,
    begins: upstreamWrite,
    ends: ({ event }, { event: { key, ts } }) =>
      (isEventOfKind(event, ...WRITE_EVENT_KINDS) && event.key === key && event.sourceTs === ts) ||
      (isEventOfKind(event, ...SINK_WRITE_EVENT_KINDS) &&
        event.keys.some((each, i) => each === key && event.tss[i] === ts)),
  },
  'not-sent': {
    when: (scope) => scope.has('cdc.sent') && !scope.isOf(...LOSS_CHECKS) && !scope.has('cdc.error'),
    begins: upstreamWrite,
    ends: ({ event }, bar) =>
      isEventOfKind(event, 'cdc.sent') && event.key === bar.event.key && event.ts === bar.event.ts,
  },
  stamped: {
    when: (scope) => scope.has('raw.stamped'),
    begins: ({ by, event }, { events, lanes }) =>
      isEventOfKind(event, 'raw.stamped') &&
      lanes.has(by) &&
      events.some((each) => 'request' in each && each.request === event.request) &&
      event,
    ends: (record, bar) =>
      isProcessDeath(record, bar) ||
      (record.by === bar.lane &&
        isEventOfKind(record.event, 'raw.proposed', 'raw.refused') &&
        record.event.request === bar.event.request),
  },
  request: {
    when: (scope) => scope.has('client.invoked'),
    begins: onCard('client.invoked'),
    ends: ({ event }, bar) =>
      isEventOfKind(event, 'client.acked', 'client.failed', 'client.unknown') &&
      event.request === bar.event.request,
  },
  lock: {
    when: (scope) => scope.has('txn.prewrite-proposed', 'txn.locked'),
    begins: onCard('txn.prewrite-proposed', 'txn.locked'),
    ends: (record, bar) => releasesLock(record, bar.event) || losesLock(record, bar),
  },
};

export function releasesLock(
  { event }: TraceRecord,
  { key, startTs }: StartEventByRaceState['lock'],
): boolean {
  return (
    isEventOfKind(event, 'txn.commit-proposed', 'txn.rollback-proposed', 'txn.unlocked') &&
    event.startTs === startTs &&
    event.key === key
  );
}

export function losesLock(record: TraceRecord, bar: UnfinishedStateBar<'lock'>): boolean {
  const isInMemory = bar.event.kind === 'txn.locked' && bar.event.kept === 'memory';
  return isInMemory && (isProcessDeath(record, bar) || inRegion(record, bar, 'txn.locks-lost'));
}

function expires({ event }: TraceRecord, process: ProcessId): boolean {
  return isEventOfKind(event, 'etcd.lease-expired') && event.owner === process;
}

function isOfHarmedFeed(
  { changefeed }: { readonly changefeed: string },
  { origin, past }: RaceDiagramScope,
): boolean {
  const statementArgs: readonly unknown[] = origin.says;
  return (
    statementArgs.includes(changefeed) ||
    !past.some(({ event }) => 'changefeed' in event && statementArgs.includes(event.changefeed))
  );
}

/** True if a span contains the key. A span's name is its key range, such as `[a, n)`. */
function hasKey(span: string, key: string): boolean {
  const [, start, end] = /^\[(.*), (.*)\)$/.exec(span) ?? [];
  if (start === undefined || end === undefined) return false;
  return rangeContains({ startKey: start === '−∞' ? '' : start, endKey: end === '+∞' ? '' : end }, key);
}
