import { hash32 } from '../../base/hash.ts';
import { ACCOUNTS_ONLY_CATALOGUE } from '../../model/catalogue.ts';
import type { Catalogue } from '../../model/catalogue.ts';
import { isRowKey } from '../../model/record-key.ts';
import type { Ts } from '../../model/ts.ts';
import { abbreviatePadding } from '../../model/value.ts';
import { CopyOnWriteList, CopyOnWriteNumbers } from '../shared/copy-on-write.ts';
import type { WriteProposal } from '../shared/applied-writes.ts';
import type { KeyIdTable } from '../shared/key-table.ts';
import { rowWithSchemaAt } from './row-schema.ts';
import type { DecodedChange, ChangeType } from './read-changes.ts';

/** The offsets of the numbers kept for each version. `before` and `after` are the previous and next version of the same key, 0 for none. */
const FIELD_OFFSETS = { key: 0, ts: 1, digest: 2, before: 3, after: 4 } as const;
const FIELD_COUNT = 5;

/** Returns a hash of a value and its expiry; 0 for null. */
export function digestOfValue(value: string | null, expireS = 0): number {
  return value === null ? 0 : hash32(value, expireS) + 1;
}

/** Every version that took effect upstream, numbered from 1 in that order. Values are kept as digests. */
export class VersionHistory {
  count = 0;
  private fields = new CopyOnWriteNumbers();
  private newestOfKey = new CopyOnWriteNumbers();
  /** The newest value of each row, kept to describe how a database differs. */
  private rows = new CopyOnWriteList<string | null>();

  /**
   * The value of each row version; kept only in runs with schema changes. There, the row that a consumer receives depends on DDL jobs that
   * may take effect after the write.
   */
  private values = new CopyOnWriteList<string | null>();

  constructor(
    private readonly keys: KeyIdTable,
    private readonly schemas: { readonly catalogue: Catalogue } = { catalogue: ACCOUNTS_ONLY_CATALOGUE },
  ) {}

  /**
   * Returns the hash of a row version as a consumer would receive it in a change committed at `ts`, that is, with the table's schema at
   * `ts`.
   */
  digest(version: number, ts = this.get(version, 'ts')): number {
    const value = this.values.get(version) ?? null;
    if (value === null) return this.get(version, 'digest');
    return digestOfValue(
      rowWithSchemaAt(this.schemas.catalogue, this.keys.keyOf(this.get(version, 'key')), value, ts),
    );
  }

  get(version: number, field: keyof typeof FIELD_OFFSETS): number {
    return this.fields.get(version * FIELD_COUNT + FIELD_OFFSETS[field]);
  }

  newest(key: number): number {
    return this.newestOfKey.get(key);
  }

  row(key: number): string | null {
    const value = this.rows.get(key) ?? null;
    const { catalogue } = this.schemas;
    return catalogue === ACCOUNTS_ONLY_CATALOGUE
      ? value
      : rowWithSchemaAt(catalogue, this.keys.keyOf(key), value, this.get(this.newest(key), 'ts'));
  }

  /** The version of a key that a reader sees at `ts`. */
  asOf(key: number, ts: Ts): number {
    let version = this.newest(key);
    while (this.get(version, 'ts') > ts) version = this.get(version, 'before');
    return version;
  }

  /** Adds a write as a new version. Returns false if it only repeats the key's newest version. */
  add(write: WriteProposal): boolean {
    const { ts, value } = write;
    const key = this.keys.idOf(write.key);
    const previousVersion = this.newest(key);
    const digest =
      write.kind === 'raw.proposed'
        ? digestOfValue(value && abbreviatePadding(value), write.expireS)
        : digestOfValue(value);
    if (ts === this.get(previousVersion, 'ts') && digest === this.get(previousVersion, 'digest'))
      return false;
    const version = ++this.count;
    for (const [i, field] of [key, ts, digest, previousVersion].entries())
      this.fields.set(version * FIELD_COUNT + i, field);
    if (previousVersion > 0) this.fields.set(previousVersion * FIELD_COUNT + FIELD_OFFSETS.after, version);
    this.newestOfKey.set(key, version);
    if (write.kind === 'raw.proposed') return true;
    this.rows.set(key, value);
    if (this.schemas.catalogue !== ACCOUNTS_ONLY_CATALOGUE) this.values.set(version, value);
    return true;
  }

  /**
   * Finds the upstream version that has a decoded change's value and commit ts; 0 if there is none. It is nearly always the version after
   * `last`. `isExpected` says whether the consumer should receive the version with a given commit ts at all.
   */
  find(change: DecodedChange, last: number, isExpected: (ts: Ts) => boolean = () => true): number {
    const { key, value, ts, expireS, old } = change;
    // In a format without commit ts, the deletes of a key differ only in the row that they remove.
    const isRemoval = ts === undefined && value === null && old !== undefined;
    const digest = digestOfValue(value, expireS);
    const matchesVersion = (version: number) =>
      (ts === undefined || ts === this.get(version, 'ts')) &&
      this.digest(version) === digest &&
      (!isRemoval || this.digestBefore(version) === digestOfValue(old));
    // A row that was rewritten unchanged has two versions with the same value, so compare the type and the old value too.
    const matchesChange = (version: number) =>
      matchesVersion(version) &&
      this.typeOf(version) === change.type &&
      (old === undefined || this.digestBefore(version) === digestOfValue(old));
    const isDue = (version: number) => matchesChange(version) && isExpected(this.get(version, 'ts') as Ts);
    return this.search(key, last, isDue) || this.search(key, last, matchesVersion);
  }

  /**
   * Returns a version of the key for which `fits` is true, or 0. If several fit, as they may without a commit ts, it prefers the version
   * after `last`, then an earlier one (a repeat), then the oldest later one.
   */
  private search(key: string, last: number, fits: (version: number) => boolean): number {
    const next = this.get(last, 'after');
    if (next > 0 && fits(next)) return next;
    let laterVersion = 0;
    for (let version = this.newest(this.keys.idOf(key)); version > 0; version = this.get(version, 'before')) {
      if (!fits(version)) continue;
      if (version <= last) return version;
      laterVersion = version;
    }
    return laterVersion;
  }

  digestBefore(version: number): number {
    return this.digest(this.get(version, 'before'), this.get(version, 'ts'));
  }

  typeOf(version: number): ChangeType {
    if (this.get(version, 'digest') === 0) return 'DELETE';
    if (!isRowKey(this.keys.keyOf(this.get(version, 'key')))) return 'PUT';
    return this.digestBefore(version) === 0 ? 'INSERT' : 'UPDATE';
  }

  clone(schemas = this.schemas): VersionHistory {
    const copy = new VersionHistory(this.keys, schemas);
    copy.values = this.values.clone();
    copy.count = this.count;
    copy.fields = this.fields.clone();
    copy.newestOfKey = this.newestOfKey.clone();
    copy.rows = this.rows.clone();
    return copy;
  }
}
