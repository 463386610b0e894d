import { assert } from '../../base/assert.ts';
import type { RuleSet } from '../../model/config.ts';
import { ruleOn } from '../../model/config.ts';
import type { Ts } from '../../model/ts.ts';
import { LOGICAL_PER_TICK, TS_ZERO, composeTs } from '../../model/ts.ts';

/**
 * PD ignores clock advances of up to this many ms. It also saves a new upper bound for timestamps once the physical time is this close to
 * the saved bound (pd: pkg/tso/tso.go).
 */
const TSO_GUARD_MS = 1;

/**
 * PD's timestamp oracle for one member: physical and logical time in memory, and a durable upper bound
 * (docs/protocols/timestamps.md#timestamp-window). It does no I/O: it returns each bound to persist, and the caller reports
 * when that is durable.
 *
 * ```
 *              begin(wall)            onSaved
 *   ┌─────────┐ ─────────▶ ┌─────────┐ ─────▶ ┌─────────┐
 *   │ stopped │   save     │ syncing │        │ serving │◀─┐ tick: adopt the wall clock, or bump by 1 ms,
 *   └─────────┘            └─────────┘        └─────────┘──┘ or (near the bound) save first, adopt after
 *        ▲                                     │
 *        └────────────── stop: lost leadership ┘   (R-TSO-CLEAR: memory is zeroed)
 * ```
 *
 * Everything granted has a physical part below the durable bound, so a member that begins after a crash
 * starts above it: never backward, at most one window forward.
 */
export class TsoAllocator {
  private readonly windowMs: number;
  private readonly rules: RuleSet;
  private physical = 0;
  /** The last logical value granted within `physical`. */
  private logical = 0;
  private savedBoundMs: number;
  /** The save in progress, or null: the new bound, and the physical time to adopt once it is durable. */
  private saving: { readonly boundMs: number; readonly physicalMs: number } | null = null;
  private active = false;

  /** `savedMs` is the bound found on disk, or 0. `windowMs` is how far ahead of the physical time each new bound is set. */
  constructor(windowMs: number, savedMs: number, rules: RuleSet) {
    this.windowMs = windowMs;
    this.savedBoundMs = savedMs;
    this.rules = rules;
  }

  /** Upper bound that is durable: every grant's physical part is below it. */
  get savedMs(): number {
    return this.savedBoundMs;
  }

  get physicalMs(): number {
    return this.physical;
  }

  get logicalUsed(): number {
    return this.logical;
  }

  get serving(): boolean {
    return this.active;
  }

  /** The newest timestamp granted or skipped; TS_ZERO before serving. */
  get now(): Ts {
    return this.active ? composeTs(this.physical, this.logical) : TS_ZERO;
  }

  /**
   * Starts to issue timestamps above the durable bound `savedMs`. Returns a new bound to persist, and serving begins once that is durable.
   * With the rule R-TSO-CLEAR off, the in-memory time of an earlier leadership can survive. That time is then reused without a save, and
   * the result is null.
   */
  begin(wallMs: number, savedMs = this.savedBoundMs): number | null {
    assert(!this.active && this.saving === null, 'the allocator begins once in a reign');
    const syncFirst = ruleOn(this.rules, 'R-TSO-SYNC-FIRST');
    if (syncFirst && this.physical !== 0) {
      this.active = true;
      return null;
    }
    this.savedBoundMs = savedMs;
    const next = syncFirst && wallMs - savedMs < TSO_GUARD_MS ? savedMs + 1 : wallMs;
    if (!syncFirst) {
      // With the rule R-TSO-SYNC-FIRST off, serving starts at once from the in-memory time or the wall clock, ignoring the saved bound.
      if (this.physical === 0) this.physical = Math.max(1, next);
      this.active = true;
    }
    return this.save(Math.max(1, next));
  }

  /** Stops granting when leadership ends, and zeroes the in-memory time (R-TSO-CLEAR). */
  stop(): void {
    this.active = false;
    this.saving = null;
    if (!ruleOn(this.rules, 'R-TSO-CLEAR')) return;
    this.physical = 0;
    this.logical = 0;
  }

  /**
   * Models the update loop's last tick after leadership was lost. With the rule R-TSO-SYNC-FIRST on, it does nothing. With the rule off, it
   * sets the in-memory time that was just zeroed (pd#4885).
   */
  strayTick(wallMs: number): void {
    if (this.active || ruleOn(this.rules, 'R-TSO-SYNC-FIRST')) return;
    if (this.physical === 0) this.adopt(wallMs);
  }

  /** Records that the bound returned by `begin` or `tick` is durable. Only now may its physical time be used. */
  onSaved(boundMs: number): void {
    const pendingSave = this.saving;
    if (pendingSave === null || pendingSave.boundMs !== boundMs) return;
    this.saving = null;
    this.savedBoundMs = Math.max(this.savedBoundMs, boundMs);
    this.active = true;
    this.adopt(pendingSave.physicalMs);
  }

  /** Advances the physical time; called every `tsoUpdateUs`. Returns a bound to persist, or null if no save is needed. */
  tick(wallMs: number): number | null {
    if (!this.active || this.saving !== null) return null;
    let next: number;
    if (wallMs - this.physical > TSO_GUARD_MS) next = wallMs;
    else if (this.logical > LOGICAL_PER_TICK / 2) next = this.physical + 1;
    else return null;
    if (this.savedBoundMs - next <= TSO_GUARD_MS) return this.save(next);
    this.adopt(next);
    return null;
  }

  /**
   * Grants `count` consecutive timestamps with the same physical time, and returns the last. If the logical part overflows, the physical
   * part is raised by 1 ms, but only within the durable window. Returns null if they do not fit; try again after the next tick.
   */
  grant(count: number): Ts | null {
    assert(
      Number.isInteger(count) && count >= 1 && count < LOGICAL_PER_TICK,
      `cannot grant ${count} timestamps`,
    );
    if (!this.active) return null;
    if (this.logical + count >= LOGICAL_PER_TICK) {
      const nextPhysicalMs = this.physical + 1;
      if (this.savedBoundMs - nextPhysicalMs <= TSO_GUARD_MS) return null;
      this.adopt(nextPhysicalMs);
    }
    this.logical += count;
    return composeTs(this.physical, this.logical);
  }

  clone(): TsoAllocator {
    const copy = new TsoAllocator(this.windowMs, this.savedBoundMs, this.rules);
    copy.physical = this.physical;
    copy.logical = this.logical;
    copy.saving = this.saving;
    copy.active = this.active;
    return copy;
  }

  private save(physicalMs: number): number {
    this.saving = { boundMs: physicalMs + this.windowMs, physicalMs };
    return this.saving.boundMs;
  }

  private adopt(physicalMs: number): void {
    if (physicalMs <= this.physical) return;
    this.physical = physicalMs;
    this.logical = 0;
  }
}
