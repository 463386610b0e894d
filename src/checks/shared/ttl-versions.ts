import type { EventOf } from '../../model/trace.ts';

const MS_PER_S = 1_000;

export interface TtlVersion {
  readonly value: string;
  /** When the version expires, in UNIX seconds. */
  readonly expireS: number;
  /** True once a read has correctly treated the version as expired. */
  readonly gone: boolean;
}

/** The upstream versions that were proposed with a time to live, whether or not the proposals took effect. */
export class TtlVersions {
  private versions = new Map<string, TtlVersion>();

  onProposed(event: EventOf<'raw.proposed'>): void {
    const { cluster, key, ts, value, expireS } = event;
    if (expireS === undefined || value === null || cluster !== 'upstream') return;
    this.versions.set(nameOf(key, ts), { value, expireS, gone: false });
  }

  /**
   * Checks a store's claim that a version's TTL has expired. Returns the version the first time that the claim is true by that store's
   * clock, and null otherwise.
   */
  judge(event: EventOf<'raw.expired'>): TtlVersion | null {
    const name = nameOf(event.key, event.ts);
    const version = this.versions.get(name);
    if (version === undefined || version.gone) return null;
    if (Math.floor(event.wallMs / MS_PER_S) < version.expireS) return null;
    this.versions.set(name, { ...version, gone: true });
    return version;
  }

  /** True if a read has correctly treated this version as expired. */
  isGone(key: string, ts: number): boolean {
    return this.versions.get(nameOf(key, ts))?.gone === true;
  }

  /** Returns the version with its expiry, or null if it has no time to live. */
  find(key: string, ts: number): TtlVersion | null {
    return this.versions.get(nameOf(key, ts)) ?? null;
  }

  clone(): TtlVersions {
    const copy = new TtlVersions();
    copy.versions = new Map(this.versions);
    return copy;
  }
}

function nameOf(key: string, ts: number): string {
  return `${ts} ${key}`;
}
