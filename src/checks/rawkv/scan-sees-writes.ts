import { encodeRawKey, RAW_KEYS_END } from '../../model/key.ts';
import { rangeContains } from '../../model/region.ts';
import type { KeyRange } from '../../model/region.ts';
import type { EventOf, TraceRecord } from '../../model/trace.ts';
import type { ViolationStatement } from '../../model/words/violations/index.ts';
import { AckedVersions } from '../shared/acked-versions.ts';
import type { AckedVersion } from '../shared/acked-versions.ts';
import type { SharedCheckState } from '../shared/shared-state.ts';
import type { CheckInfo, CheckSpec, CheckedRecord, ReportViolation } from '../check.ts';
import { CheckBase } from '../check.ts';
import { TtlVersions } from '../shared/ttl-versions.ts';

const INFO = {
  id: 'scan-sees-writes',
  title: 'A scan sees acknowledged writes',
  words:
    'A scan returns only keys in its range, in order and without duplicates. Each value is one that the key had at some point during the scan, and no key that existed throughout the scan is missing.',
  source: 'client-go: rawkv/rawkv.go (each Region answers for its own moment)',
  noticeable: true,
  only: 'scans',
  kinds: [
    ...AckedVersions.kinds,
    'raw.proposed',
    'client.scan-began',
    'client.scan-failed',
    'client.scanned',
  ],
} as const satisfies CheckInfo;

/** A scan in flight, with the versions that were acknowledged when it began and those that have taken effect since. */
interface Scan {
  readonly asked: EventOf<'client.scan-began'>;
  /** The scanned range, in encoded keys. */
  readonly range: KeyRange;
  readonly before: AckedVersions;
  readonly since: ReadonlyMap<number, readonly AckedVersion[]>;
}

class ScanSeesWrites extends CheckBase {
  private readonly shared: SharedCheckState;
  private ttlVersions = new TtlVersions();
  private scans = new Map<number, Scan>();

  constructor(shared: SharedCheckState) {
    super(INFO, shared.writes);
    this.shared = shared;
  }

  observe(record: CheckedRecord<typeof INFO>, report: ReportViolation): void {
    this.shared.acked.observe(record, this.shared, (key, version) => this.tookEffect(key, version));
    const { event } = record;
    switch (event.kind) {
      case 'raw.proposed':
        this.ttlVersions.onProposed(event);
        return;
      case 'client.scan-began': {
        const to = event.to === '' ? RAW_KEYS_END : encodeRawKey(event.to);
        const range = { startKey: encodeRawKey(event.from), endKey: to };
        const ackedBeforeScan = this.shared.acked.clone();
        this.scans.set(event.request, { asked: event, range, before: ackedBeforeScan, since: new Map() });
        return;
      }
      case 'client.scan-failed':
        this.scans.delete(event.request);
        return;
      case 'client.scanned': {
        const scan = this.scans.get(event.request);
        this.scans.delete(event.request);
        if (scan !== undefined) this.judge(scan, event, record, report);
        return;
      }
    }
  }

  clone(shared: SharedCheckState): ScanSeesWrites {
    const copy = new ScanSeesWrites(shared);
    copy.evaluations = this.evaluations;
    copy.ttlVersions = this.ttlVersions.clone();
    copy.scans = new Map(this.scans);
    return copy;
  }

  private tookEffect(key: number, version: AckedVersion): void {
    for (const [request, scan] of this.scans) {
      const since = new Map(scan.since).set(key, [...(scan.since.get(key) ?? []), version]);
      this.scans.set(request, { ...scan, since });
    }
  }

  private judge(
    scan: Scan,
    event: EventOf<'client.scanned'>,
    record: TraceRecord,
    report: ReportViolation,
  ): void {
    this.evaluations++;
    const wrongKey = event.keys.find((key, i) => this.neverHeld(scan, key, event.values[i]));
    const statement =
      this.disorder(scan, event) ??
      (wrongKey === undefined
        ? this.leftOut(scan, event)
        : (['scan-sees-writes.never-held', event.client, wrongKey] as const));
    if (statement !== null) report(this.violation(record, 0, 0, statement));
  }

  private disorder(
    { asked, range }: Scan,
    { client, keys }: EventOf<'client.scanned'>,
  ): ViolationStatement | null {
    if (keys.length > asked.limit) return ['scan-sees-writes.too-many', client, keys.length, asked.limit];
    let previousKey: string | null = null;
    for (const key of keys) {
      const encodedKey = encodeRawKey(key);
      if (!rangeContains(range, encodedKey)) return ['scan-sees-writes.outside', client, key];
      const isInOrder =
        previousKey === null || (asked.reverse ? encodedKey < previousKey : encodedKey > previousKey);
      if (!isInOrder) return ['scan-sees-writes.out-of-order', client, key];
      previousKey = encodedKey;
    }
    return null;
  }

  /**
   * True if the key did not have this value at any moment of the scan. For a keys-only scan (`value` undefined), true if the key never had
   * any value during the scan.
   */
  private neverHeld(scan: Scan, key: string, value: string | undefined): boolean {
    const possibleVersions = this.heldBy(scan, this.shared.keys.idOf(key));
    return !possibleVersions.some((version) =>
      value === undefined ? version.value !== null : version.value === value,
    );
  }

  private leftOut(scan: Scan, { client, keys: found }: EventOf<'client.scanned'>): ViolationStatement | null {
    const { asked, range } = scan;
    const returnedKeys = new Set(found);
    // A scan that reached its limit need not return keys beyond its last one.
    const last = found.length < asked.limit ? undefined : found.at(-1);
    const end = last === undefined ? null : encodeRawKey(last);
    let missingKey: string | null = null;
    for (let id = 0; id < this.shared.keys.size; id++) {
      const key = this.shared.keys.keyOf(id);
      if (returnedKeys.has(key)) continue;
      const encodedKey = encodeRawKey(key);
      if (!rangeContains(range, encodedKey)) continue;
      if (end !== null && (asked.reverse ? encodedKey < end : encodedKey > end)) continue;
      const possibleVersions = this.heldBy(scan, id);
      // A key that may have expired, or was absent at some moment of the scan, may be left out.
      if (possibleVersions.some(({ ts, value }) => value === null || this.ttlVersions.find(key, ts) !== null))
        continue;
      if (missingKey === null || key < missingKey) missingKey = key;
    }
    return missingKey === null ? null : ['scan-sees-writes.left-out', client, missingKey];
  }

  private heldBy({ before, since }: Scan, key: number): readonly AckedVersion[] {
    const floor = before.floorOf(key);
    const newerVersions = [...before.newerOf(key), ...(since.get(key) ?? [])];
    return [floor, ...newerVersions.filter(({ ts }) => ts > floor.ts)];
  }
}

export const scanSeesWritesCheck: CheckSpec = { ...INFO, create: (shared) => new ScanSeesWrites(shared) };
