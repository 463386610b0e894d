import type { Ts } from '../../model/ts.ts';
import { TS_MAX, TS_ZERO, minTs } from '../../model/ts.ts';
import type { SafePoint } from './disk.ts';
import { GC_WORKER } from './gc-worker.ts';

/**
 * Service safe points (pd, master: pkg/gc/gc_state_manager.go): each service holds back garbage collection to its timestamp until
 * its entry expires. A service that asks for less than the smallest live one is told so: the data may be gone.
 */
export class SafePoints {
  /** The worker's own entry is there from the first moment on, so that no service alone decides what is collected. */
  private entries = new Map<string, SafePoint>([
    [GC_WORKER, { service: GC_WORKER, ts: TS_ZERO, expiresAtMs: Infinity }],
  ]);

  constructor(entries: ReadonlyMap<string, SafePoint>) {
    for (const [service, entry] of entries) this.entries.set(service, entry);
  }

  /** The smallest live safe point. */
  min(nowMs: number): Ts {
    let min = TS_MAX;
    for (const entry of this.entries.values()) if (entry.expiresAtMs > nowMs) min = minTs(min, entry.ts);
    return min;
  }

  /** The live entries of services, without the worker's own. */
  services(nowMs: number): SafePoint[] {
    return [...this.entries.values()].filter(
      ({ service, expiresAtMs }) => service !== GC_WORKER && expiresAtMs > nowMs,
    );
  }

  /** The entry to persist, or null when it was refused. A lifetime of zero or less gives the entry up. */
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
