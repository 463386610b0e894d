import type { ProcessId } from '../../model/ids.ts';

export interface Lease {
  readonly id: number;
  readonly ttlUs: number;
  /** The process that requested the lease. */
  readonly owner: ProcessId;
  /** The expiry time on this member's monotonic clock. It is not durable: after a restart, every lease gets its full TTL again. */
  readonly expiresAtUs: number;
  /** True if the lease has expired and its revocation is being written to the log, so that it can no longer be renewed. */
  readonly ending: boolean;
}

/**
 * The leases of an etcd member. Each goes through these states:
 *
 *     grant ──> live ──keep-alive──> live (expiry moved)
 *                │ expired
 *                └──> ending ──durable──> deleted, with its keys
 *
 * A lease that a client revokes stays live until the revocation is durable, and is then deleted.
 */
export class LeaseTable {
  private nextId = 1;
  private leases = new Map<number, Lease>();

  get size(): number {
    return this.leases.size;
  }

  has(id: number): boolean {
    return this.leases.has(id);
  }

  get(id: number): Lease | null {
    return this.leases.get(id) ?? null;
  }

  /** Returns all leases, oldest first. */
  all(): Lease[] {
    return [...this.leases.values()];
  }

  grant(owner: ProcessId, ttlUs: number, nowUs: number): Lease {
    const lease: Lease = { id: this.nextId++, ttlUs, owner, expiresAtUs: nowUs + ttlUs, ending: false };
    this.leases.set(lease.id, lease);
    return lease;
  }

  /** Renews a lease and returns its TTL. Returns 0 if the lease is unknown or is being revoked. */
  keepAlive(id: number, nowUs: number): number {
    const lease = this.leases.get(id);
    if (lease === undefined || lease.ending) return 0;
    this.leases.set(id, { ...lease, expiresAtUs: nowUs + lease.ttlUs });
    return lease.ttlUs;
  }

  /** Marks the expired leases as ending, and returns them in order of id. */
  takeExpired(nowUs: number): readonly Lease[] {
    const expiredLeases: Lease[] = [];
    for (const lease of this.leases.values()) {
      if (lease.ending || lease.expiresAtUs > nowUs) continue;
      expiredLeases.push(lease);
    }
    for (const lease of expiredLeases) this.leases.set(lease.id, { ...lease, ending: true });
    return expiredLeases;
  }

  remove(id: number): Lease | null {
    const lease = this.leases.get(id) ?? null;
    this.leases.delete(id);
    return lease;
  }

  /** Clears a lease's `ending` mark after its revocation could not be proposed, so that the next expiry check tries again. */
  cancelRevocation(id: number): void {
    const lease = this.leases.get(id);
    if (lease !== undefined) this.leases.set(id, { ...lease, ending: false });
  }

  /** Gives every lease its full TTL plus `moreUs`. This is needed after a restart or a leader change, when the leases' ages are unknown. */
  restartAll(nowUs: number, moreUs = 0): void {
    for (const lease of [...this.leases.values()]) {
      this.leases.set(lease.id, {
        ...lease,
        expiresAtUs: nowUs + lease.ttlUs + moreUs,
        ending: false,
      });
    }
  }

  clone(): LeaseTable {
    const copy = new LeaseTable();
    copy.nextId = this.nextId;
    copy.leases = new Map(this.leases);
    return copy;
  }
}
