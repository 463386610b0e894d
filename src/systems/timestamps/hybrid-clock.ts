import { maxTs, type Ts, TS_ZERO, composeTs, physicalMs } from '../../model/ts.ts';

/**
 * The hybrid logical clock of one store (docs/protocols/timestamps.md#hybrid-clocks): one number, counted up for every timestamp
 * given out, and lifted by what the store hears of.
 *
 * ```
 *   next()      returns the clock, then clock + 1: the logical part may run over into the physical one
 *   advance(t)  clock := max(clock, t)
 *   refresh(t)  clock := max(clock, physical part of a TSO of PD)        every `hlcRefreshUs`
 * ```
 *
 * Alone it orders nothing between stores: that is what Region-Max-TS is for.
 */
export class HybridClock {
  private clock: Ts = TS_ZERO;
  private refreshed = false;
  /** The last `advance` that moved its physical part, for the page. */
  lifted: { readonly from: Ts; readonly to: Ts } | null = null;

  /** What `next` would return; TS_ZERO before it has heard of any timestamp. */
  get now(): Ts {
    return this.clock;
  }

  /** False until one TSO was seen: the store serves no writes before. */
  get ready(): boolean {
    return this.refreshed;
  }

  /** The next timestamp, null before the first refresh. */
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

  /** A TSO came from PD: its physical part counts, 1 ms at least. */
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
