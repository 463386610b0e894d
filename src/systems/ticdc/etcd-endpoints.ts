import type { ProcessId } from '../../model/ids.ts';

/**
 * The members of etcd as a capture's client sees them. gRPC gives each request to the next member that is connected
 * (etcd: client/v3/internal/resolver/resolver.go). TiCDC's health check waits 30 s for a silent member, so a failed request finds it first
 * (tiflow: pkg/etcd/client.go, IsHealthy).
 */
export class EtcdEndpoints {
  private usable: readonly ProcessId[];
  private turn = 0;

  constructor(readonly members: readonly ProcessId[]) {
    this.usable = members;
  }

  /** The first usable etcd member, or null. Captures list the members in different orders, which spreads their streams. */
  get first(): ProcessId | null {
    return this.usable[0] ?? null;
  }

  /** Returns the member for the next request, or null if none is usable. */
  next(): ProcessId | null {
    return this.usable.length === 0 ? null : (this.usable[this.turn++ % this.usable.length] ?? null);
  }

  add(member: ProcessId): void {
    this.usable = this.members.filter((each) => each === member || this.usable.includes(each));
  }

  remove(member: ProcessId): void {
    this.usable = this.usable.filter((each) => each !== member);
  }

  /** Marks all etcd members as usable again if none is, so that the client keeps trying to connect. */
  refill(): void {
    if (this.usable.length === 0) this.usable = this.members;
  }

  get failed(): readonly ProcessId[] {
    return this.members.filter((each) => !this.usable.includes(each));
  }

  clone(): EtcdEndpoints {
    return Object.assign(new EtcdEndpoints(this.members), this);
  }
}
