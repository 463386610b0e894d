import { decodeMemcomparable, encodeMemcomparable } from '../../model/key.ts';
import type { CheckInfo, CheckSpec, CheckedRecord, ReportViolation } from '../check.ts';
import { CheckBase } from '../check.ts';

const INFO = {
  id: 'split-keys',
  title: 'All versions of a key are in one Region',
  words: 'Region boundaries fall between user keys, never between two versions of the same key.',
  source: 'tikv: components/raftstore/src/coprocessor/split_observer.rs',
  noticeable: false,
  only: 'splits',
  kinds: ['region.updated'],
} as const satisfies CheckInfo;

class SplitKeys extends CheckBase {
  constructor() {
    super(INFO);
  }

  observe(record: CheckedRecord<typeof INFO>, report: ReportViolation): void {
    const { event } = record;
    if (event.kind !== 'region.updated') return;
    if (event.reason !== 'split' && event.reason !== 'split-new') return;
    for (const boundary of [event.startKey, event.endKey]) {
      if (boundary === '') continue;
      this.evaluations++;
      if (isWhole(boundary)) continue;
      const { region, store } = event;
      const statement = ['split-keys.no-user-key', region, store, boundary.length] as const;
      report(this.violation(record, region, store, statement));
    }
  }

  clone(): SplitKeys {
    const copy = new SplitKeys();
    copy.evaluations = this.evaluations;
    return copy;
  }
}

/**
 * True if a Region boundary is exactly an encoded user key. A key with a version suffix is longer, and changes when it is decoded and
 * encoded again.
 */
function isWhole(boundary: string): boolean {
  try {
    return encodeMemcomparable(decodeMemcomparable(boundary)) === boundary;
  } catch {
    return false;
  }
}

export const splitKeysCheck: CheckSpec = { ...INFO, create: () => new SplitKeys() };
