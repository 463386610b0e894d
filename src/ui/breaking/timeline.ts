import type { Frame } from '../../model/frame.ts';
import type { RegionId, StoreId } from '../../model/ids.ts';
import type { SimTime } from '../../model/time.ts';
import type { TraceKind, TraceRecord } from '../../model/trace.ts';
import { operationsOn, readOf } from '../causes/receipt-reads.ts';
import type { ReadAsked } from '../causes/receipt-reads.ts';
import { storeIdOf } from '../base/server-name.ts';

export const TIMELINE_KINDS: readonly TraceKind[] = [
  'raft.role-changed',
  'raft.voted',
  'raft.lease-read',
  'process.crashed',
  'process.started',
  'process.paused',
  'process.resumed',
  'fault.began',
  'fault.healed',
  'raw.proposed',
  'client.invoked',
  'client.acked',
];

export interface Stretch {
  readonly from: SimTime;
  readonly to: SimTime;
}

export interface Lane {
  readonly store: StoreId;
  readonly states: readonly (Stretch & {
    readonly is: 'leads' | 'asks' | 'follows' | 'down';
    readonly term: number;
  })[];
  readonly timers: readonly (Stretch & { readonly is: 'lease' | 'vote-ban' })[];
  /** The votes that it gave to others. */
  readonly votes: readonly { readonly at: SimTime; readonly to: StoreId }[];
  /** The other ends of its links that are cut when the timeline ends. */
  readonly cutFrom: readonly StoreId[];
}

export interface Request {
  readonly op: 'put' | 'get';
  readonly at: SimTime;
  readonly value: string | null;
  readonly isAnswered: boolean;
  /** Who served it; null: nobody, or the records do not tell. */
  readonly store: StoreId | null;
}

/** One Region's stores along time, with the write and the read of the receipt. */
export interface Timeline extends Stretch {
  readonly lanes: readonly Lane[];
  readonly requests: readonly Request[];
}

/** What a frame says of leases and of bans on voting. */
export type Sample = Pick<Frame, 'at' | 'timers' | 'peers'>;

export function lastElected(records: readonly TraceRecord[], before: SimTime, region: RegionId | null) {
  for (const { at, event } of records.toReversed())
    if (
      at <= before &&
      event.kind === 'raft.role-changed' &&
      event.role === 'leader' &&
      (region ?? event.region) === event.region
    )
      return { at, region: event.region, term: event.term };
  return { at: 0, region: region ?? 1, term: 0 };
}

/** From a little before the first election of the newest term, or the write if that is earlier, to a little after the damage. */
export function rangeOf(
  records: readonly TraceRecord[],
  region: RegionId,
  asked: ReadAsked | null,
  at: SimTime,
): Stretch {
  const [write] = requestsOf(records, asked);
  const last = lastElected(records, at, region);
  const rival = lastElected(records, last.at - 1, region);
  const elected = rival.term === last.term ? rival : last;
  const first = Math.max(at - LONGEST_US, Math.min(elected.at, write?.at ?? at));
  const margin = Math.max(150_000, Math.round((at - first) * 0.3));
  return { from: Math.max(0, first - margin), to: at + 2 * margin };
}

const LONGEST_US = 5_000_000;

export function timelineOf(
  records: readonly TraceRecord[],
  samples: readonly Sample[],
  region: RegionId,
  asked: ReadAsked | null,
  range: Stretch,
): Timeline {
  const past = records.filter(({ at }) => at <= range.to);
  const storeOfPeer = new Map<number, StoreId>();
  for (const { event } of past)
    if (event.kind === 'raft.role-changed' && event.region === region)
      storeOfPeer.set(event.peer, event.store);
  const clipped = <T extends Stretch>(all: readonly T[]): T[] =>
    all
      .map((each) => ({ ...each, from: Math.max(range.from, each.from), to: Math.min(range.to, each.to) }))
      .filter(({ from, to }) => from < to);
  const lanes = [...new Set(storeOfPeer.values())]
    .sort((a, b) => a - b)
    .map((store) => ({
      store,
      states: clipped(statesOf(past, region, store)),
      timers: clipped([...leasesOf(samples, region, store), ...bansOf(samples, region, store)]),
      votes: past.flatMap(({ at, event }) => {
        if (event.kind !== 'raft.voted' || event.region !== region || event.store !== store) return [];
        const to = storeOfPeer.get(event.candidate) ?? store;
        return at < range.from || to === store ? [] : [{ at, to }];
      }),
      cutFrom: cutFrom(past, store),
    }));
  return {
    ...range,
    lanes,
    requests: requestsOf(records, asked).filter(({ at }) => at >= range.from && at <= range.to),
  };
}

const STATES = { leader: 'leads', follower: 'follows', candidate: 'asks', 'pre-candidate': 'asks' } as const;

function statesOf(records: readonly TraceRecord[], region: RegionId, store: StoreId): Lane['states'] {
  const changes: Omit<Lane['states'][number], 'to'>[] = [];
  for (const { at, event } of records) {
    let next: Omit<Lane['states'][number], 'from' | 'to'> | null = null;
    if (event.kind === 'raft.role-changed' && event.region === region && event.store === store)
      next = {
        is: STATES[event.role],
        term: event.term,
      };
    else if (
      (event.kind === 'process.crashed' || event.kind === 'process.started') &&
      storeIdOf(event.process) === store
    )
      next = { is: event.kind === 'process.crashed' ? 'down' : 'follows', term: 0 };
    const last = changes.at(-1);
    if (next !== null && (next.is !== last?.is || (next.is === 'asks' && next.term !== last.term)))
      changes.push({ ...next, from: at });
  }
  return changes.map((change, i) => ({ ...change, to: changes[i + 1]?.from ?? Infinity }));
}

/** A leader may give its lease up at any moment, so a bar reaches past a sample only where the lease runs out before the next. */
function leasesOf(samples: readonly Sample[], region: RegionId, store: StoreId): Lane['timers'] {
  const bars: Lane['timers'][number][] = [];
  let open: SimTime | null = null;
  for (const [i, { at, peers }] of samples.entries()) {
    const until = peers.find((peer) => peer.region === region && peer.store === store)?.leaseUntil ?? 0;
    if (until === 0) {
      open = null;
      continue;
    }
    if (open !== null) bars.pop();
    open ??= at;
    bars.push({ is: 'lease', from: open, to: until <= (samples[i + 1]?.at ?? at) ? until : at });
  }
  return bars;
}

function bansOf(samples: readonly Sample[], region: RegionId, store: StoreId): Lane['timers'] {
  const bars = new Map<SimTime, Lane['timers'][number]>();
  for (const { at, timers } of samples)
    for (const { what, owner, region: of, leftUs, fullUs } of timers) {
      const to = at + leftUs;
      if (what === 'vote-ban' && of === region && storeIdOf(owner) === store)
        bars.set(to, { is: what, from: Math.min(at, to - fullUs), to });
    }
  return [...bars.values()];
}

function cutFrom(records: readonly TraceRecord[], store: StoreId): StoreId[] {
  const cuts = new Map<string, StoreId>();
  for (const { event } of records) {
    if (event.kind === 'fault.healed') cuts.delete(event.id);
    else if (
      event.kind === 'fault.began' &&
      event.says[0] === 'fault.link-cut' &&
      storeIdOf(event.says[1]) === store
    )
      cuts.set(event.id, storeIdOf(event.says[2]));
  }
  return [...new Set(cuts.values())].filter((other) => other > 0).sort((a, b) => a - b);
}

function requestsOf(records: readonly TraceRecord[], asked: ReadAsked | null): Request[] {
  if (asked === null) return [];
  const operations = operationsOn(records, asked.key);
  const write = operations.findLast(({ writes, value }) => writes && value === asked.written);
  const read = readOf(asked, operations);
  const requests: Request[] = [];
  if (write !== undefined) {
    const served = records.findLast(
      ({ event }) => event.kind === 'raw.proposed' && event.key === asked.key && event.value === write.value,
    )?.event;
    const isAnswered = write.at <= (read?.at ?? Infinity) && write.at < Infinity;
    const store = isAnswered && served?.kind === 'raw.proposed' ? served.store : null;
    requests.push({
      op: 'put',
      at: isAnswered ? write.at : write.since,
      value: write.value,
      isAnswered,
      store,
    });
  }
  if (read !== undefined) {
    const isAnswered = read.at < Infinity;
    const served = records.findLast(
      ({ at, event }) => event.kind === 'raft.lease-read' && at >= read.since && at <= read.at,
    )?.event;
    const store = isAnswered && served?.kind === 'raft.lease-read' ? served.store : null;
    requests.push({ op: 'get', at: read.since, value: read.got, isAnswered, store });
  }
  return requests;
}

/** Where two stores believe that they lead. */
export function overlapOf({
  lanes,
}: Timeline): (Stretch & { readonly lanes: readonly [number, number] }) | null {
  const leads = lanes.flatMap(({ states }, lane) =>
    states.filter(({ is }) => is === 'leads').map((state) => ({ ...state, lane })),
  );
  for (const a of leads)
    for (const b of leads) {
      const [from, to] = [Math.max(a.from, b.from), Math.min(a.to, b.to)];
      if (a.lane < b.lane && to - from > HANDOVER_US) return { from, to, lanes: [a.lane, b.lane] };
    }
  return null;
}

/** A former leader needs a message to learn of its successor. */
const HANDOVER_US = 20_000;
