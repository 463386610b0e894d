import type { StringPool } from '../../base/string-pool.ts';
import { decodeRawValue, decodeTsSuffix, expiryOfRawValue, stripTs } from '../../model/key.ts';
import type { KeyRange } from '../../model/region.ts';
import type { Ts } from '../../model/ts.ts';
import { simulatedSizeOf } from '../../model/value.ts';
import type { ColumnFamily } from './txn-records.ts';
import type { KvSnapshot } from './raftstore/observers.ts';
import { VersionedTree } from './versioned-tree.ts';

export interface Version {
  readonly ts: Ts;
  /** The value, or null for a tombstone. */
  readonly value: string | null;
  /** The Unix time in seconds at which the value expires, or 0 if it never does. */
  readonly expireS: number;
}

/** The column families that transactions add to `default`: locks by key, and commit records by key and commit ts. */
type TxnFamily = Exclude<ColumnFamily, 'default'>;
const TXN_FAMILIES: readonly TxnFamily[] = ['lock', 'write'];

/**
 * The store's key-value engine, in place of RocksDB. Each column family is an ordered map of all Regions' data, with keys versioned and
 * encoded as in API V2. Snapshots and clones copy no data.
 */
export class KvEngine {
  private constructor(
    private readonly tree: VersionedTree,
    private readonly txn: Readonly<Record<TxnFamily, VersionedTree>>,
  ) {}

  /** Returns an empty engine that keeps its values in `strings`, a pool shared with other replicas. */
  static over(strings: StringPool): KvEngine {
    const tree = (): VersionedTree => VersionedTree.over(strings);
    return new KvEngine(tree(), { lock: tree(), write: tree() });
  }

  get size(): number {
    return this.tree.size + this.txn.lock.size + this.txn.write.size;
  }

  get locks(): number {
    return this.txn.lock.size;
  }

  private family(cf: ColumnFamily): VersionedTree {
    return cf === 'default' ? this.tree : this.txn[cf];
  }

  /* ---- transactions ------------------------------------------------------------------------------------- */

  getCf(cf: ColumnFamily, key: string): string | null {
    return this.family(cf).get(key) ?? null;
  }

  putCf(cf: ColumnFamily, key: string, value: string): void {
    this.family(cf).set(key, value);
  }

  deleteCf(cf: ColumnFamily, key: string): void {
    this.family(cf).delete(key);
  }

  /** Returns the first entry at or after `key`, or null. */
  seekCf(cf: ColumnFamily, key: string): readonly [string, string] | null {
    return this.family(cf).firstFrom(key) ?? null;
  }

  /** Visits a range of a column family in key order until `visit` returns false. */
  scanCf(cf: ColumnFamily, range: KeyRange, visit: (key: string, value: string) => boolean): void {
    scanTree(this.family(cf), range.startKey, range.endKey, visit);
  }

  put(storageKey: string, storageValue: string): void {
    this.tree.set(storageKey, storageValue);
  }

  /** Returns the newest version of an encoded user key, or null. */
  newest(encodedKey: string): Version | null {
    const pair = this.tree.firstFrom(encodedKey);
    if (pair === undefined || !pair[0].startsWith(encodedKey)) return null;
    return {
      ts: decodeTsSuffix(pair[0]),
      value: decodeRawValue(pair[1]),
      expireS: expiryOfRawValue(pair[1]),
    };
  }

  /** Returns a read-only view of the engine's current state. */
  snapshot(appliedIndex: number): EngineSnapshot {
    const txn = { lock: this.txn.lock.snapshot(), write: this.txn.write.snapshot() };
    return new EngineSnapshot(this.tree.snapshot(), txn, appliedIndex);
  }

  /** Visits a range of the `default` column family in key order until `visit` returns false. */
  scan(range: KeyRange, visit: (storageKey: string, storageValue: string) => boolean): void {
    scanTree(this.tree, range.startKey, range.endKey, visit);
  }

  /** Visits every version of every key, raw or written by a transaction, in key order until `visit` returns false. */
  scanVersions({ startKey, endKey }: KeyRange, visit: (versionedKey: string) => boolean): void {
    const rawKeys = this.tree.keys(startKey);
    const committedKeys = this.txn.write.keys(startKey);
    let nextRaw = rawKeys.next();
    let nextCommitted = committedKeys.next();
    while (nextRaw.done !== true || nextCommitted.done !== true) {
      const isRawFirst =
        nextCommitted.done === true || (nextRaw.done !== true && nextRaw.value <= nextCommitted.value);
      const key = isRawFirst ? (nextRaw.value as string) : (nextCommitted.value as string);
      if ((endKey !== '' && key >= endKey) || !visit(key)) return;
      if (isRawFirst) nextRaw = rawKeys.next();
      else nextCommitted = committedKeys.next();
    }
  }

  /** True if the range has at least two user keys. Otherwise it has no split point, however many versions it holds. */
  hasTwoKeys(range: KeyRange): boolean {
    const first = this.firstVersion(range);
    // U+FFFF sorts after every timestamp suffix, so the second lookup skips all versions of the first key.
    return (
      first !== null &&
      this.firstVersion({ startKey: `${stripTs(first)}\uffff`, endKey: range.endKey }) !== null
    );
  }

  private firstVersion(range: KeyRange): string | null {
    let first: string | null = null;
    this.scanVersions(range, (key) => {
      first = key;
      return false;
    });
    return first;
  }

  /** Like `scan`, but in descending key order. `endKey` must not be ''. */
  scanReverse(range: KeyRange, visit: (storageKey: string, storageValue: string) => boolean): void {
    for (const [key, value] of this.tree.entriesReversed(range.endKey)) {
      if (key < range.startKey) return;
      if (!visit(key, value)) return;
    }
  }

  clearRange(range: KeyRange): void {
    this.tree.deleteRange(range.startKey, range.endKey);
    for (const cf of TXN_FAMILIES) this.txn[cf].deleteRange(range.startKey, range.endKey);
  }

  /** Replaces a range with the snapshot's data for that range. Returns the number of entries and bytes ingested. */
  replaceRange(range: KeyRange, from: KvSnapshot): { entries: number; bytes: number } {
    this.clearRange(range);
    let entries = 0;
    let bytes = 0;
    for (const cf of ['default', ...TXN_FAMILIES] as const) {
      const tree = this.family(cf);
      from.scanCf(cf, range.startKey, range.endKey, (key, value) => {
        tree.set(key, value);
        entries++;
        bytes += key.length + simulatedSizeOf(value);
        return true;
      });
    }
    return { entries, bytes };
  }

  clone(): KvEngine {
    return new KvEngine(this.tree.clone(), { lock: this.txn.lock.clone(), write: this.txn.write.clone() });
  }
}

/** An immutable view of the engine at one applied index. */
export class EngineSnapshot implements KvSnapshot {
  readonly appliedIndex: number;
  private readonly tree: VersionedTree;
  private readonly txn: Readonly<Record<TxnFamily, VersionedTree>>;

  constructor(tree: VersionedTree, txn: Readonly<Record<TxnFamily, VersionedTree>>, appliedIndex: number) {
    this.tree = tree;
    this.txn = txn;
    this.appliedIndex = appliedIndex;
  }

  scanCf(
    cf: ColumnFamily,
    startKey: string,
    endKey: string,
    visit: (key: string, value: string) => boolean,
  ): void {
    scanTree(cf === 'default' ? this.tree : this.txn[cf], startKey, endKey, visit);
  }

  getCf(cf: ColumnFamily, key: string): string | null {
    return (cf === 'default' ? this.tree : this.txn[cf]).get(key) ?? null;
  }

  scan(
    startKey: string,
    endKey: string,
    visit: (versionedKey: string, encodedValue: string) => boolean,
  ): void {
    scanTree(this.tree, startKey, endKey, visit);
  }
}

function scanTree(
  tree: VersionedTree,
  startKey: string,
  endKey: string,
  visit: (storageKey: string, storageValue: string) => boolean,
): void {
  for (const [key, value] of tree.entries(startKey)) {
    if (endKey !== '' && key >= endKey) return;
    if (!visit(key, value)) return;
  }
}
