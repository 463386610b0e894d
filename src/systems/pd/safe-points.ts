import type { Ts } from '../../model/ts.ts';
import { TS_MAX, TS_ZERO, minTs } from '../../model/ts.ts';
import type { SafePoint } from './disk.ts';
import { GC_WORKER } from './gc-worker.ts';

/**
 * Service safe points (pd, master: pkg/gc/gc_state_manager.go): each service holds back garbage collection to its timestamp until its entry
 * expires. A service that asks for less than the smallest live one is refused, because the data may be gone.
 */
export class SafePoints {
  /** The GC worker's own entry exists from the start, so that no service alone decides what is collected. */
  private entries = new Map<string, SafePoint>([
    [GC_WORKER, { service: GC_WORKER, ts: TS_ZERO, expiresAtMs: Infinity }],
  ]);

  constructor(entries: ReadonlyMap<string, SafePoint>) {
    for (const [service, entry] of entries) this.entries.set(service, entry);
  }

  /** Returns the lowest live safe point. */
  min(nowMs: number): Ts {
    let min = TS_MAX;
    for (const entry of this.entries.values()) if (entry.expiresAtMs > nowMs) min = minTs(min, entry.ts);
    return min;
  }

  /** Returns the live entries of services, without the GC worker's own. */
  services(nowMs: number): SafePoint[] {
    return [...this.entries.values()].filter(
      ({ service, expiresAtMs }) => service !== GC_WORKER && expiresAtMs > nowMs,
    );
  }

  /** Sets a service's safe point. Returns the entry to persist, or null if it was refused. A TTL of zero or less releases the entry. */
  update(service: string, ts: Ts, ttlUs: number, nowMs: number): SafePoint | null {
    if (ttlUs > 0 && ts < this.min(nowMs)) return null;
    const entry = { service, ts, expiresAtMs: nowMs + Math.ceil(ttlUs / 1000) };
    this.entries.set(service, entry);
    return entry;
  }

  clone(): SafePoints {
    return new SafePoints(this.entries);
  }
}
