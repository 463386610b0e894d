import { must } from '../../../src/base/assert.ts';
import type { Ts } from '../../../src/model/ts.ts';
import { gapsOf, rising, timesOf } from '../figure.ts';

/** The key prefixes ("lanes") of the background writes, one in each of six Regions. Their leaders begin on stores 1, 2, 3, 1, 2, 3. */
export const LANES = ['b', 'f', 'j', 'n', 'r', 'v'];

export interface Region {
  readonly id: number;
  /** The Region's start key. It and the end key are '' at the ends of the key space. */
  readonly from: string;
  readonly to: string;
  readonly version: number;
  readonly confVer: number;
  readonly leader: string;
}

/** The upstream Regions, the number of spans of each live capture, and the owner at one moment. */
export interface Picture {
  readonly regions: readonly Region[];
  readonly spans: Readonly<Record<string, number>>;
  readonly owner: string | undefined;
}

export interface Write {
  readonly at: number;
  readonly key: string;
  /** When the write was answered; Infinity while it is pending. */
  endsAt: number;
  error: string | null;
}

/** A timestamp that a store sent to a capture. `physical` is its time, in the experiment's seconds. */
interface Stamp {
  readonly region: number;
  readonly ts: Ts;
  readonly physical: number;
}

interface EventFields {
  /** A Region error that the client retried. */
  retry: { readonly name: string };
  /** An upstream write became readable in the downstream cluster. */
  visible: { readonly key: string };
  /** The changefeed's status was saved in etcd. Its timestamps are in the experiment's seconds. */
  status: { readonly state: string; readonly checkpoint: number; readonly resolved: number };
  resolved: Stamp;
  row: Stamp & { readonly key: string; readonly isPrewrite: boolean; readonly isScanned: boolean };
  feedError: { readonly region: number; readonly name: string };
  /** A replica took a role, applied a change of its Region, or flushed its timestamps. */
  step: { readonly process: string; readonly region: number; readonly name: string; readonly term?: number };
  /** Store 1 applied a change of a Region's replicas. */
  confChange: { readonly region: number; readonly replicas: number; readonly confVer: number };
  raftMessage: { readonly type: string };
  operator: { readonly isFinished: boolean };
  storeState: { readonly process: string; readonly state: string };
  connectionLost: { readonly from: string; readonly to: string };
  pdLeader: { readonly process: string };
  owner: { readonly process: string };
  registered: { readonly process: string };
  /** A capture lost its session. */
  gone: { readonly process: string };
  /** A capture abandoned its session. If it can still revoke its lease, no `gone` event need follow. */
  gaveUp: { readonly process: string };
  spanStarted: { readonly process: string };
  /** A process ended by itself. */
  exit: { readonly process: string };
}

export type EventKind = keyof EventFields;
export type Event<Kind extends EventKind> = EventFields[Kind] & { readonly at: number };

/** What was seen in one run with raw keys: the same things that were recorded on the real cluster. */
export class RawRun {
  readonly writes: Write[] = [];
  /** Snapshots of the cluster at the experiment's start, when the fault ends, and at the end. */
  readonly pictures: { before?: Picture; held?: Picture; end?: Picture } = {};
  victims: readonly string[] = [];
  link: readonly string[] = [];
  private readonly events: { [Kind in EventKind]?: Event<Kind>[] } = {};

  constructor(
    /** The second at which the fault ends. */
    readonly hold: number,
    readonly end: number,
    /** The interval, in seconds, over which Raft messages are counted. */
    readonly counted: readonly [from: number, to: number],
  ) {}

  add<Kind extends EventKind>(kind: Kind, event: Event<Kind>): void {
    this.events[kind] ??= [];
    this.events[kind].push(event);
  }

  of<Kind extends EventKind>(kind: Kind, from = 0, to = this.end): Event<Kind>[] {
    const events: Event<Kind>[] = this.events[kind] ?? [];
    return events.filter(({ at }) => at >= from && at <= to);
  }

  get victim(): string {
    return must(this.victims[0], 'a victim');
  }

  picture(when: keyof RawRun['pictures']): Picture {
    return must(this.pictures[when], 'a picture');
  }

  regionOf(key: string, when: keyof RawRun['pictures'] = 'before'): Region {
    return must(
      this.picture(when).regions.findLast(({ from }) => from <= key),
      'a Region',
    );
  }

  /** Returns the key prefixes whose Regions `store` led at the experiment's start. */
  lanesOf(store: string): string[] {
    return LANES.filter((lane) => this.regionOf(lane).leader === store);
  }

  /** Returns the Raft steps called `name` in the Regions that held the key prefixes `lanes` at the experiment's start. */
  steps(lanes: readonly string[], name: string, from = 0, to = this.end): Event<'step'>[] {
    const regions = lanes.map((lane) => this.regionOf(lane).id);
    return this.of('step', from, to).filter((step) => step.name === name && regions.includes(step.region));
  }

  /** Returns the term of the latest leader elected by time `at` in the Region of a key prefix. */
  termAt(lane: string, at: number): number {
    return must(this.steps([lane], 'leader', -Infinity, at).at(-1)?.term, 'a leader');
  }

  writesTo(lanes: readonly string[], from = 0): Write[] {
    return this.writes.filter(({ at, key }) => at >= from && lanes.includes(key.charAt(0)));
  }

  /** The writes that were acknowledged by second `to`. One that is still open has neither succeeded nor failed. */
  acked(lanes: readonly string[], to = this.end, from = 0): Write[] {
    return this.writesTo(lanes, from).filter(({ endsAt, error }) => endsAt <= to && error === null);
  }

  failed(lanes: readonly string[], to = this.end): Write[] {
    return this.writesTo(lanes).filter(({ endsAt, error }) => endsAt <= to && error !== null);
  }

  ackTimes(lane: string): number[] {
    return this.acked([lane])
      .map(({ endsAt }) => endsAt)
      .sort((a, b) => a - b);
  }

  /** Returns the longest gap between the experiment's start, `times` and its end. */
  longestGap(times: readonly number[]): number {
    return Math.max(...gapsOf([0, ...times, this.end]));
  }

  outage(lane: string): number {
    return this.longestGap(this.ackTimes(lane));
  }

  /** Returns each advance of the checkpoint's physical time, ignoring those of only its logical counter. */
  advances(from = 0, to = this.end): Event<'status'>[] {
    const all = rising(this.of('status', -Infinity), ({ checkpoint }) => checkpoint);
    return all.filter(({ at }) => at >= from && at <= to);
  }

  /** Returns the lag of the changefeed's checkpoint or resolved ts, sampled ten times a second. */
  lags(field: 'checkpoint' | 'resolved'): number[] {
    const all = this.of('status', -Infinity);
    const lagAt = (now: number) => now - (all.findLast(({ at }) => at <= now)?.[field] ?? NaN);
    return Array.from({ length: Math.floor(10 * this.end) }, (_, i) => lagAt(i / 10));
  }

  /** Each advance of the resolved ts that a store publishes for a lane's Region. */
  resolved(lane: string, to = this.end): Event<'resolved'>[] {
    const sent = this.of('resolved', -4, to).filter(({ region }) => region === this.regionOf(lane).id);
    return rising(sent, ({ ts }) => ts).filter(({ at }) => at >= 0);
  }
}

/** The seconds from `since` to the first of the events; Infinity without any. */
export const firstAfter = (events: readonly { readonly at: number }[], since = 0): number =>
  Math.max(0, Math.min(...timesOf(events)) - since);

export const meanOver = (lanes: readonly string[], figure: (lane: string) => number): number =>
  lanes.reduce((sum, lane) => sum + figure(lane), 0) / lanes.length;

/** Joins names with arrows, without immediate repeats. */
export const chain = (names: readonly string[]): string =>
  names.filter((name, i) => name !== names[i - 1]).join(' > ') || 'none';
