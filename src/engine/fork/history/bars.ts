import type { RaceDiagramBar, RaceDiagramBarOf, RaceStateId } from '../../../model/race-diagram.ts';
import type { SimTime } from '../../../model/time.ts';
import type { TraceRecord } from '../../../model/trace.ts';
import { recordsOfKind } from '../evidence-finders.ts';
import type { LeaseChange } from '../recording.ts';
import type { RaceDiagramScope } from './scope.ts';
import { isEventOfKind, isLeaseCheck, losesLock, releasesLock, STATE_BAR_SPECS } from './states.ts';
import type { TracedRaceStateId, StateBarSpec } from './states.ts';

/** A bar in the timeline diagram of a race, with the queue item that began it and the record that ended it. */
export type RaceDiagramBarWithTrace<State extends RaceStateId = RaceStateId> = Extract<
  RaceDiagramBar,
  RaceDiagramBarOf<State>
> & {
  readonly item: number;
  readonly last: TraceRecord | null;
};

/** Returns a timeline bar for every process state that is relevant to the violation (`scope`), up to the time `end`. */
export function buildStateBars(
  records: readonly TraceRecord[],
  leases: readonly LeaseChange[],
  end: SimTime,
  scope: RaceDiagramScope,
): RaceDiagramBarWithTrace[] {
  const recordedBars = (Object.keys(STATE_BAR_SPECS) as TracedRaceStateId[]).flatMap((state) =>
    follow(state, records, scope),
  );
  return [
    ...recordedBars.map((bar) => withSubscriber(bar, records)),
    ...recordedBars.flatMap((bar) => (bar.state === 'lock' ? lostLock(bar, records) : [])),
    ...leaseBars(leases, records, end, scope),
  ];
}

function follow<State extends TracedRaceStateId>(
  state: State,
  records: readonly TraceRecord[],
  scope: RaceDiagramScope,
): RaceDiagramBarWithTrace[] {
  const { when, begins, lane, ends }: StateBarSpec<State> = STATE_BAR_SPECS[state];
  if (!when(scope)) return [];
  const bars: (RaceDiagramBarOf<State> & { item: number; to: SimTime | null; last: TraceRecord | null })[] =
    [];
  let openBars: typeof bars = [];
  for (const record of records) {
    for (const bar of openBars)
      if (ends(record, bar, scope)) Object.assign(bar, { to: record.at, last: record });
    openBars = openBars.filter(({ to }) => to === null);
    const event = begins(record, scope);
    if (event === false) continue;
    const bar = {
      state,
      event,
      lane: lane?.(event, scope) ?? record.by,
      from: record.at,
      to: null,
      item: record.item,
      last: null,
    };
    bars.push(bar);
    openBars.push(bar);
  }
  // The cast is needed because the compiler cannot relate the type parameter `State` to that state's event type.
  return bars as RaceDiagramBarWithTrace[];
}

function withSubscriber(
  bar: RaceDiagramBarWithTrace,
  records: readonly TraceRecord[],
): RaceDiagramBarWithTrace {
  if (bar.state !== 'scans' && bar.state !== 'subscription') return bar;
  const subscriptions = recordsOfKind(records, 'cdc.subscribed').filter(
    ({ event }) => event.region === bar.event.region,
  );
  const subscribeEvent = subscriptions.findLast(
    ({ at, by, event }) => at <= bar.from && by === bar.lane && event.requestId === bar.event.requestId,
  )?.event;
  if (subscribeEvent === undefined) return bar;
  const hasOthers = subscriptions.some(({ event }) => event.changefeed !== subscribeEvent.changefeed);
  return { ...bar, subscriber: hasOthers ? subscribeEvent.changefeed : subscribeEvent.capture };
}

/**
 * Returns the race diagram's bar for the time in which a transaction continues after its in-memory lock was lost; empty if the lock was not
 * lost.
 */
function lostLock(
  lock: RaceDiagramBarWithTrace<'lock'>,
  records: readonly TraceRecord[],
): RaceDiagramBarWithTrace[] {
  const { event, last: lastRecord } = lock;
  if (lastRecord === null || event.kind !== 'txn.locked' || !losesLock(lastRecord, lock)) return [];
  const isEnd = (record: TraceRecord) =>
    releasesLock(record, event) ||
    (isEventOfKind(record.event, 'txn.committed', 'txn.aborted', 'txn.unknown') &&
      record.event.startTs === event.startTs);
  const last = records.find((record) => record.n > lastRecord.n && isEnd(record)) ?? null;
  return [
    {
      state: 'lost-lock',
      event,
      lane: lock.lane,
      from: lastRecord.at,
      to: last?.at ?? null,
      item: lastRecord.item,
      last,
    },
  ];
}

/** Returns the timeline bars of leader leases, only for a store that the violation names or that answered a displayed read from its lease. */
function leaseBars(
  changes: readonly LeaseChange[],
  records: readonly TraceRecord[],
  end: SimTime,
  scope: RaceDiagramScope,
): RaceDiagramBarWithTrace[] {
  if (!isLeaseCheck(scope.violationId)) return [];
  const holders = holdersIn(scope);
  const bars: (RaceDiagramBarWithTrace<'lease'> & { readonly to: SimTime })[] = [];
  for (const { at, by: lane, item, region, until } of changes) {
    if (at > end || !holders.includes(lane) || !scope.regions.has(region)) continue;
    const i = bars.findLastIndex((bar) => bar.lane === lane && bar.event.region === region);
    const existingBar = bars[i];
    if (existingBar !== undefined && existingBar.to > at)
      bars[i] = { ...existingBar, to: Math.max(at, until) };
    else if (until > at)
      bars.push({
        state: 'lease',
        event: { kind: 'lease', region },
        lane,
        from: at,
        to: until,
        item,
        last: null,
      });
  }
  // End each lease at its store's crash. Leases are sampled only after a store's queue items, and a crash is not a queue item.
  const crashes = recordsOfKind(records, 'process.crashed');
  return bars.map((bar) => {
    const crash = crashes.find(
      ({ at, event }) => event.process === bar.lane && at >= bar.from && at < bar.to,
    );
    const to = crash?.at ?? bar.to;
    return { ...bar, to: to > end ? null : to };
  });
}

function holdersIn({ cards, origin: { says }, past }: RaceDiagramScope): string[] {
  if (says[0].startsWith('lease-disjoint')) return [`store-${String(says[2])}`];
  const leaseReads = past.filter(({ event }) => event.kind === 'raft.lease-read');
  return cards.flatMap(({ events, messages }) => {
    const answer = events.some((event) => event.kind === 'client.acked' && event.op === 'get')
      ? messages.at(-1)
      : undefined;
    const isAlone = leaseReads.some(
      ({ by, at }) => by === answer?.from && at <= answer.sentAt && answer.sentAt - at < 1_000,
    );
    return answer !== undefined && isAlone ? answer.from : [];
  });
}
