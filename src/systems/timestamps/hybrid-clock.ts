import { maxTs, type Ts, TS_ZERO, composeTs, physicalMs } from '../../model/ts.ts';

/**
 * The hybrid logical clock of one store (docs/protocols/timestamps.md#hybrid-clocks): one number, which is incremented for
 * each issued timestamp and raised to each higher timestamp that the store sees.
 *
 * ```
 *   next()      returns the clock, then clock + 1: the logical part may run over into the physical one
 *   advance(t)  clock := max(clock, t)
 *   refresh(t)  clock := max(clock, physical part of a TSO of PD)        every `hlcRefreshUs`
 * ```
 *
 * The clock alone does not order writes across stores. Region-Max-TS does that.
 */
export class HybridClock {
  private clock: Ts = TS_ZERO;
  private refreshed = false;
  /** The last `advance` that raised the clock's physical part. The page shows it. */
  lifted: { readonly from: Ts; readonly to: Ts } | null = null;

  /** The clock's current value, which `next` would return. TS_ZERO until the store has seen a timestamp. */
  get now(): Ts {
    return this.clock;
  }

  /** True once a TSO has arrived from PD. The store serves no writes before that. */
  get ready(): boolean {
    return this.refreshed;
  }

  /** Returns the next timestamp, or null before the first refresh. */
  next(): Ts | null {
    if (!this.ready) return null;
    const ts = this.clock;
    this.clock = (ts + 1) as Ts;
    return ts;
  }

  advance(to: Ts): void {
    if (physicalMs(to) > physicalMs(this.clock)) this.lifted = { from: this.clock, to };
    if (to > this.clock) this.clock = to;
  }

  /** Advances the clock to the physical part of a TSO from PD, and to at least 1 ms. */
  refresh(tso: Ts): void {
    this.refreshed = true;
    this.clock = maxTs(this.clock, composeTs(Math.max(1, physicalMs(tso)), 0));
  }

  clone(): HybridClock {
    const copy = new HybridClock();
    copy.clock = this.clock;
    copy.refreshed = this.refreshed;
    copy.lifted = this.lifted;
    return copy;
  }
}
