import { hash32 } from '../../base/hash.ts';
import type { RegionId } from '../../model/ids.ts';
import type { SharedCheckState } from '../shared/shared-state.ts';
import type { CheckInfo, CheckSpec, CheckedRecord, ReportViolation } from '../check.ts';
import { CheckBase } from '../check.ts';
import { CopyOnWriteList } from '../shared/copy-on-write.ts';
import type { FirstApplyOfWrite, AppliedWriteTracker, WriteProposal } from '../shared/applied-writes.ts';
import type { KeyIdTable } from '../shared/key-table.ts';

const INFO = {
  id: 'version-uniqueness',
  title: 'No two writes to a key share a timestamp',
  words:
    'No two proposals that took effect write the same key at the same timestamp. Only the last eight versions of each key are compared.',
  source: 'rfcs: text/0069-api-v2.md',
  noticeable: false,
  kinds: [],
} as const satisfies CheckInfo;

/** How many versions of each key are kept, to bound memory. Older ones are forgotten. */
const VERSIONS_KEPT = 8;

/**
 * The versions of a key in the order they took effect, five numbers each: timestamp, Region, log index, term, and hash of the value. It is
 * one flat list because every clone of the checks has its own list for each key.
 */
type Versions = readonly number[];
const FIELD_COUNT = 5;

class VersionUniqueness extends CheckBase {
  private readonly keys: KeyIdTable;
  private readonly writes: AppliedWriteTracker;
  /** Per key of the upstream cluster: its newest versions. */
  private versions = new CopyOnWriteList<Versions>();

  constructor({ keys, writes }: SharedCheckState) {
    super(INFO, writes);
    this.keys = keys;
    this.writes = writes;
  }

  observe(record: CheckedRecord<typeof INFO>, report: ReportViolation): void {
    this.writes.observe(record, (write, applied) => {
      if (write.cluster === 'upstream') this.judge(write, applied, report);
    });
  }

  clone(shared: SharedCheckState): VersionUniqueness {
    const copy = new VersionUniqueness(shared);
    copy.evaluations = this.evaluations;
    copy.versions = this.versions.clone();
    return copy;
  }

  private judge(write: WriteProposal, applied: FirstApplyOfWrite, report: ReportViolation): void {
    this.evaluations++;
    const key = this.keys.idOf(write.key);
    const keyVersions = this.versions.get(key) ?? [];
    const { ts, region, index, term } = write;
    const value = write.value === null ? 0 : hash32(write.value);
    const duplicateIndex = placeOf(keyVersions, ts);
    if (duplicateIndex >= 0) {
      const [, otherRegion = 0, otherIndex = 0, otherTerm, otherValue] = keyVersions.slice(
        duplicateIndex,
        duplicateIndex + FIELD_COUNT,
      );
      // A batch may write a key twice: that makes one version, with the later value (docs/protocols/raw-writes.md#one-timestamp-per-batch).
      const oneBatch = otherRegion === region && otherIndex === index && otherTerm === term;
      if (!oneBatch) {
        const entryPositions = [index, region, otherIndex, otherRegion as RegionId] as const;
        const sameValueFlag = otherValue === value ? 1 : 0;
        const statement = [
          'version-uniqueness.twice',
          write.key,
          ts,
          ...entryPositions,
          sameValueFlag,
        ] as const;
        report(this.violation(applied, region, applied.store, statement));
      }
    }
    const kept =
      keyVersions.length < VERSIONS_KEPT * FIELD_COUNT ? keyVersions : keyVersions.slice(FIELD_COUNT);
    this.versions.set(key, kept.toSpliced(kept.length, 0, ts, region, index, term, value));
  }
}

/** Returns the offset in `versions` of the version at `ts`, or −1 if there is none. */
function placeOf(versions: Versions, ts: number): number {
  for (let place = 0; place < versions.length; place += FIELD_COUNT) if (versions[place] === ts) return place;
  return -1;
}

export const versionUniquenessCheck: CheckSpec = {
  ...INFO,
  create: (shared) => new VersionUniqueness(shared),
};
