import { InFlightMap } from '../../base/in-flight.ts';
import type { EventOf, TraceRecord } from '../../model/trace.ts';
import type { Ts } from '../../model/ts.ts';
import type { ViolationStatement } from '../../model/words/violations/index.ts';
import type { AckedVersion } from '../shared/acked-versions.ts';
import { AckedVersions } from '../shared/acked-versions.ts';
import type { SharedCheckState } from '../shared/shared-state.ts';
import { shortValue } from '../shared/short-value.ts';
import type { CheckInfo, CheckSpec, CheckedRecord, ReportViolation } from '../check.ts';
import { CheckBase } from '../check.ts';
import { TtlVersions } from '../shared/ttl-versions.ts';

const INFO = {
  id: 'read-your-writes',
  title: 'Reads see acknowledged writes',
  words:
    'A read that starts after a write to its key was acknowledged returns that write or one with a larger timestamp. If the TTL of that version has expired, it returns nothing.',
  source: 'Raft thesis, 6.4; tikv#12573',
  noticeable: true,
  kinds: [...AckedVersions.kinds, 'raw.proposed', 'raw.expired'],
} as const satisfies CheckInfo;

interface Read {
  readonly key: number;
  /** The key's newest acknowledged version when the read began. */
  readonly floor: AckedVersion;
  /** The key's versions that are newer than `floor` (the last one acknowledged before the read) and took effect before the read ended. */
  readonly newer: readonly AckedVersion[];
}

class ReadYourWrites extends CheckBase {
  private readonly shared: SharedCheckState;
  private ttlVersions = new TtlVersions();
  private reads = new InFlightMap<number, Read>();
  /** Per key: the request ids of the reads in flight. */
  private readsOf = new InFlightMap<number, readonly number[]>();

  constructor(shared: SharedCheckState) {
    super(INFO, shared.writes);
    this.shared = shared;
  }

  observe(record: CheckedRecord<typeof INFO>, report: ReportViolation): void {
    this.shared.acked.observe(record, this.shared, (key, version) => this.tookEffect(key, version));
    const event = record.event;
    switch (event.kind) {
      case 'raw.proposed':
        this.ttlVersions.onProposed(event);
        return;
      case 'raw.expired':
        if (event.cluster === 'upstream') this.ttlVersions.judge(event);
        return;
      case 'client.invoked':
        if (event.op === 'get') this.onReadBegan(event);
        return;
      case 'client.acked':
        if (event.op === 'get') this.onReadEnded(event, record, report);
        return;
      case 'client.failed':
      case 'client.unknown':
        this.endRead(event.request);
        return;
    }
  }

  clone(shared: SharedCheckState): ReadYourWrites {
    const copy = new ReadYourWrites(shared);
    copy.evaluations = this.evaluations;
    copy.ttlVersions = this.ttlVersions.clone();
    copy.reads = new InFlightMap(this.reads);
    copy.readsOf = new InFlightMap(this.readsOf);
    return copy;
  }

  private tookEffect(key: number, version: AckedVersion): void {
    for (const request of this.readsOf.get(key) ?? []) {
      const read = this.reads.get(request);
      if (read !== undefined && version.ts > read.floor.ts) {
        this.reads.set(request, { ...read, newer: [...read.newer, version] });
      }
    }
  }

  private onReadBegan(event: EventOf<'client.invoked'>): void {
    const key = this.shared.keys.idOf(event.key);
    this.reads.set(event.request, {
      key,
      floor: this.shared.acked.floorOf(key),
      newer: this.shared.acked.newerOf(key),
    });
    this.readsOf.set(key, [...(this.readsOf.get(key) ?? []), event.request]);
  }

  private onReadEnded(event: EventOf<'client.acked'>, record: TraceRecord, report: ReportViolation): void {
    const read = this.reads.get(event.request);
    if (read === undefined) return;
    this.endRead(event.request);
    this.evaluations++;
    if (event.value === read.floor.value) return;
    // An empty answer is right if the version that the read found has expired and is not older than the acknowledged one.
    if (event.value === null && event.ts >= read.floor.ts && this.ttlVersions.isGone(event.key, event.ts))
      return;
    if (read.newer.some((version) => version.value === event.value)) return;
    const { ts, value } = read.floor;
    const readDetails = [event.key, event.client, shortValue(event.value, value)] as const;
    const statement: ViolationStatement =
      ts === 0
        ? ['read-your-writes.never-written', ...readDetails]
        : ['read-your-writes.older', ...readDetails, shortValue(value, event.value), ts as Ts];
    report(this.violation(record, 0, 0, statement));
  }

  private endRead(request: number): void {
    const read = this.reads.get(request);
    if (read === undefined) return;
    this.reads.delete(request);
    const remainingReads = (this.readsOf.get(read.key) ?? []).filter((other) => other !== request);
    if (remainingReads.length === 0) this.readsOf.delete(read.key);
    else this.readsOf.set(read.key, remainingReads);
  }
}

export const readYourWritesCheck: CheckSpec = { ...INFO, create: (shared) => new ReadYourWrites(shared) };
