import { QuantileSketch } from '../../base/quantile-sketch.ts';
import type { ProcessId, ZoneId } from '../../model/ids.ts';
import { encodeRawKey } from '../../model/key.ts';
import type { Service } from '../../model/outcome.ts';
import { quantilesOf } from '../../model/quantiles.ts';
import { isReadClient } from '../../model/reads.ts';
import { rangeContains } from '../../model/region.ts';
import { isAnswer } from '../../model/request.ts';
import type { RequestEvent, WriteResultKind, WriteOp } from '../../model/request.ts';
import type { SimTime } from '../../model/time.ts';
import { US_PER_MS, US_PER_S } from '../../model/time.ts';
import type { Ts } from '../../model/ts.ts';
import type { TraceEvent } from '../../model/trace.ts';
import { WAIT_THRESHOLD_US } from '../../model/journal.ts';
import type { Process } from '../../sim/process.ts';
import type { World } from '../../sim/world.ts';
import { maxIgnoringNulls } from '../figures/age-log.ts';
import { updateReadClientDowntimes } from '../reads/downtimes.ts';
import type { ReadClientDowntime } from '../reads/downtimes.ts';
import { clientActor, clientProcesses } from '../servers/clients.ts';
import { pdRegionOfKey } from '../servers/pd.ts';
import type { UnavailabilityInterval, UnservedKeyRange } from './gaps.ts';
import { ALL_KEYS, gapCauseOf, ServiceGapLog } from './gaps.ts';
import type { TimeThresholds } from './thresholds.ts';
import { RegionOutageTracker } from './outages.ts';
import { isRefusalOver, addWriteRefusalPeriod } from './refusals.ts';
import type { WriteRefusalPeriod } from './refusals.ts';

/**
 * The start, first retry or end of a client's write, or a further attempt of a transaction. `n` numbers these events in order, like trace
 * records.
 */
export type WriteEvent = { readonly n: number; readonly at: SimTime; readonly request: number } & (
  | { readonly is: 'began'; readonly op: WriteOp; readonly key: string }
  | { readonly is: 'retried' | 'restarted' }
  | { readonly is: 'ended'; readonly how: WriteResultKind; readonly tookUs: number }
);

export type WriteListener = (event: WriteEvent) => void;

/** The present attempt of a write. An abort is an answer, so gaps in service are judged by attempts. */
interface OpenWrite {
  readonly client: ProcessId;
  /** When this attempt began, and when the write's first did. */
  readonly at: SimTime;
  readonly firstAt: SimTime;
  readonly key: string;
  /** The keys and zone that the write was waiting for at the last sample; null until it is slow. */
  readonly awaited: (UnservedKeyRange & { readonly zone: ZoneId }) | null;
  /** When another write to the keys that this write waits for was last answered; `at` if none was. */
  readonly overtakenAt: SimTime;
  /** The write's age when it last made progress: when a statement of its transaction ended, or it moved on to another lock. */
  readonly servedUs: number;
  /** Up to this age, a pending write counts only as slow. Beyond it, the write's whole wait counts as time without service. */
  readonly graceUs: number;
  readonly isRetried: boolean;
  /** The row whose lock the write ran into last, that lock's holder, and when it first and last ran into a lock. */
  readonly lock: {
    readonly key: string;
    readonly holderTs: Ts;
    readonly from: SimTime;
    readonly to: SimTime;
  } | null;
}

/**
 * The most slow writes for which it is checked whether other writes to their keys were answered meanwhile. Only the oldest determine the
 * result, and an overloaded run has thousands.
 */
const WATCHED_MAX = 16;

/**
 * How long a write may wait before it counts as time without service rather than as merely slow. That is about `SLOW_THRESHOLD_US` if no server has
 * rejected it, and a lock's lifetime (`LOCK_WAIT_LIMIT_US`) if it waits for a lock. Both are capped at the election timeout, and are at least the
 * slow-write threshold.
 */
const SLOW_THRESHOLD_US = US_PER_S;
const LOCK_WAIT_LIMIT_US = 3 * US_PER_S;
/** How many transactions a lock's holder may itself be waiting for. A lock wait between distant zones is allowed their round trips too. */
const QUEUED_TXNS = 3;
const LOCK_SEEN_US = US_PER_S;

/** Counts every attempt to write, and the periods in which they had no service. */
export class WriteAvailabilityMeter {
  readonly outages: RegionOutageTracker;
  /** How many {@link WriteEvent}s there have been. */
  events = 0;
  readerStops: readonly ReadClientDowntime[] = [];
  /** The Regions that refuse writes now. The list is replaced, never mutated. */
  refusals: readonly WriteRefusalPeriod[] = [];
  /** The attempts that took longer than network distance explains, but were answered without a gap in service. */
  slow = 0;
  /** The attempts that were acknowledged, and those that were aborted. */
  acked = 0;
  aborted = 0;
  private answered = 0;
  /** The aborted attempts that another followed. */
  private restarts = 0;
  /** The greatest latency of a write that has ended, with all its attempts. */
  private slowestUs: number | null = null;
  private failed = 0;
  private failedReads = 0;
  /** The unanswered writes by request id, the oldest attempt first. */
  private open = new Map<number, OpenWrite>();
  private ended = new QuantileSketch();
  private gaps = new ServiceGapLog();
  /** The periods in which any write waited, including merely slow ones. Only their union is used. */
  private waitPeriods = new ServiceGapLog();
  /** The ongoing gaps in service that cover all keys, keyed by the stopped client, or by '' for a disaster or switchover. */
  private standstills = new Map<ProcessId, UnavailabilityInterval>();
  /**
   * The upstream cluster's state. `lost`: a disaster has struck. `left`: the application has moved downstream, so upstream clients no
   * longer count.
   */
  private upstream: 'serving' | 'lost' | 'left' = 'serving';

  /** `isServedByDatabase` is true if the downstream is an SQL database, on which no application is simulated. */
  constructor(
    private readonly thresholds: TimeThresholds,
    private readonly isServedByDatabase: boolean,
    outages = new RegionOutageTracker(thresholds.electionUs),
  ) {
    this.outages = outages;
  }

  onRequest(event: RequestEvent, world: World, tell: WriteListener): void {
    if (event.is === 'write-ended') {
      this.end(event.request, event.how, world, tell);
      return;
    }
    if (event.is === 'write-restarted') {
      this.restart(event.request, world, tell);
      return;
    }
    if (event.is === 'write-advanced') {
      const age = world.now - (this.open.get(event.request)?.at ?? world.now);
      this.setGrace(event.request, SLOW_THRESHOLD_US, world.now, age);
      return;
    }
    if (!this.counts(world.process(event.client))) return;
    if (event.is === 'read-failed') {
      this.failedReads++;
      return;
    }
    const { client, request, op, key } = event;
    this.beginAttempt(request, { client, key, firstAt: world.now, isRetried: false }, world.now);
    tell({ is: 'began', n: this.events++, at: world.now, request, op, key });
  }

  observe(event: TraceEvent, world: World, tell: WriteListener): void {
    this.readerStops = updateReadClientDowntimes(this.readerStops, event, world);
    switch (event.kind) {
      case 'client.retried':
        this.setGrace(event.request, 0, world.now);
        this.onRetried(event.request, world.now, tell);
        return;
      case 'client.failed':
      case 'client.unknown':
        if (event.error[0] === 'failure.no-timestamps') this.onRefused(event, world);
        return;
      case 'txn.blocked':
        this.onLocked(event.request, event.key, event.lockTs, world.now);
        return;
      case 'txn.waits':
        this.onLocked(event.request, event.key, event.holderTs, world.now);
        return;
      case 'process.crashed':
      case 'process.paused':
        this.onStopped(world.process(event.process), world, tell);
        return;
      case 'process.started':
      case 'process.resumed':
        this.endStandstill(event.process, world.now);
        return;
      case 'command.applied':
        if (event.action === 'disaster' || event.action === 'switchover')
          this.onMoving(event.action, world.now);
        return;
      case 'recovery.ended':
        if (!this.standstills.has('')) return;
        this.leaveUpstream(world, tell);
        if (this.isServedByDatabase) this.endStandstill('', world.now);
        return;
      case 'backup.restored':
      case 'recovery.served':
        if (this.standstills.has('')) this.leaveUpstream(world, tell);
        this.endStandstill('', world.now);
        return;
      default:
    }
  }

  /** Updates the outages, refusals and slow writes. Call at each sample. */
  sample(world: World): void {
    const { now } = world;
    if (this.upstream === 'serving') for (const gap of this.outages.sample(world)) this.gaps.close(gap, now);
    this.endRefusals((refusal) => isRefusalOver(refusal, world), now);
    if (this.hasSlowWrite(now)) this.locateSlowWrites(world);
    const since = this.openSince(now);
    if (since < now) this.gaps.cover(since, now);
  }

  /** True if an attempt has been open for longer than the network distances explain. */
  private hasSlowWrite(now: SimTime): boolean {
    return now - (this.oldestAt ?? now) > this.thresholds.waitsUs;
  }

  /** True if a gap in service is open, or an attempt is slow. */
  isWaiting(now: SimTime): boolean {
    return this.hasSlowWrite(now) || this.openSince(now) < now;
  }

  /** The ongoing gap in service that a disaster or switchover causes; null if there is none. */
  get recoveryGap(): UnavailabilityInterval | null {
    return this.standstills.get('') ?? null;
  }

  get isServedUpstream(): boolean {
    return this.upstream === 'serving';
  }

  /** True if this write has waited long enough to count as a gap in service. */
  isUnserved(request: number, now: SimTime): boolean {
    const write = this.open.get(request);
    return write !== undefined && now - write.at > write.graceUs;
  }

  /** How long the oldest write has waited; null unless that is longer than the network distances explain. */
  oldestWaitingUs(now: SimTime): number | null {
    const ageUs = this.oldestAgeUs(now) ?? 0;
    return ageUs > this.thresholds.waitsUs ? ageUs : null;
  }

  /** How long each open write has waited since its first attempt. */
  ages(now: SimTime): number[] {
    return [...this.open.values()].map(({ firstAt }) => now - firstAt);
  }

  withoutServiceUs(now: SimTime): number {
    return this.gaps.totalUs(this.openSince(now), now);
  }

  /** For how long at least one write has been slow or without service. */
  waitingUs(now: SimTime): number {
    return this.waitPeriods.totalUs(now - (this.oldestWaitingUs(now) ?? 0), now);
  }

  /**
   * Returns the write availability and latency for the run's outcome. It leaves out lost writes, which only the checks know, and the causes
   * of waits.
   */
  report(world: World): Omit<Service, 'lost' | 'waits'> {
    const { now } = world;
    const { answered, slow, failed, failedReads } = this;
    const ages = [...this.open.values()].map(({ at }) => now - at);
    const oldestWriteAgeUs = this.oldestAgeUs(now);
    const slowestUs = maxIgnoringNulls([this.slowestUs, oldestWriteAgeUs]);
    const latency = this.ended.clone();
    for (const ageUs of ages) latency.add(ageUs);
    const unservedWrites = [...this.open.values()].filter(({ at, graceUs }) => now - at > graceUs);
    const openGaps = [
      ...this.standstills.values(),
      ...this.outages.gaps,
      ...this.refusals,
      ...unservedWrites.map((write) => gapOf(write, world)),
    ];
    const clients = clientProcesses(world).filter((process) => this.counts(process));
    return {
      offered: answered + failed + ages.length,
      answered,
      failed,
      waiting: ages.length,
      oldestWaitingMs: ages[0] === undefined ? null : ages[0] / US_PER_MS,
      latency: quantilesOf(latency),
      slow,
      writes: {
        offered: answered + failed + ages.length - this.restarts,
        answered: answered - this.restarts,
        oldestWaitingMs: oldestWriteAgeUs === null ? null : oldestWriteAgeUs / US_PER_MS,
        slowestMs: slowestUs === null ? null : slowestUs / US_PER_MS,
      },
      withoutServiceMs: this.withoutServiceUs(now) / US_PER_MS,
      gaps: this.gaps.list(openGaps, now),
      stalled: now - this.openSince(now) > this.thresholds.electionUs,
      threads: clients.reduce((sum, process) => sum + clientActor(process).threads, 0),
      blockedThreads: clients.reduce((sum, process) => sum + this.blockedIn(process, now), 0),
      failedReads,
    };
  }

  clone(): WriteAvailabilityMeter {
    const copy = new WriteAvailabilityMeter(this.thresholds, this.isServedByDatabase, this.outages.clone());
    copy.events = this.events;
    copy.acked = this.acked;
    copy.aborted = this.aborted;
    copy.answered = this.answered;
    copy.restarts = this.restarts;
    copy.slowestUs = this.slowestUs;
    copy.refusals = this.refusals;
    copy.slow = this.slow;
    copy.readerStops = this.readerStops;
    copy.waitPeriods = this.waitPeriods.clone();
    copy.failed = this.failed;
    copy.failedReads = this.failedReads;
    copy.open = new Map(this.open);
    copy.ended = this.ended.clone();
    copy.gaps = this.gaps.clone();
    copy.standstills = new Map(this.standstills);
    copy.upstream = this.upstream;
    return copy;
  }

  private get oldestAt(): SimTime | null {
    return this.open.values().next().value?.at ?? null;
  }

  private oldestAgeUs(now: SimTime): number | null {
    return maxIgnoringNulls(this.ages(now));
  }

  /** When the oldest ongoing gap in service began; `now` if there is none. */
  private openSince(now: SimTime): SimTime {
    let unservedSince = this.oldestUnservedAt(now);
    for (const { from } of [...this.standstills.values(), ...this.outages.gaps, ...this.refusals])
      unservedSince = Math.min(unservedSince, from);
    return unservedSince;
  }

  private oldestUnservedAt(now: SimTime): SimTime {
    for (const { at, graceUs } of this.open.values()) {
      if (now - at > graceUs) return at;
      if (now - at <= this.thresholds.waitsUs) break;
    }
    return now;
  }

  private graceOf(us: number): number {
    const { waitsUs, electionUs } = this.thresholds;
    const queueUs = us === LOCK_WAIT_LIMIT_US ? QUEUED_TXNS * Math.max(0, waitsUs - WAIT_THRESHOLD_US) : 0;
    return Math.max(waitsUs, Math.min(us, electionUs)) + queueUs;
  }

  /** Changes how long a write may wait before it counts as time without service. A write that already counts as such is left alone. */
  private setGrace(request: number, us: number, now: SimTime, fromAge = 0): void {
    const write = this.open.get(request);
    if (write !== undefined && now - write.at <= write.graceUs)
      this.open.set(request, {
        ...write,
        servedUs: Math.max(write.servedUs, fromAge),
        graceUs: Math.max(write.servedUs, fromAge) + this.graceOf(us),
      });
  }

  /** True if this client's writes count as the application's. */
  counts({ id, cluster }: Process): boolean {
    return !isReadClient(id) && (this.upstream !== 'left' || cluster !== 'upstream');
  }

  /** How long a read may take before its thread counts as blocked. It may wait for locks, as a write does. */
  private get blockedAfterUs(): number {
    return Math.max(this.thresholds.electionUs, this.graceOf(LOCK_WAIT_LIMIT_US));
  }

  private blockedIn(process: Process, now: SimTime): number {
    if (process.health === 'down') return 0;
    return clientActor(process)
      .busyThreads()
      .filter(
        ({ thread }) => !this.open.has(thread.request) && now - thread.invokedAtUs > this.blockedAfterUs,
      ).length;
  }

  private beginAttempt(
    request: number,
    { client, key, firstAt, isRetried }: Pick<OpenWrite, 'client' | 'key' | 'firstAt' | 'isRetried'>,
    at: SimTime,
  ): void {
    this.open.set(request, {
      client,
      at,
      firstAt,
      key,
      awaited: null,
      overtakenAt: at,
      servedUs: 0,
      graceUs: this.graceOf(SLOW_THRESHOLD_US),
      isRetried,
      lock: null,
    });
  }

  private restart(request: number, world: World, tell: WriteListener): void {
    const write = this.open.get(request);
    if (write === undefined) return;
    this.endAttempt(request, write, 'aborted', world);
    this.restarts++;
    this.beginAttempt(request, write, world.now);
    tell({ is: 'restarted', n: this.events++, at: world.now, request });
  }

  private end(request: number, how: WriteResultKind, world: World, tell: WriteListener): void {
    const write = this.open.get(request);
    if (write === undefined) return;
    this.endAttempt(request, write, how, world);
    const { now } = world;
    const tookUs = now - write.firstAt;
    const hasWaited = tookUs > this.thresholds.waitsUs;
    if (hasWaited) this.waitPeriods.cover(write.firstAt, now);
    if (hasWaited || isAnswer(how)) this.slowestUs = Math.max(this.slowestUs ?? 0, tookUs);
    tell({ is: 'ended', n: this.events++, at: now, request, how, tookUs });
  }

  private endAttempt(request: number, write: OpenWrite, how: WriteResultKind, world: World): void {
    const { now } = world;
    const tookUs = now - write.at;
    const isAnswered = isAnswer(how);
    this.open.delete(request);
    // Leave a write that fails at once out of the latencies, where it would look fast.
    if (isAnswered || tookUs > this.thresholds.waitsUs) this.ended.add(tookUs);
    if (how === 'acked' || how === 'aborted') this[how]++;
    if (isAnswered) this.answered++;
    else this.failed++;
    if (tookUs > this.thresholds.waitsUs) {
      if (isAnswered && tookUs <= write.graceUs) this.slow++;
      else this.gaps.close(gapOf(isAnswered ? { ...write, overtakenAt: now } : write, world), now);
    }
    if (isAnswered && this.hasSlowWrite(now)) this.noteOvertaken(write, world);
  }

  private onRetried(request: number, at: SimTime, tell: WriteListener): void {
    const write = this.open.get(request);
    if (write === undefined || write.isRetried) return;
    this.open.set(request, { ...write, isRetried: true });
    tell({ is: 'retried', n: this.events++, at, request });
  }

  /** Records that a write ran into a lock. A different holder than last time means that the queue moves, so the wait is not an outage. */
  private onLocked(request: number, key: string, holderTs: Ts, now: SimTime): void {
    const before = this.open.get(request);
    if (before === undefined) return;
    const { at, lock } = before;
    const hasMovedOn = lock !== null && lock.holderTs !== holderTs;
    this.open.set(request, { ...before, lock: { key, holderTs, from: lock?.from ?? now, to: now } });
    this.setGrace(request, LOCK_WAIT_LIMIT_US, now, hasMovedOn ? now - at : 0);
  }

  private onRefused({ client, key }: { client: ProcessId; key: string }, world: World): void {
    const process = world.process(client);
    if (this.counts(process))
      this.refusals = addWriteRefusalPeriod(this.refusals, encodeRawKey(key), process.cluster, world);
  }

  private endRefusals(isEnded: (refusal: WriteRefusalPeriod) => boolean, now: SimTime): void {
    const endedRefusals = this.refusals.filter(isEnded);
    if (endedRefusals.length > 0)
      this.refusals = this.refusals.filter((refusal) => !endedRefusals.includes(refusal));
    for (const gap of endedRefusals) this.gaps.close(gap, now);
  }

  /** Ends the recorded outages of the upstream Regions, once the application no longer uses those Regions. */
  private abandonRegions(now: SimTime): void {
    for (const gap of this.outages.abandon()) this.gaps.close(gap, now);
    this.endRefusals(({ cluster }) => cluster === 'upstream', now);
  }

  private noteOvertaken(answered: OpenWrite, world: World): void {
    const { zone } = world.process(answered.client);
    const key = encodeRawKey(answered.key);
    let watched = 0;
    for (const [request, write] of this.open) {
      const { awaited } = write;
      if (awaited === null || ++watched > WATCHED_MAX) return;
      if (awaited.zone === zone && rangeContains(awaited, key))
        this.open.set(request, { ...write, overtakenAt: world.now });
    }
  }

  private locateSlowWrites(world: World): void {
    for (const process of clientProcesses(world)) {
      const client = clientActor(process);
      for (const { thread } of client.busyThreads()) {
        const write = this.open.get(thread.request);
        if (write === undefined || world.now - write.at <= this.thresholds.waitsUs) continue;
        const awaitedKeys = { ...keysAt(client.awaitedKey(thread), process, world), zone: process.zone };
        this.open.set(thread.request, { ...write, awaited: awaitedKeys });
      }
    }
  }

  private onStopped(process: Process, world: World, tell: WriteListener): void {
    const { id, kind, zone, health } = process;
    if (kind === 'store') this.outages.lookSoon();
    if (kind !== 'client' || !this.counts(process)) return;
    if (health === 'down') this.giveUp(({ client }) => client === id, world, tell);
    if (clientActor(process).hasWorkLeft && !this.standstills.has(id))
      this.standstills.set(id, { ...ALL_KEYS, zone, from: world.now, until: null, cause: 'client' });
  }

  private onMoving(cause: 'disaster' | 'switchover', now: SimTime): void {
    if (cause === 'disaster' && this.upstream === 'left') return;
    const from = this.standstills.get('')?.from ?? now;
    this.standstills.set('', { ...ALL_KEYS, zone: null, from, until: null, cause });
    if (cause === 'switchover') return;
    this.upstream = 'lost';
    this.abandonRegions(now);
  }

  /** Moves the application to the downstream cluster, and gives up the writes that it had sent upstream. */
  private leaveUpstream(world: World, tell: WriteListener): void {
    this.upstream = 'left';
    this.giveUp(({ client }) => !this.counts(world.process(client)), world, tell);
    this.abandonRegions(world.now);
    for (const process of clientProcesses(world))
      if (!this.counts(process)) this.endStandstill(process.id, world.now);
  }

  private giveUp(isLost: (write: OpenWrite) => boolean, world: World, tell: WriteListener): void {
    for (const [request, write] of [...this.open])
      if (isLost(write)) this.end(request, 'unknown', world, tell);
  }

  private endStandstill(id: ProcessId, now: SimTime): void {
    const gap = this.standstills.get(id);
    if (gap === undefined) return;
    this.standstills.delete(id);
    this.gaps.close(gap, now);
  }
}

function gapOf(
  { client, at, key, awaited, overtakenAt, lock }: OpenWrite,
  world: World,
): UnavailabilityInterval {
  const process = world.process(client);
  const { startKey, endKey, regions } = awaited ?? keysAt(encodeRawKey(key), process, world);
  // Count the write as blocked by a lock if that covers most of its wait. It meets the lock only after each backoff or wake-up, so allow
  // `LOCK_SEEN_US` since it last did.
  const isLocked =
    lock !== null && 2 * (Math.min(world.now, lock.to + LOCK_SEEN_US) - lock.from) > world.now - at;
  return {
    startKey,
    endKey,
    regions,
    zone: process.zone,
    from: at,
    until: null,
    cause: gapCauseOf(at, overtakenAt, world.now),
    ...(isLocked && { lockedKey: lock.key }),
  };
}

/**
 * Returns the range of an encoded key's Region; all keys if PD knows no such Region, or if `key` is null, as for a write that waits for a
 * timestamp.
 */
function keysAt(key: string | null, { cluster }: Process, world: World): UnservedKeyRange {
  const region = key === null ? null : pdRegionOfKey(key, cluster, world);
  return region === null
    ? ALL_KEYS
    : { startKey: region.startKey, endKey: region.endKey, regions: [region.id] };
}
